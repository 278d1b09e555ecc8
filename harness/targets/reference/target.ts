/** `--model raft`: one of the reference implementations in nodes/. */
import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { createStatusFolder } from '../../../nodes/host/statusLog.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { RunConfig } from '../../contract/config.ts';
import { rosterOf } from '../../contract/roster.ts';
import { processProgram } from '../../build/processes.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { StateSource } from '../../contract/state.ts';
import type { LogExtent } from '../../contract/watcher.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import { clientOf } from '../../runtime/process/clientFor.ts';
import { startCluster } from '../../runtime/process/processCluster.ts';
import { nodeLimits, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import { linkedNetwork, linkOptions } from '../networks.ts';
import type { RunningSystem, StartContext, SystemUnderTest } from '../systemUnderTest.ts';
import { referenceProgram } from './program.ts';
import { simulatedReference } from './simulated.ts';
import { StatusCheck } from './statusCheck.ts';
import { isBadDisk } from '../../contract/diskTrouble.ts';

export function referenceTarget(settings: RunSettings): SystemUnderTest<NodeModel> {
  const simulated = simulatedReference(settings);
  const { model } = simulated;
  return {
    ...simulated,
    network: linkedNetwork(settings),
    state: stateOf(model),
    // A sandboxed node can write only to its own data.
    start: (config, context) =>
      context.checksInvariants === true && config.sandbox !== true
        ? startRecording(model, config, context)
        : start(model, config, context),
  };
}

async function start(
  model: NodeModel,
  config: RunConfig,
  { folder, signal, capture, watcher }: StartContext,
  statusFolder?: string,
): Promise<RunningSystem> {
  const syncsLength = config.faults.includes('corrupt');
  const cluster = await startCluster({
    nodes: rosterOf(model, config.options, config.nodes).all.length,
    program: referenceProgram({
      program: await processProgram('node'),
      model,
      config,
      statusFolder,
      syncsLength,
    }),
    losesPower: config.faults.some(isBadDisk),
    folder,
    seed: config.seed,
    signal,
    capture,
    watcher,
    ...linkOptions(config),
    ...(config.sandbox === true && { sandbox: sandboxFor(folder, nodeLimits) }),
  });
  return { cluster, connect: () => clientOf(config.options), close: () => cluster.close() };
}

/** The nodes record their statuses, in a folder that lasts as long as the cluster. */
async function startRecording(
  model: NodeModel,
  config: RunConfig,
  context: StartContext,
): Promise<RunningSystem> {
  const folder = resolve(context.folder, 'statuses');
  const { nodes, fronts } = rosterOf(model, config.options, config.nodes);
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  try {
    createStatusFolder(folder);
    const system = await start(model, config, context, folder);
    return {
      ...system,
      invariantCheck: new StatusCheck({ folder, model, nodes, fronts }),
      close: () => system.close().finally(remove),
    };
  } catch (error) {
    remove();
    throw error;
  }
}

function stateOf({ describe, leaderless, commitField }: NodeModel): StateSource {
  return {
    request: { method: 'GET', path: '/status' },
    name: 'GET /status',
    within: 'status',
    isExact: true,
    ...(leaderless !== true && { logExtent: logExtentOf }),
    ...(commitField !== undefined && {
      commitOf: (status) => fieldsOf(status)[commitField] as number | undefined,
    }),
    ...(describe?.raft && {
      raft: { read: (status) => ({ raft: describe.raft?.(status) ?? {} }), isDurable: true },
    }),
  };
}

/** The models with a leader share their log (nodes/log), and its form in their status. */
function logExtentOf(status: Json): LogExtent | undefined {
  const { baseIndex, length } = fieldsOf(fieldsOf(status)['log']);
  if (typeof baseIndex !== 'number' || typeof length !== 'number') return undefined;
  return { compactedTo: baseIndex, lastIndex: baseIndex + length };
}
