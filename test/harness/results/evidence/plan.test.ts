/** How the facts of a run change its plan: which witnesses it needs, and what its checkers may still conclude. */
import assert from 'node:assert/strict';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import { expectations } from '../../../../harness/checkers/expectations.ts';
import type { Guarantee } from '../../../../harness/contract/guarantee.ts';
import { message, type Phrase } from '../../../../harness/contract/messages/index.ts';
import { unknownVerdict, type Verdict } from '../../../../harness/contract/verdict.ts';
import { requiringEvidence } from '../../../../harness/results/evidence/index.ts';
import type { RunFacts } from '../../../../harness/results/evidence/scene.ts';
import { register } from '../../../../harness/specs/register.ts';
import { described } from '../../run/described.ts';
import { event, fault, heal, read, times, write, type Step } from './runs.ts';
import { assertSame, columns, config, failing, observing, plan } from './scenes.ts';

const working = [write(1), heal, read(1)];
const budget = nodeBudget(1000);

function finding(...kinds: string[]): Verdict {
  const anomalies = kinds.map((kind) => ({ kind, ops: [], explanation: '' }));
  return { valid: kinds.length === 0, anomalies, stats: { lost: 1, reads: 2 } };
}

function checkerOf(verdict: Verdict): Checker {
  return { name: 'fixed', meaning: '', evidence: ['update-seen', 'final-read'], check: () => verdict };
}

/** The checker always runs, and also decides every level but `regular`. */
function planned(steps: readonly Step[], run: Partial<RunFacts>, checker = checkerOf(finding())) {
  const history = columns(steps);
  const asked = {
    ...plan,
    always: [checker],
    checkerOf: (level: Guarantee) => (level === 'regular' ? null : checker),
  };
  const given = requiringEvidence(asked, history, register, described({ config, ...run }));
  return {
    gaps: given.gaps.map(({ code }) => code),
    witnesses: Object.keys(given.ledger),
    verdict: given.always[0]!.check(history, budget),
    verdictOn: (level: Guarantee) => given.checkerOf(level)?.check(history, budget),
  };
}

describe('a run that was cut short', () => {
  const endings: readonly (readonly [Partial<RunFacts>, Phrase])[] = [
    [{ interrupted: true }, message('run-interrupted')],
    [{ abandoned: 'a message loop' }, 'a message loop'],
  ];
  const cutShort = (verdict: Verdict) => planned(working, { interrupted: true }, checkerOf(verdict));

  for (const kind of ['lost', 'lost-write', 'resurrected', 'diverged'])
    it(`does not prove the anomaly ${kind}, unlike one that ended`, () => {
      const checker = checkerOf(finding(kind));
      assertSame(planned(working, { interrupted: false }, checker).verdict, finding(kind));
      for (const [run, reason] of endings) {
        const { verdict, verdictOn } = planned(working, run, checker);
        assertSame(verdict, unknownVerdict(reason));
        assertSame(verdictOn('convergence'), unknownVerdict(reason));
      }
    });

  it('keeps every other verdict', () => {
    for (const verdict of [finding(), finding('duplicate')]) assertSame(cutShort(verdict).verdict, verdict);
    assert.equal(cutShort(finding()).verdictOn('regular'), undefined);
  });

  it('counts no losses beside another anomaly', () => {
    assertSame(cutShort(finding('lost', 'duplicate')).verdict, {
      ...finding('duplicate'),
      stats: { reads: 2 },
    });
  });
});

describe('a connection around the links', () => {
  const bypass = { from: 'n1', to: 'n2' } as const;
  const doubt = message('links-avoided', { faults: 'partition', ...bypass });
  const failed = finding('assertion');
  const ofFunction = { workload: { isTestFunction: true } } as const;
  const rows = [
    [
      'puts a test function with a partition in doubt',
      'partition',
      { bypass },
      ofFunction,
      unknownVerdict(doubt),
    ],
    ['does not matter after other faults', 'kill', { bypass }, ofFunction, failed],
    ['has to be seen', 'partition', {}, ofFunction, failed],
    ["does not matter to a workload's checkers", 'partition', { bypass }, {}, failed],
  ] as const;
  for (const [title, name, observed, run, expected] of rows)
    it(title, () => {
      const { verdict } = planned(
        [fault(name), ...working],
        { ...observing(observed), ...run },
        checkerOf(failed),
      );
      assertSame(verdict, expected);
    });

  it('is the reason to doubt an expected refusal', () => {
    const steps = [write(1), event('expected', { op: 0, outcome: 'refusal' })];
    assertSame(planned(steps, observing({ bypass }), expectations).verdict.reason, doubt);
  });
});

describe('the witnesses of a run', () => {
  const unread = [times(3, write(1)), heal, read(null)];

  it("are only its end, its restarts and its checkers' if it is a test function", () => {
    const { witnesses } = planned(working, { workload: { isTestFunction: true } });
    assert.deepEqual(witnesses, ['end', 'restart', 'update-seen', 'final-read']);
  });

  it('are left to its campaign if one seed may lack them by chance', () => {
    assert.deepEqual(planned(unread, {}).gaps, ['no-success']);
    assert.deepEqual(planned(unread, { inCampaign: true }).gaps, []);
  });

  it('include that a power loss reached the data', () => {
    const gapsWith = (...spared: string[]) =>
      planned([fault('disk'), event('disk-writes', { node: 'n1', spared }), ...working], {}).gaps;
    assert.deepEqual([gapsWith(), gapsWith('/var/db')], [[], ['no-fault']]);
  });

  it('are needed even for a level that nobody claimed', () => {
    assert.equal(planned(unread, {}).verdictOn('monotonic-reads')?.valid, 'unknown');
  });

  it('include final reads only for a level which says that data survived', () => {
    const { verdictOn } = planned([write(1), read(1), heal, read(null, failing)], {});
    assert.deepEqual(
      [verdictOn('linearizable')?.valid, verdictOn('monotonic-reads')?.valid],
      ['unknown', true],
    );
  });
});
