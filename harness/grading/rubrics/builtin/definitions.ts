/**
 * What the title of each built-in item promises, as the tests that try it. An item's other tests only look for further ways
 * to break it, so a program that takes none but those could earn a title that is false.
 */
import type { Text } from '../../../contract/grading.ts';

export interface Definition {
  /** The test that defines the item, in its forms for each data type and fault. The item is left out unless one of them applies. */
  readonly tests: readonly string[];
  /** A further promise of the title that has a test of its own, and the title without that promise. */
  readonly clause?: { readonly test: string; readonly titleWithout: Text };
}

/** By the id of an item, which means the same in every model's rubric. Random runs define their own item. */
export const definitions: Readonly<Record<string, Definition>> = {
  starts: { tests: ['write-and-read', 'count-and-read'] },
  durable: { tests: ['forgets-after-kill', 'hint-forgotten', 'counter-forgotten', 'added-after-restart'] },
  'catches-up': { tests: ['missed-while-away', 'missed-additions', 'never-repaired', 'missed-write'] },

  'fresh-reads': { tests: ['stale-read'] },
  majority: { tests: ['no-majority'] },
  available: { tests: ['one-node-away'] },
  versions: { tests: ['late-writer'] },
  'read-repair': { tests: ['read-goes-back', 'read-one-write-all'] },
  'leader-lost': { tests: ['leader-lost', 'confirmed-unsent'] },
  replaced: {
    tests: ['old-leader-returns', 'late-entries', 'unconfirmed-shown'],
    clause: {
      test: 'late-entries',
      titleWithout: {
        en: 'No node shows an uncommitted entry of a deposed leader',
        es: 'Ningún nodo muestra una entrada sin confirmar de un líder reemplazado',
      },
    },
  },
  refusals: {
    tests: ['failed-but-stored'],
    clause: {
      test: 'sent-twice',
      titleWithout: { en: 'Failed requests have no effect', es: 'Las solicitudes fallidas no tienen efecto' },
    },
  },
  whole: {
    tests: ['cas-without-comparison'],
    clause: {
      test: 'half-a-transfer',
      titleWithout: { en: 'Compare-and-set is atomic', es: 'Compare-and-set es atómico' },
    },
  },

  alone: { tests: ['answers-alone'] },
  conflicts: { tests: ['conflict'] },
  'newer-wins': {
    tests: ['older-arrives'],
    clause: {
      test: 'deleted-comes-back',
      titleWithout: {
        en: 'An overwritten value never comes back',
        es: 'Un valor sobrescrito nunca reaparece',
      },
    },
  },
  clocks: { tests: ['clock-decides'] },
  causes: { tests: ['effect-before-cause'] },

  sum: { tests: ['sum-overwritten', 'removed-comes-back', 'older-arrives', 'sold-twice'] },
  once: { tests: ['counted-twice'] },
};
