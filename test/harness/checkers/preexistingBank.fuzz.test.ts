/** A bank whose accounts are never opened is valid if it is valid for some initial balances. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../harness/checkers/budget.ts';
import { checkerOf } from '../../../harness/verdict/levels.ts';
import { History } from '../../../harness/history/columns/history.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { bank, overdraftBank } from '../../../harness/specs/bank.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import type { Json } from '../../../harness/base/json.ts';
import { isLinearizable } from './bruteForce.ts';
import { partitionsOf, type Call } from './calls.ts';
import { agreesOn } from './fuzz.ts';
import { drawFrom, type Draw } from './randomHistory.ts';

const total = 2;
const processes = 3;

function randomInput(draw: Draw): { readonly f: string; readonly value: Json } {
  const [from = '', to = ''] = draw(2) === 0 ? ['a', 'b'] : ['b', 'a'];
  return draw(2) === 0
    ? { f: 'read', value: null }
    : { f: 'transfer', value: { from, to, amount: 1 + draw(2) } };
}

function randomCompletion(f: string, value: Json, draw: Draw): Pick<Op, 'type' | 'value'> {
  if (f === 'transfer' && draw(6) === 0) return { type: 'info', value };
  if (f === 'transfer') return { type: 'ok', value: draw(4) === 0 ? false : value };
  const held = draw(4);
  return { type: 'ok', value: { a: held, b: total - held } };
}

/** A random history of a few processes. A process stops after an operation with an unknown outcome. */
function historyFrom(tape: readonly number[]): Op[] {
  const draw = drawFrom(tape);
  const open = new Map<number, { readonly f: string; readonly value: Json }>();
  const gone = new Set<number>();
  const events: Op[] = [];
  for (let at = 0; at < 16; at++) {
    const process = draw(processes);
    if (gone.has(process)) continue;
    const operation = open.get(process);
    const place = { index: events.length, timeNs: events.length, process };
    if (operation === undefined) {
      const next = randomInput(draw);
      open.set(process, next);
      events.push({ ...place, type: 'invoke', ...next });
    } else {
      open.delete(process);
      const completion = randomCompletion(operation.f, operation.value, draw);
      if (completion.type === 'info') gone.add(process);
      events.push({ ...place, f: operation.f, ...completion });
    }
  }
  return events;
}

/** An upper bound on the total amount that a history transfers. */
const balanceMax = 16;

/**
 * Whether some initial balances explain the calls. Reads fix the total, and a very low balance explains any
 * rejection.
 */
function isValidForSomeBalances(
  bankSpec: typeof bank,
  hasReads: boolean,
  holds: (spec: SequentialSpec) => boolean,
): boolean {
  const from = (a: number, b: number): boolean => holds({ ...bankSpec, init: () => bankSpec.init({ a, b }) });
  const mayOverdraw = bankSpec === overdraftBank;
  for (let a = mayOverdraw ? -20 : 0; a <= (mayOverdraw ? 20 : total); a++)
    if (from(a, total - a)) return true;
  if (hasReads) return false;
  if (mayOverdraw) return from(-100, -100);
  for (let a = 0; a <= balanceMax; a++) for (let b = 0; b <= balanceMax; b++) if (from(a, b)) return true;
  return false;
}

/** Tries every interleaving of the processes' calls. */
function isSequential(spec: SequentialSpec, calls: readonly Call[]): boolean {
  const search = (left: readonly Call[], state: unknown): boolean => {
    if (left.every(({ end }) => end === Infinity)) return true;
    const heads = left.filter(
      (call, at) =>
        left.findIndex(
          (other) => other.operation.invocation.process === call.operation.invocation.process,
        ) === at,
    );
    return heads.some((call) => {
      const next = spec.step(state, call.input, call.output);
      return (
        next !== 'inconsistent' &&
        search(
          left.filter((other) => other !== call),
          next,
        )
      );
    });
  };
  return search(calls, spec.init());
}

describe('a bank that predates the history', () => {
  const histories = fc.array(fc.nat(), { minLength: 30, maxLength: 60 }).map(historyFrom);
  const references = { linearizable: isLinearizable, sequential: isSequential };
  for (const spec of [bank, overdraftBank])
    for (const level of ['linearizable', 'sequential'] as const)
      agreesOn(
        `is ${level} exactly if it is for some initial balances (${spec.name})`,
        histories,
        (events) => {
          const history = History.of(events);
          const [partition] = partitionsOf(history, spec);
          const found = checkerOf(level, { spec })?.check(history, unlimited);
          const hasReads = events.some(({ f, type }) => f === 'read' && type === 'ok');
          const isValid = isValidForSomeBalances(spec, hasReads, (one) =>
            references[level](one, partition?.calls ?? []),
          );
          assert.equal(found?.valid, isValid);
        },
        300,
      );

  it('is not assumed if the history has initial balances or opens accounts', () => {
    const shows = (value: Json, ...before: readonly Omit<Op, 'index' | 'timeNs' | 'process'>[]): History =>
      History.of(
        [
          ...before,
          { type: 'invoke' as const, f: 'read', value: null },
          { type: 'ok' as const, f: 'read', value },
        ].map((event, index) => ({ ...event, index, timeNs: index, process: 0 })),
      );
    const spec = bank as SequentialSpec;
    const isValid = (history: History, initial?: Json): unknown =>
      checkerOf('linearizable', { spec, ...(initial === undefined ? {} : { initial }) })?.check(
        history,
        unlimited,
      ).valid;
    assert.equal(isValid(shows({ a: 1 })), true);
    assert.equal(isValid(shows({ a: 1 }), { a: 2 }), false);
    const opens = { f: 'open', value: { a: 2 } };
    const opened = [
      { type: 'invoke' as const, ...opens },
      { type: 'ok' as const, ...opens },
    ];
    assert.equal(isValid(shows({ a: 1 }, ...opened)), false);
    assert.equal(isValid(shows({ a: 2 }, ...opened)), true);
    const failed = [
      { type: 'invoke' as const, ...opens },
      { type: 'fail' as const, ...opens },
    ];
    assert.equal(isValid(shows({ a: 2 }, ...failed)), false);
  });
});
