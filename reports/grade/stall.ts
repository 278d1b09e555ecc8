/** Why a stall costs points, in each language. The run's account adds the nodes' states and messages. */
import type { Text } from '../../harness/contract/grading.ts';

export const stallReason: Text = {
  en: 'the program stalled: enough nodes were running and connected to each other, but they no longer accepted any write',
  es: 'el programa se estancó: había suficientes nodos en marcha y conectados entre sí, pero ya no aceptaron ninguna escritura',
};

/** For a stall in which only one node makes no progress. */
export const leftBehindReason: Text = {
  en: 'a node never caught up with the others, although all were running and connected to each other',
  es: 'un nodo nunca se puso al día con los demás, aunque todos estaban en marcha y conectados entre sí',
};
