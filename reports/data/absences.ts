/** What the other nodes did while one was taken away. */
import type { Absence } from '../../harness/contract/absence.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { duration } from './format.ts';
import { visible } from './text.ts';

const english = {
  title: (node: string): string => `without ${node}`,
  served: (time: string): string => `the others accepted a write after ${time}`,
  unserved: (time: string): string => `no write was accepted in ${time}`,
  keyMoved: (time: string): string => `one of its keys was written elsewhere after ${time}`,
  keysKept: (time: string): string => `none of its keys was seen to be written elsewhere in ${time}`,
  unasked: (time: string): string => `the others got no write in ${time}, because clients write only there`,
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: (node) => `sin ${node}`,
    served: (time) => `los demás aceptaron una escritura tras ${time}`,
    unserved: (time) => `no se aceptó ninguna escritura en ${time}`,
    keyMoved: (time) => `una de sus claves se escribió en otro nodo tras ${time}`,
    keysKept: (time) => `no se vio que ninguna de sus claves se escribiera en otro nodo en ${time}`,
    unasked: (time) =>
      `los demás no recibieron escrituras en ${time}, porque los clientes solo escriben en él`,
  },
};

export function absenceTitle(node: string, language: Language): string {
  return texts[language].title(visible(node, 40));
}

/** One line, which begins with the title. */
export function absenceText(absence: Absence, language: Language): string {
  const { node, awayMs, servedMs, isUnasked, isShard } = absence;
  const words = texts[language];
  const [served, unserved] = isShard ? [words.keyMoved, words.keysKept] : [words.served, words.unserved];
  const otherwise = isUnasked ? words.unasked : unserved;
  const time = duration((servedMs ?? awayMs) * 1e6, language);
  return `${absenceTitle(node, language)}, ${(servedMs === null ? otherwise : served)(time)}`;
}
