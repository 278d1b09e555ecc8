import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { simResultOf, summaryOf, type SimResult } from '../../../../harness/campaign/result.ts';
import { simulatePlan, trialOf, type Trial } from '../../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import { campaignJson, campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Language } from '../../../../harness/contract/language.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';

interface Played {
  readonly trials: readonly Trial[];
  readonly ops: readonly Op[];
  readonly result: SimResult;
}

function play(flags: Partial<CampaignOptions>, seeds = 1): Played {
  const options = withDefaults({ nodes: 3, rate: 20, timeLimit: 4, profile: 'partition', ...flags });
  const runs = Array.from({ length: seeds }, (_, seed) => {
    const plan = planTrial(campaignOf(options), seed + 1);
    const simulated = simulatePlan(plan);
    return { trial: trialOf(plan, simulated), history: simulated.history };
  });
  const trials = runs.map(({ trial }) => trial);
  const result = simResultOf(summaryOf(trials), 0, options);
  assert.equal(result.valid, true);
  return { trials, ops: runs.flatMap(({ history }) => history), result };
}

function textOf({ result }: Played, language: Language = 'en'): string {
  return stripVTControlCharacters(campaignSummary(result, language));
}

describe('the account of a campaign that passed', function () {
  this.timeout(30_000);
  let raft: Played;
  before(() => (raft = play({ model: 'raft', faults: 'partition' }, 2)));

  it('says what was tested, how the system behaved, and what was not tested', () => {
    const text = textOf(raft);
    assert.match(
      text,
      /^✓ Linearizable: no violation found in 2 seeds\n {2}tested: raft .* on 3 nodes; 2 sim/,
    );
    assert.match(
      text,
      /\n {2}faults: partition\n {2}operation +ok +refused +failed +unknown +longest outage\n/,
    );
    assert.match(text, /\(refused: the answer was no.*\n {2}errors and outages are allowed/);
    assert.match(text, /not tested: crashes, .* To test that: --faults kill,pause,disk,clock,membership\n/);
    assert.doesNotMatch(text, /stale/);
    assert.match(textOf(raft, 'es'), /^✓ Cumple la linealizabilidad: [^]*no se probó: caídas, /);
    assert.deepEqual(schemaProblems('sim', JSON.parse(campaignJson(raft.result))), []);
  });

  it('counts every operation of every seed once', () => {
    const { byKind } = raft.result.account!;
    const countOf = (kind: string, type: Op['type']): number =>
      raft.ops.filter((op) => op.f === kind && op.type === type).length;
    assert.deepEqual(
      byKind.map(({ kind, ok, refused, fail, info }) => [
        kind,
        ok,
        refused + fail,
        ok + refused + fail + info,
      ]),
      ['read', 'cas', 'write'].map((kind) => [
        kind,
        countOf(kind, 'ok'),
        countOf(kind, 'fail'),
        countOf(kind, 'invoke'),
      ]),
    );
  });

  it('is the same in any order of the seeds, and after they were stored', () => {
    const stored = JSON.parse(JSON.stringify(raft.trials.toReversed())) as Trial[];
    assert.deepEqual(summaryOf(stored).account, raft.result.account);
  });

  it('counts a fault as tested only if it took effect in a seed that passed', () => {
    const [paused] = play({ model: 'raft', faults: 'pause' }).trials;
    const remedyWith = (outcome: Trial['outcome']): string | undefined =>
      summaryOf([...raft.trials, { ...paused!, seed: 3, outcome }]).account?.untested[0]?.how;
    assert.equal(remedyWith('passed'), '--faults kill,disk,clock,membership');
    assert.equal(remedyWith('vacuous'), '--faults kill,pause,disk,clock,membership');
  });

  it('does not recommend a fault that the user chose in vain', () => {
    const text = textOf(play({ model: 'crdt', nodes: 1, faults: 'partition,kill' }));
    assert.match(text, /faults not injected: partition\n {2}not tested: .* --faults pause,disk,clock\n/);
  });

  it('explains the errors of nodes that are still starting', () => {
    const played = play({ model: 'eventual', faults: 'none', rate: 200, timeLimit: 1 }, 3);
    assert.match(textOf(played), /nodes that are starting.*"connection refused"/);
  });

  it('says that a guarantee of convergence allows stale reads', () => {
    assert.match(
      textOf(play({ model: 'eventual' })),
      /reads may be stale, which the tested guarantee allows/,
    );
  });
});
