/** Items that several models share. */
import type { RubricItem } from '../../../contract/grading.ts';

/** The prerequisite of all other items. */
export const starts = (test: string): RubricItem => ({
  id: 'starts',
  title: { en: 'Starts and serves a write and a read', es: 'Arranca y atiende una escritura y una lectura' },
  points: 10,
  tests: [test],
});

export const durable = (points: number, ...tests: readonly string[]): RubricItem => ({
  id: 'durable',
  title: {
    en: 'Acknowledged writes survive a crash',
    es: 'Las escrituras confirmadas sobreviven a una caída',
  },
  points,
  tests,
  requires: ['starts'],
});

export const catchesUp = (points: number, ...tests: readonly string[]): RubricItem => ({
  id: 'catches-up',
  title: {
    en: 'An isolated node catches up when it reconnects',
    es: 'Un nodo aislado se sincroniza al reconectarse',
  },
  points,
  tests,
  requires: ['starts'],
});

/**
 * Catches bugs that the directed tests miss. Limited to one run, since directed tests pinpoint bugs in a fifth of the
 * time. In virtual time, that run is a list of short seeds.
 */
export const underFaults = (points: number, simulatedSeeds = 12): RubricItem => ({
  id: 'faults',
  title: {
    en: 'The guarantee holds under random pauses and partitions, and crashes if data is durable',
    es: 'La garantía se cumple con pausas y particiones aleatorias, y con caídas si los datos son persistentes',
  },
  points,
  random: { seconds: 10, simulatedSeeds, crashesRequire: ['durable'] },
  requires: ['starts'],
});

export const overlappingWrites = ['writes-at-one-node', 'writes-at-two-nodes'] as const;

/** For systems that behave like a single copy of the data. Takes further tests for `fresh-reads` and `available`. */
export const singleCopyItems = (
  readTests: readonly string[],
  absenceTests: readonly string[],
): readonly RubricItem[] => [
  {
    id: 'fresh-reads',
    title: {
      en: 'Reads on any node return the latest acknowledged write',
      es: 'Las lecturas en cualquier nodo devuelven la última escritura confirmada',
    },
    points: 20,
    tests: ['stale-read', 'old-leader-reads', ...readTests],
    requires: ['starts'],
  },
  {
    id: 'majority',
    title: {
      en: 'No write is acknowledged without a majority',
      es: 'Ninguna escritura se confirma sin una mayoría',
    },
    points: 15,
    tests: ['no-majority', 'confirmed-too-early', 'minority-of-two', 'partition-during-write'],
    requires: ['starts'],
  },
  {
    id: 'available',
    title: {
      en: 'Stays available with one of three nodes down',
      es: 'Sigue disponible con uno de los tres nodos caído',
    },
    points: 10,
    tests: ['one-node-away', 'one-node-silent', ...absenceTests],
    policy: 'proportional',
    requires: ['starts'],
  },
];
