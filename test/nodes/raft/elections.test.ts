/** Leader election: one test per property in the thesis, with its section. */
import assert from 'node:assert/strict';
import type { Message } from '../../../nodes/raft/messages.ts';
import { from, n1, n2, n3, ofType, Stepper, to } from './stepper.ts';

type Vote = Extract<Message, { type: 'vote' }>;

function voteOf(cluster: Stepper): Vote {
  const vote = cluster.letters.find(({ message }) => message.type === 'vote')?.message;
  assert(vote?.type === 'vote', 'a vote was expected');
  return vote;
}

/** A request for n1's vote from n2, for a log that ends at the given entry. */
function requestVote(term: number, lastIndex: number, lastTerm: number, how: object = {}) {
  const message = {
    type: 'request-vote',
    term,
    lastIndex,
    lastTerm,
    preVote: false,
    transfer: false,
  } as const;
  return { from: n2, to: n1, message: { ...message, ...how } };
}

describe('Raft elections, as in the thesis', () => {
  let cluster: Stepper;
  afterEach(() => {
    assert.deepEqual(cluster.violations, []);
  });

  describe('terms and roles (§3.3)', () => {
    it('starts as a follower in term 0', () => {
      cluster = new Stepper(3);
      assert.deepEqual([cluster.role(n1), cluster.status(n1).term], ['follower', 0]);
    });

    it('adopts a later term and becomes a follower, in any role', () => {
      for (const role of ['follower', 'candidate', 'leader']) {
        cluster = new Stepper(3);
        if (role === 'leader') cluster.elect(n1);
        if (role === 'candidate') {
          cluster.fire(n1, 'election');
          cluster.settle(ofType('request-vote'));
          cluster.deliver(({ message }) => message.type === 'vote' && message.preVote);
        }
        assert.equal(cluster.role(n1), role);
        const message = { type: 'appended', term: 9, round: 1, success: true, matchIndex: 0 } as const;
        cluster.hand({ from: n2, to: n1, message });
        assert.deepEqual([cluster.role(n1), cluster.status(n1).term], ['follower', 9]);
      }
    });

    it('rejects a message from an earlier term, and responds with the current term', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.elect(n2);
      cluster.drop();
      const stale = { type: 'append-entries', term: 1, round: 9, previousIndex: 0, previousTerm: 0 } as const;
      cluster.hand({ from: n1, to: n3, message: { ...stale, entries: [], commitIndex: 0 } });
      const [answer] = cluster.letters;
      assert(answer?.message.type === 'appended' && !answer.message.success);
      assert.deepEqual([answer.message.term, cluster.status(n3).leader], [2, n2]);
    });
  });

  describe('elections (§3.4)', () => {
    it('are won with a majority of votes, at once in a cluster of one', () => {
      cluster = new Stepper(5);
      cluster.wait(1000);
      cluster.fire(n1, 'election');
      cluster.settle(ofType('request-vote'));
      cluster.deliver(ofType('vote'));
      cluster.deliver(to(n2));
      cluster.deliver(to(n3));
      cluster.deliver(from(n2));
      assert.equal(cluster.role(n1), 'candidate', 'two of five are no majority');
      cluster.deliver(from(n3));
      assert.equal(cluster.role(n1), 'leader');
      cluster = new Stepper(1);
      cluster.fire(n1, 'election');
      assert.equal(cluster.role(n1), 'leader');
    });

    it('allow one vote per term, first come, first served', () => {
      cluster = new Stepper(3);
      cluster.hand(requestVote(1, 0, 0));
      assert.equal(voteOf(cluster).granted, true);
      cluster.drop();
      cluster.hand({ ...requestVote(1, 0, 0), from: n3 });
      assert.equal(voteOf(cluster).granted, false);
      cluster.drop();
      cluster.hand(requestVote(1, 0, 0));
      assert.equal(voteOf(cluster).granted, true, 'the same candidate may ask again');
    });

    it('use a new random timeout each time, between the minimum and twice that', () => {
      cluster = new Stepper(3, { options: { electionTimeoutMs: 100, heartbeatMs: 10 } });
      const delays = new Set<number>();
      for (let wait = 0; wait < 100; wait++) {
        cluster.fire(n1, 'election');
        delays.add(cluster.dueInMs(n1, 'election') ?? 0);
      }
      assert.equal(delays.size, 100);
      assert(Math.min(...delays) >= 100 && Math.min(...delays) < 120, 'from the shortest');
      assert(Math.max(...delays) > 180 && Math.max(...delays) < 200, 'to twice that');
    });

    it('end when a leader of the same term appears', () => {
      cluster = new Stepper(3);
      cluster.fire(n1, 'election');
      cluster.settle(ofType('request-vote'));
      cluster.deliver(({ message }) => message.type === 'vote' && message.preVote);
      assert.equal(cluster.role(n1), 'candidate');
      const message = {
        type: 'append-entries',
        term: 1,
        round: 1,
        previousIndex: 0,
        previousTerm: 0,
      } as const;
      cluster.hand({ from: n3, to: n1, message: { ...message, entries: [], commitIndex: 0 } });
      assert.deepEqual([cluster.role(n1), cluster.status(n1).leader], ['follower', n3]);
    });
  });

  describe('votes (§3.6.1, §3.8)', () => {
    for (const [index, term, granted] of [
      [1, 1, false],
      [3, 1, false],
      [2, 2, true],
      [1, 3, true],
      [1, 2, false],
    ] as const) {
      it(`${granted ? 'grants' : 'denies'} a vote to a log that ends at ${index}/${term}, if its own is 1/1 2/2 (§3.6.1)`, () => {
        cluster = new Stepper(3);
        const message = {
          type: 'append-entries',
          term: 2,
          round: 1,
          previousIndex: 0,
          previousTerm: 0,
        } as const;
        const command = { type: 'no-op' } as const;
        const entries = [
          { term: 1, index: 1, command },
          { term: 2, index: 2, command },
        ];
        cluster.hand({ from: n3, to: n1, message: { ...message, entries, commitIndex: 0 } });
        cluster.wait(1000);
        cluster.drop();
        cluster.hand(requestVote(4, index, term));
        assert.equal(voteOf(cluster).granted, granted);
      });
    }

    it('keeps the vote across a restart', () => {
      cluster = new Stepper(3);
      cluster.hand(requestVote(1, 0, 0));
      cluster.restart(n1);
      cluster.wait(1000);
      cluster.drop();
      cluster.hand({ ...requestVote(1, 0, 0), from: n3 });
      assert.deepEqual([voteOf(cluster).granted, cluster.status(n1).votedFor], [false, n2]);
    });
  });

  describe('check-quorum (§6.2)', () => {
    it('makes a leader step down after it loses contact with a majority', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.isolate(n1);
      cluster.run(1000);
      assert.notEqual(cluster.role(n1), 'leader');
    });

    it('can be disabled', () => {
      cluster = new Stepper(3, { options: { checkQuorum: 'off' } });
      cluster.elect(n1);
      cluster.isolate(n1);
      cluster.run(5000);
      assert.equal(cluster.role(n1), 'leader');
    });
  });

  describe('pre-vote (§9.6) and disruption (§4.2.3)', () => {
    it('keeps a node that cannot win from increasing its term', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.isolate(n3);
      cluster.run(5000);
      assert.equal(cluster.status(n3).term, 1);
      cluster.heal();
      cluster.run(1000);
      assert.deepEqual([cluster.role(n1), cluster.status(n1).term], ['leader', 1]);
    });

    it('denies votes and ignores higher terms while in contact with a leader', () => {
      cluster = new Stepper(3);
      cluster.elect(n2);
      cluster.drop();
      cluster.hand({ ...requestVote(7, 9, 6), from: n3 });
      assert.deepEqual([voteOf(cluster).granted, cluster.status(n1).term], [false, 1]);
    });

    it('keeps a leader in contact with a majority from yielding to a vote request', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.drop();
      cluster.hand(requestVote(7, 9, 6));
      assert.deepEqual([cluster.role(n1), cluster.status(n1).term], ['leader', 1]);
      cluster.wait(1000);
      cluster.hand(requestVote(7, 9, 6));
      assert.deepEqual([cluster.role(n1), cluster.status(n1).term], ['follower', 7], 'contact was lost');
    });

    it('denies a pre-vote to a candidate whose log is behind', () => {
      cluster = new Stepper(3);
      cluster.elect(n1);
      cluster.wait(1000);
      cluster.hand(requestVote(7, 0, 0, { preVote: true }));
      assert.equal(voteOf(cluster).granted, false);
    });

    it('does not count pre-votes for an earlier term', () => {
      cluster = new Stepper(3);
      cluster.fire(n1, 'election');
      cluster.drop();
      cluster.hand(requestVote(5, 0, 0));
      cluster.fire(n1, 'election');
      cluster.hand({ from: n2, to: n1, message: { type: 'vote', term: 1, granted: true, preVote: true } });
      assert.equal(cluster.role(n1), 'pre-candidate');
    });

    it('resets the election timer after granting a vote', () => {
      cluster = new Stepper(3);
      cluster.wait(290);
      cluster.hand(requestVote(1, 0, 0));
      assert((cluster.dueInMs(n1, 'election') ?? 0) >= 300);
    });

    it('changes no state when granting a pre-vote', () => {
      cluster = new Stepper(3);
      cluster.hand(requestVote(5, 0, 0, { preVote: true }));
      assert.deepEqual([voteOf(cluster).granted, cluster.status(n1).term], [true, 0]);
      assert.equal(cluster.journal(n1).length, 0);
    });
  });
});
