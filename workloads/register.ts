/**
 * Registers with read, write and compare-and-set. Every written value is unique, so a read identifies the write that
 * it saw.
 */
import { checkerOf } from '../harness/verdict/levels.ts';
import {
  fromState,
  type Generator,
  type GeneratorContext,
  type Invocation,
} from '../harness/generator/index.ts';
import type { Op } from '../harness/contract/event.ts';
import { casOf, casRegister } from '../harness/specs/register.ts';
import type { Workload, WorkloadOptions } from '../harness/generator/workload.ts';
import { assert } from '../harness/base/assert.ts';
import type { Json } from '../harness/base/json.ts';
import { onlyConcurrent, onlyWritten } from '../harness/checkers/objects/index.ts';
import { finalReads, onKeys, type OnlyReads } from './singleKey.ts';
import { casFromNull, casOnMissingKey, rewrittenValue } from './edgeCases.ts';

/** A key is retired after about this many operations, so that checking it stays cheap. */
const operationsMax = 150;

export const register: Workload = {
  name: 'register',
  meaning: 'reads, writes and compare-and-set on several keys',
  needs: [['read', 'write']],
  optional: ['cas'],
  spec: casRegister.name,
  generator: (options) =>
    onKeys(
      {
        key: (index) => `k${index}`,
        generator: (onlyReads) => oneRegister(onlyReads, kindsFor(options)),
        operationsMax,
      },
      options,
    ),
  finalGenerator: (options, keys) => finalReads(keys, options),
  edgeCases: [rewrittenValue('k'), casOnMissingKey, casFromNull],
  action: ({ f, key, value }) => {
    assert(key !== undefined, 'an operation of this workload has a key');
    if (f === 'read') return { kind: 'read', key };
    if (f === 'write') return { kind: 'write', key, value };
    const [from, to] = casOf(value);
    return { kind: 'cas', key, from, to };
  },
  completed: ({ f, value }, result) => (f === 'read' ? result : value),
  checker: (level) => checkerOf(level, { spec: casRegister }),
  always: [onlyWritten(casRegister)],
  entails: { siblings: [onlyConcurrent(casRegister)] },
};

/** A value that the key may hold, because it was observed or a write of it is in flight. */
interface Candidate {
  readonly value: Json;
  /** The invocation that wrote or saw it. Operations that were invoked later tend to take effect later. */
  readonly invokedAt: number;
}

/** The generator's state for one key. */
interface KeyState {
  /** The values 1 … written have been used. */
  readonly written: number;
  /** Newest first. */
  readonly candidates: readonly Candidate[];
  /** The invocations in flight. */
  readonly open: readonly Op[];
}

/** An absent key reads as null, and a cas from null creates it. */
const initialState: KeyState = {
  written: 0,
  candidates: [{ value: null, invokedAt: -1 }],
  open: [],
};

const candidatesMax = 3;

/** The operations on a key. */
function oneRegister(onlyReads: OnlyReads, randomKind: KindPicker): Generator {
  return fromState<KeyState>(initialState, {
    next: (state, context) => {
      const thread = context.prng.pick(context.free);
      const f = onlyReads(thread, context) ? 'read' : randomKind(context);
      const written = f === 'read' ? state.written : state.written + 1;
      const { candidates, open } = state;
      return { op: operation(f, written, state, thread, context), state: { written, candidates, open } };
    },
    update: afterEvent,
  });
}

/** Updates the state with an event on the key. */
function afterEvent(state: KeyState, event: Op): KeyState {
  const { type, f, value, process, index } = event;
  const { written } = state;
  if (type === 'invoke') {
    const open = [...state.open, event];
    const candidates = f === 'write' ? withCandidate(state, value, index) : state.candidates;
    return { written, open, candidates };
  }
  const invokedAt = state.open.find((other) => other.process === process)?.index ?? index;
  const open = state.open.filter((other) => other.process !== process);
  if (type === 'ok') {
    const candidates = withCandidate(state, f === 'cas' ? casOf(value)[1] : value, invokedAt);
    return { written, open, candidates };
  }
  // A failed write leaves no value. A crashed write might, but is too unlikely to keep as a candidate.
  const isLost = ({ value: candidate }: Candidate): boolean => f === 'write' && candidate === value;
  return { written, open, candidates: state.candidates.filter((candidate) => !isLost(candidate)) };
}

function withCandidate({ candidates }: KeyState, value: Json, invokedAt: number): readonly Candidate[] {
  const others = candidates.filter((candidate) => candidate.value !== value);
  const older = others.findIndex((other) => other.invokedAt < invokedAt);
  const at = older < 0 ? others.length : older;
  return others.toSpliced(at, 0, { value, invokedAt }).slice(0, candidatesMax);
}

type Kind = 'read' | 'write' | 'cas';

type KindPicker = (context: GeneratorContext) => Kind;

/**
 * No cas is generated if the service lacks it, or if only reads are pinned to one node. In the latter case a cas may
 * go to another node and observe a newer value. A cas is also a read, so that would violate every guarantee claimed
 * for reads.
 */
function kindsFor({ sessions, service }: WorkloadOptions): KindPicker {
  const hasCas = service?.supports('cas') ?? true;
  if (sessions === 'reads-at-one-node' || !hasCas) return ({ prng }) => (prng.chance(0.5) ? 'read' : 'write');
  return ({ prng }) => {
    const fraction = prng.next();
    if (fraction < 0.35) return 'read';
    return fraction < 0.55 ? 'write' : 'cas';
  };
}

function operation(
  f: Kind,
  newValue: number,
  { candidates }: KeyState,
  thread: number,
  { prng }: GeneratorContext,
): Invocation {
  switch (f) {
    case 'read':
      return { f, value: null, thread };
    case 'write':
      return { f, value: newValue, thread };
    case 'cas': {
      // Usually expect the newest candidate, so that many succeed. Sometimes expect an older one, which should fail.
      const at = prng.chance(0.9) ? 0 : prng.int(0, candidatesMax);
      return { f, value: [candidates[at]?.value ?? null, newValue], thread };
    }
  }
}
