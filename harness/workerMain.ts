/** The worker process: executes the one run that it is sent, reports back, and exits. See engine/worker.ts. */
import { HookOverdue, UsageError } from './contract/exit.ts';
import { message } from './contract/messages/index.ts';
import type { RunProgress } from './contract/runOptions.ts';
import { runOnHost } from './runtime/netns/hostJobs.ts';
import { whyNoNamespaces, whyNoSandbox } from './runtime/netns/machine.ts';
import { noteUncaught } from './runtime/userCode.ts';
import { dieWithParent, exitWithGroup, reportToParent } from './runtime/watch/processWatch.ts';
import { needsHostNetwork, networkFor } from './targets/index.ts';
import { inNamespaces, LinksBypassed, runMoved } from './engine/movedRun.ts';
import { askWorker } from './engine/worker.ts';
import {
  overdueDescriptor,
  serializeError,
  type FromWorker,
  type RunRequest,
  type ToWorker,
  type WorkerResult,
} from './engine/workerProtocol.ts';

const stop = new AbortController();

/** A run in namespaces needs a second worker. This one stays on the host's network to run builds for it. */
async function serve(request: RunRequest): Promise<WorkerResult> {
  const { settings: given, launcher, isIsolated, trial, whyRestarted } = request;
  if (trial !== undefined && 'campaign' in trial)
    return (await import('./campaign/libraryCampaign.ts')).libraryCampaign(
      trial.campaign,
      launcher,
      stop.signal,
    );
  if (trial !== undefined && 'accepts' in trial) {
    await (await import('./campaign/acceptance.ts')).requireAccepted(trial.accepts);
    return 'accepted';
  }
  if (trial !== undefined && 'bench' in trial) {
    await (await import('./bench/index.ts')).serveBenchPhase(trial.bench, stop.signal);
    return 'measured';
  }
  if (trial !== undefined && 'start' in trial)
    return (await import('./init/index.ts')).watch(trial, stop.signal);
  const settings = { ...given, network: networkFor(given) };
  const context = { signal: stop.signal, onProgress, launcher };
  if (isIsolated || settings.network !== 'netns') {
    const inside = { ...context, ...(isIsolated && { runOnHost }) };
    if (trial !== undefined) {
      const start = {
        signal: stop.signal,
        folder: trial.folder,
        runOnHost: trial.mayDownload ? inside.runOnHost : undefined,
      };
      if ('connection' in trial)
        return (await import('./engine/connectionCheck.ts')).checkConnection(settings, start);
      const { tryProgram, watchClient } = await import('./init/index.ts');
      return 'published' in trial ? watchClient(settings, trial, start) : tryProgram(settings, trial, start);
    }
    const { run } = await import('./engine/run.ts');
    try {
      return await run(settings, { ...inside, whyRestarted, mayMove: given.network === undefined });
    } catch (error) {
      if (!(error instanceof LinksBypassed)) throw error;
      return runMoved(given, context);
    }
  }
  const why = settings.sandbox === true ? whyNoSandbox() : whyNoNamespaces();
  if (why !== null)
    throw new UsageError(
      message('netns-unavailable', { sandbox: settings.sandbox === true ? ' --sandbox' : '', why }),
    );
  try {
    return await askWorker(settings, inNamespaces({ ...context, whyRestarted }), trial);
  } catch (error) {
    // Loading the file again would only miss the deadline again.
    if (error instanceof HookOverdue) throw error;
    if (!(error instanceof UsageError && (await needsHostNetwork(given)))) throw error;
    return (await import('./engine/run.ts')).run(
      { ...given, network: 'loopback' },
      { ...context, whyRestarted },
    );
  }
}

function onProgress(progress: RunProgress): void {
  process.send?.({ kind: 'progress', progress } satisfies FromWorker, () => undefined);
}

/** Exits explicitly, because a user's system definition may have left connections open. */
function finish(message: FromWorker): void {
  process.send?.(message, () => process.exit(0));
}

function fail(error: unknown): void {
  finish({ kind: 'error', error: serializeError(error) });
}

reportToParent(overdueDescriptor);
dieWithParent(process.ppid);
process.on('message', (message: ToWorker) => {
  if (message.kind === 'abort') stop.abort();
  if (message.kind === 'run') serve(message).then((result) => finish({ kind: 'result', result }), fail);
});
process.on('uncaughtException', (error) => noteUncaught(error) || fail(error));
// A batch scheduler or service manager signals every process, not only our parent.
for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => stop.abort());
// The supervisor then kills the nodes. The parent may have died while this program was loading.
process.on('disconnect', exitWithGroup);
if (!process.connected) exitWithGroup();
