import assert from 'node:assert/strict';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { proxiesEvent } from '../../../../harness/checkers/objects/behindProxy.ts';
import { convergence, noLostWrites } from '../../../../harness/checkers/objects/index.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Validity } from '../../../../harness/contract/verdict.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { specNamed } from '../../../../harness/specs/index.ts';
import { nodeId } from '../../../../harness/base/ids.ts';

const register = specNamed('register') ?? assert.fail();

/** `responses` has one digit per final read. All operations go to n4. */
function verdictOf(
  responses: string,
  { isProxy = true, openWrites = 0, leaderless = false, checker = convergence(register) } = {},
): Validity {
  const operation = (process: number, f: string, value: number, end: 'ok' | 'info'): object[] =>
    [
      { type: 'invoke', value: f === 'read' ? null : value },
      { type: end, value },
    ].map((event) => ({ process, f, key: 'x', node: 'n4', ...event }));
  const events = [
    ...[1, 2].flatMap((value) => operation(0, 'write', value, 'ok')),
    ...Array.from({ length: openWrites }, (_, at) => operation(1 + at, 'write', 3 + at, 'info')).flat(),
    ...[{ f: 'heal', value: null }, ...(isProxy ? [proxiesEvent([nodeId(4)], leaderless)] : [])].map(
      (event) => ({
        process: 'nemesis',
        type: 'info',
        ...event,
      }),
    ),
    ...responses.split('').flatMap((digit) => operation(0, 'read', Number(digit), 'ok')),
  ];
  const history = History.of(events.map((event, index) => ({ ...event, index, timeNs: index }) as Op));
  return checker.check(history, unlimited).valid;
}

describe('convergence behind a single proxy', () => {
  it('holds once the responses stop changing', () => {
    assert.equal(verdictOf('222222'), true);
    assert.equal(verdictOf('21221222222'), true);
  });

  it('is violated if a stale value keeps reappearing', () => {
    assert.equal(verdictOf('22122122122'), false);
  });

  it('is unknown while replicas may be catching up, or open writes explain the changes', () => {
    assert.equal(verdictOf('222'), 'unknown');
    assert.equal(verdictOf('21212'), 'unknown');
    assert.equal(verdictOf('11111111222'), 'unknown');
    assert.equal(verdictOf('22222233444', { openWrites: 2 }), 'unknown');
  });

  it('stays unknown for one node that is not a proxy', () => {
    assert.equal(verdictOf('222222', { isProxy: false }), 'unknown');
  });
});

describe('an overwritten value behind a proxy', () => {
  const checker = noLostWrites(register);

  it('is a lost write if a leader orders the writes', () => {
    assert.equal(verdictOf('111111', { checker }), false);
  });

  it('may win if each write can have reached a different replica', () => {
    assert.equal(verdictOf('111111', { checker, leaderless: true }), true);
  });

  it('does not excuse a value that was never written', () => {
    assert.equal(verdictOf('999999', { checker, leaderless: true }), false);
  });
});
