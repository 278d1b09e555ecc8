/** Spanish for the violations of invariants that the playground's lessons show. */
import type { Catalog } from './catalog.ts';

export const invariantsEs: Catalog = [
  ['n{1} voted for {a} in term {2}, and <b>', 'n{1} votó por {a} en el término {2} y <b>'],
  ['then voted for {a}', 'después votó por {a}'],
  ['forgot it', 'lo olvidó'],
  [
    'n{1} is the leader in <a> but lacks entry {2} (from <b>), which was already {c} in <d>',
    'n{1} es el líder en <a>, pero le falta la entrada {2} (creada en <b>), que ya estaba confirmada en <d>',
  ],
  ['term {1}', 'el término {1}'],
  ['epoch {1}', 'la época {1}'],
  ['n{1} lost {a}; it now has {b}', 'n{1} perdió {a}; ahora tiene {b}'],
  [
    'n{1} has <a> after a merge, but merging all earlier states gives only <b>',
    'n{1} tiene <a> tras una fusión, pero al fusionar todos los estados anteriores solo se obtiene <b>',
  ],
  ['the counter = {a}', 'el contador = {a}'],
];
