import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { followsSpec } from '../../../../harness/checkers/linearizable/followsSpec.ts';
import { linearizable } from '../../../../harness/checkers/linearizable/linearizable.ts';
import { kAtomic } from '../../../../harness/checkers/staleness/kAtomic.ts';
import type { Op, Refusal } from '../../../../harness/contract/event.ts';
import { phraseIn } from '../../../../harness/contract/messages/index.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { specNamed } from '../../../../harness/specs/index.ts';
import { checkerOf } from '../../../../harness/verdict/levels.ts';
import { isLinearizable } from '../bruteForce.ts';
import { partitionsOf } from '../calls.ts';
import { agreesOn } from '../fuzz.ts';
import { parseDrawing } from '../notation.ts';
import { behaviours, correctHistory, corrupted, drawFrom } from '../randomHistory.ts';

/** A drawn history whose failures are refusals. */
function drawn(lines: string, refusal: Refusal | null = 'unmet'): History {
  const { history } = parseDrawing(lines.replaceAll(/^ +/gm, ''));
  return History.of(
    history.map((op) => (op.type === 'fail' && refusal ? { ...op, error: '409 no', refusal } : op)),
  );
}

const verdictOf = (spec: string, history: History) =>
  linearizable(specNamed(spec)!).check(history, unlimited);

describe('a refusal', () => {
  const wrongCas = 'p0 |- x: write 1 -| |- x: cas [1,2] -x';

  for (const [spec, refusal, isValid, lines] of [
    ['cas-register', 'unmet', false, wrongCas],
    ['cas-register', 'absent', false, wrongCas],
    ['cas-register', null, true, wrongCas],
    ['cas-register', 'unmet', true, 'p0 |- x: write 1 -| |- x: cas [3,2] -x'],
    ['cas-register', 'absent', false, 'p0 |- x: write 1 -| |- x: cas [3,2] -x'],
    ['cas-register', 'absent', true, 'p0 |- x: cas [null,2] -x'],
    ['cas-register', 'unmet', false, 'p0 |- x: cas [null,2] -x'],
    ['cas-register', 'unmet', true, `${wrongCas}\np1                    |- x: write 3 -?`],
    ['cas-register', 'unmet', true, 'p0 |- x: write 1 -x |- x: read -> null -|'],
    ['kv', 'absent', false, 'p0 |- x: put 1 -| |- x: delete -x'],
    ['kv', 'absent', true, 'p0 |- x: put 1 -| |- x: delete -| |- x: delete -x'],
    ['set', 'absent', false, 'p0 |- x: add 1 -| |- x: remove 1 -x'],
    ['set', 'absent', true, 'p0 |- x: add 1 -| |- x: remove 2 -x |- x: read -> [1] -|'],
    ['set', 'unmet', true, 'p0 |- x: add 1 -x |- x: read -> [] -|'],
    ['lock', 'unmet', false, 'p0 |- x: acquire a -| |- x: release a -| |- x: acquire b -x'],
    ['lock', 'unmet', false, 'p0 |- x: acquire a -| |- x: release a -x'],
    ['lock', 'absent', true, 'p0 |- x: acquire a -| |- x: release b -x'],
  ] as const)
    it(`${refusal ?? 'that is not marked'} is ${isValid ? 'true' : 'wrong'} in ${lines}`, () => {
      const { valid, anomalies } = verdictOf(spec, drawn(lines, refusal));
      assert.equal(valid, isValid);
      assert.deepEqual(
        anomalies.map(({ kind }) => kind),
        isValid ? [] : ['wrong-refusal'],
      );
    });

  it('is quoted in both languages, and the first that is wrong gets the blame', () => {
    const history = drawn('p0 |- x: write 1 -| |- x: cas [3,2] -x |- x: cas [1,2] -x |- x: cas [1,4] -x');
    const { ops, explanation, coded } = verdictOf('cas-register', history).anomalies[0]!;
    assert.deepEqual(ops, [0, 1, 4, 5]);
    assert.match(explanation, /^cas \[1,2\] .* refused with "409 no", .* held another value.* given write 1/);
    assert.match(phraseIn(coded![0]!, 'es'), /se rechazó con "409 no"/);
  });

  it('of a lock is shown with the release that freed it', () => {
    const history = drawn('p0 |- x: acquire a -| |- x: release a -| |- x: acquire b -x');
    assert.deepEqual(verdictOf('lock', history).anomalies[0]!.minimal, [2, 3, 4, 5]);
  });

  it('does not hide a stale read', () => {
    const { anomalies } = verdictOf('cas-register', drawn(`${wrongCas} |- x: read -> null -|`));
    assert.equal(anomalies[0]!.kind, 'non-linearizable');
  });

  it('may be stale under weaker guarantees', () => {
    const spec = specNamed('cas-register')!;
    for (const checker of [
      checkerOf('sequential', { spec })!,
      checkerOf('regular', { spec })!,
      kAtomic(1, spec),
    ])
      assert.equal(checker.check(drawn(wrongCas), unlimited).valid, true, checker.name);
  });

  it('of a sale counts only if the run has marked it', () => {
    const { history } = parseDrawing('p0 |- x: restock 5 -| |- x: sell 1 -> false -|');
    const marked = history.with(3, { ...history[3]!, refusal: 'unmet', error: '409 sold out' });
    const search = followsSpec(specNamed('inventory')!);
    assert.equal(search.check(History.of(history), unlimited).valid, true);
    assert.equal(search.check(History.of(marked), unlimited).anomalies[0]!.kind, 'wrong-refusal');
  });
});

describe('refusals in random histories', () => {
  const shape = { operations: 8, processes: 3, keys: 2, crashOneIn: 5, failOneIn: 8 };
  const refusable = behaviours.filter(({ spec }) => ['cas-register', 'lock', 'bank'].includes(spec.name));

  function asRefusals(history: readonly Op[]): Op[] {
    const invoked = new Map<Op['process'], Op>();
    return history.map((op) => {
      if (op.type === 'invoke') invoked.set(op.process, op);
      if (op.type !== 'ok' || op.value !== false) return op;
      return { ...op, type: 'fail', value: invoked.get(op.process)!.value, refusal: 'unmet' };
    });
  }

  agreesOn(
    'get the verdict that brute force gives to the result false',
    fc.tuple(fc.constantFrom(...refusable), fc.array(fc.nat(0xffff), { minLength: 60, maxLength: 80 })),
    ([behaviour, tape]) => {
      const { spec } = behaviour;
      const draw = drawFrom(tape);
      const corruptions = draw(4);
      const ops = corrupted(correctHistory(behaviour, draw, shape), draw, corruptions);
      const isValid = partitionsOf(History.of(ops), spec).every(({ calls }) => isLinearizable(spec, calls));
      const history = History.of(asRefusals(ops));
      const checker = linearizable(spec);
      const { valid, anomalies } = checker.check(history, unlimited);
      assert.equal(valid, isValid);
      assert.equal(
        checker.linearize!(history, unlimited).every((each) => each.valid === true),
        isValid,
      );
      for (const { kind, ops: proof } of anomalies)
        if (kind === 'wrong-refusal') assert(proof.some((index) => history.op(index).refusal));
    },
  );
});
