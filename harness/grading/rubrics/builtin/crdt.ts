/** The rubric for counters and other CRDTs. */
import type { Rubric } from '../../../contract/grading.ts';
import { catchesUp, durable, starts, underFaults } from './sharedItems.ts';

export const crdt: Rubric = {
  version: 1,
  title: { en: 'Replicated counters', es: 'Contadores replicados' },
  model: 'crdt',
  items: [
    starts('count-and-read'),
    {
      id: 'sum',
      title: {
        en: 'What nodes change without hearing each other is all there afterwards',
        es: 'Lo que los nodos cambian sin oírse está todo ahí después',
      },
      points: 25,
      tests: [
        'sum-overwritten',
        'additions-at-once',
        'subtraction-undone',
        'removed-comes-back',
        'older-wins',
        'older-arrives',
        'sold-twice',
      ],
      requires: ['starts'],
    },
    {
      id: 'once',
      title: {
        en: 'What nodes tell each other twice counts once',
        es: 'Lo que los nodos se dicen dos veces cuenta una sola',
      },
      points: 5,
      tests: ['counted-twice'],
      requires: ['starts'],
    },
    catchesUp(10, 'missed-additions', 'missed-while-away'),
    durable(25, 'counter-forgotten', 'added-after-restart'),
    underFaults(25),
  ],
};
