import assert from 'node:assert/strict';
import type { GapCode, Results } from '../../../../harness/contract/results.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { outcomeOf, sawWritten, type Observations } from '../../../../harness/grading/trials/outcome.ts';
import type { PlannedTrial } from '../../../../harness/grading/trials/plan.ts';

const trial: PlannedTrial = {
  name: 'seed 1',
  options: { seed: 1 },
  hasFaults: true,
  seconds: 9,
};
const quiet: Observations = { sawWritten: true, isDisturbed: false };
const fault = { injected: 1, unavailable: 0, activeMs: 500, leaderHit: 0, effective: true };

function outcome(results: object, observations: Partial<Observations> = {}): string {
  const defaults = {
    valid: true,
    reasons: [],
    operations: { ok: 500 },
    checkers: {},
    faults: { kill: fault },
  };
  return outcomeOf(trial, { ...defaults, ...results } as unknown as Results, { ...quiet, ...observations })
    .outcome;
}

const anomaly = (kind: string): object => ({
  valid: false,
  reasons: ['it is wrong'],
  checkers: { a: { valid: false, anomalies: [{ kind }] } },
});

describe('the outcome of a trial', () => {
  it('follows the verdict if the run was not vacuous', () => {
    assert.equal(outcome({}), 'held');
    assert.equal(outcome({ valid: 'unknown' }), 'undecided');
    assert.equal(outcome(anomaly('lost-write')), 'violated');
  });

  it('is vacuous if the run tested too little', () => {
    assert.equal(outcome({ operations: { ok: 3 } }), 'vacuous');
    assert.equal(outcome({}, { sawWritten: false }), 'vacuous');
    assert.equal(outcome({ faults: { kill: { ...fault, effective: false } } }), 'vacuous');
    assert.equal(outcome(lacking('no-success')), 'vacuous');
  });

  const lacking = (...codes: GapCode[]): object => ({
    valid: 'unknown',
    gaps: codes.map((code) => ({ code, text: code })),
  });

  it('gives a program that is stuck after a fault no points, however busy the machine was', () => {
    for (const code of ['no-write', 'no-final', 'no-restart'] as const)
      for (const isDisturbed of [false, true])
        assert.equal(outcome(lacking(code), { isDisturbed }), 'vacuous', code);
    assert.equal(outcome({ ...lacking('no-write'), ...anomaly('lost-write') }), 'violated');
  });

  it('does not blame the program for other missing evidence that it may not have caused', () => {
    assert.equal(outcome(lacking('no-fault')), 'undecided');
    assert.equal(outcome(lacking('no-response')), 'vacuous');
    assert.equal(outcome(lacking('no-response'), { isDisturbed: true }), 'disturbed');
    assert.equal(outcome(lacking('no-success', 'no-final'), { isDisturbed: true }), 'disturbed');
    const gaps = [{ code: 'no-restart', text: '', error: "bwrap: Can't mount proc on /newroot/proc" }];
    assert.equal(outcome({ valid: 'unknown', gaps }), 'disturbed');
  });

  it('does not blame the program for a sandbox that could not be set up', () => {
    const after = (line: string): string =>
      outcome({ valid: 'unknown', problem: { kind: 'start', explanation: `node n1 exited\n    ${line}` } });
    assert.equal(after("bwrap: Can't mount proc on /newroot/proc"), 'disturbed');
    assert.equal(after('bwrap: execvp ./server: No such file or directory'), 'broken');
  });

  it('does not blame the program for a build or start that the machine prevented', () => {
    const after = (kind: string, explanation: string): string =>
      outcome({ valid: 'unknown', problem: { kind, explanation } });
    const printed = (line: string): string => `node n1 exited with code 1\n    ${line}`;
    const byMachine = [
      'node n1 could not be started: spawn node EMFILE',
      'node n1 could not be started: spawn python3 EAGAIN',
      'node n1 was killed by SIGKILL before it listened',
      printed('OSError: [Errno 28] No space left on device'),
      printed('cc1: error: Cannot allocate memory'),
      printed('sh: 1: unzip: not found'),
      printed('./run.sh: line 2: tar: command not found'),
      printed("/usr/bin/env: 'ruby': No such file or directory"),
      printed('make: gcc: No such file or directory'),
    ];
    const byProgram = [
      'node n1 was killed for using more than 1024 MiB of memory',
      printed('sh: 1: ./server: not found'),
      printed('node.c:1:10: fatal error: store.h: No such file or directory'),
      printed('KeyError: not found'),
    ];
    for (const kind of ['build', 'start']) {
      for (const text of byMachine) assert.equal(after(kind, text), 'disturbed', text);
      for (const text of byProgram) assert.equal(after(kind, text), 'broken', text);
    }
  });

  it('blames an overloaded machine for missed deadlines, but never for a proven violation', () => {
    assert.equal(outcome(anomaly('diverged'), { isDisturbed: true }), 'disturbed');
    assert.equal(outcome(anomaly('lost-write'), { isDisturbed: true }), 'violated');
    assert.equal(
      outcome({ valid: 'unknown', problem: { kind: 'start' } }, { isDisturbed: true }),
      'disturbed',
    );
    assert.equal(outcome({ valid: 'unknown', problem: { kind: 'start' } }), 'broken');
    assert.equal(outcome({ operations: { ok: 3 } }, { isDisturbed: true }), 'disturbed');
  });
});

describe('whether a read saw a written value', () => {
  const reading = (value: unknown, f = 'read'): boolean | null =>
    sawWritten(
      History.of([
        { index: 0, timeNs: 0, type: 'invoke', process: 0, f, value: null },
        { index: 1, timeNs: 1, type: 'ok', process: 0, f, value: value as null },
      ]),
    );

  it('is true for any non-empty result', () => {
    assert.deepEqual([reading(5), reading('x'), reading([1])], [true, true, true]);
    assert.deepEqual([reading(null), reading(0), reading([])], [false, false, false]);
  });

  it('is null if there are no reads', () => {
    assert.equal(reading(5, 'acquire'), null);
  });
});
