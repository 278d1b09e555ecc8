/** Log replication and commitment: one test per property in the thesis, with its section. */
import assert from 'node:assert/strict';
import { describeLog } from './describe.ts';
import { from, n1, n2, n3, n4, n5, ofType, Stepper, to } from './stepper.ts';

const noOp = { type: 'no-op' } as const;
const logs = (cluster: Stepper): string[] =>
  cluster.nodes.map((node) => describeLog(cluster.status(node).log));

describe('the Raft log, as in the thesis', () => {
  let cluster: Stepper;
  afterEach(() => {
    assert.deepEqual(cluster.violations, []);
  });

  describe('log replication (§3.5)', () => {
    it('commits, applies and responds once a majority has the entry', () => {
      cluster = new Stepper(5);
      cluster.elect(n1);
      cluster.settle();
      const write = cluster.put(n1, 'x', 1);
      cluster.drop(to(n3));
      cluster.drop(to(n4));
      cluster.drop(to(n5));
      cluster.settle();
      assert.equal(cluster.response(write), null, 'two of five are no majority');
      cluster.fire(n1, 'heartbeat');
      cluster.drop(to(n4));
      cluster.drop(to(n5));
      cluster.settle();
      cluster.settle();
      assert.equal(cluster.response(write)?.type, 'written');
    });

    it('accepts entries only if the preceding entry matches', () => {
      cluster = new Stepper(3);
      const message = {
        type: 'append-entries',
        term: 2,
        round: 1,
        previousIndex: 1,
        previousTerm: 1,
      } as const;
      const entries = [{ term: 2, index: 2, command: noOp }];
      cluster.hand({ from: n2, to: n1, message: { ...message, entries, commitIndex: 0 } });
      assert.equal(describeLog(cluster.status(n1).log), 'empty');
      const [answer] = cluster.letters;
      assert(answer?.message.type === 'appended' && !answer.message.success);
      assert.deepEqual([answer.message.previousIndex, answer.message.conflictIndex], [1, 0]);
    });

    it('does not truncate the log on a stale AppendEntries', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.put(n1, 'x', 1);
      const old = cluster.letters.find(({ message }) => message.type === 'append-entries');
      cluster.settle();
      cluster.put(n1, 'y', 2);
      cluster.settle();
      assert(old);
      cluster.hand(old);
      assert.equal(describeLog(cluster.status(old.to).log), '1/1 2/1 3/1');
    });

    it('commits on a follower only up to the last entry that is known to match', () => {
      cluster = new Stepper(3);
      const message = { type: 'append-entries', round: 1, previousIndex: 0, previousTerm: 0 } as const;
      const entries = [1, 2, 3].map((index) => ({ term: 1, index, command: noOp }));
      cluster.hand({ from: n2, to: n1, message: { ...message, term: 1, entries, commitIndex: 0 } });
      const first = entries.slice(0, 1);
      cluster.hand({ from: n3, to: n1, message: { ...message, term: 2, entries: first, commitIndex: 3 } });
      assert.equal(cluster.status(n1).commitIndex, 1);
    });

    it("repairs a follower's log, skipping a whole term per message", () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.isolate(n1);
      for (let write = 0; write < 20; write++) cluster.put(n1, 'lost', write);
      cluster.settle();
      cluster.elect(n2);
      for (let write = 0; write < 5; write++) cluster.put(n2, 'kept', write);
      cluster.settle();
      cluster.heal();
      cluster.drop();
      cluster.fire(n2, 'heartbeat');
      let messages = 0;
      while (cluster.letters.length > 0) {
        messages += cluster.letters.filter(to(n1)).length;
        cluster.deliver();
      }
      const [first, second] = logs(cluster);
      assert.equal(first, second);
      assert(messages <= 3, `${messages} messages to repair 20 entries`);
    });

    it('batches the entries that accumulate while the window is full', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.settle();
      for (let write = 0; write < 100; write++) cluster.put(n1, 'x', write);
      const sent = cluster.letters.filter(to(n2));
      assert(sent.length <= 8, `${sent.length} messages in flight`);
      cluster.deliver();
      cluster.deliver(from(n2));
      const [next] = cluster.letters.filter(to(n2));
      assert(next?.message.type === 'append-entries');
      assert(next.message.entries.length > 80, 'everything that had gathered');
    });

    it('splits large batches, and sends an oversized entry alone', () => {
      cluster = new Stepper(2);
      cluster.elect(n1);
      cluster.isolate(n2);
      const half = 'x'.repeat(600_000);
      const sizes = [half, 'small', half, half + half, 'small'];
      for (const value of sizes) cluster.operate(n1, { type: 'put', key: 'k', value });
      cluster.heal();
      cluster.drop();
      cluster.fire(n1, 'heartbeat');
      const carried: number[] = [];
      while (cluster.letters.length > 0) {
        for (const { message } of cluster.letters) {
          if (message.type === 'append-entries' && message.entries.length > 0)
            carried.push(message.entries.length);
        }
        cluster.deliver();
      }
      assert.deepEqual(carried, [2, 1, 1, 1]);
    });

    it('ignores a response from an earlier term of the same leader', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.elect(n2);
      cluster.elect(n1);
      cluster.isolate(n1);
      const write = cluster.put(n1, 'x', 1);
      const read = cluster.get(n1, 'x');
      cluster.heal();
      for (const node of [n2, n3]) {
        const late = { type: 'appended', term: 1, round: 9, success: true, matchIndex: 4 } as const;
        cluster.hand({ from: node, to: n1, message: late });
      }
      assert.deepEqual([cluster.response(write), cluster.response(read)], [null, null]);
    });

    it('keeps its leader and journals nothing while idle', () => {
      cluster = new Stepper(3, { options: { heartbeatMs: 50, electionTimeoutMs: 300 } });
      cluster.elect(n1);
      cluster.run(10_000);
      assert.deepEqual([cluster.status(n1).role, cluster.status(n2).term], ['leader', 1]);
      assert.equal(cluster.status(n2).journaledCommitIndex, 0, 'heartbeats journal nothing');
    });

    it('postpones heartbeats while entries are flowing, but only up to a limit', () => {
      cluster = new Stepper(3, { options: { heartbeatMs: 50, electionTimeoutMs: 300 } });
      cluster.elect(n1);
      const dueInMs: (number | null)[] = [];
      for (let write = 0; write < 4; write++) {
        cluster.run(40);
        cluster.put(n1, 'k', write);
        cluster.settle();
        dueInMs.push(cluster.dueInMs(n1, 'heartbeat'));
      }
      assert.deepEqual(dueInMs, [50, 50, 30, 50]);
    });
  });

  describe('safety (§3.6, §3.8)', () => {
    it('does not commit entries of earlier terms by counting copies (§3.6.2, Figure 3.7)', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.settle();
      const before = cluster.status(n1).commitIndex;
      cluster.put(n1, 'x', 1);
      cluster.drop();
      cluster.wait(1000);
      cluster.fire(n1, 'heartbeat'); // steps down: no majority
      assert.equal(cluster.role(n1), 'follower');
      cluster.fire(n1, 'election');
      cluster.settle(ofType('request-vote', 'vote'));
      assert.equal(cluster.role(n1), 'leader');
      cluster.drop();
      // A majority acknowledges only the entry of the earlier term.
      const message = { type: 'appended', term: 2, round: 0, success: true, matchIndex: 2 } as const;
      cluster.hand({ from: n2, to: n1, message });
      assert.equal(cluster.status(n1).commitIndex, before);
      cluster.hand({ from: n2, to: n1, message: { ...message, matchIndex: 3 } });
      assert.equal(cluster.status(n1).commitIndex, 3);
    });

    it('appends a no-op at the start of every leadership (§6.4)', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      assert.deepEqual(cluster.status(n3).log.entries[0]?.command, noOp);
    });

    it('keeps acknowledged writes when all nodes crash at once', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      const write = cluster.put(n1, 'x', 1);
      cluster.settle();
      assert.equal(cluster.response(write)?.type, 'written');
      cluster.restart(n1, n2, n3);
      cluster.elect(n2);
      const read = cluster.get(n2, 'x');
      cluster.settle();
      assert.equal(cluster.valueRead(read), 1);
    });
  });

  describe('exactly once (§6.3)', () => {
    it('applies a retried request once, and returns the same response', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      const append = { type: 'txn', txn: [['append', 'l', 1]] } as const;
      const first = cluster.operate(n1, append, { client: 'c', number: 1 });
      cluster.settle();
      cluster.elect(n2);
      const again = cluster.operate(n2, append, { client: 'c', number: 1 });
      cluster.settle();
      assert.deepEqual(cluster.response(again), cluster.response(first));
      const read = cluster.get(n2, 'l');
      cluster.settle();
      assert.deepEqual(cluster.valueRead(read), [1]);
      assert((cluster.probes.get('request-deduplicated') ?? 0) >= 1);
    });

    it('deduplicates across snapshots and restarts', () => {
      cluster = new Stepper(3, { options: { snapshotEntries: 3 } });
      cluster.elect(n1);
      const append = { type: 'txn', txn: [['append', 'l', 1]] } as const;
      cluster.operate(n1, append, { client: 'c', number: 1 });
      for (let write = 0; write < 9; write++) cluster.put(n1, 'x', write);
      cluster.settle();
      cluster.restart(n1, n2, n3);
      cluster.elect(n3);
      cluster.operate(n3, append, { client: 'c', number: 1 });
      cluster.settle();
      const read = cluster.get(n3, 'l');
      cluster.settle();
      assert.deepEqual(cluster.valueRead(read), [1]);
    });
  });

  describe('error responses', () => {
    it('report an unknown outcome if the leader steps down after appending', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.isolate(n1);
      const write = cluster.put(n1, 'x', 1);
      cluster.run(1000);
      const response = cluster.response(write);
      assert.equal(response?.type === 'refused' && response.error, 'timeout');
    });

    it('redirect to the leader, or report that there is none', () => {
      cluster = new Stepper(3);
      const early = cluster.put(n2, 'x', 1);
      const refused = cluster.response(early);
      assert.equal(refused?.type === 'refused' && refused.error, 'temporarily-unavailable');
      cluster.elect(n1);
      const late = cluster.put(n2, 'x', 1);
      assert.deepEqual(cluster.response(late), { type: 'not-leader', leader: n1 });
    });
  });
});
