import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { specNamed } from '../../../../harness/specs/index.ts';
import { parseDrawing } from '../notation.ts';
import { checkersOf } from './checkersOf.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';

const folder = new URL('../histories/objects/invalid/', import.meta.url);

/** Drawn histories that are invalid only because of their final reads. */
const finalReadViolations = [
  'replicas-diverged',
  'lost-register-replaced',
  'lost-register-is-initial-again',
  'key-resurrected',
  'lost-element',
  'lost-increment',
];

const heal: Op = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: 'heal', value: null };

/** The verdict for a drawn history with a heal event before or after it. */
function verdictOf(name: string, healed: 'before' | 'after'): Verdict {
  const drawn = parseDrawing(readFileSync(new URL(`${name}.txt`, folder), 'utf8'));
  const spec = specNamed(drawn.spec);
  assert(spec, `no spec ${drawn.spec}`);
  const checker = checkersOf(spec).find((one) => one.name === drawn.checker);
  assert(checker, `${drawn.spec} has no checker ${drawn.checker}`);
  const lastNs = drawn.history.at(-1)?.timeNs ?? 0;
  const events =
    healed === 'before' ? [heal, ...drawn.history] : [...drawn.history, { ...heal, timeNs: lastNs + 1 }];
  return checker.check(History.of(events.map((event, index) => ({ ...event, index }))), unlimited);
}

describe('reads count as final only after the last heal', () => {
  for (const name of finalReadViolations) {
    it(`${name} is unknown if the heal follows the reads`, () => {
      assert.equal(verdictOf(name, 'after').valid, 'unknown');
    });

    it(`${name} is invalid if the heal precedes the reads`, () => {
      assert.equal(verdictOf(name, 'before').valid, false);
    });
  }
});
