/** The workload and the checkers of a user's test. */
import { guarantees, type Guarantee } from '../../contract/guarantee.ts';
import type { Claim } from '../../contract/claim.ts';
import type { Prng } from '../../base/prng.ts';
import type { Json } from '../../base/json.ts';
import { finalReads, onKeys } from '../../../workloads/singleKey.ts';
import type { Checker } from '../../checkers/checker.ts';
import { linearizable } from '../../checkers/linearizable/linearizable.ts';
import { sequential } from '../../checkers/sequential/sequential.ts';
import { copyAsJson } from '../../client/userResults.ts';
import { choose, unknownName } from '../../text/choice.ts';
import type { Operation } from '../../contract/event.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { guaranteeNamed } from '../../verdict/guaranteeNamed.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { fromState, type Invocation } from '../../generator/index.ts';
import { exhausted } from '../../generator/leaves.ts';
import type { Workload } from '../../generator/workload.ts';
import { defineSpec, specs, type SpecDefinition } from '../../specs/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { checkerOf } from '../../verdict/levels.ts';
import type { CustomTest, HistoryCheck, Random, RecordedOperation, TestDefinition } from './defineTest.ts';
import { asUsageError, guarded } from './guard.ts';

export const customWorkloadName = 'custom';

/** A key retires after about this many operations, which keeps its check cheap. */
const operationsMax = 100;

/** Builds the test's workload, excluding its `checkers`. Throws UsageError. */
export function customWorkload(test: CustomTest, name: string): Workload {
  const spec = test.spec === undefined ? undefined : specOf(test.spec, name);
  const { generate } = guarded(test, ['generate'], asUsageError);
  const final = test.final && invocationOf(test, test.final, 'final');
  const next = (prng: Prng, index: number): Invocation =>
    invocationOf(test, generate(randomOf(prng), index), 'the result of generate');
  const onOneKey = fromState(0, {
    next: (index, { prng }) => ({
      op: next(prng, index),
      state: index + 1,
    }),
  });
  const key = (index: number): string => `k${index}`;
  const work = {
    key,
    generator: () => onOneKey,
    operationsMax,
    onlyKey: spec?.byKey === false ? key(0) : null,
  };
  return {
    name: customWorkloadName,
    meaning: `the operations of ${name}`,
    needs: [['call']],
    spec: spec?.name ?? '',
    custom: { spec, generate: next },
    generator: (options) => onKeys(work, options),
    finalGenerator: (options, keys) =>
      final ? finalReads(keys, options, { f: final.f, value: () => final.value }) : exhausted,
    mayWrite: ({ f }) => f !== final?.f || Object.keys(test.operations).length === 1,
    action: ({ f, key = '', value }) => ({ kind: 'call', f, key, value }),
    completed: (_, result) => result,
    checker: (level) => (spec ? checkerFor(spec, level) : null),
    always: [],
  };
}

/** Accepts the name of a built-in spec, or the argument or result of `defineSpec`. Throws UsageError. */
function specOf(given: object | string, name: string): SequentialSpec {
  if (typeof given === 'string') return choose('spec', specs, given);
  if ('describe' in given) return given as SequentialSpec;
  try {
    return defineSpec({ name, ...given } as SpecDefinition<Json>);
  } catch (error) {
    throw new UsageError(messageOf(error));
  }
}

/**
 * A user's spec supports only linearizability and sequential consistency. The other checkers depend on the semantics
 * of operations, and would mistake it for a built-in spec of the same name.
 */
function checkerFor(spec: SequentialSpec, level: Guarantee): Checker | null {
  if (specs.includes(spec)) return checkerOf(level, { spec });
  if (level === 'linearizable') return linearizable(spec);
  return level === 'sequential' ? sequential(spec) : null;
}

function invocationOf({ operations }: CustomTest, call: unknown, what: string): Invocation {
  const { f, value } = (call ?? {}) as Partial<Invocation>;
  if (typeof f !== 'string')
    throw new UsageError(`${what} must be an object such as { f: 'read', value: null }`);
  if (!Object.hasOwn(operations, f))
    throw new UsageError(`${what} has an ${unknownName('operation', Object.keys(operations), f).message}`);
  try {
    return { f, value: copyAsJson(value, what) };
  } catch (error) {
    throw new UsageError(messageOf(error));
  }
}

function randomOf(prng: Prng): Random {
  return {
    int: (min, max) => prng.int(min, max + 1),
    chance: (probability) => prng.chance(probability),
    pick: (items) => prng.pick(items),
  };
}

/** Throws UsageError. */
export function checkersOf({ checkers = [] }: TestDefinition): readonly Checker[] {
  const all = Array.isArray(checkers)
    ? (checkers as readonly Checker[])
    : Object.entries(checkers).map(([name, check]) => asChecker(name, check as HistoryCheck));
  // Verdicts are stored by name, so a second checker of the same name would never run.
  const names: readonly string[] = [...guarantees, 'stats', 'staleness', ...all.map(({ name }) => name)];
  const duplicate = names.find((name, at) => names.indexOf(name) !== at);
  if (duplicate !== undefined) throw new UsageError(`the checker name '${duplicate}' is already in use`);
  return all;
}

/** The guarantee that the test claims. `because` is empty, since there is no vendor documentation to cite. */
export function claimOf(test: TestDefinition, workload: Workload | undefined): Claim {
  const hasSpec = workload === undefined || workload.custom?.spec !== undefined;
  const level = test.guarantee ?? (hasSpec ? 'linearizable' : undefined);
  if (level === undefined) return { guarantees: [], because: '' };
  const guarantee = guaranteeNamed<never>(level);
  if (workload?.checker(guarantee) === null)
    throw new UsageError(
      hasSpec
        ? `this spec cannot be checked for ${guarantee}; a spec of your own supports linearizable and sequential`
        : `checking ${guarantee} needs a spec`,
    );
  return { guarantees: [guarantee], because: '' };
}

/** Verdicts are stored by name, so a checker that shares a name with a workload checker would never run. */
export function withCheckers(workload: Workload, checkers: readonly Checker[]): Workload {
  const builtIn = [...workload.always, ...Object.values(workload.entails ?? {}).flat()];
  const duplicate = checkers.find(({ name }) => builtIn.some((other) => other.name === name));
  if (duplicate !== undefined) throw new UsageError(`the checker name '${duplicate.name}' is already in use`);
  return { ...workload, always: [...workload.always, ...checkers] };
}

function asChecker(name: string, check: HistoryCheck): Checker {
  return {
    name,
    meaning: 'defined by the test',
    check(history) {
      const pairs = new Map([...history.pairs()].map((pair) => [pair.invocation.index, pair]));
      const violations: unknown = check([...pairs.values()].map(recordOf));
      if (!Array.isArray(violations)) throw new TypeError('a checker must return an array of violations');
      const anomalies = (violations as readonly Partial<ReturnType<HistoryCheck>[number]>[]).map(
        (violation): Anomaly => {
          const { message = JSON.stringify(violation), operations = [] } = violation;
          const witnesses = operations.flatMap(({ start }) => pairs.get(start) ?? []);
          const ops = witnesses
            .flatMap(({ invocation, completion }) => [
              invocation.index,
              ...(completion ? [completion.index] : []),
            ])
            .sort((a, b) => a - b);
          const [key, other] = new Set(witnesses.map(({ invocation }) => invocation.key));
          // Shrinking could remove the very write that a user's checker looks for, so the witness is not minimized.
          return { kind: name, explanation: message, ops, minimal: ops, ...(key && !other && { key }) };
        },
      );
      return { valid: anomalies.length === 0, anomalies, stats: {} };
    },
  };
}

function recordOf({ invocation, completion }: Operation): RecordedOperation {
  const { f, key, value, index: start } = invocation;
  const common = {
    f,
    key,
    value,
    start,
    process: Number(invocation.process),
    node: (completion ?? invocation).node,
  };
  if (completion === undefined || completion.type === 'info')
    return { ...common, type: 'info', end: Infinity };
  const end = completion.index;
  return completion.type === 'ok'
    ? { ...common, type: 'ok', end, result: completion.value }
    : { ...common, type: 'fail', end };
}
