/** Starts and restarts the nodes of a deployment with their hooks, and decides what becomes of their data. */
import { setMaxListeners } from 'node:events';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import { Interrupted, messageOf } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import type { ProcessCluster } from '../../runtime/process/processCluster.ts';
import { ClusterClient } from './clusterClient.ts';
import type { StartContext } from '../systemUnderTest.ts';
import type { Deployment } from './deployment.ts';
import { runHook, withGrace } from './hooks.ts';
import { runOnNode } from './nodeCommand.ts';
import { RoleNodes } from './roleNodes.ts';

export class Lifecycle {
  readonly client = new ClusterClient();
  private readonly deployment: Deployment;
  private readonly processes: ProcessCluster;
  private readonly clients: number;
  private readonly context: StartContext;
  /** Abandons the hooks that are still pending when the cluster closes. */
  private readonly closing = new AbortController();
  /** The nodes that should be running: their last start failed, or they exited on their own. */
  private readonly failed = new Set<NodeId>();
  private placed: RoleNodes | undefined;
  private hasFormed = false;

  constructor(deployment: Deployment, processes: ProcessCluster, clients: number, context: StartContext) {
    this.deployment = deployment;
    this.processes = processes;
    this.clients = clients;
    this.context = context;
    // Every node may have a job running.
    setMaxListeners(0, this.closing.signal);
    processes.watch({ onExited: (node) => this.failed.add(node), onFailed: () => undefined });
  }

  /** Available once the nodes have their addresses. */
  get nodes(): RoleNodes {
    return (this.placed ??= new RoleNodes(this.deployment, {
      clients: this.clients,
      losesPower: this.processes.losesPower,
      placeOf: (node) => this.processes.place(node),
      // Closing the cluster kills the command. Ctrl-C does not, because the command may be undoing a fault.
      run: (node, command) => runOnNode(this.processes, node, command, this.closing.signal),
    }));
  }

  async start(): Promise<void> {
    const { startOrder, startPauseMs = 0, client, clientRole } = this.deployment;
    const { signal } = this.context;
    await this.processes.addAll();
    for (const [at, group] of startOrder.entries()) {
      await this.processes.startGroup(group);
      if (startPauseMs > 0) await pause(startPauseMs, signal);
      await Promise.all(group.map((node) => this.hook('started', node)));
      await this.client.addRoles(this.deployment, at, this.nodes, signal);
    }
    if (client !== undefined) await this.client.add(client, this.nodes.inRole(clientRole), signal);
    this.hasFormed = true;
  }

  hook(name: 'prepare' | 'started', node: NodeId): Promise<void> {
    const call = (signal: AbortSignal): Promise<void> =>
      runHook(
        name,
        this.nodes.at(node),
        this.processes.readyClock,
        AbortSignal.any([signal, this.closing.signal]),
      );
    return this.hasFormed ? withGrace(this.context.signal, call) : call(this.context.signal);
  }

  async perform(actions: readonly ClusterAction[]): Promise<readonly string[]> {
    const { processes, failed } = this;
    const starting = actions.flatMap((action) =>
      action.kind === 'start' && processes.isDown(action.node) ? [action.node] : [],
    );
    // Marked in advance, because the run may end while a start is still pending.
    for (const node of starting) failed.add(node);
    const problems: string[] = [];
    for (const batch of inStartOrder(actions, this.deployment.prerequisites ?? []))
      problems.push(...(await processes.perform(batch)));
    const started = starting.filter((node) => !processes.isDown(node));
    for (const node of started) failed.delete(node);
    await Promise.all(
      started.map((node) =>
        this.hook('started', node).catch((error) => problems.push(`start: ${messageOf(error)}`)),
      ),
    );
    return problems;
  }

  warnings(): readonly Phrase[] {
    if (this.deployment.keepsData || this.failed.size === 0) return [];
    return [
      message('stayed-down', { nodes: [...this.failed].join(', '), kept: keptIn(this.context.folder) }),
    ];
  }

  async close(hasFailed = false): Promise<void> {
    const { processes } = this;
    this.closing.abort();
    try {
      this.client.close();
    } finally {
      await processes.close();
    }
    if (!hasFailed && !(this.hasFormed && this.context.defersRemoval)) await this.removeData();
  }

  /** Data is large, and only its server can read it. It is kept if it may explain why a node is down. */
  async removeData(): Promise<void> {
    const { processes } = this;
    if (this.deployment.keepsData || (this.hasFormed && this.failed.size > 0)) return;
    const folders = processes.nodes.map((node) => processes.place(node).dataDirectory);
    await Promise.all(folders.map((folder) => rm(folder, { recursive: true, force: true })));
  }
}

/** If a prerequisite starts, the other starts wait for it. */
function inStartOrder(
  actions: readonly ClusterAction[],
  prerequisites: readonly NodeId[],
): readonly (readonly ClusterAction[])[] {
  const starts = actions.filter((action) => action.kind === 'start');
  const later: readonly ClusterAction[] = starts.filter(({ node }) => !prerequisites.includes(node));
  if (later.length === starts.length) return [actions];
  return [actions.filter((action) => !later.includes(action)), later];
}

async function pause(ms: number, signal: AbortSignal): Promise<void> {
  await sleep(ms, undefined, { signal }).catch(() => {
    throw new Interrupted(message('interrupted-starting'));
  });
}

/** Says where the data of the run in `folder` is. */
export function keptIn(folder: string): Phrase {
  return message('data-kept', { folder: join(folder, 'nodes', '*', 'data') });
}
