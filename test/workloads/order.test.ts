/** Runs the workloads that test ordering (sessions, leaders, transactions) on stores with one bug each. */
import assert from 'node:assert/strict';
import type { Op } from '../../harness/contract/event.ts';
import type { Guarantee } from '../../harness/contract/guarantee.ts';
import type { Json } from '../../harness/base/json.ts';
import { applied, runWorkload, type Mistake } from './atomicStore.ts';
import { detectedBy, named } from './detection.ts';
import { byText } from '../../harness/base/byText.ts';

describe('workload session', () => {
  const session = named('session');
  const claim: readonly Guarantee[] = [
    'read-your-writes',
    'monotonic-reads',
    'monotonic-writes',
    'writes-follow-reads',
  ];

  it('finds violations of monotonic reads and read your writes', () => {
    const stale: Mistake = (action, data, prng, process) => {
      if (action.kind === 'write') {
        data.set(`${action.key} before`, data.get(action.key) ?? null);
        data.set(`${action.key} writer`, process);
      }
      if (action.kind !== 'read') return null;
      const isOwn = data.get(`${action.key} writer`) === process;
      return prng.chance(isOwn ? 0.3 : 0.05) ? { result: data.get(`${action.key} before`) ?? null } : null;
    };
    const found = detectedBy(session, stale, claim);
    for (const level of ['monotonic-reads', 'read-your-writes']) assert(found.includes(level), found.join());
  });

  it('finds writes that take effect after later writes', () => {
    const delayed: Mistake = (action, data, prng) => {
      if (action.kind !== 'write' && action.kind !== 'read') return null;
      const [value, left] = (data.get(`${action.key} late`) ?? [null, 0]) as [Json, number];
      if (left > 1) data.set(`${action.key} late`, [value, left - 1]);
      else if (left === 1) {
        data.set(action.key, value);
        data.delete(`${action.key} late`);
      }
      if (action.kind === 'read' || left > 0 || prng.chance(0.7)) return null;
      data.set(`${action.key} late`, [action.value, 20]);
      return { result: null };
    };
    assert(detectedBy(session, delayed, claim).includes('monotonic-writes'));
  });

  it('finds values that reappear after they were read and overwritten', () => {
    const returning: Mistake = (action, data, prng) => {
      if (action.kind !== 'write' && action.kind !== 'read') return null;
      const [value, left] = (data.get(`${action.key} old`) ?? [null, 0]) as [Json, number];
      if (left > 1) data.set(`${action.key} old`, [value, left - 1]);
      else if (left === 1) {
        data.set(action.key, value);
        data.delete(`${action.key} old`);
      }
      if (action.kind === 'write' && left === 0 && prng.chance(0.3))
        data.set(`${action.key} old`, [data.get(action.key) ?? null, 10]);
      return null;
    };
    assert(detectedBy(session, returning, claim).includes('writes-follow-reads'));
    assert(detectedBy(session, returning, ['ccv']).includes('ccv'));
  });

  it('moves between nodes, unless the claim covers only sticky sessions', () => {
    const entries = (sessions?: 'one-node'): Set<unknown> => {
      const generator = session.generator({ nodes: 3, concurrency: 10, ...(sessions && { sessions }) });
      const { dispatches } = runWorkload(session, { generator, nodes: 3, durationMs: 200 });
      return new Set(
        dispatches.filter(({ process }) => process === 0).map(({ invocation }) => invocation.entry),
      );
    };
    assert.deepEqual([...entries()].sort(byText), ['n1', 'n2', 'n3']);
    assert.deepEqual([...entries('one-node')], [undefined]);
  });
});

describe('workload kafka', () => {
  it('never polls past the end of a log, even if the service lists the next offset as committed', () => {
    const beyond: Json[] = [];
    const store: Mistake = (action, data) => {
      if (action.kind !== 'send' && action.kind !== 'poll' && action.kind !== 'committed')
        return { result: 0 };
      const log = (data.get(action.key) ?? []) as readonly Json[];
      if (action.kind === 'committed') return { result: log.length };
      if (action.kind === 'send') {
        data.set(action.key, [...log, action.message]);
        return { result: log.length };
      }
      const first = Number(action.offset);
      if (first > log.length) beyond.push([first, log.length]);
      return { result: log.slice(first).map((message, at) => [first + at, message]) };
    };
    runWorkload(named('kafka'), { mistake: store, crashRatio: 0 });
    assert.deepEqual(beyond, []);
  });
});

describe('workload leader', () => {
  it('finds a term with two leaders', () => {
    const split: Mistake = ({ kind }, _data, prng) =>
      kind === 'leader' ? { result: { leader: prng.chance(0.01) ? 'n2' : 'n1', term: 4 } } : null;
    assert.deepEqual(detectedBy(named('leader'), split), ['leader-terms']);
  });

  it('queries every node', () => {
    const { dispatches, finalReads } = runWorkload(named('leader'), { nodes: 3, durationMs: 100 });
    const nodes = dispatches.map(({ invocation: { node } }) => node);
    assert.deepEqual([...new Set(nodes)].sort(byText), ['n1', 'n2', 'n3']);
    assert.equal(finalReads.dispatches.length, 3);
  });
});

describe('workload list-append', () => {
  const listAppend = named('list-append');

  it('finds lost appends and stale reads', () => {
    const lost: Mistake = (action, data, prng) => {
      if (action.kind !== 'txn' || prng.chance(0.97)) return null;
      const before = new Map(data);
      const answer = applied(action, data);
      for (const key of data.keys()) data.set(key, before.get(key) ?? []);
      return answer;
    };
    const stale: Mistake = (action, data, prng) => {
      if (action.kind !== 'txn' || prng.chance(0.97)) return null;
      const past = new Map(
        [...data].map(([key, list]): [string, Json] => [key, (list as Json[]).slice(0, -1)]),
      );
      return action.txn.every((micro) => (micro as Json[])[0] === 'r') ? applied(action, past) : null;
    };
    for (const mistake of [lost, stale])
      assert.deepEqual(detectedBy(listAppend, mistake), ['strict-serializable']);
  });
});

describe('workload rw-register', () => {
  const rwRegister = named('rw-register');
  const levels = ['serializable', 'snapshot-isolation'] as const;

  it('finds lost updates and write skew', () => {
    /**
     * Every second transaction misses the writes of the previous one, unless `isAllowed` rejects their write sets.
     */
    const concurrent =
      (isAllowed: (written: readonly string[], before: readonly string[]) => boolean): Mistake =>
      (action, data) => {
        if (action.kind !== 'txn') return null;
        const written = (action.txn as string[][]).flatMap(([f, key = '']) => (f === 'w' ? [key] : []));
        const [snapshot, before] = (data.get('last') ?? [null, []]) as [
          Record<string, Json> | null,
          string[],
        ];
        data.delete('last');
        const seen = new Map(
          snapshot !== null && isAllowed(written, before) ? Object.entries(snapshot) : data,
        );
        if (snapshot === null) data.set('last', [Object.fromEntries(data), written]);
        const answer = applied(action, seen);
        for (const key of written) data.set(key, seen.get(key) ?? null);
        return answer;
      };
    const lostUpdate = concurrent(() => true);
    const writeSkew = concurrent((written, before) => written.every((key) => !before.includes(key)));
    assert.deepEqual(detectedBy(rwRegister, lostUpdate, levels), [...levels]);
    assert.deepEqual(detectedBy(rwRegister, writeSkew, levels), ['serializable']);
  });
});

describe('transactional workloads', () => {
  for (const name of ['list-append', 'rw-register'])
    it(`${name}: reads all keys at the end, and writes unique values per key`, () => {
      const run = runWorkload(named(name), { durationMs: 500, crashRatio: 0.2 });
      const micros = (history: readonly Op[], type: Op['type']): Json[][] =>
        history.flatMap((op) => (op.type === type ? (op.value as Json[][]) : []));
      const written = micros(run.history, 'invoke').filter(([f]) => f !== 'r');
      assert.equal(
        new Set(written.map(([, key, value]) => JSON.stringify([key, value]))).size,
        written.length,
      );
      const used = new Set(micros(run.history, 'invoke').map(([, key]) => key));
      const read = micros(run.finalReads.history, 'ok').map(([, key]) => key);
      assert.deepEqual(new Set(read), used);
    });
});
