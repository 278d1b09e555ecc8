/** The manifest that the author of a combination's program would write. */
import type { Json, JsonObject } from '../../harness/base/json.ts';
import type { Combination } from './combination.ts';
import type { Protocol } from './table.ts';

export const storeFolder = 'test/habits/store';

/** The arguments of each operation. Those without an entry are lookups of one key. */
const argumentsOf: Readonly<Record<string, readonly string[]>> = {
  write: ['key', 'value'],
  delete: ['key'],
  cas: ['key', 'from', 'to'],
  txn: ['txn'],
  add: ['key', 'element'],
  remove: ['key', 'element'],
  increment: ['key', 'amount'],
  enqueue: ['key', 'value'],
  dequeue: ['key'],
  acquire: ['key', 'owner'],
  release: ['key', 'owner'],
  open: ['accounts', 'balance'],
  transfer: ['from', 'to', 'amount'],
  balances: ['accounts'],
  restock: ['key', 'quantity'],
  sell: ['key', 'quantity'],
};
const withResult = new Set(['txn', 'dequeue', 'acquire', 'balances']);
const withCondition = new Set(['cas', 'acquire', 'release', 'transfer', 'sell']);

/** The operations that a program for each workload offers, besides reads and writes. */
const operationsFor: Readonly<Record<string, readonly string[]>> = {
  register: ['cas'],
  deletion: ['delete'],
  append: ['txn'],
  'list-append': ['txn'],
  'rw-register': ['txn'],
  set: ['add', 'remove', 'elements'],
  counter: ['increment', 'count'],
  queue: ['enqueue', 'dequeue'],
  lock: ['acquire', 'release'],
  bank: ['open', 'transfer', 'balances'],
  inventory: ['restock', 'sell', 'stock'],
  session: [],
};

/** The operations that each protocol's models have by default. */
const defaultOperations: Readonly<Record<Protocol, readonly string[]>> = {
  log: ['cas', 'delete', 'txn'],
  quorum: [],
  gossip: ['delete', 'txn'],
};

/** A vague error does not say that the condition was false, so such a program declares that it has no refusals. */
function refusalsOf(habits: readonly string[]): JsonObject {
  if (habits.includes('vague-errors')) return {};
  if (habits.includes('numbered-errors')) return { unmet: { status: 409, body: { error: 'E1001' } } };
  if (habits.includes('bare-errors')) return { unmet: { status: 412 } };
  if (habits.includes('envelope')) return { unmet: { body: { 'payload.message': 'condition not met' } } };
  return { unmet: { status: 409, body: { error: 'condition not met' } } };
}

function operationOf(kind: string, { habits, claim }: Combination): JsonObject {
  const names = argumentsOf[kind];
  const isWrapped = habits.includes('envelope');
  const result = isWrapped ? 'payload.value' : 'value';
  // A lookup that failed had no effect, but an update may have timed out.
  const answers = isWrapped && { answers: { [names === undefined ? 'fail' : 'info']: { code: 'fail' } } };
  if (names === undefined) return { method: 'GET', path: `/${kind}?key={key}`, result, ...answers };
  return {
    method: 'POST',
    path: `/${kind}`,
    body: Object.fromEntries(names.map((name) => [name, `{${name}}`])),
    ...(withResult.has(kind) && { result }),
    ...answers,
    ...(claim.declaresRefusals && withCondition.has(kind) && { refusals: refusalsOf(habits) }),
  };
}

function apiOf(combination: Combination): JsonObject {
  const { claim, workload, habits } = combination;
  const kinds = ['read', 'write', ...operationsFor[workload]!];
  const offered = kinds.filter((kind) => kind !== 'cas' || claim.protocol === 'log');
  const operations: Record<string, Json> = {};
  if (claim.model !== 'crdt') for (const kind of defaultOperations[claim.protocol]) operations[kind] = null;
  for (const kind of offered) operations[kind] = operationOf(kind, combination);
  return { operations, ...(habits.includes('hides-leader') && { leader: null }) };
}

const diskFor = { nothing: 'none', kills: 'written', 'power loss': 'synced' };

/** The fields that replace those of the store's `submission.json`. */
export function rulesOf(combination: Combination): JsonObject {
  const { claim, habits } = combination;
  const has = (habit: string): boolean => habits.includes(habit);
  const server = ['node', has('daemon') || has('titled-daemon') ? 'daemon.mjs' : 'server.mjs'];
  return {
    model: claim.model,
    options: { ...claim.options, ...(has('all-nodes') && claim.withAllNodes) },
    ...(claim.survives === 'nothing' && { durable: false }),
    ...(claim.survives === 'power loss' && { survivesPowerLoss: true }),
    ...(claim.survivesClockSkew && { survivesClockSkew: true }),
    ...(has('saves-at-shutdown') && { random: { faults: ['partition', 'pause', 'stop'] } }),
    run: has('start-script') ? ['sh', 'start.sh', ...server] : server,
    env: {
      ID: '{id}',
      PORT: '{port}',
      PEERS: '{peers}',
      DATA: '{dataDir}',
      PROTOCOL: claim.protocol,
      LEADER: claim.isLeaderFixed ? 'fixed' : 'elected',
      READS: claim.allowsStaleReads ? 'local' : 'current',
      DISK: diskFor[claim.survives],
      HABITS: habits.join(','),
    },
    api: apiOf(combination),
  };
}
