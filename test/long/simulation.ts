/** Shrinking over the planted bugs, and the project's own Node programs in the simulator. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { record, referenceSubject, shrinkSeed } from '../../harness/campaign/serve.ts';
import { median } from '../../harness/base/median.ts';
import { runCommand } from '../command.ts';
import { applyBlock, chapters, stepPattern } from '../e2e/tutorialPage.ts';
import { pins } from '../nodes/pinnedBugs.ts';
import { timedCampaignOf } from '../timedCampaign.ts';
import { simulate } from './runs.ts';
import type { Outcome, Unit } from './unit.ts';

const shrinking: Unit = {
  name: 'planted bugs shrink to a few steps',
  seconds: 240,
  cores: 1,
  isPinned: true,
  run: async () => {
    const shrunk: Record<'faults' | 'operations' | 'seconds', number>[] = [];
    for (const { bug, options, seed, kind } of pins.filter(({ clientsOnly }) => !clientsOnly)) {
      const flags = { ...options, bug };
      const subject = { ...(await referenceSubject(flags)), campaign: timedCampaignOf(flags) };
      const startedMs = performance.now();
      const { scenario, trial } = await record(subject, await shrinkSeed(subject, seed));
      if (trial.kind !== kind) return { passed: false, figure: `${bug} became ${trial.kind}` };
      const seconds = (performance.now() - startedMs) / 1000;
      shrunk.push({ faults: scenario.schedule.length, operations: trial.operations, seconds });
    }
    const [faults = 0, operations = 0, seconds = 0] = (['faults', 'operations', 'seconds'] as const).map(
      (field) => median(shrunk.map((one) => one[field])),
    );
    const figure = `medians of ${shrunk.length}: ${faults} faults, ${operations} operations, ${seconds.toFixed(1)} s`;
    return { passed: faults <= 2 && operations <= 6, figure };
  },
};

/** A correct program must pass 1,000 seeds; a buggy one must fail within 30. */
function unitOf(name: string, isCorrect: boolean, run: Unit['run']): Unit {
  return isCorrect
    ? { name: `simulated: ${name} passes`, seconds: 150, isFurther: true, run }
    : { name: `simulated: ${name} is found`, seconds: 15, cores: 1, isPinned: true, run };
}

async function runSeeds(folder: string, isCorrect: boolean, more: readonly string[]): Promise<Outcome> {
  const seeds = isCorrect ? 1000 : 30;
  const search = isCorrect ? [] : ['--jobs', '1', '--fail-fast'];
  const args = ['--submission', folder, '--seeds', String(seeds), '--seed', '1', ...search, ...more];
  const { seeds: tried, failures, unknown } = await simulate(args, 1800);
  const passed = isCorrect ? failures.length + unknown === 0 : failures.length > 0;
  return { passed, figure: `${failures.length} of ${tried} seeds failed, ${unknown} unknown` };
}

function program(name: string, isCorrect: boolean, ...more: readonly string[]): Unit {
  return unitOf([name, ...more].join(' '), isCorrect, () =>
    runSeeds(`test/submissions/${name}`, isCorrect, more),
  );
}

/** The tutorial's program as it is when chapter `number` runs its test. */
function tutorial(number: number, isCorrect: boolean, ...more: readonly string[]): Unit {
  const text = chapters.slice(0, number).join('');
  const steps = [...text.slice(0, text.lastIndexOf('```sh')).matchAll(stepPattern)];
  const blocks = steps.flatMap(([, language, block = '']) => (language === 'js' ? [block] : []));
  return unitOf(`tutorial chapter ${number}`, isCorrect, async () => {
    const parent = mkdtempSync(join(tmpdir(), 'ordeal-long-'));
    const [folder, file] = [join(parent, 'store'), join(parent, 'store', 'node.mjs')];
    try {
      await runCommand(['grade', 'init', '--model', 'quorum', '--template', 'node', '--out', folder]);
      writeFileSync(file, blocks.reduce(applyBlock, readFileSync(file, 'utf8')));
      return await runSeeds(folder, isCorrect, ['--guarantee', 'linearizable', ...more]);
    } finally {
      rmSync(parent, { recursive: true, force: true });
    }
  });
}

export const simulationUnits: readonly Unit[] = [
  program('eventual-node-wrong', false),
  program('quorum-node-forgets', false),
  program('maelstrom-echo', false, '--', '--mistake', 'shared'),
  program('maelstrom-counter', false, '--', '--mistake', 'overwrite'),
  program('maelstrom-kafka', false, '--', '--mistake', 'overwrite'),
  program('maelstrom-kafka', false, '--', '--mistake', 'after'),
  // Before chapter 5 the store is in memory, so a kill would reveal that instead of the chapter's bug.
  ...[1, 2, 3, 4].map((number) => tutorial(number, false, '--faults', 'partition')),
  tutorial(5, false, '--faults', 'kill'),
  shrinking,
  tutorial(6, true),
  ...['eventual-node', 'maelstrom-echo', 'maelstrom-counter', 'maelstrom-kafka'].map((name) =>
    program(name, true),
  ),
];
