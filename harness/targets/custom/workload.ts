/** The workload of a user's test. */
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Claim } from '../../contract/claim.ts';
import type { Prng } from '../../base/prng.ts';
import type { Json } from '../../base/json.ts';
import { finalReads, onKeys } from '../../../workloads/singleKey.ts';
import type { Checker } from '../../checkers/checker.ts';
import { linearizable } from '../../checkers/linearizable/linearizable.ts';
import { convergence } from '../../checkers/objects/convergence.ts';
import { sequential } from '../../checkers/sequential/sequential.ts';
import { copyAsJson } from '../../client/userResults.ts';
import { choose, unknownName } from '../../text/choice.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { guaranteeNamed } from '../../verdict/guaranteeNamed.ts';
import { fromState, type Generator, type Invocation } from '../../generator/index.ts';
import { exhausted } from '../../generator/leaves.ts';
import type { Workload, WorkloadOptions } from '../../generator/workload.ts';
import { defineSpec, specs, type SpecDefinition } from '../../specs/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { checkerOf } from '../../verdict/levels.ts';
import { Clients } from './clients.ts';
import { convergenceTiming, quietMsOf, specForConvergence } from './convergence.ts';
import type { CustomTest, Random, TestClient, TestDefinition } from './defineTest.ts';
import { drains, type NextFinal } from './drain.ts';
import { asUsageError, guarded } from './guard.ts';

export const customWorkloadName = 'custom';

/** A key retires after about this many operations, which keeps its check cheap. */
const operationsMax = 100;

const finalSecondsDefault = 60;

/** Builds the test's workload, excluding its `checkers`. Throws UsageError. */
export function customWorkload(test: CustomTest, name: string): Workload {
  const given = test.spec === undefined ? undefined : specOf(test.spec, name);
  // A built-in spec knows which responses are equivalent.
  const isExact = test.guarantee === 'convergence' && !specs.some((one) => one === given);
  const spec = isExact ? specForConvergence(test, given) : given;
  const { generate } = guarded(test, ['generate'], asUsageError);
  const nextFinal = nextFinalOf(test);
  const final = nextFinal ? nextFinal([]) : test.final && invocationOf(test, test.final, 'final');
  const next: Generate = (prng, index, client) =>
    invocationOf(test, generate(randomOf(prng), index, client as never), 'the result of generate');
  return {
    name: customWorkloadName,
    meaning: `the operations of ${name}`,
    needs: [['call']],
    spec: spec?.name ?? '',
    custom: {
      spec,
      generate: (prng, index, key) => next(prng, index, new Clients().at(0, key)),
    },
    ...('generate' in test && test.generate.length > 2 && { isAdaptive: true }),
    // Without a final read, nothing would look at a spared key.
    keepsKeys: !final,
    generator: (options) => mainGenerator(next, spec?.byKey === false, options),
    finalGenerator: (options, keys) => {
      if (nextFinal) return drains(keys, options.concurrency, nextFinal);
      return final ? finalReads(keys, options, { f: final.f, value: () => final.value, isExact }) : exhausted;
    },
    ...(nextFinal && { finalMs: 1000 * (test.finalSeconds ?? finalSecondsDefault) }),
    mayWrite: ({ f }) => f !== final?.f || Object.keys(test.operations).length === 1,
    action: ({ f, key = '', value }) => ({ kind: 'call', f, key, value }),
    completed: (_, result) => result,
    checker: (level) => {
      if (spec && isExact && level === 'convergence')
        return convergence(spec, { isExact, quietMs: quietMsOf(test) });
      return given ? checkerFor(given, level) : null;
    },
    always: [],
  };
}

type Generate = (prng: Prng, index: number, client: TestClient) => Invocation;

function mainGenerator(generate: Generate, isSingleObject: boolean, options: WorkloadOptions): Generator {
  const clients = new Clients();
  const onOneKey = (name: string): Generator =>
    fromState(0, {
      next(index, { prng, free }) {
        const thread = prng.pick(free);
        return { op: { ...generate(prng, index, clients.at(thread, name)), thread }, state: index + 1 };
      },
    });
  const key = (index: number): string => `k${index}`;
  const onlyKey = isSingleObject ? key(0) : null;
  // Slow replicas would make `onKeys` add reads, which the test may not have.
  const { converges: _timing, ...unpaced } = options;
  return clients.watching(
    onKeys({ key, generator: (_, name) => onOneKey(name), operationsMax, onlyKey }, unpaced),
  );
}

/** Undefined unless the test's `final` is a function. */
export function nextFinalOf(test: CustomTest): NextFinal | undefined {
  if (typeof test.final !== 'function') return undefined;
  const { final } = guarded(test as unknown as { final(done: unknown): unknown }, ['final'], asUsageError);
  return (done) => {
    const call = final(done);
    return call === null || call === undefined ? null : invocationOf(test, call, 'the result of final');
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

/** The guarantee that the test claims. `because` is empty, since there is no vendor documentation to cite. */
export function claimOf(test: TestDefinition, workload: Workload | undefined): Claim {
  const hasSpec = workload === undefined || workload.custom?.spec !== undefined;
  const level = test.guarantee ?? (hasSpec ? 'linearizable' : undefined);
  if (level === undefined) return { guarantees: [], because: '' };
  const guarantee = guaranteeNamed<never>(level);
  if (workload?.checker(guarantee) === null)
    throw new UsageError(
      hasSpec
        ? `this spec cannot be checked for ${guarantee}; a spec of your own supports linearizable, sequential and convergence`
        : `checking ${guarantee} needs a spec`,
    );
  const timing = guarantee === 'convergence' && { converges: convergenceTiming(test) };
  return { guarantees: [guarantee], because: '', isStated: true, ...timing };
}
