/** The words of the panel on the nodes. */
import type { ByLanguage } from '../../harness/contract/language.ts';
import { plural, pluralEs } from '../data/format.ts';
import { raftWords } from './nodeState.tsx';

const english = {
  ...raftWords.en,
  running: 'running',
  down: 'down',
  paused: 'paused',
  roles: 'Roles and terms',
  states: 'Node states',
  change: 'new state',
  noLeader: 'no leader',
  seconds: 'seconds',
  at: 'at',
  to: 'to',
  last: 'The last state of each node',
  numbers: 'Numbers are terms.',
  marks: 'Each mark is a change of state.',
  cutOff: 'A leader that is cut off counts as a leader until it steps down.',
  sampled: 'States are sampled, so a change appears late, and a brief one may be missing.',
  neverLed: 'No node was seen as leader.',
  led: (terms: number) => `A leader was seen in ${plural(terms, 'term')}.`,
  alwaysLed: 'No time without a leader was observed.',
  leaderless: 'There was no leader for about',
  ofRun: 'of the run',
  longest: 'the longest gap was about',
};

export const nodeWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    ...raftWords.es,
    running: 'en marcha',
    down: 'caído',
    paused: 'en pausa',
    roles: 'Roles y términos',
    states: 'Estados de los nodos',
    change: 'nuevo estado',
    noLeader: 'sin líder',
    seconds: 'segundos',
    at: 'a los',
    to: 'a',
    last: 'El último estado de cada nodo',
    numbers: 'Los números son términos.',
    marks: 'Cada marca es un cambio de estado.',
    cutOff: 'Un líder aislado cuenta como líder hasta que renuncia.',
    sampled: 'Los estados son muestras, así que un cambio aparece con retraso, y uno breve puede faltar.',
    neverLed: 'No se vio a ningún nodo como líder.',
    led: (terms) => `Se vio un líder en ${pluralEs(terms, 'término')}.`,
    alwaysLed: 'No se observó ningún periodo sin líder.',
    leaderless: 'No hubo líder durante unos',
    ofRun: 'de la ejecución',
    longest: 'el periodo más largo fue de unos',
  },
};
