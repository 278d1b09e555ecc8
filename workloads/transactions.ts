/** Shared code for transactional workloads: key selection and final reads. */
import { delay, fromState, type Generator } from '../harness/generator/index.ts';
import type { Op } from '../harness/contract/event.ts';
import type { UsedKey, Workload, WorkloadOptions } from '../harness/generator/workload.ts';
import type { SequentialSpec } from '../harness/specs/spec.ts';
import { checkerOf } from '../harness/verdict/levels.ts';
import type { OptionSpec } from '../harness/contract/system.ts';
import type { Prng } from '../harness/base/prng.ts';
import type { Json } from '../harness/base/json.ts';
import { rwRegister } from '../harness/specs/txn.ts';
import { repeatedInTransaction } from './edgeCases.ts';
import { finalKeys, finalRetryMs } from './singleKey.ts';

const defaults = { keyCount: 5, maxTxnLength: 4, maxWritesPerKey: 40 };
type Shape = typeof defaults;

/** A system that lists these among its options lets users shape the transactions. */
export const transactionOptions: readonly OptionSpec[] = (
  [
    ['keyCount', 1000, 'number of keys in use at a time'],
    ['maxTxnLength', 100, 'maximum number of reads and writes per transaction'],
    ['maxWritesPerKey', 100_000, 'number of writes to a key before a new key replaces it'],
  ] as const
).map(([name, max, meaning]) => ({ name, meaning, type: 'number', min: 1, max, default: defaults[name] }));

const keysInFinalRead = 8;
const finalAttempts = 20;

/** `r` is a read. Any other `f` writes a value that the key has never had. */
export type Micro = readonly [f: string, key: string, value: Json];

/** The micro-operations of one step of a transaction on a key. They may write `unused` at most once. */
export type Step = (key: string, unused: number, prng: Prng) => readonly Micro[];

export function transactionWorkload(
  name: string,
  meaning: string,
  spec: SequentialSpec,
  step: Step,
): Workload {
  return {
    name,
    meaning,
    needs: [['txn']],
    spec: spec.name,
    generator: ({ options }) => transactions(step, { ...defaults, ...options }),
    finalGenerator: readAllKeys,
    edgeCases: [repeatedInTransaction(spec.name === rwRegister.name ? 'w' : 'append')],
    mayWrite: ({ value }) => (value as readonly Micro[]).some(([f]) => f !== 'r'),
    keysOf: ({ value }) => [...new Set((value as readonly Micro[]).map(([, key]) => key))],
    writtenKeysOf: ({ value }) =>
      (value as readonly Micro[]).filter(([f]) => f !== 'r').map(([, key]) => key),
    action: ({ value }) => ({ kind: 'txn', txn: value as readonly Json[] }),
    completed: (_invocation, result) => result,
    checker: (level) => checkerOf(level, { spec }),
    always: [],
  };
}

/** A key in use, and how many values were written to it. */
interface Slot {
  readonly key: number;
  readonly written: number;
}

interface State {
  readonly slots: readonly Slot[];
  readonly keys: number;
}

function transactions(step: Step, { keyCount, maxTxnLength, maxWritesPerKey }: Shape): Generator {
  const initialState: State = {
    slots: Array.from({ length: keyCount }, (_, key) => ({ key, written: 0 })),
    keys: keyCount,
  };
  return fromState(initialState, {
    next: (state, { prng, spared }) => {
      const txn: Micro[] = [];
      let after = state;
      for (let left = prng.int(1, maxTxnLength + 1); left > 0; left--) {
        const at = prng.int(0, keyCount);
        if (spared.has(`t${after.slots[at]!.key}`)) after = withFreshKey(after, at);
        const { key, written } = after.slots[at] ?? { key: 0, written: 0 };
        const micros = step(`t${key}`, written + 1, prng);
        txn.push(...micros);
        if (micros.some(([f]) => f !== 'r'))
          after = afterWrite(after, at, { key, written: written + 1 }, maxWritesPerKey);
      }
      return { op: { f: 'txn', value: txn }, state: after };
    },
  });
}

function afterWrite({ slots, keys }: State, at: number, slot: Slot, writesMax: number): State {
  if (slot.written < writesMax) return { slots: slots.with(at, slot), keys };
  return withFreshKey({ slots, keys }, at);
}

function withFreshKey({ slots, keys }: State, at: number): State {
  return { slots: slots.with(at, { key: keys, written: 0 }), keys: keys + 1 };
}

/** The numbered groups of keys that remain to be read, and the group that each process is reading. */
interface FinalReadState {
  readonly groups: readonly number[];
  readonly open: ReadonlyMap<Op['process'], number>;
  readonly attempts: number;
}

/** Transactions that read the final keys in batches, retrying each batch until it succeeds. */
function readAllKeys({ stretch = 1 }: WorkloadOptions, keys: readonly UsedKey[]): Generator {
  const chosen = finalKeys(keys);
  const count = Math.ceil(chosen.length / keysInFinalRead);
  const txnOf = (group: number): readonly Json[] =>
    chosen.slice(group * keysInFinalRead, (group + 1) * keysInFinalRead).map(({ key }) => ['r', key, null]);
  const groups = Array.from({ length: count }, (_, group) => group);
  const reads = fromState<FinalReadState>(
    { groups, open: new Map(), attempts: finalAttempts * count },
    {
      next: ({ groups: [group, ...others], open, attempts }, context) => {
        if (group === undefined || attempts === 0) return open.size > 0 ? 'pending' : 'exhausted';
        const thread = context.prng.pick(context.free);
        return {
          op: { f: 'txn', value: txnOf(group), thread },
          state: {
            groups: others,
            open: new Map(open).set(context.processOf(thread), group),
            attempts: attempts - 1,
          },
        };
      },
      update: (state, { type, process }) => {
        const group = state.open.get(process);
        if (type === 'invoke' || group === undefined) return state;
        const open = new Map(state.open);
        open.delete(process);
        return { ...state, open, groups: type === 'ok' ? state.groups : [...state.groups, group] };
      },
    },
  );
  // Without pauses, a brief conflict or a rate limit would use up all attempts within milliseconds.
  return count > 0 ? delay((finalRetryMs * stretch) / count, reads) : reads;
}
