/** The rubric for quorum replication. */
import type { Rubric } from '../../../contract/grading.ts';
import { catchesUp, durable, oneCopy, starts, underFaults } from './sharedItems.ts';

export const quorum: Rubric = {
  version: 1,
  title: { en: 'Quorums', es: 'Quórums' },
  model: 'quorum',
  items: [
    starts('write-and-read'),
    ...oneCopy,
    {
      id: 'versions',
      title: {
        en: 'A node that was away does not replace a newer value by an older one',
        es: 'Un nodo que estuvo aislado no sustituye un valor por otro más viejo',
      },
      points: 10,
      tests: ['late-writer', 'old-hint-wins'],
      requires: ['starts'],
    },
    {
      id: 'read-repair',
      title: {
        en: 'A value that was read once is not missed by the next read',
        es: 'Un valor que se leyó una vez no le falta a la siguiente lectura',
      },
      points: 5,
      tests: ['read-goes-back', 'read-one-write-all'],
      requires: ['starts'],
    },
    catchesUp(5, 'missed-write'),
    durable(10, 'forgets-after-kill', 'hint-forgotten'),
    underFaults(15),
  ],
};
