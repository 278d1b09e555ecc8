/**
 * Runs checks and test files in lanes, which share one build.
 *
 * `mocha --parallel` cannot replace this. It has a fixed number of workers, although some files compute and others
 * wait. It also terminates its workers, which hides the leaked handles that fail a lane here. And each worker would
 * load the sources through tsx.
 */
import { availableParallelism } from 'node:os';
import { pinSources } from '../../harness/build/cache.js';
import { sourceFolders } from '../../harness/build/compiled.js';
import { buildTests } from './build.ts';
import { costOf, type Cost, type Costs } from './costs.ts';
import { Lane } from './lane.ts';
import { startMeter, type Usage } from './meter.ts';
import type { Report } from './report.ts';
import { runJobs } from './schedule.ts';
import type { Outcome, Task } from './task.ts';

export interface Suite {
  readonly checks: readonly string[];
  readonly files: readonly string[];
  readonly costs: Costs;
  readonly isMeasured: boolean;
}

/** More would mostly load the same modules into more lanes. */
const coresMax = 8;
/** Even a busy file waits for a tenth of its time, so it takes three of them to keep two cores working. */
const sharesPerCore = 1.5;

/** Resolves to the measured costs of the tasks that passed whole. */
export async function runSuite({ checks, files, costs, isMeasured }: Suite, report: Report): Promise<Costs> {
  const { laneProgram, taskOf } = await buildTests(files);
  pinSources(sourceFolders);
  const idleLanes = new Set<Lane>();
  const measured: Record<string, Cost> = {};

  async function run(task: Task): Promise<void> {
    // The lane that worked last has the most code loaded and optimised.
    const lane = [...idleLanes].findLast(({ isUsable }) => isUsable) ?? new Lane(laneProgram);
    idleLanes.delete(lane);
    const startedMs = performance.now();
    const stopMeter = isMeasured ? startMeter(lane.process.pid!) : undefined;
    const outcome = await lane.run(task);
    const usage = stopMeter?.();
    const seconds = (performance.now() - startedMs) / 1000;
    idleLanes.add(lane);
    report.add(task, outcome, seconds);
    const isWhole = outcome.failures.length === 0 && outcome.skipped === 0;
    if (usage !== undefined && isWhole) measured[task.name] = costFrom(usage, outcome, seconds);
  }

  async function end(lane: Lane): Promise<void> {
    if (await lane.end()) return;
    report.addFailure('Tests have left something open or running', `npm test -- ${lane.served.join(' ')}`);
  }

  // Checks come first, to fail early. Then the longest files, so that none is left running alone at the end.
  const longestFirst = files.toSorted(
    (one, other) => costOf(other, costs).seconds - costOf(one, costs).seconds,
  );
  const tasks = [...checks.map((name): Task => ({ kind: 'check', name })), ...longestFirst.map(taskOf)];
  const jobs = tasks.map((task) => ({ cores: costOf(task.name, costs).cores, run: () => run(task) }));
  await runJobs(jobs, Math.min(availableParallelism(), coresMax) * sharesPerCore);
  await Promise.all([...idleLanes].map(end));
  return measured;
}

function costFrom(usage: Usage, outcome: Outcome, seconds: number): Cost {
  const rounded = (value: number): number => Number(value.toFixed(1));
  return {
    cpuSeconds: rounded(usage.cpuSeconds),
    seconds: rounded(seconds),
    cores: rounded(usage.cores),
    usesSystem: outcome.usesSystem || usage.hadChildren,
  };
}
