/** Items that several models share. */
import type { RubricItem } from '../../../contract/grading.ts';

/** The prerequisite of all other items. */
export const starts = (test: string): RubricItem => ({
  id: 'starts',
  title: {
    en: 'It starts, and answers a write and a read',
    es: 'Arranca, y responde a una escritura y a una lectura',
  },
  points: 10,
  tests: [test],
});

export const durable = (points: number, ...tests: readonly string[]): RubricItem => ({
  id: 'durable',
  title: {
    en: 'What was acknowledged survives the end of the process',
    es: 'Lo confirmado sobrevive al final del proceso',
  },
  points,
  tests,
  requires: ['starts'],
});

export const catchesUp = (points: number, ...tests: readonly string[]): RubricItem => ({
  id: 'catches-up',
  title: {
    en: 'A node that was cut off gets what it has missed',
    es: 'Un nodo que estuvo aislado recibe lo que se perdió',
  },
  points,
  tests,
  requires: ['starts'],
});

/** Catches what the directed tests miss. One run only: directed tests pinpoint bugs in a fifth of the time. */
export const underFaults = (points: number): RubricItem => ({
  id: 'faults',
  title: {
    en: 'It keeps its promise while nodes are killed, paused and cut off',
    es: 'Cumple su promesa mientras hay nodos caídos, en pausa y aislados',
  },
  points,
  random: { seconds: 10 },
  requires: ['starts'],
});

/** For systems that behave like a single copy of the data. */
export const oneCopy: readonly RubricItem[] = [
  {
    id: 'fresh-reads',
    title: {
      en: 'A read shows the last acknowledged write, whichever node is asked',
      es: 'Una lectura muestra la última escritura confirmada, se pregunte al nodo que se pregunte',
    },
    points: 20,
    tests: ['stale-read', 'old-leader-reads'],
    requires: ['starts'],
  },
  {
    id: 'majority',
    title: {
      en: 'Without a majority nothing is acknowledged',
      es: 'Sin una mayoría no se confirma nada',
    },
    points: 15,
    tests: ['no-majority', 'confirmed-too-early', 'minority-of-two'],
    requires: ['starts'],
  },
  {
    id: 'available',
    title: {
      en: 'It goes on while one node of three is away',
      es: 'Sigue funcionando mientras falta un nodo de tres',
    },
    points: 10,
    tests: ['one-node-away', 'one-node-silent'],
    policy: 'proportional',
    requires: ['starts'],
  },
];
