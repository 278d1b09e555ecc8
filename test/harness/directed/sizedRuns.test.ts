/** The sizes of generated runs, and how large ones shrink. No program runs here. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../harness/base/prng.ts';
import type { Constraints } from '../../../harness/campaign/trials/reductions.ts';
import type { Scenario } from '../../../harness/campaign/trials/scenario.ts';
import { shrink } from '../../../harness/campaign/trials/shrink.ts';
import { ordinaryDelayMs } from '../../../harness/checkers/promises/faultTimeline.ts';
import type { Statement } from '../../../harness/contract/statement.ts';
import type { SearchAction, Send } from '../../../harness/directed/search/actions.ts';
import { drawRun } from '../../../harness/directed/search/drawRun.ts';
import { loadRubric } from '../../../harness/grading/rubrics/select.ts';
import { searchTrialsOf, statementFor } from '../../../harness/grading/trials/searchTrial.ts';
import { builtInUnitFolder, statementOf, unitNames } from '../../../harness/grading/units/index.ts';

type Run = readonly SearchAction[];

const nodes = [1, 2, 3];
const faults = ['partition', 'one-way', 'slow', 'pause', 'kill', 'clock'] as const;
const kinds = [['register', 4], ['register'], ['causal'], ['counter'], ['log']] as const;
const common = {
  faults,
  overlap: 5,
  levels: ['ONE', 'ALL'],
  deadlines: [12],
  patience: 8,
  promises: [],
} as const;

const range = (length: number, first = 0): number[] => Array.from({ length }, (_, at) => first + at);
const isSeries = (action: SearchAction): boolean => 'series' in action;

function requestsIn(run: Run): readonly Send[] {
  return run
    .flatMap((action): Run => ('series' in action ? action.series : [action]))
    .filter((action) => 'send' in action);
}

function updatesIn(run: Run): readonly Send[] {
  return requestsIn(run).filter(({ send }) => send !== 'read');
}

/** The most updates between two moments without a fault. */
function backlogOf(run: Run): number {
  const counts = [0];
  let isFaulty = false;
  for (const action of run) {
    if ('faults' in action) isFaulty = action.faults.some(({ start }) => start !== 'clock');
    counts.push(isFaulty ? counts.at(-1)! + updatesIn([action]).length : 0);
  }
  return Math.max(...counts);
}

function assertWithin(run: Run, { sizes }: Statement): void {
  const updates = updatesIn(run);
  assert(updates.length <= sizes!.updates);
  assert(backlogOf(run) <= sizes!.backlog);
  assert(new Set(updates.map(({ key }) => key)).size <= (sizes!.keys ?? 1));
  for (const { send, key, value = 0 } of updates) {
    assert(value > 0 && value <= sizes!.value!);
    assert(send === 'add' || (/^[a-z\d]+$/i.test(key) && key.length <= sizes!.keyLength!));
  }
}

for (const unit of unitNames)
  describe(`the sizes of the unit ${unit}`, () => {
    const rubric = loadRubric(unit);
    const statement = statementFor(rubric, rubric.items);
    const sizes = statement.sizes!;

    it('are in its statements', () => {
      for (const language of ['en', 'es']) {
        const text = statementOf(builtInUnitFolder(unit), language).replaceAll(/[, ](?=000)/g, '');
        for (const size of Object.values(sizes)) assert.match(text, new RegExp(`\\b${size}\\b`));
      }
    });

    it('are approached in every grading, and never exceeded', () => {
      for (const seed of range(10)) {
        const { first, count } = searchTrialsOf({ ...rubric, seeds: { public: [seed] } })[0]!.seeds!;
        const layout = { nodes, proxy: unit === 'election' ? 4 : undefined };
        const runs = range(count, first).map((each) => drawRun(statement, layout, each));
        for (const run of runs) assertWithin(run, statement);
        const backlogs = runs.filter((run) => run.some(isSeries)).map(backlogOf);
        assert(Math.min(...backlogs) <= 25 && Math.max(...backlogs) >= 0.9 * sizes.backlog);
        assert(runs.some((run) => updatesIn(run).length >= 0.85 * sizes.updates));
        assert(runs.flat().some((action) => 'wait' in action && action.wait === 1000 * sizes.quietSeconds!));
      }
    });
  });

describe('generated runs', () => {
  it('keep to random sizes, read every key, and delay no backlog while deadlines run', () => {
    for (const turn of range(300)) {
      const prng = createPrng(turn);
      const [data, proxy] = prng.pick(kinds);
      const statement = {
        ...common,
        data,
        faults: faults.filter(() => prng.chance(0.7)),
        overlap: prng.int(1, 21),
        delayMaxMs: prng.pick([50, 100, 2500]),
        sizes: {
          updates: prng.int(100, 901),
          backlog: prng.int(20, 901),
          keys: prng.int(50, 901),
          keyLength: prng.int(4, 201),
          value: 10 ** prng.int(5, 13),
        },
      };
      const run = drawRun(statement, { nodes: range(proxy ? 3 : prng.int(3, 6), 1), proxy }, 4 * turn + 1);
      assertWithin(run, statement);
      const lastByKey = new Map(requestsIn(run).map(({ key, send }) => [key, send]));
      assert.deepEqual(new Set(lastByKey.values()), new Set(['read']));
      const later = run
        .slice(run.findIndex(isSeries))
        .flatMap((action) => ('faults' in action ? action.faults : []));
      assert(later.every(({ delayMs = Infinity }) => delayMs > ordinaryDelayMs));
    }
  });
});

describe('shrinking a large run', () => {
  const sizes = { updates: 300, backlog: 160, keyLength: 40, value: 1e9 };
  const actions = drawRun({ ...common, data: 'causal', sizes }, { nodes, proxy: undefined }, 17);

  async function shrunk(fails: (run: Run) => boolean): Promise<Run> {
    const scenario = {
      nodes: 3,
      schedule: [],
      script: { kind: 'search', steps: actions },
    } as unknown as Scenario;
    const actionsIn = ({ script }: Scenario): Run =>
      script.kind === 'search' ? script.steps : assert.fail();
    const attempt = (each: Scenario) =>
      Promise.resolve({ hasFailed: fails(actionsIn(each)), history: [], steps: 0 });
    const budget = { attempts: 50, steps: 1 };
    return actionsIn(
      await shrink({ scenario, history: [], failedNs: undefined }, {} as Constraints, attempt, budget),
    );
  }

  it('comes close to the size that a failure needs, with short keys and values', async () => {
    const run = await shrunk((each) => updatesIn(each).length >= 95);
    assert.equal(run.length, 1);
    assertWithin(run, {
      ...common,
      sizes: { updates: 110, backlog: 0, keys: 110, keyLength: 4, value: 999 },
    });
  });

  it('takes a single update out of its series', async () => {
    const update = updatesIn(actions)
      .slice(200)
      .find(({ level, omits }) => !level && !omits)!;
    const run = await shrunk((each) =>
      updatesIn(each).some(({ key, value }) => key === update.key && value === update.value),
    );
    assert.deepEqual(run, [update]);
  });
});
