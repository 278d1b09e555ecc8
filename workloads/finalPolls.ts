/**
 * Final polls of logs. Polls return pages, so each log is read at every node from the beginning until nothing new
 * arrives. Nodes may lag, so all are polled again after a pause, until they reach the same end and return nothing
 * new.
 */
import type { Op } from '../harness/contract/event.ts';
import type { Generator, GeneratorContext, Step } from '../harness/generator/index.ts';
import { nodesOf, type UsedKey, type WorkloadOptions } from '../harness/generator/workload.ts';
import { jsonOf, moved, pageOf, type Offset } from '../harness/specs/offsets.ts';
import type { NodeId } from '../harness/base/ids.ts';
import type { ConvergenceTiming } from '../harness/contract/claim.ts';

const defaultSettling: ConvergenceTiming = { intervalMs: 250, deadlineMs: 10_000 };
/** Gives up on nodes that disagree or do not respond after this many rounds without new messages. */
const quietRoundsMax = 5;

/** The read position in one log at one node. */
interface Reader {
  readonly key: string;
  readonly node: NodeId;
  readonly next: Offset;
  /** The result of the current round. */
  readonly found: 'news' | 'nothing' | 'no-answer';
}

interface State {
  /** The readers that still have to poll in this round. */
  readonly due: readonly Reader[];
  /** Per thread: the reader whose poll is in flight. */
  readonly inFlight: ReadonlyMap<number, Reader>;
  /** The readers that have finished this round. */
  readonly done: readonly Reader[];
  readonly quietRounds: number;
  /** The earliest start of this round. */
  readonly startNs: number;
  readonly deadlineNs: number;
}

export function finalPolls(options: WorkloadOptions, keys: readonly UsedKey[]): Generator {
  const settling = options.converges ?? defaultSettling;
  const due = keys.flatMap(({ key }) =>
    nodesOf(options).map((node): Reader => ({ key, node, next: 0, found: 'nothing' })),
  );
  const start: Generator = {
    next: (context) => {
      const deadlineNs = context.timeNs + settling.deadlineMs * 1e6;
      const state = { due, inFlight: new Map(), done: [], quietRounds: 0, startNs: 0, deadlineNs };
      return polling(settling, state).next(context);
    },
    update: () => start,
  };
  return start;
}

function polling(settling: ConvergenceTiming, state: State): Generator {
  return {
    next: (context) => nextStep(settling, state, context),
    update(context, event) {
      const after = afterEvent(state, event, context);
      if (after === state) return this;
      const isOver = after.due.length === 0 && after.inFlight.size === 0;
      return polling(settling, isOver ? nextRound(settling, after, context.timeNs) : after);
    },
  };
}

function nextStep(settling: ConvergenceTiming, state: State, { timeNs, free }: GeneratorContext): Step {
  const { due, inFlight, startNs, deadlineNs } = state;
  const [reader, ...others] = due;
  const [thread] = free;
  if (reader === undefined && inFlight.size === 0) return { kind: 'exhausted' };
  if (startNs > deadlineNs) return { kind: 'exhausted' };
  if (timeNs < startNs) return { kind: 'pending', rest: polling(settling, state), untilNs: startNs };
  if (reader === undefined || thread === undefined)
    return { kind: 'pending', rest: polling(settling, state) };
  const { key, node, next } = reader;
  return {
    kind: 'op',
    op: { f: 'poll', key, value: jsonOf(next), node, thread },
    rest: polling(settling, { ...state, due: others, inFlight: new Map(inFlight).set(thread, reader) }),
  };
}

/** Handles a response. A page with messages may be followed by more, and an empty page ends the reader's round. */
function afterEvent(state: State, { type, process, value }: Op, context: GeneratorContext): State {
  if (type === 'invoke' || process === 'nemesis') return state;
  const thread = context.threadOf(process);
  const reader = state.inFlight.get(thread);
  if (reader === undefined) return state;
  const inFlight = new Map(state.inFlight);
  inFlight.delete(thread);
  const last = type === 'ok' ? pageOf(value)?.at(-1)?.[0] : undefined;
  if (last !== undefined && last >= reader.next)
    return { ...state, inFlight, due: [{ ...reader, next: moved(last, 1), found: 'news' }, ...state.due] };
  const done: Reader = type === 'ok' ? reader : { ...reader, found: 'no-answer' };
  return { ...state, inFlight, done: [...state.done, done] };
}

/** A log is done once all nodes are at the same offset and returned nothing new. The others are polled again. */
function nextRound({ intervalMs }: ConvergenceTiming, state: State, nowNs: number): State {
  const ofKey = new Map<string, Reader[]>();
  for (const reader of state.done) ofKey.set(reader.key, [...(ofKey.get(reader.key) ?? []), reader]);
  const open = [...ofKey.values()].filter(
    (readers) =>
      readers.some(({ found }) => found !== 'nothing') || new Set(readers.map(({ next }) => next)).size > 1,
  );
  const hasNewMessages = open.flat().some(({ found }) => found === 'news');
  const quietRounds = hasNewMessages ? 0 : state.quietRounds + 1;
  const due = quietRounds < quietRoundsMax ? open.flat() : [];
  return {
    ...state,
    due: due.map((reader) => ({ ...reader, found: 'nothing' })),
    done: [],
    quietRounds,
    startNs: nowNs + intervalMs * 1e6,
  };
}
