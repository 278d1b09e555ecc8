import assert from 'node:assert/strict';
import { withheldWords } from '../../../../reports/grade/withheld.ts';
import { models } from '../../../../nodes/index.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import type { Problem } from '../../../../harness/contract/results.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import {
  outcomeOf,
  simulatedOutcomeOf,
  type Observations,
  type TrialFinding,
} from '../../../../harness/grading/trials/outcome.ts';
import { showsUpdate } from '../../../../harness/results/evidence/updates.ts';
import { textIn, type TrialOutcome } from '../../../../harness/contract/grading.ts';
import type { Ending } from '../../../../harness/contract/processFailure.ts';
import type { Recorded } from '../../../../harness/contract/recorded.ts';
import { play } from '../../directed/simulated.ts';
import { fault, heal, read, times, write, type Step } from '../../results/evidence/runs.ts';
import {
  crash,
  judged,
  noRecovery,
  notRestarted,
  partition,
  recorded,
  runPlan,
  runs,
  twoLeaders,
  untestable,
  working,
  type RunName,
} from '../../results/recordedRuns.ts';

const random = { hasFaults: true, options: {} };
const quiet: Observations = { sawWritten: true, isOverloaded: false };
const busy = { ...quiet, isOverloaded: true };

const outcome = (run: Recorded, observed = quiet): TrialOutcome =>
  outcomeOf(random, judged(run), observed).outcome;
const inBothLanguages = ({ why = '' }: TrialFinding): string => `${textIn(why, 'en')} / ${textIn(why, 'es')}`;
const withSuccesses = (count: number): Recorded =>
  recorded([write(1), partition, times(count - 2, read(1)), heal, times(20, read(1))]);

/** The replicas of an eventual store still disagree long after the last write. */
const diverged = recorded([...working, partition, write(2), heal, times(150, [...read(2), ...atReplica(1)])]);
const eventual = runPlan({ model: 'eventual' });

function atReplica(value: number): Step {
  return read(value, { node: 'n2' }).map((op) => ({ ...op, process: 1 }));
}

describe('a test whose write is not served', () => {
  it('says so in both languages, without the name of its checker', () => {
    const test = directedTestNamed('no-majority')!;
    const model = models.find(({ name }) => name === 'quorum')!;
    const { results, history } = play(test, model, { options: { w: 3 } });
    const finding = simulatedOutcomeOf(test.name, results, history);
    assert.match(results.reasons[0]!, /^expectations: /);
    assert.match(inBothLanguages(finding), /^write .* \/ .*escritura /);
  });
});

describe('a follower that neither serves reads nor takes over', () => {
  it('leaves its item to the teacher, who is not sent to grade again', () => {
    const test = directedTestNamed('follower-stays-behind')!;
    const model = models.find(({ name }) => name === 'leader-follower')!;
    const { results, history } = play(test, model, { options: { reads: 'leader' } });
    const { outcome: found, why = '', cause } = simulatedOutcomeOf(test.name, results, history);
    assert.equal(found, 'undecided');
    assert.match(textIn(why, 'en'), /read of x at n\d .* was rejected/);
    const { label, remedy } = withheldWords({ why, ...(cause && { cause }), submissions: [] }, 'en');
    assert.match(label, /did not serve a request that the test follower-stays-behind needs/);
    assert.doesNotMatch(remedy, /again/);
  });
});

describe('the outcome of a trial', () => {
  type Row = readonly [quiet: TrialOutcome, busy: TrialOutcome, directed: TrialOutcome, seed: TrialOutcome];
  const table: Readonly<Record<RunName, Row>> = {
    correct: ['held', 'held', 'held', 'held'],
    stale: ['violated', 'violated', 'violated', 'violated'],
    invariant: ['violated', 'violated', 'violated', 'violated'],
    staleAndInvariant: ['violated', 'violated', 'violated', 'violated'],
    staleAndAbandoned: ['violated', 'violated', 'violated', 'violated'],
    crashed: ['violated', 'violated', 'undecided', 'undecided'],
    abandoned: ['undecided', 'undecided', 'undecided', 'undecided'],
    noFault: ['undecided', 'undecided', 'undecided', 'undecided'],
    noWrite: ['vacuous', 'disturbed', 'vacuous', 'undecided'],
    neverWorked: ['vacuous', 'disturbed', 'vacuous', 'vacuous'],
    silentNode: ['vacuous', 'disturbed', 'vacuous', 'vacuous'],
    stuck: ['vacuous', 'vacuous', 'vacuous', 'vacuous'],
    stuckAfterTrap: ['vacuous', 'vacuous', 'vacuous', 'vacuous'],
    unreadable: ['vacuous', 'vacuous', 'vacuous', 'vacuous'],
    notRestarted: ['vacuous', 'vacuous', 'vacuous', 'vacuous'],
    notUnderstood: ['broken', 'broken', 'broken', 'undecided'],
  };
  for (const [name, expected] of Object.entries(table))
    it(`follows from the run "${name}" on a quiet machine, on a busy one, and in virtual time`, () => {
      const run = runs[name as RunName];
      const results = judged(run);
      const findings = [
        outcomeOf(random, results, quiet),
        outcomeOf(random, results, busy),
        simulatedOutcomeOf('write-and-read', results, run.history),
        simulatedOutcomeOf(undefined, results, run.history),
      ];
      assert.deepEqual(
        findings.map((finding) => finding.outcome),
        expected,
      );
    });

  it('is vacuous if a pass showed too little, unless the machine was busy', () => {
    const idleFault = recorded([...working, fault('partition'), heal, read(1)]);
    const rows = [
      [withSuccesses(19), quiet, /^too few .* \(19\) \/ muy pocas/],
      [runs.correct, { ...quiet, sawWritten: false }, /^no read returned .* \/ ninguna lectura/],
    ] as const;
    for (const [run, observed, why] of rows) {
      const finding = outcomeOf(random, judged(run), observed);
      assert.equal(finding.outcome, 'vacuous');
      assert.match(inBothLanguages(finding), why);
      assert.equal(outcome(run, { ...observed, isOverloaded: true }), 'disturbed');
    }
    // When a fault strikes is not the program's doing.
    assert.deepEqual([outcome(idleFault), outcome(idleFault, busy)], ['undecided', 'disturbed']);
    assert.match(
      inBothLanguages(outcomeOf(random, judged(idleFault), quiet)),
      /^none of the injected .* \/ ninguno/,
    );
    assert.equal(outcome(withSuccesses(20)), 'held');
    assert.equal(outcome(runs.correct, { ...quiet, sawWritten: null }), 'held');
    const oneOfTwo = recorded([...working, partition, fault('pause'), heal, read(1)]);
    assert.equal(
      outcomeOf(random, judged(oneOfTwo, runPlan({ faults: 'partition,pause' })), quiet).outcome,
      'held',
    );
    for (const run of [withSuccesses(3), idleFault])
      assert.deepEqual(simulatedOutcomeOf('write-and-read', judged(run), run.history), { outcome: 'held' });
  });

  it('gives the reason that decided it', () => {
    const why = (run: Recorded, observed = quiet): string =>
      inBothLanguages(outcomeOf(random, judged(run), observed));
    const staleAndStuck = recorded([...working, partition, write(2), heal, read(1), noRecovery]);
    assert.equal(outcome(staleAndStuck), 'violated');
    assert.match(why(staleAndStuck), /^linearizable: /);
    assert.match(why(runs.stuck), /^no write succeeded .* \/ ninguna escritura/);
    assert.match(why(runs.noFault), /^no fault was injected.* \/ no se inyectó/);
    assert.match(why(runs.noWrite, busy), /overloaded.* \/ .*sobrecargada/);
    assert.match(why(untestable('start', 'bwrap: no proc')), /failed \(bwrap: no proc\) \/ el aislamiento/);
  });

  it('names a broken invariant only if the trial would otherwise have held', () => {
    const found = [runs.correct, runs.stale, runs.stuck, withSuccesses(3)]
      .map((run) => judged({ ...run, failure: twoLeaders }))
      .map((results) => outcomeOf(random, results, quiet).brokenInvariant);
    assert.deepEqual(found, ['election-safety', undefined, undefined, undefined]);
  });

  it('is left to real processes after a failure that only ends a simulated run', () => {
    for (const kind of ['crash', 'endless-loop', 'out-of-memory']) {
      const results = judged({ ...runs.correct, failure: { ...crash, kind } });
      assert.deepEqual(simulatedOutcomeOf(undefined, results, []), {
        outcome: 'undecided',
        cutShort: crash.explanation,
      });
    }
  });

  it('does not blame the program for a sandbox that could not be set up', () => {
    const after = (line: string): string => outcome(untestable('start', `node n1 exited\n    ${line}`));
    assert.equal(after("bwrap: Can't mount proc on /newroot/proc"), 'disturbed');
    assert.equal(after('bwrap: execvp ./server: No such file or directory'), 'broken');
    assert.equal(after('my bwrap: failed'), 'broken');
    assert.equal(outcome(notRestarted("bwrap: Can't mount proc on /newroot/proc")), 'disturbed');
  });

  it('does not blame the program for a build or start that the machine prevented', () => {
    const after = (kind: Problem['kind'], text: string): string => outcome(untestable(kind, text));
    const printed = (line: string): string => `node n1 exited with code 1\n    ${line}`;
    const byMachine = [
      'node n1 could not be started: spawn node EMFILE',
      'node n1 could not be started: spawn python3 EAGAIN',
      printed('OSError: [Errno 28] No space left on device'),
      printed('cc1: error: Cannot allocate memory'),
      printed('sh: 1: unzip: not found'),
      printed('./run.sh: line 2: tar: command not found'),
      printed("/usr/bin/env: 'ruby': No such file or directory"),
      printed('make: gcc: No such file or directory'),
    ];
    const byProgram = [
      printed('n1 was killed by SIGKILL'),
      printed('sh: 1: ./server: not found'),
      printed('node.c:1:10: fatal error: store.h: No such file or directory'),
      printed('KeyError: not found'),
    ];
    for (const kind of ['api', 'no-answer'] as const) assert.equal(after(kind, byMachine[0]!), 'broken');
    for (const kind of ['build', 'start'] as const) {
      for (const text of byMachine) assert.equal(after(kind, text), 'disturbed', text);
      for (const text of byProgram) assert.equal(after(kind, text), 'broken', text);
      const ended = (ending: Ending): string =>
        outcome(
          recorded([], { problem: { kind, explanation: 'n1 failed', failure: { ending, output: '' } } }),
        );
      assert.equal(ended({ kind: 'signal', signal: 'SIGKILL' }), 'disturbed');
      assert.equal(ended({ kind: 'limit' }), 'broken');
    }
  });

  it('blames an overloaded machine for a late start or response', () => {
    const failed = (['start', 'no-answer', 'build', 'api'] as const).map((kind) => untestable(kind));
    assert.deepEqual(
      failed.map((run) => outcome(run, busy)),
      ['disturbed', 'disturbed', 'broken', 'broken'],
    );
    for (const run of failed) assert.equal(outcome(run), 'broken');
  });

  it('blames it for late convergence, even though levels that were not claimed fail too', () => {
    const results = judged(diverged, eventual);
    assert(results.guarantee.violated.includes('linearizable'));
    assert.equal(outcomeOf(random, results, busy).outcome, 'disturbed');
    const why = results.reasons[0];
    assert.deepEqual(outcomeOf(random, results, quiet), { outcome: 'violated', why, isLate: true });
    const crowded = outcomeOf(random, results, { ...quiet, isCrowded: true });
    assert.deepEqual([crowded.outcome, crowded.isLate], ['disturbed', true]);
    assert.equal(outcomeOf(random, results, { ...busy, isCrowded: true }).isLate, undefined);
    assert.deepEqual(simulatedOutcomeOf('write-and-read', results, diverged.history), {
      outcome: 'violated',
      why,
    });
  });

  it('never blames it if a violation is proven besides', () => {
    const invented = recorded([atReplica(7), diverged.history]);
    for (const run of [invented, { ...diverged, failure: twoLeaders }]) {
      const finding = outcomeOf(random, judged(run, eventual), busy);
      assert.deepEqual([finding.outcome, finding.isLate], ['violated', undefined]);
    }
  });
});

describe('whether a read saw a written value', () => {
  const reading = (value: unknown, f = 'read'): boolean | null =>
    showsUpdate(
      History.of([
        { index: 0, timeNs: 0, type: 'invoke', process: 0, f, value: null },
        { index: 1, timeNs: 1, type: 'ok', process: 0, f, value: value as null },
      ]),
    );

  it('is true for any non-empty result', () => {
    assert.deepEqual([reading(5), reading('x', 'get'), reading([1])], [true, true, true]);
    assert.deepEqual([reading(null), reading(0), reading([])], [false, false, false]);
  });

  it('is null if there are no reads', () => {
    assert.equal(reading(5, 'acquire'), null);
  });
});
