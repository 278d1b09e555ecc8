/**
 * Notices a violation while a run still injects faults, so that the run can go on to its final reads. The checks run in a process of
 * their own (../check/watchMain.ts): in this one, they would block the clients and show up in their latencies.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { watchJobProgram } from '../build/processes.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import type { SystemDescription } from '../contract/systemDescription.ts';
import type { StateWatch } from '../run/state/stateWatch.ts';
import type { Plan } from './plan.ts';
import { withPool, type WorkerPool } from './workerPool.ts';

/** The worker answers whether the run so far has a violation. */
export interface WatchTask {
  readonly config: RunConfig;
  readonly description: SystemDescription;
  /** Those since the last task. Absent if only this process has the checkers. */
  readonly events: readonly Op[] | undefined;
  /** Where a reference model's nodes record their statuses. */
  readonly statusFolder: string | undefined;
}

export interface Watched {
  /** It grows while the run goes on. */
  readonly history: readonly Op[];
  readonly states: Pick<StateWatch, 'findings'> | undefined;
  readonly statusFolder: string | undefined;
}

const pauseMinMs = 1000;
/** A check is followed by a pause of this many times its length, so that the nodes keep most of the machine. */
const pausePerCheck = 4;
/** The same for sampled states, which are checked in this process. The clients then lose less than one percent of their time. */
const pausePerStateCheck = 200;

/** A directed test is short anyway, and a user's checker may take a history without final reads for a violation. */
export function endsAtViolation({ target, config, workload }: Plan): boolean {
  const isOpenEnded = target.settings.timeLimit === undefined && config.test === undefined;
  return isOpenEnded && workload.hasUserCheckers !== true;
}

/** Resolves with true at a violation, and with false once `ended` aborts. A check that breaks only leaves the run its full length. */
export async function watchForViolation(plan: Plan, watched: Watched, ended: AbortSignal): Promise<boolean> {
  const options = { program: watchJobProgram, workers: 1 };
  const answered = new AbortController();
  const signal = AbortSignal.any([ended, answered.signal]);
  try {
    return await withPool(options, signal, (pool: WorkerPool<WatchTask, boolean>) =>
      Promise.race([watchRecord(plan, watched, pool, signal), watchStates(watched, signal)]),
    );
  } catch {
    return false;
  } finally {
    answered.abort();
  }
}

async function watchRecord(
  { config, description, workload }: Plan,
  { history, statusFolder }: Watched,
  pool: WorkerPool<WatchTask, boolean>,
  signal: AbortSignal,
): Promise<true> {
  let sent = 0;
  let pauseMs = pauseMinMs;
  for (let isFirst = true; ; isFirst = false) {
    await sleep(pauseMs, undefined, { signal });
    const events = workload.custom === undefined ? history.slice(sent) : undefined;
    sent = history.length;
    const startedMs = performance.now();
    if (await pool.add({ config, description, events, statusFolder }).result()) return true;
    // The first check also starts the worker.
    if (!isFirst) pauseMs = Math.max(pauseMinMs, pausePerCheck * (performance.now() - startedMs));
  }
}

async function watchStates({ states }: Watched, signal: AbortSignal): Promise<true> {
  let pauseMs = pauseMinMs;
  for (;;) {
    await sleep(pauseMs, undefined, { signal });
    const startedMs = performance.now();
    if (states !== undefined && states.findings().failure !== null) return true;
    pauseMs = Math.max(pauseMinMs, pausePerStateCheck * (performance.now() - startedMs));
  }
}
