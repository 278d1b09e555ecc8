/** The rubric for eventual consistency. */
import type { Rubric, RubricItem } from '../../../contract/grading.ts';
import { catchesUp, durable, starts, underFaults } from './sharedItems.ts';

export const replicas: readonly RubricItem[] = [
  {
    id: 'alone',
    title: { en: 'Every node answers alone', es: 'Cada nodo responde por sí solo' },
    points: 10,
    tests: ['answers-alone'],
    requires: ['starts'],
  },
  catchesUp(15, 'missed-while-away'),
  {
    id: 'conflicts',
    title: {
      en: 'After concurrent writes all nodes come to answer the same',
      es: 'Después de escrituras concurrentes todos los nodos acaban respondiendo lo mismo',
    },
    points: 15,
    tests: ['conflict', 'conflict-of-three'],
    requires: ['starts'],
  },
  {
    id: 'newer-wins',
    title: {
      en: 'No value is replaced by one that it had replaced',
      es: 'Ningún valor pierde contra otro al que había sustituido',
    },
    points: 15,
    tests: ['older-wins', 'older-arrives', 'copy-wins', 'deleted-comes-back'],
    requires: ['starts'],
  },
  {
    id: 'clocks',
    title: {
      en: 'The last write wins, even if the clocks of the nodes differ',
      es: 'Gana la última escritura, aunque los relojes de los nodos no coincidan',
    },
    points: 10,
    tests: ['clock-decides'],
    requires: ['starts'],
  },
];

/** A node that numbers its own writes must persist that counter too. */
export const restarts = ['forgets-after-kill', 'written-after-restart', 'numbered-again'] as const;

export const eventual: Rubric = {
  version: 1,
  title: { en: 'Eventual consistency', es: 'Consistencia eventual' },
  model: 'eventual',
  items: [starts('write-and-read'), ...replicas, durable(10, ...restarts), underFaults(15)],
};
