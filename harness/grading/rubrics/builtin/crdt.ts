/** The rubric for counters and other CRDTs. */
import type { Rubric } from '../../../contract/grading.ts';
import { catchesUp, durable, starts, underFaults } from './sharedItems.ts';

export const crdt: Rubric = {
  version: 1,
  title: { en: 'Replicated counters', es: 'Contadores replicados' },
  model: 'crdt',
  runtime: 'auto',
  items: [
    starts('count-and-read'),
    {
      id: 'sum',
      title: {
        en: 'Concurrent updates merge without loss',
        es: 'Las actualizaciones concurrentes se fusionan sin pérdidas',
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
        'many-additions',
        'many-overwrites',
      ],
      requires: ['starts'],
    },
    {
      id: 'once',
      title: {
        en: 'An update that is delivered twice counts once',
        es: 'Una actualización recibida dos veces cuenta una sola vez',
      },
      points: 5,
      tests: ['counted-twice'],
      requires: ['starts'],
    },
    catchesUp(
      10,
      'missed-additions',
      'missed-while-away',
      'additions-missed-twice',
      'missed-twice',
      'far-behind',
    ),
    durable(25, 'counter-forgotten', 'added-after-restart', 'restart-after-many-additions'),
    underFaults(25),
  ],
};
