/** Results that would mislead: writes called lost that were not, and passes under faults that never happened. */
import assert from 'node:assert/strict';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { faultReports } from '../../../harness/faults/faultReports.ts';
import { createRunFolder } from '../../../harness/store/runFolder.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import type { Json } from '../../../harness/base/json.ts';
import { suiteOfRun } from '../../../reports/ci/cases.ts';
import { workloadNamed } from '../../../workloads/index.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { parseDrawing } from '../checkers/notation.ts';
import { check } from '../cli/check/inProcess.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import { checkRun } from './checkedRun.ts';

type NemesisEvent = readonly [f: string, value: Json];

const config = { ...defaultConfig, faults: ['clock'] };

function historyOf(drawing: string, events: readonly NemesisEvent[] = []): Op[] {
  const nemesis = events.map(
    ([f, value]) => ({ timeNs: 0, process: 'nemesis', type: 'info', f, value }) as const,
  );
  return [...nemesis, ...parseDrawing(drawing).history].map((op, index) => ({ ...op, index }));
}

function resultsOf(name: string, level: Guarantee, history: readonly Op[], faults: string[] = []): Results {
  return checkRun(
    described({
      ...{
        history,
        config: { ...config, faults },
        budget: nodeBudget(100_000),
        faults: faultReports(history, config),
      },
      claim: { guarantees: [level], because: '' },
      workload: workloadNamed(name) ?? assert.fail(),
    }),
  );
}

describe('lost writes', () => {
  const vanishing = (end: string): Op[] =>
    historyOf(`
p0@n1  |- s: add 1 -|  |- s: add 2 ${end}
p1@n1                                     |- s: read -> [1,2] -|
p2@n2                                                             |- s: read -> [1] -|
p1@n1                                                                                   |- s: read -> [1] -|`);

  it('exclude an unacknowledged add that was read and then rolled back', () => {
    const { valid, figures } = resultsOf('set', 'no-lost-writes', vanishing('-?'));
    assert.deepEqual([valid, figures?.lost], [true, 0]);
  });

  it('exclude it even where the rollback violates the claim', () => {
    const { valid, checkers, figures } = resultsOf('set', 'linearizable', vanishing('-?'));
    assert.deepEqual([valid, checkers['set-full']?.valid, figures?.lost], [false, false, 0]);
  });

  it('include the same add once it is acknowledged', () => {
    const { valid, checkers, figures } = resultsOf('set', 'no-lost-writes', vanishing('-|'));
    assert.deepEqual([valid, checkers['set-full']?.valid, figures?.lost], [false, false, 1]);
  });

  it('are not told from repeated ones by the total of a counter', () => {
    const figuresAfter = (total: number): unknown => {
      const ops = historyOf(`p0@n1  |- c: add 2 -|  |- c: add -1 -|  |- c: read -> ${total} -|`);
      const { lost, isLostOrRepeated } = resultsOf('counter', 'no-lost-writes', ops).figures ?? {};
      return [lost, isLostOrRepeated];
    };
    assert.deepEqual([1, 3].map(figuresAfter), [
      [0, undefined],
      [1, true],
    ]);
    assert.equal(resultsOf('set', 'no-lost-writes', vanishing('-|')).figures?.isLostOrRepeated, undefined);
  });

  it('are unknown if the only final read is stale and another node served the write', () => {
    const ops = historyOf(`
p0@n1  |- x: write 1 -|  |- x: read -> 1 -|  |- x: write 2 -x
p1@n2                                                          |- x: read -> null -|`);
    const heal = {
      timeNs: ops.at(-2)?.timeNs ?? 0,
      process: 'nemesis',
      type: 'info',
      f: 'heal',
      value: null,
    } as const;
    const healed: Op[] = [...ops.slice(0, -2), heal, ...ops.slice(-2)].map((op, index) => ({ ...op, index }));
    const { valid, figures } = resultsOf('register', 'linearizable', healed);
    assert.deepEqual([valid, figures?.lost], [false, null]);
    assert.match(figures?.whyNot?.lost ?? '', /another node may still have that write/);
    const neverServed = healed.filter(({ f, node }) => f !== 'read' || node !== 'n1');
    const renumbered = neverServed.map((op, index) => ({ ...op, index }));
    assert.equal(resultsOf('register', 'linearizable', renumbered).figures?.lost, 1);
  });

  it('are not ruled out for a single copy in which an older write won', () => {
    const history = historyOf(`
p0@n2  |- x: write 1 -|
p1@n1                    |- x: write 2 -|  |- x: read -> 1 -|`);
    const { guarantee, figures } = resultsOf('register', 'linearizable', history);
    assert.deepEqual([guarantee.held.includes('no-lost-writes'), figures?.lost], [false, null]);
    assert.equal(resultsOf('register', 'no-lost-writes', history).valid, 'unknown');
  });
});

describe('a run that could inject none of its faults', () => {
  const folder = temporaryFolder();
  const correct = 'p0@n1  |- x: write 1 -|  |- x: read -> 1 -|';
  const noTarget: NemesisEvent = ['unavailable-clock', { entry: 0, why: 'no leader is known' }];
  const failed: NemesisEvent = [
    'start-clock',
    { entry: 1, changed: false, problems: ['clock: n1 ignores it'] },
  ];
  const resultsWith = (drawing: string, ...events: NemesisEvent[]): Results =>
    resultsOf('register', 'linearizable', historyOf(drawing, events), config.faults);

  it('is unknown, says why, and counts no fault', () => {
    const { valid, reasons, faults } = resultsWith(correct, noTarget, failed);
    assert.equal(valid, 'unknown');
    assert.deepEqual(reasons, [
      'none of the scheduled faults could be injected (clock: no leader is known; clock: n1 ignores it). Try other --faults',
    ]);
    assert.deepEqual([faults['clock']?.injected, faults['clock']?.unavailable], [0, 2]);
  });

  it('is not a plain pass in JUnit', () => {
    const last = suiteOfRun(resultsWith(correct, failed), 1).cases.at(-1);
    assert.equal(last?.outcome, 'skipped');
    assert.match(last.message ?? '', /^none of the scheduled faults/);
  });

  it('is still invalid if it found a violation', () => {
    const { valid, reasons } = resultsWith('p0@n1  |- x: write 1 -|  |- x: read -> null -|', failed);
    assert.equal(valid, false);
    assert.match(reasons[0] ?? '', /^linearizable: /);
  });

  it('is valid as soon as one fault was injected, or if none was requested', () => {
    assert.equal(resultsWith(correct, noTarget, ['start-clock', { entry: 1, changed: true }]).valid, true);
    assert.equal(resultsOf('register', 'linearizable', historyOf(correct)).valid, true);
    assert.equal(resultsWith(correct, ['heal', {}]).valid, 'unknown');
  });

  it('is unknown when its folder is checked again', async () => {
    const run = createRunFolder(config, { out: folder(), startedAt: new Date(0) });
    run.writeConfig(config);
    const writer = run.openHistory();
    for (const op of historyOf(correct, [noTarget])) writer.append(op);
    writer.close();
    const { exitCode, stdout } = await check(run.paths.folder);
    assert.equal(exitCode, 2);
    assert.match(stdout, /none of the scheduled faults/);
  });
});
