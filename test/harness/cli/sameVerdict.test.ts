/**
 * A run and `check` of its folder agree for every workload of every model, both on a correct history and on one with
 * a few wrong results.
 */
import assert from 'node:assert/strict';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { describeSystem } from '../../../harness/contract/systemDescription.ts';
import { workloadsOf } from '../../../harness/engine/workloadSupport.ts';
import { createRunFolder } from '../../../harness/store/runFolder.ts';
import { systemOf } from '../../../harness/targets/maelstrom/asSystem.ts';
import { dialects } from '../../../harness/targets/maelstrom/dialects.ts';
import { models } from '../../../nodes/index.ts';
import type { System } from '../../../harness/contract/system.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import type { Json } from '../../../harness/base/json.ts';
import { workloadNamed, workloads } from '../../../workloads/index.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { runWorkload, wholeHistory, type Applied } from '../../workloads/atomicStore.ts';
import { check } from './check/inProcess.ts';
import { checkRun } from '../results/checkedRun.ts';

/** A result that no correct store returns. */
function wrongResult(action: Action): Applied | null {
  const answers: Partial<Record<Action['kind'], Json>> = {
    read: 'garbage',
    elements: [999_999],
    count: 999_999,
    dequeue: 'garbage',
    acquire: 1,
    balances: { nobody: 1 },
    stock: 999_999,
    sell: true,
    leader: { leader: 'n2', term: 1 },
    echo: 'garbage',
    generate: 1,
    poll: [[0, 'garbage']],
    txn: action.kind === 'txn' ? action.txn.map((micro) => garbage(micro as readonly Json[])) : null,
  };
  const result = answers[action.kind];
  return result === undefined ? null : { result };
}

function garbage([f = null, key = null, value = null]: readonly Json[]): Json {
  return [f, key, f === 'r' ? [999_999] : value];
}

function configOf(model: System, workload: string, described: Partial<RunConfig>): RunConfig {
  return {
    version: 1,
    model: model.name,
    workload,
    nodes: 5,
    concurrency: 10,
    rate: null,
    timeLimitSeconds: 1,
    faults: [],
    faultIntervalSeconds: 5,
    seed: 1,
    network: 'links',
    options: { ...defaultOptions(model), ...model.defaultsFor?.(workload) },
    guarantee: null,
    bug: null,
    schedule: [],
    ...described,
  };
}

/** After the first results, this many are wrong. Every sale succeeds, whatever the stock. */
function wrongFor(wrongMax: number): (action: Action) => Applied | null {
  let answers = 0;
  return (action) => {
    const answer = wrongResult(action);
    if (answer === null || action.kind === 'sell') return answer;
    answers++;
    return answers > rightMin && answers <= rightMin + wrongMax ? answer : null;
  };
}

const rightMin = 20;

interface Subject {
  readonly model: System;
  /** The name of the workload. */
  readonly name: string;
  /** Additional fields of the configuration. */
  readonly described?: Partial<RunConfig>;
}

/** Every workload of every model, and those that only Maelstrom programs run. */
const subjects: readonly Subject[] = [
  ...models.flatMap((model) => workloadsOf(model).map(({ name }) => ({ model, name }))),
  ...dialects
    .filter(({ workload }) => ['echo', 'unique-ids', 'kafka'].includes(workload))
    .map((dialect) => {
      const { name: workload, claim } = dialect;
      const maelstrom = { program: 'a', args: [], workload, topology: 'grid', claim };
      return { model: systemOf(dialect), name: dialect.workload, described: { maelstrom } };
    }),
];

describe('a run and check of its folder', () => {
  const folder = temporaryFolder();
  const foundWrong = new Set<string>();

  async function assertSameVerdict(
    { model, name, described = {} }: Subject,
    history: readonly Op[],
  ): Promise<Results> {
    const workload = workloadNamed(name);
    assert(workload);
    const config = configOf(model, name, described);
    const description = describeSystem({ claim: (options) => model.claim(options) }, config);
    const results = checkRun({
      history,
      config,
      description,
      workload,
      budget: nodeBudget(1_000_000),
      faults: {},
    });
    const run = createRunFolder(config, { out: folder(), startedAt: new Date(0) });
    run.writeConfig(config);
    const writer = run.openHistory();
    for (const op of history) writer.append(op);
    writer.close();
    const { exitCode, stdout } = await check(run.paths.folder, '--json', '--budget', '3');
    const [row] = JSON.parse(stdout) as [{ valid: unknown; anomalies: { checker: string }[] }];
    assert.deepEqual(
      [row.valid, exitCode],
      [results.valid, { true: 0, false: 1, unknown: 2 }[`${results.valid}`]],
    );
    const blamed = Object.entries(results.checkers).flatMap(([checker, { valid }]) =>
      valid === false ? [checker] : [],
    );
    for (const { checker } of row.anomalies) assert(blamed.includes(checker), checker);
    return results;
  }

  for (const subject of subjects) {
    const { model, name } = subject;
    it(`agree for ${model.name}, ${name}`, async () => {
      const workload = workloadNamed(name);
      assert(workload);
      const options = { durationMs: 60, crashRatio: 0.002 };
      const right = await assertSameVerdict(subject, wholeHistory(runWorkload(workload, options)));
      assert.notEqual(right.valid, false, right.reasons.join('\n'));
      const mistaken = runWorkload(workload, { ...options, mistake: wrongFor(3) });
      const wrong = await assertSameVerdict(subject, wholeHistory(mistaken));
      if (wrong.valid === false) foundWrong.add(name);
    });
  }

  it('detect wrong results in every workload', () => {
    assert.deepEqual(
      workloads.map(({ name }) => name).filter((name) => !foundWrong.has(name)),
      [],
    );
  });
});
