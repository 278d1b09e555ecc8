/** The rubric for eventual consistency. */
import type { Rubric, RubricItem } from '../../../contract/grading.ts';
import { catchesUp, durable, overlappingWrites, starts, underFaults } from './sharedItems.ts';

export const replicaItems: readonly RubricItem[] = [
  {
    id: 'alone',
    title: {
      en: 'An isolated node still serves requests',
      es: 'Un nodo aislado sigue atendiendo solicitudes',
    },
    points: 10,
    tests: ['answers-alone'],
    requires: ['starts'],
  },
  catchesUp(15, 'missed-while-away', 'missed-twice', 'far-behind'),
  {
    id: 'conflicts',
    title: {
      en: 'Replicas converge after concurrent writes',
      es: 'Las réplicas convergen tras escrituras concurrentes',
    },
    points: 15,
    tests: ['conflict', 'conflict-of-three', ...overlappingWrites],
    requires: ['starts'],
  },
  {
    id: 'newer-wins',
    title: {
      en: 'An overwritten or deleted value never comes back',
      es: 'Un valor sobrescrito o borrado nunca reaparece',
    },
    points: 15,
    tests: ['older-wins', 'older-arrives', 'copy-wins', 'deleted-comes-back', 'many-overwrites'],
    requires: ['starts'],
  },
  {
    id: 'clocks',
    title: {
      en: 'The latest write wins despite clock skew',
      es: 'Gana la última escritura aunque los relojes estén desfasados',
    },
    points: 10,
    tests: ['clock-decides'],
    requires: ['starts'],
  },
];

/** A node that numbers its own writes must persist that counter too. */
export const restartTests = [
  'forgets-after-kill',
  'written-after-restart',
  'numbered-again',
  'restart-after-many',
] as const;

export const eventual: Rubric = {
  version: 1,
  title: { en: 'Eventual consistency', es: 'Consistencia eventual' },
  model: 'eventual',
  runtime: 'auto',
  items: [starts('write-and-read'), ...replicaItems, durable(10, ...restartTests), underFaults(15)],
};
