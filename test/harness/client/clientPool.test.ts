import assert from 'node:assert/strict';
import { ClientPool } from '../../../harness/client/clientPool.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { limit, list, type Invocation } from '../../../harness/generator/index.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import type { Workload } from '../../../harness/generator/workload.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Sessions } from '../../../harness/contract/claim.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';

const nodes = [1, 2, 3].map(nodeId);
const converges = { intervalMs: 100, deadlineMs: 1000 };

/** A sale reads the stock, writes the remainder and reads again. A gift is two writes. */
const shop = (operations: readonly Invocation[], final: readonly Invocation[] = []): Workload => ({
  name: 'shop',
  meaning: 'steps',
  needs: [],
  spec: 'inventory',
  generator: () => limit(operations.length, list(operations)),
  finalGenerator: () => list(final),
  action: ({ f }) => (f === 'give' ? { kind: 'write', key: 'p', value: 0 } : { kind: 'stock', key: 'p' }),
  nextAction: ({ f }, [first, ...others]) => {
    if (f === 'look' || others.length > 1) return null;
    if (f === 'give') return others.length === 0 ? { kind: 'write', key: 'p', value: 9 } : null;
    if (others.length === 1) return { kind: 'stock', key: 'p' };
    return typeof first === 'number' && first > 0 ? { kind: 'write', key: 'p', value: first - 1 } : null;
  },
  completed: ({ f, value }, result) => (f === 'look' ? result : value),
  checker: () => null,
  always: [],
});

interface Played {
  readonly history: readonly Op[];
  readonly sent: readonly { readonly node: NodeId; readonly request: WireRequest }[];
}

/** Runs one thread's operations, delivering one outcome per request. */
function play(workload: Workload, outcomes: readonly WireOutcome[], sessions: Sessions = 'roaming'): Played {
  const history: Op[] = [];
  const sent: { node: NodeId; request: WireRequest }[] = [];
  let timerNs: number | null = null;
  const pool = new ClientPool({
    config: { nodes: 3, concurrency: 1, rate: null } as RunConfig,
    nodes,
    workload,
    profile: keyValueProfile,
    deduplicates: false,
    sessions,
    converges,
    attemptTimeoutMs: 1000,
    operationTimeoutMs: 3000,
    prng: createPrng(1),
    record: (op) => history.push(op),
    send: (node, request) => sent.push({ node, request }) - 1,
    setTimer: (_thread, atNs) => (timerNs = atNs),
  });
  let nowNs = 0;
  let answered = 0;
  let isFinal = false;
  for (;;) {
    if (pool.dispatch(nowNs) === 'done') {
      if (isFinal) return { history, sent };
      isFinal = true;
      pool.startFinalReads();
      continue;
    }
    nowNs += 1e6;
    const outcome = outcomes[answered];
    if (answered < sent.length && outcome !== undefined) pool.onOutcome(answered++, outcome, nowNs);
    else {
      assert(timerNs !== null, 'a timer must be set');
      nowNs = timerNs;
      pool.onTimer(0, nowNs);
    }
  }
}

const units = (value: number): WireOutcome => ({ kind: 'answer', status: 200, body: { key: 'p', value } });
const written: WireOutcome = { kind: 'answer', status: 200, body: { status: 'success' } };
const unavailable: WireOutcome = { kind: 'answer', status: 503, body: { error: 'not now', code: 11 } };
const timeout: WireOutcome = { kind: 'timeout' };

const sale: Invocation = { f: 'sell', key: 'p', value: 1 };

describe('an operation of several actions', () => {
  const endOf = (outcomes: readonly WireOutcome[], operation = sale): string | undefined =>
    play(shop([operation]), outcomes).history.at(-1)?.type;

  it('completes when no action follows', () => {
    assert.equal(endOf([units(0)]), 'ok');
    const { history, sent } = play(shop([sale]), [units(3), written, units(2)]);
    assert.deepEqual(
      history.map(({ type }) => type),
      ['invoke', 'ok'],
    );
    assert.deepEqual(
      sent.map(({ request: { path } }) => path),
      ['/get/p', '/put', '/get/p'],
    );
    assert.deepEqual(sent[1]?.request.body, { key: 'p', value: 2 });
    assert.equal(new Set(sent.map(({ node }) => node)).size, 1, 'all at one node');
  });

  it('fails if nothing changed: after a failed read or a rejected write', () => {
    assert.equal(endOf([unavailable]), 'fail');
    assert.equal(endOf([timeout]), 'fail');
    assert.equal(endOf([units(3), unavailable]), 'fail');
  });

  it('is indeterminate if something may have changed', () => {
    assert.equal(endOf([units(3), timeout]), 'info');
    assert.equal(endOf([units(3), written, timeout]), 'info', 'a read after a write');
    assert.equal(endOf([units(3), written, unavailable]), 'info');
    assert.equal(endOf([written, unavailable], { f: 'give', key: 'p', value: null }), 'info');
  });
});

describe('operations that name a node', () => {
  it('go only to that node, or to that node first', () => {
    const look = { f: 'look', key: 'p', value: null };
    const away: WireOutcome = { kind: 'answer', status: 421, body: { error: 'not me', leader: 'n1' } };
    const pinned = play(shop([{ ...look, node: nodeId(3) }]), [away]);
    assert.deepEqual([pinned.sent.map(({ node }) => node), pinned.history.at(-1)?.type], [['n3'], 'fail']);
    const entering = play(shop([{ ...look, entry: nodeId(3) }]), [away, units(1)]);
    assert.deepEqual(
      [entering.sent.map(({ node }) => node), entering.history.at(-1)?.type],
      [['n3', 'n1'], 'ok'],
    );
    assert.deepEqual(
      pinned.history.map(({ node }) => node),
      ['n3', 'n3'],
    );
  });

  it('may end their session', () => {
    const look = { f: 'look', key: 'p', value: null };
    const { history } = play(shop([{ ...look, endsSession: true }, look]), [units(1), units(1)]);
    assert.deepEqual(
      history.map(({ process }) => process),
      [0, 0, 1, 1],
    );
  });
});

describe('final reads at every node', () => {
  it('use new processes if sessions are sticky', () => {
    const look = { f: 'look', key: 'p', value: null };
    const processes = (sessions: Sessions): Op['process'][] =>
      play(shop([look], [look]), [units(1), units(1)], sessions).history.map(({ process }) => process);
    assert.deepEqual(processes('one-node'), [0, 0, 1, 1]);
    assert.deepEqual(processes('reads-at-one-node'), [0, 0, 1, 1]);
    assert.deepEqual(processes('roaming'), [0, 0, 0, 0]);
  });
});
