/**
 * Maelstrom's workloads: which of ours is played, what is claimed of programs that solve it, and how each action is said. Names
 * and members are those of its documentation.
 */
import type { Claim } from '../../../nodes/kernel/model.ts';
import { isObject, type Json, type JsonObject } from '../../../nodes/kernel/wire.ts';
import type { ActionKind } from '../../contract/action.ts';
import { plainText } from '../../contract/exactJson.ts';
import { nameOf } from '../../runtime/switchboard/services/requests.ts';

/** How an action is said. The answer to a request has its type, and `_ok`. */
export interface Phrase {
  readonly type: string;
  /** The members of the request, from those of the action. */
  readonly said?: (action: JsonObject) => JsonObject;
  /** The member of the answer that holds the result; there is none when absent. */
  readonly result?: string;
  /** What it means, where that is not what it says; undefined if nothing that is known. */
  readonly heard?: (result: Json | undefined, action: JsonObject) => Json | undefined;
}

export interface Dialect {
  readonly name: string;
  /** The name of our workload. */
  readonly workload: string;
  readonly claim: Claim;
  readonly phrases: { readonly [Kind in ActionKind]?: Phrase };
  /** Answers come soon, or not at all. */
  readonly isImpatient?: true;
  /** There is one object, without a name. */
  readonly hasNoKeys?: true;
  /** Nothing is taken away. */
  readonly onlyGrows?: true;
  /** Nodes are told who their neighbours are. */
  readonly hasTopology?: true;
}

/** Many programs tell their peers every few seconds what they have, and try again after pauses that get longer. */
const converges = { intervalMs: 3_000, deadlineMs: 30_000 };
const agree: Claim = {
  guarantees: ['convergence', 'no-lost-writes'],
  because: 'what one node has taken all of them have to show in the end',
  converges,
};
const oneCopy: Claim = { guarantees: ['linearizable'], because: 'the store has to act as one copy' };
const exact = (because: string): Claim => ({ guarantees: ['linearizable'], because });
const transactions: Claim = {
  guarantees: ['strict-serializable'],
  because: 'it is what Maelstrom asks for unless told otherwise',
};

const logs: Claim = {
  guarantees: ['no-lost-writes'],
  because: 'whoever reads a log to its end has to see all that was sent to it',
  // Some nodes end when an offset is committed that they have not shown.
  sessions: 'one-node',
  converges,
};

/** Keys are numbers there: `k12` is 12. */
const numberOf = (key: Json): Json => (typeof key === 'string' ? Number(key.replace(/^\D+/, '')) : key);

/** The keys of logs are strings of digits, since they are names of members. */
const logOf = (key: Json = null): string => plainText(numberOf(key));

/** What is said of a log; null if nothing. */
function saidOf(logs: Json = null, { key }: JsonObject): Json | undefined {
  if (logs === null) return null;
  return isObject(logs) ? (logs[logOf(key)] ?? null) : undefined;
}

const atOffset = ({ key, offset = null }: JsonObject): JsonObject => ({ offsets: { [logOf(key)]: offset } });

/** Some programs list a value as often as they were told it; a set has it once. */
function elementsIn(list: Json | undefined): Json | undefined {
  if (!Array.isArray(list)) return list === null ? [] : undefined;
  return [...new Map((list as readonly Json[]).map((element) => [nameOf(element), element])).values()];
}

const increment: Phrase = { type: 'add', said: ({ amount = 0 }) => ({ delta: amount }) };
const sum: Phrase = { type: 'read', result: 'value' };

/** `emptied`: what stands for a register that was never written, beside null. */
function transaction(emptied?: Json): Phrase {
  return {
    type: 'txn',
    said: ({ txn = [] }) => ({
      txn: (txn as readonly (readonly [string, Json, Json])[]).map(([f, key, value]) => [
        f,
        numberOf(key),
        value,
      ]),
    }),
    result: 'txn',
    heard: (txn, { txn: asked = [] }) =>
      Array.isArray(txn)
        ? (txn as readonly (readonly [string, Json, Json])[]).map(([f, key, value = null], at) => [
            f,
            (asked as readonly (readonly [string, Json])[])[at]?.[1] ?? key,
            f === 'r' && value === emptied ? null : value,
          ])
        : undefined,
  };
}

export const dialects: readonly Dialect[] = [
  {
    name: 'echo',
    workload: 'echo',
    claim: exact('an echo answers what it was told'),
    phrases: {
      echo: { type: 'echo', said: ({ value = null }) => ({ echo: value }), result: 'echo' },
    },
  },
  {
    name: 'unique-ids',
    workload: 'unique-ids',
    claim: exact('no id may be given out twice'),
    phrases: { generate: { type: 'generate', result: 'id' } },
  },
  {
    name: 'broadcast',
    workload: 'set',
    claim: agree,
    hasNoKeys: true,
    hasTopology: true,
    phrases: {
      add: { type: 'broadcast', said: ({ element = null }) => ({ message: element }) },
      elements: { type: 'read', result: 'messages', heard: elementsIn },
    },
  },
  {
    name: 'g-set',
    workload: 'set',
    claim: agree,
    hasNoKeys: true,
    phrases: {
      add: { type: 'add', said: ({ element = null }) => ({ element }) },
      elements: { type: 'read', result: 'value', heard: elementsIn },
    },
  },
  {
    name: 'g-counter',
    workload: 'counter',
    claim: agree,
    hasNoKeys: true,
    onlyGrows: true,
    phrases: { increment, count: sum },
  },
  {
    name: 'pn-counter',
    workload: 'counter',
    claim: agree,
    hasNoKeys: true,
    phrases: { increment, count: sum },
  },
  {
    name: 'lin-kv',
    workload: 'register',
    claim: oneCopy,
    isImpatient: true,
    phrases: {
      read: { type: 'read', said: ({ key = null }) => ({ key: numberOf(key) }), result: 'value' },
      write: { type: 'write', said: ({ key = null, value = null }) => ({ key: numberOf(key), value }) },
      cas: {
        type: 'cas',
        // Values are numbers there, and some programs end on anything else. No client writes 0.
        said: ({ key = null, from, to = null }) => ({ key: numberOf(key), from: from ?? 0, to }),
      },
    },
  },
  {
    name: 'kafka',
    workload: 'kafka',
    claim: logs,
    phrases: {
      send: {
        type: 'send',
        said: ({ key, message = null }) => ({ key: logOf(key), msg: message }),
        result: 'offset',
      },
      poll: { type: 'poll', said: atOffset, result: 'msgs', heard: saidOf },
      commit: { type: 'commit_offsets', said: atOffset },
      committed: {
        type: 'list_committed_offsets',
        said: ({ key }) => ({ keys: [logOf(key)] }),
        result: 'offsets',
        heard: saidOf,
      },
    },
  },
  { name: 'txn-list-append', workload: 'list-append', claim: transactions, phrases: { txn: transaction() } },
  // Programs in Go often answer 0 for what was never written; no client writes it.
  { name: 'txn-rw-register', workload: 'rw-register', claim: transactions, phrases: { txn: transaction(0) } },
];
