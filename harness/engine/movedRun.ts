/**
 * Starts a run again in network namespaces, because its nodes connect to each other around the links. Namespaces are not the
 * default for programs, since they also cut the nodes off from this machine's services.
 */
import { rmSync } from 'node:fs';
import { message } from '../contract/messages/index.ts';
import type { RunProgress, RunResult, RunSettings } from '../contract/runOptions.ts';
import { serveHostJobs } from '../runtime/netns/hostJobs.ts';
import { isolatedCommand } from '../runtime/netns/isolation.ts';
import { systemPath } from '../runtime/netns/systemPath.ts';
import { runInWorker, type WorkerOptions } from './worker.ts';

/** Ends a run that is to be moved. Its folder is gone. */
export class LinksBypassed extends Error {
  override name = 'LinksBypassed';
}

/** These options, for a worker in fresh namespaces. */
export function inNamespaces(options: WorkerOptions): WorkerOptions {
  return {
    ...options,
    isolation: { wrap: isolatedCommand, serve: serveHostJobs },
    env: { PATH: systemPath() },
  };
}

/** A program that does not work in namespaces gets its run on links after all, where its network faults do not count. */
export async function runMoved(settings: RunSettings, options: WorkerOptions): Promise<RunResult> {
  const isFinal = (result: RunResult): boolean => hasWorked(result) || options.signal?.aborted === true;
  const onProgress = (progress: RunProgress): void => {
    if (progress.kind !== 'checked' || isFinal(progress.result)) options.onProgress?.(progress);
  };
  const result = await runInWorker(
    { ...settings, network: 'netns' },
    { ...inNamespaces(options), onProgress, whyRestarted: message('moved-to-namespaces') },
  );
  if (isFinal(result)) return result;
  rmSync(result.folder, { recursive: true, force: true });
  return runInWorker(
    { ...settings, network: 'links' },
    { ...options, whyRestarted: message('moved-back-to-links') },
  );
}

/** A failure that only follows a fault is the program's own. */
function hasWorked({ valid, problem, gaps }: RunResult): boolean {
  if (valid !== 'unknown') return true;
  return problem === undefined && !gaps.some(({ code }) => code === 'no-success');
}
