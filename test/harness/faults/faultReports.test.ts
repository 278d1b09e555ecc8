import assert from 'node:assert/strict';
import { stated } from '../../../harness/contract/fact.ts';
import { faultReports, faultWarnings, leaderAimOf } from '../../../harness/faults/faultReports.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Json } from '../../../harness/base/json.ts';
import { english } from '../../english.ts';

/** `[ms, f, value]` of the nemesis, or `[ms]` for an invocation of a client. */
function history(...events: [number, string?, Json?][]): Op[] {
  return events.map(([ms, f, value], index) =>
    f === undefined
      ? { index, timeNs: ms * 1e6, process: 0, type: 'invoke', f: 'read', value: null }
      : { index, timeNs: ms * 1e6, process: 'nemesis', type: 'info', f, value: value ?? null },
  );
}

const changed = { changed: true, leaderHit: false };

describe('the report of a fault', () => {
  it('counts entries, hits on the leader, and the time with at least one active entry', () => {
    const ops = history(
      [100, 'start-kill', { entry: 0, ...changed, leaderHit: true }],
      [150],
      [200, 'start-kill', { entry: 1, ...changed }],
      [300, 'stop-kill', { entry: 0 }],
      [400, 'stop-kill', { entry: 1 }],
      [500, 'unavailable-kill', { entry: 2, why: 'no leader is known' }],
      [600, 'start-kill', { entry: 3, ...changed }],
      [700],
    );
    assert.deepEqual(faultReports(ops, { faults: ['kill', 'pause'] }), {
      kill: { injected: 3, unavailable: 1, activeMs: 400, leaderHit: 1, effective: true },
      pause: { injected: 0, unavailable: 0, activeMs: 0, leaderHit: 0, effective: false },
    });
  });

  it('counts what a power loss undid, although it was healed before it reported that', () => {
    const ops = history(
      [100, 'start-disk', { entry: 0, nodes: ['n1'], changed: false }],
      [100, 'heal', {}],
      [100, 'disk-damaged', { node: 'n1', bytes: 900, fault: null, entry: null }],
    );
    assert.equal(faultReports(ops, { faults: ['disk'] })['disk']?.undoneBytes, 900);
  });

  it('is not effective if operations only completed while it was active', () => {
    const ops = history(
      [50],
      [100, 'start-pause', { entry: 0, ...changed }],
      [200],
      [300, 'stop-pause', { entry: 0 }],
    );
    const answered = ops.map((op): Op => (op.index === 2 ? { ...op, type: 'ok' } : op));
    assert.equal(faultReports(answered, { faults: ['pause'] })['pause']?.effective, false);
    assert.equal(faultReports(ops, { faults: ['pause'] })['pause']?.effective, true);
  });

  it('is effective if it blocks all clients, so that none can invoke an operation', () => {
    const blocked = (change: boolean): Op[] =>
      history(
        [50],
        [100, 'start-pause', { entry: 0, changed: change }],
        [300, 'stop-pause', { entry: 0 }],
        [400],
      );
    assert.equal(faultReports(blocked(true), { faults: ['pause'] })['pause']?.effective, true);
    assert.equal(faultReports(blocked(false), { faults: ['pause'] })['pause']?.effective, false);
  });

  it('is effective if an operation is invoked after a crashed node has restarted', () => {
    const down: [number, string, Json][] = [
      [100, 'start-kill', { entry: 0, ...changed }],
      [200, 'stop-kill', { entry: 0 }],
    ];
    assert.equal(faultReports(history(...down, [300]), { faults: ['kill'] })['kill']?.effective, true);
    assert.equal(faultReports(history(...down), { faults: ['kill'] })['kill']?.effective, false);
  });

  it('is not effective if no operation was invoked while it was active, or it changed nothing', () => {
    const quiet = history(
      [100, 'start-pause', { entry: 0, ...changed }],
      [200, 'stop-pause', { entry: 0 }],
      [300],
    );
    assert.equal(faultReports(quiet, { faults: ['pause'] })['pause']?.effective, false);
    const void_ = history(
      [100, 'start-kill', { entry: 0, changed: false }],
      [150],
      [200, 'stop-kill', { entry: 0 }],
    );
    const reports = faultReports(void_, { faults: ['kill'] });
    assert.equal(reports['kill']?.effective, false);
    assert.deepEqual(english(faultWarnings(void_, reports)), [
      'the fault kill had no effect, although it was injected once',
      'no fault ever hit the leader',
    ]);
  });

  it('warns about the leader only where chance had to hit one, or a test could have known it', () => {
    const missed = history([100, 'start-kill', { entry: 0, changed: true }], [150]);
    const guessed = history([100, 'start-kill', { entry: 0, changed: true, leaderFrom: 'unknown' }], [150]);
    const eachTried = [...guessed, ...history([200, 'each-node-tried', { attempts: 3 }])];
    const manifest = { name: 'a', model: 'raft', run: ['node'], proxy: { run: ['proxy'] } };
    const rows = [
      [missed, {}, 'elected', /^no fault ever hit/],
      [missed, {}, 'none', /^$/],
      [missed, { failover: 'required' }, undefined, /^no fault ever hit/],
      [missed, {}, undefined, /^$/],
      [missed, { test: 'follower-down' }, 'elected', /^$/],
      [guessed, {}, 'elected', /may have missed it$/],
      [guessed, { test: 'follower-down' }, 'elected', /^$/],
      [eachTried, { test: 'leader-lost' }, 'elected', /tried each node/],
      [eachTried, { test: 'leader-lost', submission: { folder: '.', manifest } }, 'elected', /^$/],
    ] as const;
    for (const [ops, config, leadership, expected] of rows) {
      const reports = faultReports(ops, { faults: ['kill'] });
      assert.match(
        english(faultWarnings(ops, reports, leaderAimOf(config, { leadership: stated(leadership) }))).join(),
        expected,
      );
    }
  });

  it('warns of faults that were never injected, nodes that exited, and actions that failed', () => {
    const ops = history(
      [100, 'unavailable-kill', { entry: 0 }],
      [200, 'node-exited', { node: 'n2', why: 'exit code 1' }],
      [300, 'start-pause', { entry: 1, changed: true, leaderHit: true, problems: ['n3 is gone'] }],
      [400],
    );
    assert.deepEqual(english(faultWarnings(ops, faultReports(ops, { faults: ['kill', 'pause'] }))), [
      'the fault kill was never injected: its targets did not exist',
      'node n2 exited on its own: exit code 1',
      'a fault could not be injected: n3 is gone',
    ]);
  });

  it('says why a fault was never injected, and that the membership was not restored', () => {
    const ops = history(
      [100, 'unavailable-membership', { entry: 0, why: 'this cluster does not support membership changes' }],
      [200, 'members-given-up', { members: ['n1'] }],
    );
    assert.deepEqual(english(faultWarnings(ops, faultReports(ops, { faults: ['membership'] }))), [
      'the fault membership was never injected: this cluster does not support membership changes',
      'the original membership could not be restored',
    ]);
  });

  it('counts a membership change only if it is confirmed while its entry is active', () => {
    const confirmed = (entry: number): boolean | undefined => {
      const ops = history(
        [100, 'start-membership', { entry: 0, changed: false }],
        [200, 'members-changed', { node: 'n2', is: 'outside', fault: 'membership', entry }],
        [300],
        [400, 'stop-membership', { entry: 0 }],
        [500, 'members-changed', { node: 'n2', is: 'member', fault: null, entry: 0 }],
        [600],
      );
      return faultReports(ops, { faults: ['membership'] })['membership']?.effective;
    };
    assert.deepEqual([confirmed(0), confirmed(7)], [true, false]);
  });

  it('tolerates malformed nemesis events', () => {
    const ops = history(
      [1, 'start-kill', null],
      [2, 'stop-kill', [1]],
      [3, 'stop-nothing', 7],
      [4, 'odd', 'x'],
    );
    assert.equal(faultReports(ops, { faults: ['kill'] })['kill']?.injected, 1);
  });
});
