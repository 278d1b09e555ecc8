import assert from 'node:assert/strict';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import { expectations } from '../../../harness/checkers/expectations.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { meaningsOf, type CheckRunInput } from '../../../harness/results/checkRun.ts';
import type { FaultReport } from '../../../harness/contract/results.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import type { FaultKind } from '../../../harness/contract/system.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import { english } from '../../english.ts';
import { parseDrawing } from '../checkers/notation.ts';
import type { Verdict } from '../../../harness/contract/verdict.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import type { RunChanges } from './evidence/runs.ts';
import { checkRun } from './checkedRun.ts';

const config = { ...defaultConfig, faults: [] };
const good: Verdict = { valid: true, anomalies: [], stats: {} };
const bad: Verdict = {
  valid: false,
  anomalies: [{ kind: 'stale', ops: [0, 1], explanation: 'read of x answered 1.' }],
  stats: {},
};
const unsure: Verdict = { valid: 'unknown', anomalies: [], stats: {}, reason: 'the budget was used up' };

const checkerWith = (name: string, verdict: Verdict): Checker => ({
  name,
  meaning: '',
  evidence: ['success', 'final-read'],
  check: () => verdict,
});

const { history } = parseDrawing('p0  |- x: write 1 -|  |- x: read -> 1 -|  |- x: write 2 -x  |- x: read -?');

function input(
  verdicts: Partial<Record<Guarantee, Verdict>>,
  {
    claims = ['linearizable'],
    always = [],
    ...more
  }: RunChanges & {
    claims?: readonly Guarantee[];
    always?: readonly Checker[];
  } = {},
): CheckRunInput {
  return described({
    history,
    config,
    claim: { guarantees: claims, because: 'it says so' },
    workload: {
      name: 'register',
      spec: 'register',
      checker: (level) => {
        const verdict = verdicts[level];
        return verdict ? checkerWith(level, verdict) : null;
      },
      always,
    },
    budget: nodeBudget(1_000),
    faults: {},
    ...more,
  });
}

describe('checking a run', () => {
  it('counts each cas that found another value, which remains a `fail`', () => {
    const cas = { process: 0, f: 'cas', key: 'k', value: [1, 2] };
    const history = ['409 no match', '503 no leader']
      .flatMap((error) => [
        { ...cas, type: 'invoke' as const },
        { ...cas, type: 'fail' as const, error },
      ])
      .map((event, index) => ({ ...event, index, timeNs: index }));
    const { operations, mismatches } = checkRun({ ...input({ linearizable: good }), history });
    assert.deepEqual([operations.fail, mismatches], [2, 1]);
  });

  it('calls a run valid when nothing is found, and counts outcomes', () => {
    const results = checkRun(input({ linearizable: good }));
    assert.equal(results.valid, true);
    assert.deepEqual(results.reasons, []);
    assert.deepEqual(results.operations, { ok: 2, fail: 1, info: 1 });
    assert.deepEqual(results.guarantee.strongestHeld, ['linearizable']);
    assert.deepEqual(results.checkers['stats']?.stats['write fail'], 1);
    assert.deepEqual(schemaProblems('results', JSON.parse(JSON.stringify(results))), []);
  });

  it('lets the worst verdict win', () => {
    const both = { claims: ['linearizable', 'convergence'] as const };
    assert.equal(checkRun(input({ linearizable: good, convergence: unsure }, both)).valid, 'unknown');
    const results = checkRun(input({ linearizable: unsure, convergence: bad }, both));
    assert.equal(results.valid, false);
    assert.deepEqual(results.reasons, [
      'linearizable: the budget was used up',
      'convergence: read of x answered 1.',
    ]);
    assert.equal(
      checkRun(input({ linearizable: good }, { always: [checkerWith('only-written', bad)] })).valid,
      false,
    );
  });

  it('does not let a search use up the budget of the cheap checkers', () => {
    const greedy: Checker = {
      name: 'linearizable',
      meaning: '',
      evidence: ['success', 'final-read'],
      check: (_, budget) => {
        while (budget.spend(100));
        return unsure;
      },
    };
    const frugal: Checker = {
      name: 'only-written',
      meaning: '',
      evidence: ['success', 'final-read'],
      check: (_, budget) => (budget.spend(1) ? bad : unsure),
    };
    const given = input({}, { always: [frugal] });
    const results = checkRun({ ...given, workload: { ...given.workload, checker: () => greedy } });
    assert.equal(results.valid, false);
    assert.deepEqual(results.checkers['linearizable']?.valid, 'unknown');
  });

  it('gives an unknown verdict, with the reason, if a checker throws', () => {
    const broken: Checker = {
      name: 'broken',
      meaning: '',
      evidence: ['success', 'final-read'],
      check: () => {
        throw new Error('no such value');
      },
    };
    const results = checkRun(input({ linearizable: good }, { always: [broken] }));
    assert.equal(results.valid, 'unknown');
    assert.deepEqual(results.reasons, ['broken: the checker failed: no such value']);
  });

  it('does not blame the workload if a directed test checks no level', () => {
    const { reasons } = checkRun(
      input({}, { always: [expectations], config: { ...config, guarantee: 'linearizable' } }),
    );
    assert.match(reasons.join(), /^linearizable: this directed test checks only .*: omit --guarantee/);
  });

  it('leaves a level unknown if the workload cannot check it', () => {
    const results = checkRun(input({}));
    assert.equal(results.valid, 'unknown');
    assert.deepEqual(results.guarantee.undecided, ['linearizable']);
    assert.match(
      results.reasons.join(),
      /^linearizable: the workload register has no checker for this guarantee; workloads that have one: [a-z, ]+$/,
    );
  });

  it('names the levels that the workload can check instead', () => {
    const results = checkRun(input({ sequential: good }, { claims: ['ccv'] }));
    assert.match(
      results.reasons.join(),
      /no checker for this guarantee; workloads .*; use --guarantee to choose one that the workload supports: sequential$/,
    );
  });

  it('checks the strongest implied levels if the claim has no checker of its own', () => {
    const results = checkRun(input({ pram: good, ccv: good, 'monotonic-reads': good, convergence: good }));
    assert.deepEqual(results.guarantee.judged, ['ccv', 'pram']);
    assert.deepEqual(results.guarantee.instead, { linearizable: ['ccv', 'pram'] });
    assert.equal(results.valid, true);
    assert.equal(checkRun(input({ pram: bad, ccv: good })).valid, false);
  });

  it('checks only the fallback levels that the workload lists', () => {
    const base = input({ ccv: good, 'monotonic-reads': good });
    const workload = { ...base.workload, standIns: ['monotonic-reads'] as const };
    assert.deepEqual(checkRun({ ...base, workload }).guarantee.judged, ['monotonic-reads']);
    const claim = { guarantees: ['ccv'] as const, because: '' };
    assert.deepEqual(checkRun(described({ ...base, workload, claim })).guarantee.judged, ['ccv']);
  });

  it('checks convergence only if the claim gives a convergence time', () => {
    const converges = { intervalMs: 100, deadlineMs: 1000 };
    const claim = { guarantees: ['linearizable'] as const, because: '', converges };
    assert.deepEqual(checkRun(input({ convergence: good }, { claim })).guarantee.judged, ['convergence']);
    assert.deepEqual(checkRun(input({ convergence: good, sequential: good })).guarantee.judged, [
      'sequential',
    ]);
    // A single copy trivially agrees with itself, so convergence is not checked.
    assert(
      !checkRun(input({ linearizable: good, convergence: bad })).guarantee.violated.includes('convergence'),
    );
  });

  it('runs the object checks that a claimed or requested level entails', () => {
    const entailing = (guarantee: Guarantee | null, claims: readonly Guarantee[]): CheckRunInput => {
      const base = input({}, { claims });
      const entails = { 'mutual-exclusion': [checkerWith('tokens', bad)] };
      return { ...base, config: { ...config, guarantee }, workload: { ...base.workload, entails } };
    };
    const results = checkRun(entailing(null, ['linearizable']));
    assert.deepEqual([results.valid, results.guarantee.judged], [false, []]);
    assert.deepEqual(results.guarantee.instead, { linearizable: ['tokens'] });
    assert.equal(checkRun(entailing('mutual-exclusion', [])).valid, false);
    assert.equal(checkRun(entailing(null, ['sequential'])).valid, 'unknown');
  });

  it('measures convergence time, lost writes and stale reads', () => {
    const lossy: Verdict = { valid: true, anomalies: [], stats: { lost: 3 } };
    const { figures } = checkRun(input({ 'no-lost-writes': lossy }, { claims: ['no-lost-writes'] }));
    assert.deepEqual([figures?.convergedMs, figures?.lost], [null, 3]);
    assert.deepEqual(figures?.staleReads, { stale: 0, reads: 1 });
    const held = checkRun(input({ linearizable: good, 'no-lost-writes': unsure }));
    assert.equal(held.figures?.lost, 0, 'implied by a level that held');
    const { history: refused } = parseDrawing('p0  |- x: write 1 -|  |- x: read -x  |- y: read -> null -|');
    const untried = checkRun({ ...input({ linearizable: good }), history: refused });
    assert.deepEqual([untried.valid, untried.figures?.lost], [true, null]);
    assert.match(untried.figures?.whyNot?.lost ?? '', /final reads of x \(1 attempt\) failed/);
    const heal = { index: history.length, timeNs: 1e9, process: 'nemesis', type: 'info', f: 'heal' } as const;
    const ended = checkRun({
      ...input({ linearizable: good }),
      history: [...history, { ...heal, value: null }],
    });
    assert.equal(ended.figures?.lost, null);
    assert.equal(ended.figures?.whyNot?.lost, 'nothing was read after the last fault');
  });

  it('leaves a claim unknown if acknowledged writes cannot be read back', () => {
    const claims = ['linearizable', 'sequential'] as const;
    const verdicts = { linearizable: good, sequential: good, 'no-lost-writes': unsure };
    const { history: end } = parseDrawing(
      `p0  |- x: write 1 -|  ${'|- x: read -x  '.repeat(3)}|- y: read -> null -|`,
    );
    const results = checkRun({ ...input(verdicts, { claims }), history: end });
    assert.equal(results.valid, 'unknown');
    assert.match(results.reasons.join(), /^every final read of x failed/);
    assert.equal(results.checkers['linearizable']?.valid, 'unknown');
    assert.deepEqual(results.guarantee.held, ['sequential'], 'sequential does not need final reads');
    assert.equal(results.figures?.lost, null);
  });

  it('measures convergence time only if convergence was checked and held', () => {
    const claims = ['convergence'] as const;
    const { history: agreed } = parseDrawing(
      'p0@n1  |- x: write 1 -|  |- x: read -> 1 -|\np1@n2                    |- x: read -> 1 -|',
    );
    const healed: Op = { index: 99, timeNs: 0, process: 'nemesis', type: 'info', f: 'heal', value: null };
    const parts = [...agreed.slice(0, 2), healed, ...agreed.slice(2)];
    const all = { history: parts.map((op, index) => ({ ...op, index })) };
    assert.equal(checkRun(input({ convergence: good }, { claims, ...all })).figures?.convergedMs, 20);
    const whyMissing = (run: CheckRunInput): string | undefined => checkRun(run).figures?.whyNot?.convergedMs;
    assert.equal(whyMissing(input({ convergence: unsure }, { claims, ...all })), unsure.reason);
    assert.equal(
      whyMissing(input({ convergence: bad }, { claims, ...all })),
      'the replicas did not converge',
    );
    assert.equal(whyMissing(input({ linearizable: good }, all)), 'this run does not check convergence');
    const unharmed = input({ convergence: good }, { claims, history: agreed });
    assert.equal(whyMissing(unharmed), 'no faults were injected');
  });

  it('reports whether the claim held, or null if the requested level does not decide it', () => {
    const held = (guarantee: Guarantee | null, verdicts: Partial<Record<Guarantee, Verdict>>, more = {}) =>
      checkRun({ ...input(verdicts, more), config: { ...config, guarantee } }).guarantee.claimHeld;
    assert.equal(held(null, { linearizable: good }), true);
    assert.equal(held(null, { linearizable: bad }), false);
    assert.equal(held(null, { linearizable: unsure }), 'unknown');
    assert.equal(held('sequential', { linearizable: bad, sequential: good }), false);
    assert.equal(held('sequential', { linearizable: good, sequential: good }), true);
    assert.equal(held('sequential', { linearizable: unsure, sequential: good }), null);
    for (const open of [bad, unsure]) {
      const always = [checkerWith('written', open)];
      assert.equal(held('sequential', { linearizable: good, sequential: good }, { always }), null);
    }
    assert.equal(held(null, {}, { claims: [] }), null, 'nothing is claimed');
    const staying = { claim: { guarantees: ['sequential'], because: '', sessions: 'one-node' } };
    assert.equal(held('linearizable', { linearizable: bad, sequential: bad }, staying), null, 'they roamed');
  });

  it('warns only about the claimed levels that roaming clients left open', () => {
    const claim = {
      because: '',
      sessions: 'one-node',
      guarantees: ['sequential', 'monotonic-reads', 'no-lost-writes', 'mutual-exclusion'],
    } as const;
    const verdicts = {
      linearizable: bad,
      sequential: bad,
      'monotonic-reads': unsure,
      'no-lost-writes': good,
    };
    const { warnings } = checkRun(
      input(verdicts, { claim, config: { ...config, guarantee: 'linearizable' } }),
    );
    assert.deepEqual(
      warnings.map((warning) => warning.split(':')[0]),
      [
        "violating sequential does not break the system's claim",
        'the claim (monotonic-reads) was not checked',
      ],
    );
  });

  it('does not excuse a lost write because the clients moved', () => {
    const claim = { because: '', sessions: 'one-node', guarantees: ['ccv', 'no-lost-writes'] } as const;
    const verdicts = { linearizable: bad, ccv: good, 'no-lost-writes': bad };
    const { warnings, guarantee } = checkRun(
      input(verdicts, { claim, config: { ...config, guarantee: 'linearizable' } }),
    );
    assert(guarantee.violated.includes('no-lost-writes'));
    assert.doesNotMatch(warnings.join(), /does not break/);
  });

  it('has a description for every checker that gave a verdict', () => {
    const entails = { linearizable: [checkerWith('tokens', good)] };
    const run = input({ linearizable: good, sequential: good }, { always: [checkerWith('written', good)] });
    const runInput = { ...run, workload: { ...run.workload, entails } };
    const names = Object.keys(checkRun(runInput).checkers).sort();
    assert.deepEqual(names, ['linearizable', 'staleness', 'stats', 'tokens', 'written']);
    const meanings = english(meaningsOf(runInput));
    for (const name of names) assert(Object.hasOwn(meanings, name), name);
  });

  it('lists no level as strongest if no write succeeded', () => {
    for (const drawing of ['|- x: write 1 -x  |- x: read -?', '|- x: write 1 -x  |- x: read -> null -|']) {
      const { history: barren } = parseDrawing(`p0  ${drawing}`);
      const { figures, guarantee } = checkRun(input({ linearizable: good }, { history: barren }));
      assert.deepEqual([guarantee.strongestHeld, figures?.lost], [[], null], drawing);
    }
  });

  it('checks a requested level instead of the claim, and still reports the claim', () => {
    const results = checkRun(
      input({ sequential: bad, linearizable: good }, { config: { ...config, guarantee: 'sequential' } }),
    );
    assert.equal(results.valid, false);
    assert.deepEqual(results.guarantee.claimed, ['linearizable']);
    assert.deepEqual(results.guarantee.judged, ['sequential']);
    assert.deepEqual(results.guarantee.violated, ['linearizable', 'sequential']);
    assert.deepEqual(results.guarantee.impliedBy, { linearizable: 'sequential' });
  });

  it('reports the weaker levels that held if the checked one did not', () => {
    const results = checkRun(
      input({ linearizable: bad, sequential: bad, pram: good, 'monotonic-reads': good }),
    );
    assert.equal(results.valid, false);
    assert.deepEqual(results.guarantee.judged, ['linearizable']);
    assert.deepEqual(results.guarantee.violated, ['linearizable', 'sequential']);
    assert.deepEqual(results.guarantee.strongestHeld, ['pram']);
  });

  it('does not call a run valid if nothing was checked', () => {
    const nothing = checkRun(input({ linearizable: good }, { history: [] }));
    assert.equal(nothing.valid, 'unknown');
    assert.match(nothing.reasons.join(), /the history has no operations/);
    const noRead = parseDrawing('p0  |- x: write 1 -|  |- x: read -x').history;
    const results = checkRun(input({ linearizable: good }, { history: noRead }));
    assert.equal(results.valid, 'unknown');
    assert.match(results.reasons.join(), /no read \(1 failed, 0 unknown\) ever succeeded/);
    assert.equal(checkRun(input({}, { claims: [] })).valid, 'unknown');
  });

  it('merges warnings from the run and from the history, without duplicates', () => {
    const report: FaultReport = {
      injected: 3,
      unavailable: 0,
      activeMs: 900,
      leaderHit: 1,
      effective: false,
    };
    const warning = 'the fault partition had no effect, although it was injected 3 times';
    const { warnings } = checkRun(
      input({ linearizable: good }, { faults: { partition: report }, warnings: ['n1 exited', warning] }),
    );
    assert.deepEqual(warnings, ['n1 exited', warning]);
  });

  it('says which faults the model does not claim to survive', () => {
    const given = input({ linearizable: good }, { config: defaultConfig });
    const usual = { nodesDefault: 5, workloads: ['register'], options: [] };
    const of = (survived: readonly FaultKind[]): readonly string[] =>
      checkRun(described({ ...given, model: { ...usual, survives: () => survived } })).warnings;
    assert.deepEqual(of(['partitions', 'crashes', 'pauses']), []);
    assert.deepEqual(of(['partitions', 'pauses']), [
      'with these options, raft does not claim to survive kill faults',
    ]);
  });

  it('runs one search for levels that are the same for the workload', () => {
    let searches = 0;
    const check = (): ReturnType<Checker['check']> => {
      searches++;
      return { valid: true, anomalies: [], stats: {} };
    };
    const checkers: Partial<Record<Guarantee, Checker>> = {
      linearizable: { name: 'linearizable', meaning: '', evidence: ['success', 'final-read'], check },
      'strict-serializable': {
        name: 'strict-serializable',
        meaning: '',
        evidence: ['success'],
        sameAs: 'linearizable',
        check,
      },
    };
    const claims = ['linearizable', 'strict-serializable'] as const;
    const given = input({}, { claims });
    const workload = { ...given.workload, checker: (level: Guarantee) => checkers[level] ?? null };
    const { guarantee } = checkRun({ ...given, workload });
    assert.deepEqual([new Set(guarantee.held), searches], [new Set(claims), 1]);
  });

  it('gives every checker the whole history', () => {
    const seen: (readonly Op[])[] = [];
    const spy: Checker = {
      name: 'spy',
      meaning: '',
      evidence: ['success', 'final-read'],
      check: (given) => (seen.push([...given.ops()]), good),
    };
    checkRun(input({ linearizable: good }, { always: [spy] }));
    assert.deepEqual(seen, [history]);
  });
});
