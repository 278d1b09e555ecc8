/** What the checks of progress conclude from given views and events. No node answers them. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { rosterOf } from '../../../../harness/contract/roster.ts';
import { BackgroundRequests } from '../../../../harness/run/backgroundRequests.ts';
import type { FinishedRun, FollowUp } from '../../../../harness/run/followUp.ts';
import { catchUp } from '../../../../harness/run/progress/catchUp.ts';
import { finalDemand } from '../../../../harness/run/progress/finalDemand.ts';
import { ProgressCheck } from '../../../../harness/run/progress/progressCheck.ts';
import { RepeatedMessages } from '../../../../harness/run/progress/repeatedMessages.ts';
import { timingsDefault } from '../../../../harness/run/runnerOptions.ts';
import { RuntimePort } from '../../../../harness/run/runtimePort.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import { StateWatch } from '../../../../harness/run/state/stateWatch.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';

/** A healed Raft of five nodes, with only the parts that these checks use. */
function finishedRun(history: readonly Op[] = []): FinishedRun {
  const options = { model: 'raft', set: [], nodes: 5, timeLimit: 1, faults: 'none', workload: 'register' };
  const plan = planTrial(timedCampaignOf(options), 1);
  const requests = new BackgroundRequests(() => 0);
  const parts = { ...plan, port: new RuntimePort(), requests, timings: timingsDefault };
  const roster = rosterOf(plan.model, plan.config.options, plan.config.nodes);
  const progress = new ProgressCheck(parts);
  return { ...parts, roster, progress, history, levels: [], catchUpMs: 40_000 } as unknown as FinishedRun;
}

/** Gives the nodes these states, from n1 on. */
function show({ progress, port }: FinishedRun, states: readonly { role: string; commit?: number }[]): void {
  const watch = new StateWatch({
    source: {
      request: { method: 'GET', path: '/' },
      name: 'GET /',
      raft: { read: readRaft, isDurable: true },
    },
    nodes: () => [],
    onRaft: () => undefined,
    onView: (node, view) => progress.watch.onView(node, view),
  });
  for (const [at, body] of states.entries()) {
    const outcome = { kind: 'answer', status: 200, body } as const;
    watch.add({ node: nodeId(at + 1), life: 0, askedNs: 0, outcome }, port.nowNs);
  }
}

/** Each step starts, and then its time is up. */
function caveatsOf(followUp: FollowUp, run: FinishedRun): string {
  for (const step of followUp(run, {})) step.dispatch(0);
  return run.progress.caveats.map(inEnglish).join('\n');
}

describe('a check of progress', () => {
  it('says that reading the copies took too long', () =>
    assert.match(caveatsOf(catchUp, finishedRun()), /^could not check .* copies took more than 20 s[^\n]*$/));

  it('names a node that shows no commit index', () => {
    const run = finishedRun();
    const followersAt = (commit: number) => Array.from({ length: 4 }, () => ({ role: 'follower', commit }));
    show(run, followersAt(1));
    show(run, followersAt(2));
    assert.match(caveatsOf(catchUp, run), /^could not check that n5 catches up: .* no commit index[^\n]*$/);
  });

  it('gives the time of a state that its node has not shown for long', () => {
    const run = finishedRun();
    run.port.advance(3e9);
    show(run, [{ role: 'follower' }, { role: 'leader' }]);
    run.port.advance(60e9);
    show(run, [{ role: 'candidate' }]);
    run.progress.onLeftBehind(nodeId(2), '', new RepeatedMessages());
    assert.match(
      run.progress.stall!.explanation,
      /^n1: candidate\nn2: last known state, at 3000 ms: leader$/m,
    );
  });

  it('says that a fault failed', () => {
    const value = { entry: 0, nodes: ['n1'], problems: ['no such process'] };
    const failed: Op = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: 'stop-pause', value };
    assert.match(caveatsOf(catchUp, finishedRun([failed])), /starting or ending a fault failed/);
  });

  it('says that it demanded nothing of a system that never accepted a write', () => {
    assert.equal(caveatsOf(finalDemand, finishedRun()), '');
    const run = finishedRun();
    run.progress.hasServed = false;
    assert.match(caveatsOf(finalDemand, run), /^progress was not checked, .* did not accept a first write/);
  });

  it('demands nothing of a majority that has too few voters, until its learners vote', () => {
    const run = finishedRun();
    const groups = [
      [1, 2, 3, 4, 5],
      [2, 3, 4],
      [3, 4, 5],
    ];
    const demandsWith = (...roles: string[]): readonly boolean[] => {
      const states = roles.map((role) => ({ role }));
      show(run, states);
      return groups.map((group) => run.progress.isDemandedOf(group.map((number) => nodeId(number))));
    };
    assert.deepEqual(demandsWith('leader', 'follower', 'follower', 'Learner', 'observer'), [
      true,
      true,
      false,
    ]);
    assert.deepEqual(demandsWith('leader', 'follower', 'follower', 'follower', 'follower'), [
      true,
      true,
      true,
    ]);
  });
});
