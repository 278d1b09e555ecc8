/** What a student is told about a stall, in each language. The run's own report has the nodes' states and messages. */
import type { GradedTrial } from '../../harness/contract/grading.ts';

export const stallAdvice: Required<Pick<GradedTrial, 'why' | 'advice'>> = {
  why: {
    en: 'the program stalled: enough nodes were running and connected to each other, but they no longer accepted any write',
    es: 'el programa se estancó: había suficientes nodos en marcha y conectados entre sí, pero ya no aceptaron ninguna escritura',
  },
  advice: {
    en: [
      {
        label: 'Check',
        text: 'Repeat the run to see each node’s state and the messages that kept repeating.',
      },
    ],
    es: [
      {
        label: 'Revisa',
        text: 'Repite la ejecución para ver el estado de cada nodo y los mensajes que se repetían.',
      },
    ],
  },
};

/** For a stall in which only one node makes no progress. */
export const leftBehindAdvice: typeof stallAdvice = {
  ...stallAdvice,
  why: {
    en: 'a node never caught up with the others, although all were running and connected to each other',
    es: 'un nodo nunca se puso al día con los demás, aunque todos estaban en marcha y conectados entre sí',
  },
};
