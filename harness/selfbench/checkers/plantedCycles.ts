/**
 * Small sets of list-append transactions that are not strict serializable, each with one cycle of a known kind. The
 * kinds are Adya's, as named by Elle (Kingsbury & Alvaro 2020, §4).
 */
import type { Json } from '../../base/json.ts';

type Key = 'x' | 'y';
/** A micro-operation, as in a response. */
type Micro = readonly [f: 'append' | 'r', key: Key, value: Json];
type Transaction = readonly Micro[];

const append = (key: Key, element: number): Micro => ['append', key, element];
const read = (key: Key, list: number[]): Micro => ['r', key, list];

export interface PlantedCycle {
  readonly kind: string;
  /** The transactions of a round are concurrent. A round starts after the previous one has completed. */
  readonly rounds: readonly (readonly Transaction[])[];
}

export const plantedCycles: readonly PlantedCycle[] = [
  {
    // T1 appends to x before T2, and to y after it.
    kind: 'G0',
    rounds: [
      [
        [append('x', 1), append('y', 1)],
        [append('x', 2), append('y', 2)],
      ],
      [[read('x', [1, 2]), read('y', [2, 1])]],
    ],
  },
  {
    // Each transaction reads the other's append.
    kind: 'G1c',
    rounds: [
      [
        [append('x', 1), read('y', [1])],
        [append('y', 1), read('x', [1])],
      ],
    ],
  },
  {
    // A reader sees only half of a transaction.
    kind: 'G-single',
    rounds: [
      [
        [read('x', []), read('y', [1])],
        [append('x', 1), append('y', 1)],
      ],
      [[read('x', [1])]],
    ],
  },
  {
    // Two readers see two independent appends in opposite orders (a long fork).
    kind: 'G-nonadjacent',
    rounds: [
      [[read('x', []), read('y', [1])], [append('x', 1)], [read('x', [1]), read('y', [])], [append('y', 1)]],
    ],
  },
  {
    // Write skew: each transaction misses the other's append.
    kind: 'G2-item',
    rounds: [
      [
        [read('x', []), append('y', 1)],
        [read('y', []), append('x', 1)],
      ],
      [[read('x', [1]), read('y', [1])]],
    ],
  },
  {
    // A stale read: serializable, but in violation of real-time order.
    kind: 'G-single-realtime',
    rounds: [[[append('x', 1)]], [[read('x', [])]], [[read('x', [1])]]],
  },
];
