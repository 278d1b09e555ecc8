/**
 * Maelstrom's workloads. Each specifies the Ordeal workload to run, the guarantee to check, and how actions translate
 * to messages. Message types and fields follow Maelstrom's documentation.
 */
import type { Claim } from '../../contract/claim.ts';
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import type { ActionKind } from '../../contract/action.ts';
import { plainText } from '../../text/exactJson.ts';
import { elementsIn } from '../../specs/set.ts';
import { registerValueIn } from '../../specs/txn.ts';
import { shapes, type ResponseSchema, type Shape } from './schemas.ts';

/** The message format for one action. */
export interface MessageTemplate extends ResponseSchema {
  /** Builds the request's fields from the action. */
  readonly request?: (action: JsonObject) => JsonObject;
  /** Converts the result to Ordeal's format; returns undefined if it is malformed. */
  readonly parse?: (result: Json | undefined, action: JsonObject) => Json | undefined;
  /** Each such request is sent by a fresh client. */
  readonly isFromNewClient?: true;
}

export interface Dialect {
  readonly name: string;
  /** The name of the corresponding Ordeal workload. */
  readonly workload: string;
  readonly claim: Claim;
  readonly templates: { readonly [Kind in ActionKind]?: MessageTemplate };
  /** Use short client timeouts, because responses arrive quickly or not at all. */
  readonly hasShortTimeouts?: true;
  /** The workload has a single, unnamed object. */
  readonly hasNoKeys?: true;
  /** Error 20 says that a key has no value. Otherwise it is a failure like any other. */
  readonly hasMissingKeys?: true;
  /** Maelstrom judges the first reads after a wait, and so does a challenge. */
  readonly hasQuietEnd?: true;
  /** There are no decrements. */
  readonly onlyGrows?: true;
  /** Nodes receive a `topology` message. */
  readonly hasTopology?: true;
}

/** Many programs gossip only every few seconds and retry with backoff. */
const converges = { intervalMs: 3_000, deadlineMs: 30_000 };
const convergent: Claim = {
  guarantees: ['convergence', 'no-lost-writes'],
  because: 'every acknowledged update must eventually reach all nodes',
  converges,
};
const singleCopy: Claim = {
  guarantees: ['linearizable'],
  because: 'the store must behave like a single copy',
};
const linearizableClaim = (because: string): Claim => ({ guarantees: ['linearizable'], because });
const transactions: Claim = {
  guarantees: ['strict-serializable'],
  because: 'Maelstrom checks this by default',
};

const logs: Claim = {
  guarantees: ['no-lost-writes'],
  because: 'a client that reads a log to its end must see every acknowledged message',
  // Some programs crash when a client commits an offset that was returned by a different node.
  sessions: 'one-node',
  converges,
};

/** Maelstrom's keys are numbers: `k12` becomes 12. */
const numberOf = (key: Json): Json => (typeof key === 'string' ? Number(key.replace(/^\D+/, '')) : key);

/** Log keys are strings of digits, because they are used as JSON field names. */
const logOf = (key: Json = null): string => plainText(numberOf(key));

/** The entry for one log in a response; null if there is none. */
function entryFor(logs: Json = null, { key }: JsonObject): Json | undefined {
  if (logs === null) return null;
  return isObject(logs) ? (logs[logOf(key)] ?? null) : undefined;
}

const atOffset = ({ key, offset = null }: JsonObject): JsonObject => ({ offsets: { [logOf(key)]: offset } });

const increment: MessageTemplate = { type: 'add', request: ({ amount = 0 }) => ({ delta: amount }) };
const readCounter: MessageTemplate = { type: 'read', result: 'value', shape: shapes.integer };

/** The workload's name for a key in a response, if it is the one that was requested. */
function nameOfKey(returned: Json, requested: Json = returned): Json {
  return plainText(returned) === plainText(numberOf(requested)) ? requested : returned;
}

function transaction(shape: Shape, valueIn?: typeof registerValueIn): MessageTemplate {
  return {
    type: 'txn',
    request: ({ txn = [] }) => ({
      txn: (txn as readonly (readonly [string, Json, Json])[]).map(([f, key, value]) => [
        f,
        numberOf(key),
        value,
      ]),
    }),
    result: 'txn',
    shape,
    parse: (txn, { txn: requested = [] }) =>
      Array.isArray(txn)
        ? (txn as readonly (readonly [string, Json, Json?])[]).map(([f, key, value = null], at) => [
            f,
            nameOfKey(key, (requested as readonly (readonly [string, Json])[])[at]?.[1]),
            valueIn ? valueIn(f, value) : value,
          ])
        : undefined,
  };
}

export const dialects: readonly Dialect[] = [
  {
    name: 'echo',
    workload: 'echo',
    claim: linearizableClaim('an echo must return the value it received'),
    templates: {
      echo: { type: 'echo', request: ({ value = null }) => ({ echo: value }), result: 'echo' },
    },
  },
  {
    name: 'unique-ids',
    workload: 'unique-ids',
    claim: linearizableClaim('every generated id must be unique'),
    templates: { generate: { type: 'generate', result: 'id' } },
  },
  {
    name: 'broadcast',
    workload: 'set',
    claim: convergent,
    hasNoKeys: true,
    hasQuietEnd: true,
    hasTopology: true,
    templates: {
      add: { type: 'broadcast', request: ({ element = null }) => ({ message: element }) },
      elements: { type: 'read', result: 'messages', shape: shapes.list, parse: elementsIn },
    },
  },
  {
    name: 'g-set',
    workload: 'set',
    claim: convergent,
    hasNoKeys: true,
    hasQuietEnd: true,
    templates: {
      add: { type: 'add', request: ({ element = null }) => ({ element }) },
      elements: { type: 'read', result: 'value', shape: shapes.list, parse: elementsIn },
    },
  },
  {
    name: 'g-counter',
    workload: 'counter',
    claim: convergent,
    hasNoKeys: true,
    hasQuietEnd: true,
    onlyGrows: true,
    templates: { increment, count: readCounter },
  },
  {
    name: 'pn-counter',
    workload: 'counter',
    claim: convergent,
    hasNoKeys: true,
    hasQuietEnd: true,
    templates: { increment, count: readCounter },
  },
  {
    name: 'lin-kv',
    workload: 'register',
    claim: singleCopy,
    hasShortTimeouts: true,
    hasMissingKeys: true,
    templates: {
      read: { type: 'read', request: ({ key = null }) => ({ key: numberOf(key) }), result: 'value' },
      write: { type: 'write', request: ({ key = null, value = null }) => ({ key: numberOf(key), value }) },
      cas: {
        type: 'cas',
        // Maelstrom's values are numbers, and some programs crash on null. No client writes 0.
        request: ({ key = null, from, to = null }) => ({ key: numberOf(key), from: from ?? 0, to }),
      },
    },
  },
  {
    name: 'kafka',
    workload: 'kafka',
    claim: logs,
    templates: {
      send: {
        type: 'send',
        request: ({ key, message = null }) => ({ key: logOf(key), msg: message }),
        result: 'offset',
        shape: shapes.integer,
      },
      poll: { type: 'poll', request: atOffset, result: 'msgs', shape: shapes.pages, parse: entryFor },
      commit: { type: 'commit_offsets', request: atOffset },
      committed: {
        type: 'list_committed_offsets',
        // A consumer sends this request when it starts. With a reused client, programs that track offsets per client
        // would appear to move backwards.
        isFromNewClient: true,
        request: ({ key }) => ({ keys: [logOf(key)] }),
        result: 'offsets',
        shape: shapes.offsets,
        parse: entryFor,
      },
    },
  },
  {
    name: 'txn-list-append',
    workload: 'list-append',
    claim: transactions,
    templates: { txn: transaction(shapes.listSteps) },
  },
  {
    name: 'txn-rw-register',
    workload: 'rw-register',
    claim: transactions,
    templates: { txn: transaction(shapes.registerSteps, registerValueIn) },
  },
];
