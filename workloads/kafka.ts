/**
 * Kafka-style logs with offsets. Unique messages are sent, and consumers poll from their current or the committed
 * offset. Detects messages that are lost, skipped, reordered or stored at two offsets, and committed offsets that are
 * forgotten or invented.
 */
import { logOffsets } from '../harness/checkers/objects/index.ts';
import { fromState, perKeyGroups, type Generator, type Invocation } from '../harness/generator/index.ts';
import type { Workload } from '../harness/generator/workload.ts';
import { log } from '../harness/specs/log.ts';
import { jsonOf, moved, offsetOf, pageOf, type Offset } from '../harness/specs/offsets.ts';
import { checkerOf } from '../harness/verdict/levels.ts';
import { assert } from '../harness/base/assert.ts';
import type { Json } from '../harness/base/json.ts';
import { finalPolls } from './finalPolls.ts';
import { groupsOf } from './singleKey.ts';
import { repeatedSend } from './edgeCases.ts';

/** Some programs store a log as one value and rewrite it on every send, so logs must stay short. */
const operationsMax = 200;

export const kafka: Workload = {
  name: 'kafka',
  meaning: 'messages are appended to logs and polled by offset, and offsets are committed',
  needs: [['send', 'poll', 'commit', 'committed']],
  spec: log.name,
  isAdaptive: true,
  generator: (options) =>
    perKeyGroups({
      groups: groupsOf(options),
      key: (index) => `k${index}`,
      generator: oneLog,
      operationsMax,
    }),
  finalGenerator: finalPolls,
  mayWrite: ({ f }) => f === 'send',
  edgeCases: [repeatedSend],
  action: ({ f, key, value }) => {
    assert(key !== undefined, 'an operation of this workload has a key');
    if (f === 'send') return { kind: 'send', key, message: value };
    if (f === 'committed') return { kind: 'committed', key };
    return { kind: f === 'poll' ? 'poll' : 'commit', key, offset: value };
  },
  completed: ({ f, value }, result) => (f === 'commit' ? value : result),
  checker: (level) => (level === 'no-lost-writes' ? checkerOf(level, { spec: log }) : null),
  always: [logOffsets({ hasAllCommits: true })],
};

/** `next` is each consumer's position: it polls from that offset and commits the one before. */
interface Progress {
  readonly sent: number;
  readonly next: ReadonlyMap<number, Offset>;
}

const initialState: Progress = { sent: 0, next: new Map() };

type Context = Parameters<Generator['next']>[0];

function oneLog(): Generator {
  return fromState(initialState, {
    next: (state, context) => {
      const thread = context.prng.pick(context.free);
      // A new process may be at another node, which need not know the offsets that its predecessor saw.
      return nextOperation(state, thread, context.processOf(thread), context);
    },
    update: (state, event) => {
      const { process } = event;
      if (process === 'nemesis') return state;
      return afterEvent(state, event, process);
    },
  });
}

function nextOperation(
  state: Progress,
  thread: number,
  consumer: number,
  { prng }: Context,
): { readonly op: Invocation; readonly state: Progress } {
  const next = state.next.get(consumer) ?? 0;
  const choice = prng.next();
  const invoke = (f: string, value: Json): ReturnType<typeof nextOperation> => ({
    op: { f, value, thread },
    state,
  });
  if (choice < 0.45)
    return { op: { f: 'send', value: state.sent + 1, thread }, state: { ...state, sent: state.sent + 1 } };
  if (choice < 0.55 && next > 0) return invoke('commit', jsonOf(moved(next, -1)));
  if (choice < 0.63) return invoke('committed', null);
  return invoke('poll', jsonOf(next));
}

/**
 * A consumer continues after the last message that it polled, or at the committed offset. Some programs list the next
 * offset, or 0 if nothing was committed, and crash on a poll past the end.
 */
function afterEvent(
  state: Progress,
  { f, type, value }: Parameters<Generator['update']>[1],
  consumer: number,
): Progress {
  if (type !== 'ok' || (f !== 'poll' && f !== 'committed')) return state;
  const last = pageOf(value)?.at(-1)?.[0];
  const next = f === 'committed' ? (offsetOf(value) ?? 0) : last === undefined ? undefined : moved(last, 1);
  if (next === undefined) return state;
  return { ...state, next: new Map(state.next).set(consumer, next) };
}
