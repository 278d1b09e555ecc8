import assert from 'node:assert/strict';
import { record, referenceSubject, shrinkSeed } from '../../../harness/campaign/serve.ts';
import { withDefaults } from '../../../harness/campaign/campaign.ts';
import { judgeTrial } from '../../../harness/campaign/trials/trial.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import type { DirectedTest, OperationStep } from '../../../harness/directed/directedTest.ts';
import { directedTestNamed, namedTests } from '../../../harness/directed/index.ts';
import { omissibleKeys, stepsOnKeys, withoutSteps } from '../../../harness/directed/omissions.ts';
import { withoutInvariants } from '../../../harness/simulator/invariants.ts';
import { modelNamed } from '../../../nodes/index.ts';
import { explainRun } from '../../../reports/story/explanation.ts';
import { en } from '../../../reports/story/en.ts';
import { testRowOf } from '../../../reports/story/testRow.ts';
import { itDeeper } from '../../depth.ts';
import { play } from './simulated.ts';

const keysOf = ({ steps }: DirectedTest) => [
  ...new Set(steps.filter((step): step is OperationStep => 'ask' in step).map(({ key = 'x' }) => key!)),
];

function shortest(test: DirectedTest, key: string, hasLeader = false): DirectedTest {
  const failed = { key, hasLeader };
  return withoutSteps(test, stepsOnKeys(test, omissibleKeys(test, failed), failed));
}

describe('a directed test without its other keys', function () {
  this.timeout(120_000);

  it('keeps the writes that may prompt a repair', () => {
    const test = shortest(directedTestNamed('later-write-wins')!, 'wrote-down');
    assert.deepEqual(keysOf(test), ['wrote-down', 'nudge-1', 'nudge-2', 'nudge-3']);
  });

  it('loses the faults that are over before its key is used, unless they may have replaced a leader', () => {
    const test = directedTestNamed('each-serves-alone')!;
    const isolated = (hasLeader: boolean) =>
      shortest(test, 'own-3', hasLeader).steps.flatMap((step) => ('start' in step ? [step.nodes] : []));
    assert.deepEqual(isolated(false), [[3]]);
    assert.deepEqual(isolated(true), [[1], [2], [3]]);
  });

  itDeeper('accuses no reference model that passes the whole test', (isDeep) => {
    let played = 0;
    for (const test of namedTests.filter(({ models }) => models.length > 0)) {
      const model = modelNamed(test.models[0]!)!;
      for (const key of keysOf(test).slice(isDeep ? -30 : -1)) {
        const short = shortest(test, key, model.leaderless !== true);
        if (short === test) continue;
        played++;
        const { valid, reasons } = play(short, model).results;
        assert(
          valid !== false || play(test, model).results.valid === false,
          `${test.name} on ${key}: ${reasons[0]}`,
        );
      }
    }
    assert(played > 30, `${played}`);
  });

  it('is what a failure stores, and is told with the bodies of its requests and messages', async () => {
    const options = {
      model: 'eventual',
      test: 'later-write-wins',
      bug: 'put-ignores-context',
      set: ['resolve=lww'],
    };
    const watched = await referenceSubject(withDefaults(options));
    const simulate: typeof watched.simulate = (plan, trace) =>
      watched.simulate({ ...plan, model: withoutInvariants(plan.model) }, trace);
    const subject = { ...watched, campaign: { ...watched.campaign, test: options.test }, simulate };
    const scenario = await shrinkSeed(subject, 1);
    const run = await record(subject, scenario);
    const keys = new Set(run.history.flatMap(({ key }) => key ?? []));
    assert.equal([...keys].filter((key) => !key.startsWith('nudge')).length, 1, [...keys].join());
    const results = judgeTrial(planScenario(subject.campaign, scenario), run);
    const { rows, messages } = explainRun(en, run.history, results, { config: run.config, trace: run })!;
    const { steps } = testRowOf(rows[0]!)!;
    assert(
      steps.some((step) => /^write \d+ at n\d, .*got \{/.test(step)),
      steps.join('\n'),
    );
    assert.match(messages!.text, /n\d → n\d: .*\{/);
  });
});
