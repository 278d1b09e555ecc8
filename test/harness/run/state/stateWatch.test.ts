import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { RaftCheck } from '../../../../harness/checkers/raft/raftCheck.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { hookRequests } from '../../../../harness/contract/memberHooks.ts';
import type { ClusterAction, Command, WireOutcome } from '../../../../harness/contract/runtime.ts';
import type { StateFindings } from '../../../../harness/contract/state.ts';
import type { RaftFieldNames } from '../../../../harness/contract/trace.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import { stateLimits, StateLog } from '../../../../harness/run/state/stateLog.ts';
import { StateWatch } from '../../../../harness/run/state/stateWatch.ts';
import { english } from '../../../english.ts';

const ok = (body: Json): WireOutcome => ({ kind: 'answer', status: 200, body });

function watchOf(isDurable = true, names?: RaftFieldNames): StateWatch {
  const raft = { read: (state: Json) => readRaft(state, names), isDurable };
  const source = {
    request: { method: 'GET', path: '/state' },
    name: 'GET /state',
    isAtomic: true,
    raft,
  } as const;
  return new StateWatch({ source, nodes: () => [], onRaft: () => undefined });
}

/** The nodes take turns. */
function findingsOf(outcomes: readonly WireOutcome[], watch = watchOf()) {
  for (const [at, outcome] of outcomes.entries())
    watch.add({ node: nodeId(1 + (at % 2)), life: 0, askedNs: at, outcome }, at);
  return english(watch.findings());
}

describe('the samples of a declared route', () => {
  const leads = ok({ role: 'leader', term: 1 });
  const nothing = 'GET /state returned no state, so no Raft invariant was checked';
  const unchecked = 'no Raft invariant was checked, because the state from GET /state';
  const warnings: readonly (readonly [WireOutcome, string])[] = [
    [{ kind: 'answer', status: 404, body: {} }, `${nothing}: a response had status 404`],
    [{ kind: 'timeout' }, `${nothing}: it timed out`],
    [ok([1]), `${nothing}: a response was not a JSON object`],
    [ok({ keys: 1 }), 'no Raft invariant was checked, because GET /state returns neither'],
    [ok({ role: 2, term: 1 }), 'the state from GET /state is unusable in part: "role" is not leader'],
    [ok({ role: 'follower', term: 0, commit: 0, log: [] }), `${unchecked} never changed`],
  ];
  for (const [outcome, warning] of warnings)
    it(`warn that ${warning}`, () => {
      const findings = findingsOf([outcome, outcome]);
      assert.equal(findings.failure, null);
      assert.ok(findings.warnings[0]?.startsWith(warning), findings.warnings[0]);
    });

  const led = (commit: number, log: number[], role = 'leader'): Json => ({ role, term: 1, commit, log });

  /** One node's samples. A client's write is acknowledged at each `'write'`. */
  function after(...steps: readonly Json[]) {
    const watch = watchOf();
    for (const [at, step] of steps.entries())
      if (step === 'write')
        for (const type of ['invoke', 'ok'] as const)
          watch.observe({ index: at, timeNs: at, process: 0, type, f: 'write', value: at }, at);
      else watch.add({ node: nodeId(1), life: 0, askedNs: at, outcome: ok(step) }, at);
    return english(watch.findings());
  }

  it('are no evidence without a leader, or if the commit index ignores most writes', () => {
    const [none, one, two] = [led(0, []), led(1, [1]), led(2, [1, 1])];
    const table: [StateFindings, string][] = [
      [after(led(0, [], 'follower'), led(1, [1], 'follower')), 'never showed a leader'],
      [
        after(none, 'write', one, 'write', 'write', one),
        'kept its commit index while writes were acknowledged',
      ],
    ];
    for (const [{ invariants, warnings: given }, why] of table)
      assert.deepEqual([invariants, given], [[], [`${unchecked} ${why}`]]);
    for (const { invariants, warnings: given } of [
      after(none, 'write', 'write', one, 'write', one),
      after(none, one, 'write', 'write'),
      after(none, one, 'write', one, 'write', one, two),
    ])
      assert.deepEqual([invariants.includes('log-matching'), given], [true, []]);
  });

  it('leave open whether a leader whose log got shorter took a snapshot', () => {
    const { failure, warnings: given } = after(
      led(2, [1, 1, 1]),
      led(2, [1, 1, 1]),
      led(2, [1, 1]),
      led(2, [1, 1]),
    );
    assert.equal(failure, null);
    assert.match(given.join(), /at index 3\. That is a violation, unless a snapshot .* "logFrom"$/);
  });

  it('warn about a log that ends before its commit index, and about a commit index that falls', () => {
    assert.match(
      after(led(8, [1]), led(9, [1])).warnings.join(),
      /its log ends at index 1\. That is a violation, unless/,
    );
    const { failure, warnings: given } = after(led(1, [1]), led(0, [1]));
    assert.equal(failure, null);
    assert.match(given.join(), /^a commit index from GET \/state decreased/);
  });

  it('do not call that fall harmless if a snapshot has moved the service back', () => {
    const ahead = ok(led(1, [1]));
    const back = ok({ role: 'leader', term: 1, commit: 0, log: [1], restored: { index: 0, after: 1 } });
    const samples = [ahead, ok(led(1, [1], 'follower')), back];
    const findings = findingsOf(samples, watchOf(true, { restored: 'restored' }));
    assert.equal(findings.failure?.kind, 'monotonic-apply');
    assert.doesNotMatch(findings.warnings.join(), /harmless/);
    assert.match(findingsOf(samples).warnings.join(), /harmless/);
  });

  it('name lost entries before a snapshot as the reason for a short log', () => {
    const { warnings: given } = after(led(8, [1]), led(9, [1]));
    assert.match(given.join(), /^n1 has committed entry 7, .* unless a snapshot .*"logFrom"/);
  });

  it('say how entries were renumbered in an explanation', () => {
    const fromZero = (state: Json): Json => ({ ...(state as object), logFrom: 0 });
    const { failure, warnings: given } = after(...[led(-1, []), led(0, [1, 1]), led(0, [1])].map(fromZero));
    assert.match(failure?.explanation ?? '', /at index 2$/);
    assert.match(given.join(), /adding 1 to "commit" and 1 to "logFrom"/);
  });

  it('give no warning for a node that is down or recovering', () => {
    const recovering = { kind: 'answer', status: 503, body: {} } as const;
    const follows = ok({ role: 'follower', term: 2 });
    const outcomes = [{ kind: 'refused' }, recovering, { kind: 'timeout' }, leads, follows, follows] as const;
    assert.deepEqual(findingsOf(outcomes).warnings, []);
  });

  it('warn about a mapped field that is missing', () => {
    const [warning] = findingsOf([leads], watchOf(true, { commit: 'raft.commit' })).warnings;
    assert.match(warning ?? '', /it has no field "raft.commit"/);
  });

  const endings = {
    wipe: { kind: 'perform', id: 0, actions: [{ kind: 'custom', fault: 'wipe', node: 'n1', step: 'start' }] },
    membership: { kind: 'send', id: 0, node: 'n1', request: hookRequests.remove('n1') },
  };
  for (const [fault, command] of Object.entries(endings))
    it(`warn that they were not checked after the fault ${fault}`, () => {
      const watch = watchOf();
      const follows = ok({ role: 'follower', term: 2 });
      assert.deepEqual(findingsOf([leads, follows, follows], watch).warnings, []);
      watch.onCommand(command as Command);
      const leadsLater = ok({ role: 'leader', term: 3 });
      const { failure, warnings: given } = findingsOf([leadsLater, leadsLater], watch);
      assert.equal(failure, null);
      assert.match(given.join(), new RegExp(`^Raft's invariants were not checked after the fault ${fault} `));
    });

  it('warn if a kill has ended the check', () => {
    const warningsAfter = (isDurable: boolean, erases?: true): string => {
      const watch = watchOf(isDurable);
      findingsOf([leads], watch);
      const kill = { kind: 'kill', node: nodeId(3), ...(erases && { erases }) } as const;
      watch.onCommand({ kind: 'perform', id: 0, actions: [kill] });
      return findingsOf([ok({ role: 'leader', term: 3 })], watch).warnings.join();
    };
    assert.equal(warningsAfter(true), '');
    assert.match(warningsAfter(true, true), /not checked after a node's data was erased/);
    assert.match(warningsAfter(false), /not checked after a node first ended/);
  });

  it('are not checked once a program that is not durable has been killed', () => {
    for (const isDurable of [true, false]) {
      const watch = watchOf(isDurable);
      watch.onCommand({ kind: 'perform', id: 0, actions: [{ kind: 'kill', node: nodeId(3) }] });
      assert.equal(findingsOf([leads, leads], watch).failure !== null, isDurable);
    }
  });
});

describe("Raft's fields", () => {
  it('are read in the usual spellings', () => {
    const roles = [
      'LEADER',
      'Role.LEADER',
      'StateLeader',
      'líder',
      'STATE_CANDIDATE',
      'PreCandidate',
      'not_leader',
    ];
    assert.deepEqual(
      roles.map((role) => readRaft({ role }).raft.role),
      ['leader', 'leader', 'leader', 'leader', 'candidate', 'follower', undefined],
    );
    const state = { raft: { currentTerm: '3' }, votedFor: -1, log: [null, { term: 1 }, 3] };
    assert.deepEqual(readRaft(state, { term: 'raft.currentTerm' }).raft, {
      term: 3,
      votedFor: null,
      log: [1, 3],
    });
  });
});

describe('the states that a run keeps', () => {
  it('are only changes, with the end of a long log', () => {
    const log = new StateLog();
    const raft = { term: 1, log: Array.from({ length: 5000 }, () => 1) };
    for (const timeNs of [1, 2]) log.add(timeNs, 'n1', 0, { ...raft, text: 'x'.repeat(1e5) }, raft);
    const [kept, second] = log.states;
    assert.deepEqual([kept?.raft?.logFrom, kept?.raft?.log?.length, second], [4981, 20, undefined]);
    assert.ok(JSON.stringify(kept?.state).length <= stateLimits.each);
    assert.match(JSON.stringify(kept?.state), /"log":\["… 4980 earlier",1,/);
  });

  it('fit their limit whatever their shape', () => {
    const wide = Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`${at}`.repeat(3000), at]));
    const log = new StateLog();
    log.add(0, 'n1', 0, wide, undefined);
    assert.ok(JSON.stringify(log.states[0]?.state).length <= stateLimits.each);
  });

  it('are thinned in a long run, but keep every change of term', () => {
    const log = new StateLog();
    for (let at = 0; at < 6000; at++) {
      const raft = { term: Math.floor(at / 100), commit: at };
      log.add(at, 'n1', 0, { at, filler: 'x'.repeat(1500) }, raft);
    }
    assert.ok(JSON.stringify(log.states).length <= stateLimits.all + 1);
    assert.equal(log.states.filter(({ timeNs }) => timeNs % 100 === 0).length, 60);
  });
});

describe('a watch on the state', () => {
  const leads = ok({ role: 'leader', term: 1 });
  const node = nodeId(1);

  it('stops checking only when a node may have lost what it stored', () => {
    const checksAfter = (kind: string, isDurable: boolean) => {
      const watch = watchOf(isDurable);
      watch.onCommand({ kind: 'perform', id: 0, actions: [{ kind, node } as ClusterAction] });
      return findingsOf([leads, leads], watch).failure !== null;
    };
    const kinds = ['kill', 'stop', 'pause', 'custom'];
    assert.deepEqual(
      kinds.filter((kind) => checksAfter(kind, true)),
      ['kill', 'stop', 'pause'],
    );
    assert.deepEqual(
      kinds.filter((kind) => checksAfter(kind, false)),
      ['pause'],
    );
  });

  it('notices from its samples that a node without a disk has restarted', () => {
    const watch = watchOf(false);
    watch.add({ node, life: 1, askedNs: 0, outcome: leads }, 0);
    assert.equal(findingsOf([leads, leads], watch).failure, null);
  });

  it('knows that a follower has caught up from its term and commit index', () => {
    const followed = (leader: object, follower: object) => {
      const watch = watchOf();
      const shared = { term: 2, commit: 1 };
      findingsOf(
        [ok({ role: 'leader', ...shared, ...leader }), ok({ role: 'follower', ...shared, ...follower })],
        watch,
      );
      return watch.followedBy(nodeId(2));
    };
    assert.equal(followed({}, {}), 'n1');
    for (const change of [{ role: 'candidate' }, { term: 3 }, { commit: 2 }])
      assert.deepEqual([followed(change, {}), followed({}, change)], [undefined, undefined]);
    for (const both of [{ term: null }, { commit: 0 }, { commit: null }])
      assert.equal(followed(both, both), undefined);
  });

  it('needs a role with a term, or a commit index with a log', () => {
    const states: Json[] = [
      { role: 'leader' },
      { term: 1 },
      { commit: 1 },
      { role: 'leader', term: 1 },
      { commit: 1, log: [1] },
    ];
    assert.deepEqual(
      states.map((state) =>
        findingsOf([ok(state)])
          .warnings.join()
          .includes('returns neither'),
      ),
      [true, true, true, false, false],
    );
  });

  it('limits its warnings', () => {
    const errors = Array.from({ length: 20 }, (_, at): WireOutcome => ({
      kind: 'answer',
      status: 400 + at,
      body: {},
    }));
    const { warnings } = findingsOf([leads, ...errors]);
    assert.equal(warnings.filter((warning) => warning.includes('unusable')).length, 8);
  });

  describe('of another protocol', () => {
    const source = { request: { method: 'GET', path: '/' }, name: 'GET /', within: 'state' } as const;
    const found = (outcome: WireOutcome) =>
      findingsOf([outcome], new StateWatch({ source, nodes: () => [], onRaft: () => assert.fail() }));

    it('keeps the state, and checks nothing', () => {
      const states = [{ timeNs: 0, node, state: { keys: 1 } }];
      assert.deepEqual(found(ok({ state: { keys: 1 } })), {
        hasState: true,
        states,
        failure: null,
        invariants: [],
        warnings: [],
      });
    });

    it('says why there is none', () => {
      const table: [WireOutcome, string][] = [
        [{ kind: 'refused' }, 'no request completed'],
        [{ kind: 'broken', why: 'reset' }, 'reset'],
        [{ kind: 'answer', status: 503, body: {} }, 'a response had status 503'],
      ];
      for (const [outcome, why] of table) {
        const { hasState, states, warnings } = found(outcome);
        assert.deepEqual([hasState, states, warnings], [false, [], [`GET / returned no state: ${why}`]]);
      }
    });
  });
});

describe('applied commands and sent votes', () => {
  const names = { applied: 'applied', votes: 'votes' };
  const did = (term: number, applied: Json, ...votes: readonly (readonly [number, string])[]) =>
    ok({
      role: 'leader',
      term,
      applied,
      votes: votes.map(([votedIn, candidate]) => ({ term: votedIn, candidate })),
    });
  const diverging = [did(1, { 1: 'a', 2: 'b' }), did(2, { 2: 'c' })];
  const votingTwice = [did(1, {}, [1, 'n2']), did(2, {}), did(3, {}, [1, 'n3'])];

  it('prove a divergence and a second vote', () => {
    const failures = [diverging, votingTwice].map(
      (samples) => findingsOf(samples, watchOf(true, names)).failure,
    );
    assert.deepEqual(
      failures.map((failure) => `${failure?.kind}: ${failure?.explanation}`),
      [
        'state-machine-safety: n1 applied "b" at index 2, but n2 then applied "c" there',
        'one-vote-per-term: n1 voted for n2 in term 1, and then voted for n3',
      ],
    );
  });

  it('prove a leader without a majority, and a snapshot that goes back', () => {
    const verdictOn = (state: Json): string => {
      const { problems = [], ...reading } = readRaft(state, { led: 'led', restored: 'restored' });
      const check = new RaftCheck();
      check.add({ ...reading, node: nodeId(1), life: 1, askedNs: 0, timeNs: 0 });
      const { failure, invariants } = check.verdict();
      return [...invariants, ...problems.map(inEnglish), ...(failure ? [failure.explanation] : [])].join(
        ': ',
      );
    };
    assert.equal(verdictOn({ led: null }), '');
    assert.match(verdictOn({ led: { term: 2, nodes: 3 } }), /^"led" is not an object with the integers/);
    assert.equal(verdictOn({ led: { term: 7, votes: 3, nodes: 5 } }), 'elected-by-majority');
    assert.match(
      verdictOn({ led: { term: 7, votes: 2, nodes: 4 } }),
      /^elected-by-majority: n1 .* term 7, but had at most 2 of 4 votes/,
    );
    assert.equal(verdictOn({ restored: { index: 9, after: 9 } }), 'monotonic-apply');
    assert.match(
      verdictOn({ restored: { index: 8, after: 9 } }),
      /^monotonic-apply: n1 had applied index 9, .* snapshot of index 8$/,
    );
  });

  it('may repeat, and differ between terms and voters', () => {
    const samples = [
      did(1, { 1: 'a' }, [1, 'n2']),
      did(2, { 1: 'a', 2: 'b' }, [1, 'n3']),
      did(3, {}, [1, 'n2'], [2, 'n3']),
    ];
    const { failure, invariants } = findingsOf(samples, watchOf(true, names));
    assert.equal(failure, null);
    assert.deepEqual(invariants, ['election-safety', 'state-machine-safety', 'one-vote-per-term']);
  });

  it('prove nothing unless the manifest names them, or once a node has lost its data', () => {
    for (const samples of [diverging, votingTwice]) {
      const forgetful = watchOf(false, names);
      forgetful.onEnded();
      for (const watch of [watchOf(), forgetful]) assert.equal(findingsOf(samples, watch).failure, null);
    }
  });

  it('are reported if they have another type', () => {
    const { warnings } = findingsOf([ok({ applied: 3, votes: ['n1'] })], watchOf(true, names));
    assert.match(warnings.join(), /"applied" is not an object with.*"votes" is not a list of objects/);
  });
});
