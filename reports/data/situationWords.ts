/** The clauses that tell a turn of a situation (situationStory.ts). Lists of nodes and times arrive formatted. */
import type { ByLanguage } from '../../harness/contract/language.ts';
import { plural, pluralEs } from './format.ts';

/** What a fault did to whole nodes. */
export type NodeFault = 'partition' | 'kill' | 'disk' | 'pause';

/** The verb for one node, and for several. */
type Verbs = Readonly<Record<NodeFault, readonly [string, string]>>;

const english = {
  leader: (node: string): string => `${node} (leader)`,
  allNodes: 'all nodes',
  otherNodes: (number: number): string => `${number} others`,
  nodeVerbs: {
    partition: ['was cut off', 'were cut off'],
    kill: ['was killed', 'were killed'],
    disk: ['lost power', 'lost power'],
    pause: ['was paused', 'were paused'],
  } as Verbs,
  inTurn: 'in turn',
  then: 'then',
  and: ', and ',
  allMessages: 'all messages',
  messages: (from: string | undefined, to: string | undefined): string =>
    ['messages', from && `from ${from}`, to && `to ${to}`].filter(Boolean).join(' '),
  held: 'were held',
  lost: 'were lost',
  delayed: 'were delayed',
  bridge: (one: string, other: string, through: string): string =>
    `only ${through} linked ${one} with ${other}`,
  ring: 'each node reached a different majority',
  tookOver: (node: string): string => `${node} took over`,
  tookOverAfter: (node: string, time: string): string => `${node} took over after ${time}`,
  tookOverSince: (node: string, time: string, event: string): string =>
    `${node} took over ${time} after ${event}`,
  including: (node: string, time: string): string => ` (${node} was paused for ${time} of that)`,
  severalTookOver: (nodes: string): string => `${nodes} took over`,
  caughtUp: 'caught up on its return',
  writesStopped: (time: string): string => `no write succeeded for ${time}`,
  writesSucceeded: (number: number): string => `${plural(number, 'write')} succeeded`,
  operationsSucceeded: (number: number): string => `${plural(number, 'operation')} succeeded`,
  notRecovered: 'writes had not resumed when the wait ended',
  noFault: 'no fault started',
  missed: 'Ordeal could not bring it about',
  cutShort: 'cut short',
};

export type StoryWords = typeof english;

export const storyWords: ByLanguage<StoryWords> = {
  en: english,
  es: {
    leader: (node) => `${node} (líder)`,
    allNodes: 'todos los nodos',
    otherNodes: (number) => `otros ${number}`,
    nodeVerbs: {
      partition: ['quedó aislado', 'quedaron aislados'],
      kill: ['cayó', 'cayeron'],
      disk: ['se quedó sin energía', 'se quedaron sin energía'],
      pause: ['quedó en pausa', 'quedaron en pausa'],
    },
    inTurn: 'por turnos',
    then: 'luego',
    and: ', y ',
    allMessages: 'todos los mensajes',
    messages: (from, to) => ['los mensajes', from && `de ${from}`, to && `a ${to}`].filter(Boolean).join(' '),
    held: 'se retuvieron',
    lost: 'se perdieron',
    delayed: 'se retrasaron',
    bridge: (one, other, through) => `solo ${through} unía a ${one} con ${other}`,
    ring: 'cada nodo alcanzaba una mayoría distinta',
    tookOver: (node) => `${node} tomó el relevo`,
    tookOverAfter: (node, time) => `${node} tomó el relevo tras ${time}`,
    tookOverSince: (node, time, event) => `${node} tomó el relevo ${time} después de que ${event}`,
    including: (node, time) => ` (${node} pasó ${time} de ese tiempo en pausa)`,
    severalTookOver: (nodes) => `${nodes} tomaron el relevo`,
    caughtUp: 'se puso al día al volver',
    writesStopped: (time) => `no hubo escrituras con éxito durante ${time}`,
    writesSucceeded: (number) => `hubo ${pluralEs(number, 'escritura')} con éxito`,
    operationsSucceeded: (number) => `hubo ${pluralEs(number, 'operación', 'operaciones')} con éxito`,
    notRecovered: 'las escrituras no se habían reanudado al acabar la espera',
    noFault: 'no empezó ningún fallo',
    missed: 'Ordeal no logró provocar la situación',
    cutShort: 'sin terminar',
  },
};
