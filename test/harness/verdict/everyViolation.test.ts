/**
 * Every checker that rejects a history must give the anomaly's kind, its operations, an explanation, how far the
 * history was valid, and a sub-history that it rejects for the same reason. Every history diagram is run through
 * every checker that supports its spec.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { unlimited } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import { checkerOf, objectCheckers } from '../../../harness/verdict/levels.ts';
import { withMinimal } from '../../../harness/verdict/minimal.ts';
import { counterBounds, setFull } from '../../../harness/checkers/objects/index.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { specNamed, specs } from '../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import { guarantees } from '../../../harness/contract/guarantee.ts';
import { parseDrawing } from '../checkers/notation.ts';
import { rowsOfEvents } from '../checkers/subHistory.ts';
import { parseTransactions } from '../checkers/transactions/drawing.ts';
import type { Anomaly, Verdict } from '../../../harness/contract/verdict.ts';

interface Drawn {
  readonly name: string;
  readonly spec: SequentialSpec;
  readonly history: History;
}

const folder = new URL('../checkers/histories/', import.meta.url);

/** All diagrams under the histories folder. */
function drawings(): Drawn[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.txt'))
    .sort();
  return files.map((name) => {
    const text = readFileSync(new URL(name, folder), 'utf8');
    const drawn = name.startsWith('transactions') ? parseTransactions(text) : parseDrawing(text);
    const spec = specNamed(drawn.spec);
    assert(spec, `${name} names no spec`);
    return { name, spec, history: History.of(drawn.history) };
  });
}

/** The checkers of all levels, and those specific to the data type. */
function checkersOf(spec: SequentialSpec): Checker[] {
  return [
    ...guarantees.flatMap((level) => checkerOf(level, { spec }) ?? []),
    ...objectCheckers({ spec }),
    ...(spec.name === 'set' ? [setFull(spec, { linearizable: true })] : []),
    ...(spec.name === 'counter' ? [counterBounds(spec, { scope: 'global' })] : []),
  ];
}

/** All violations, with their minimal sub-histories. */
const violations = drawings().flatMap(({ name, spec, history }) =>
  checkersOf(spec).flatMap((checker) => {
    const verdict = checker.check(history, unlimited);
    if (verdict.valid !== false) return [];
    const explained = withMinimal(history, checker, verdict, unlimited, { observers: spec.observers });
    return [{ title: `${name}, ${checker.name}`, history, checker, verdict: explained }];
  }),
);

function assertEvents(events: readonly number[], history: History): void {
  assert(events.length > 0, 'no events');
  assert(events.every((event) => event >= 0 && event < history.length));
  assert(
    events.every((event, at) => at === 0 || event > (events[at - 1] ?? 0)),
    'events ascend',
  );
}

function assertNamedOps({ explanation, ops }: Anomaly): void {
  for (const [, from, to = from] of explanation.matchAll(/\bops? (\d+)(?:–(\d+))?/g))
    for (const index of [from, to])
      assert(ops.includes(Number(index)), `op ${index} is not among the ops of the anomaly: ${explanation}`);
}

const rejects = (checker: Checker, history: History, kind: string): boolean => {
  const { valid, anomalies } = checker.check(history, unlimited);
  return valid === false && anomalies.some((anomaly) => anomaly.kind === kind);
};

/** The first events of a history. */
const prefixOf = (history: History, length: number): History =>
  History.of(
    Array.from({ length }, (_, index) => history.op(index)),
    history.reading,
  );

function assertValidPrefix({ anomalies, heldUntil }: Verdict, history: History, checker: Checker): void {
  const prefixes = anomalies.flatMap(({ prefix }) => (prefix === undefined ? [] : [prefix]));
  if (prefixes.length > 0) {
    for (const { op, state } of prefixes.flat()) {
      assert.equal(history.op(op).type, 'invoke');
      assert.notEqual(state, '');
    }
    return;
  }
  assert(heldUntil !== undefined, 'neither a legal prefix nor heldUntil');
  assert.notEqual(checker.check(prefixOf(history, heldUntil + 1), unlimited).valid, false);
  assert.equal(checker.check(prefixOf(history, heldUntil + 2), unlimited).valid, false);
}

describe('every violation', () => {
  it('has a kind, operations, and an explanation that refers to them', () => {
    for (const { title, history, verdict } of violations) {
      assert(verdict.anomalies.length > 0, title);
      for (const anomaly of verdict.anomalies) {
        assert.match(anomaly.kind, /^[\w-]+$/, title);
        assert.match(anomaly.explanation, /\bops? \d+/, title);
        assertEvents(anomaly.ops, history);
        assertNamedOps(anomaly);
      }
    }
  });

  it('reports how far the history was valid', () => {
    for (const { history, checker, verdict } of violations) assertValidPrefix(verdict, history, checker);
  });

  it('has a sub-history that the same checker rejects for the same reason', () => {
    for (const { title, history, checker, verdict } of violations)
      for (const { kind, minimal } of verdict.anomalies) {
        assert(minimal, `${title}: ${kind} is not minimised`);
        assertEvents(minimal, history);
        const rows = rowsOfEvents(history, minimal);
        assert(rejects(checker, history.restrictedTo(rows), kind), `${title}: ${kind}`);
      }
  });

  it('is covered: each checker rejects at least one history', () => {
    const seen = new Set(violations.map(({ checker }) => checker.name));
    const all = new Set(specs.flatMap((spec) => checkersOf(spec).map(({ name }) => name)));
    assert.deepEqual(
      [...all].filter((name) => !seen.has(name)),
      [],
    );
  });
});
