/**
 * Generates histories of a correct object from a tape of random numbers, and corrupts them. A corrupted output is one
 * that the object really returned at another time, because invented values would be too easy to detect.
 */
import type { Op } from '../../../harness/contract/event.ts';
import { specNamed } from '../../../harness/specs/index.ts';
import type { Cell } from '../../../harness/specs/register.ts';
import type { LogState } from '../../../harness/specs/log.ts';
import type { LockState } from '../../../harness/specs/lock.ts';
import type { OwnerLockState } from '../../../harness/specs/ownerLock.ts';
import type { Input, SequentialSpec } from '../../../harness/specs/spec.ts';
import type { UnorderedQueueState } from '../../../harness/specs/unorderedQueue.ts';
import type { VersionedState } from '../../../harness/specs/versionedRegister.ts';
import type { Json } from '../../../harness/base/json.ts';

/** Returns a random non-negative integer less than `below`. */
export type Draw = (below: number) => number;

/** The numbers of a tape, then zeros. */
export function drawFrom(tape: readonly number[]): Draw {
  let at = 0;
  return (below) => (tape[at++] ?? 0) % below;
}

interface Behaviour {
  readonly spec: SequentialSpec;
  /** A random operation. `unique` is different for every call. */
  input(draw: Draw, unique: number): Input;
  /** The output of a correct object in this state. */
  answer(state: unknown, input: Input): Json;
  /** Whether the effect of an operation may be unknown without its output. */
  readonly tells?: true;
}

function named(name: string): SequentialSpec {
  const spec = specNamed(name);
  if (!spec) throw new Error(`no spec ${name}`);
  return spec;
}

const cellOf = (state: unknown): Json => (state as Cell).value;
const pair = (value: Json): readonly Json[] => value as readonly Json[];

function registerOutput(state: unknown, { f, value }: Input): Json {
  if (f === 'read' || f === 'get') return cellOf(state);
  return f === 'cas' && cellOf(state) !== pair(value)[0] ? false : value;
}

function lockOutput(state: unknown, { f, value }: Input): Json {
  const { by } = state as LockState;
  return f === 'acquire' ? by === undefined && value : by === value && value;
}

function setOutput(state: unknown, { f, value }: Input): Json {
  const elements = (state as readonly string[]).map((name) => JSON.parse(name) as number);
  if (f === 'read') return elements;
  return f === 'contains' ? elements.includes(value as number) : value;
}

/** Reports the newest version once it is known. */
function versionedOutput(state: unknown, { f, value }: Input): Json {
  const { value: held, version, isTold } = state as VersionedState;
  if (f === 'read') return [isTold ? version : null, held];
  return f === 'cas' && held !== pair(value)[0] ? false : { version: version + 1 };
}

function ownerLockOutput(state: unknown, { f, value }: Input): Json {
  const { held, by, fence } = state as OwnerLockState;
  const isHolder = by === JSON.stringify(value);
  if (f === 'release') return isHolder && { client: value };
  return held === 0 && { client: value, fence: fence + 1 };
}

const reentrantOutput = (state: unknown, input: Input): Json => {
  const { held, by, fence } = state as OwnerLockState;
  const isAgain = input.f === 'acquire' && held > 0 && by === JSON.stringify(input.value);
  return isAgain ? { client: input.value, fence } : ownerLockOutput(state, input);
};

/** Dequeues the greatest waiting element, or occasionally redelivers one. */
function bagOutput(state: unknown, { f, value }: Input): Json {
  const { waiting, repeatable } = state as UnorderedQueueState;
  if (f === 'enqueue') return value;
  const name = repeatable.length > waiting.length ? repeatable[0] : waiting.at(-1);
  return name === undefined ? null : (JSON.parse(name) as Json);
}

/** Offsets increase by two, and a poll returns up to two messages. */
function logOutput(state: unknown, { f, value }: Input): Json {
  const [[messages, committed]] = state as readonly [LogState];
  if (f === 'commit') return value;
  if (f === 'committed') return committed;
  const offsets = messages.map(([offset]) => offset as number);
  if (f === 'send') return (offsets.at(-1) ?? -2) + 2;
  const first = offsets.findIndex((offset) => offset >= (value as number));
  return first === -1
    ? []
    : messages.slice(first, first + 2).map(([offset, , message]): Json => [offset, message]);
}

/** One of the operations, all equally likely. */
const oneOf = (draw: Draw, ...inputs: readonly Input[]): Input => inputs[draw(inputs.length)] as Input;

export const behaviours: readonly Behaviour[] = [
  {
    spec: named('register'),
    input: (draw) => oneOf(draw, { f: 'read', value: null }, { f: 'write', value: draw(3) }),
    answer: registerOutput,
  },
  {
    spec: named('register'),
    input: (draw, unique) => oneOf(draw, { f: 'read', value: null }, { f: 'write', value: unique }),
    answer: registerOutput,
  },
  {
    spec: named('cas-register'),
    input: (draw) =>
      oneOf(
        draw,
        { f: 'read', value: null },
        { f: 'write', value: draw(3) },
        { f: 'cas', value: [draw(4) === 3 ? null : draw(3), draw(3)] },
      ),
    answer: registerOutput,
  },
  {
    spec: named('kv'),
    input: (draw, unique) =>
      oneOf(
        draw,
        { f: 'get', value: null },
        { f: 'append', value: `${unique}.` },
        { f: 'put', value: `${draw(2)}` },
        { f: 'append', value: '0' },
        { f: 'cas', value: [draw(2) === 0 ? null : '0', `${draw(2)}`] },
        { f: 'delete', value: null },
      ),
    answer: registerOutput,
  },
  {
    spec: named('append'),
    input: (draw, unique) => oneOf(draw, { f: 'read', value: null }, { f: 'append', value: unique }),
    answer: (state, { f, value }) => (f === 'read' ? (cellOf(state) ?? []) : value),
  },
  {
    spec: named('set'),
    input: (draw) =>
      oneOf(
        draw,
        { f: 'read', value: null },
        { f: 'add', value: draw(3) },
        { f: 'remove', value: draw(3) },
        { f: 'contains', value: draw(3) },
      ),
    answer: setOutput,
  },
  {
    spec: named('counter'),
    input: (draw) => oneOf(draw, { f: 'read', value: null }, { f: 'add', value: draw(3) - 1 }),
    answer: (state, { f, value }) => (f === 'read' ? (state as number) : value),
  },
  {
    spec: named('queue'),
    input: (draw) => oneOf(draw, { f: 'dequeue', value: null }, { f: 'enqueue', value: draw(3) }),
    answer: (state, { f, value }) => (f === 'dequeue' ? ((state as readonly Json[])[0] ?? null) : value),
  },
  {
    spec: named('summing-counter'),
    input: (draw) => oneOf(draw, { f: 'read', value: null }, { f: 'add', value: draw(3) - 1 }),
    answer: (state, { f, value }) => (state as number) + (f === 'read' ? 0 : (value as number)),
  },
  {
    spec: named('stack'),
    input: (draw) => oneOf(draw, { f: 'pop', value: null }, { f: 'push', value: draw(3) }),
    answer: (state, { f, value }) => (f === 'pop' ? ((state as readonly Json[]).at(-1) ?? null) : value),
  },
  {
    spec: named('lock'),
    input: (draw) =>
      oneOf(draw, { f: 'acquire', value: `c${draw(2)}` }, { f: 'release', value: `c${draw(2)}` }),
    answer: lockOutput,
  },
  {
    spec: named('versioned-register'),
    input: (draw) =>
      oneOf(
        draw,
        { f: 'read', value: [null, null] },
        { f: 'write', value: draw(3) },
        { f: 'cas', value: [draw(3), draw(3)] },
      ),
    answer: versionedOutput,
    tells: true,
  },
  ...(['owner-lock', 'reentrant-lock'] as const).map((name) => ({
    spec: named(name),
    input: (draw: Draw) => ({ f: draw(2) === 0 ? 'acquire' : 'release', value: `c${draw(2)}` }),
    answer: name === 'owner-lock' ? ownerLockOutput : reentrantOutput,
    tells: true as const,
  })),
  ...['unordered-queue', 'at-least-once-queue'].map((name) => ({
    spec: named(name),
    input: (draw: Draw) => oneOf(draw, { f: 'dequeue', value: null }, { f: 'enqueue', value: draw(3) }),
    answer: bagOutput,
    tells: true as const,
  })),
  {
    spec: named('log'),
    input: (draw) =>
      oneOf(
        draw,
        { f: 'send', value: draw(2) },
        { f: 'send', value: draw(2) },
        { f: 'poll', value: draw(5) },
        { f: 'poll', value: 0 },
        { f: 'commit', value: draw(4) },
        { f: 'committed', value: null },
      ),
    answer: logOutput,
    tells: true,
  },
  {
    spec: named('write-order'),
    input: (draw) => oneOf(draw, { f: 'read', value: null }, { f: 'write', value: draw(4) }),
    answer: setOutput,
  },
];

interface Pending {
  readonly process: number;
  readonly key: string;
  readonly input: Input;
  answer?: Json;
}

export interface HistoryShape {
  readonly operations: number;
  readonly processes: number;
  readonly keys: number;
  /** One in this many operations crashes, before or after taking effect; 0 means never. */
  readonly crashOneIn: number;
  /** One in this many operations fails without effect; 0 means never. */
  readonly failOneIn: number;
}

/** A history of a correct object: every operation takes effect at a random moment within its interval. */
export function correctHistory(behaviour: Behaviour, draw: Draw, shape: HistoryShape): Op[] {
  const { spec } = behaviour;
  const history: Op[] = [];
  const states = new Map<string, unknown>();
  const pending: Pending[] = [];
  const idle = Array.from({ length: shape.processes }, (_, process) => process);
  let next = shape.processes;
  let invoked = 0;
  const record = (
    type: Op['type'],
    { process, key, input: { f, value } }: Pending,
    output: Json = value,
  ): void => {
    history.push({ index: history.length, timeNs: history.length, process, type, f, key, value: output });
  };
  const takeEffect = (operation: Pending): void => {
    const state = states.get(operation.key) ?? spec.init();
    operation.answer = behaviour.answer(state, operation.input);
    states.set(operation.key, spec.step(state, operation.input, { value: operation.answer }));
  };
  const end = (operation: Pending): void => {
    pending.splice(pending.indexOf(operation), 1);
    if (shape.crashOneIn > 0 && draw(shape.crashOneIn) === 1) {
      // A crashed operation has an info completion, or none at all.
      if (draw(2) === 1) record('info', operation);
      idle.push(next++);
      return;
    }
    if (operation.answer === undefined && shape.failOneIn > 0 && draw(shape.failOneIn) === 1)
      record('fail', operation);
    else {
      if (operation.answer === undefined) takeEffect(operation);
      record('ok', operation, operation.answer);
    }
    idle.push(operation.process);
  };
  while (invoked < shape.operations || pending.length > 0) {
    const isInvoking =
      invoked < shape.operations && idle.length > 0 && (pending.length === 0 || draw(2) === 1);
    if (isInvoking) {
      const [process = 0] = idle.splice(draw(idle.length), 1);
      const operation = { process, key: `k${draw(shape.keys)}`, input: behaviour.input(draw, ++invoked) };
      record('invoke', operation);
      pending.push(operation);
      continue;
    }
    const operation = pending[draw(pending.length)] as Pending;
    if (operation.answer === undefined && draw(2) === 1) takeEffect(operation);
    else end(operation);
  }
  return history;
}

/** Replaces some outputs with those of other operations of the same kind. */
export function corrupted(history: readonly Op[], draw: Draw, count: number): Op[] {
  const wrong = [...history];
  for (let times = 0; times < count; times++) {
    const completed = wrong.filter((op) => op.type === 'ok');
    const to = completed[draw(Math.max(1, completed.length))];
    const others = completed.filter((op) => op.f === to?.f && op !== to);
    const from = others[draw(Math.max(1, others.length))];
    // This is harmless for a blind write, whose output is ignored.
    if (to && from) wrong[to.index] = { ...to, value: from.value };
  }
  return wrong;
}
