/**
 * The supervisor process. It spawns nodes and runs the link proxies on behalf of the harness. When its stdin closes,
 * which happens no matter how the harness dies, it kills every process group and exits.
 *
 * It has its own session, so terminal signals do not reach it. As the parent of every node, it registers each node in
 * the same step that spawns it.
 */
import { writeFileSync } from 'node:fs';
import type { NodeId } from '../../base/ids.ts';
import { assertNever } from '../../base/assert.ts';
import { createPrng } from '../../base/prng.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { OwnConnections } from './bypass/ownConnections.ts';
import { CaptureWriter } from './capture/captureFile.ts';
import type { WritePredicate } from './links/datagrams.ts';
import { Mesh } from './links/mesh.ts';
import { RealTime } from './links/realTime.ts';
import { MessageGate } from '../../simulator/messageGate.ts';
import { Journal } from '../switchboard/journal.ts';
import { attachProcess } from '../switchboard/pipes.ts';
import { Switchboard } from '../switchboard/switchboard.ts';
import {
  lineReader,
  lineWriter,
  type Launch,
  type SupervisorMessage,
  type Order,
  type OrderLine,
} from './supervisor/control.ts';
import { LimitWatch } from './supervisor/limits.ts';
import { MarkedProcesses } from './supervisor/marked.ts';
import { NodeProcess } from './supervisor/nodeProcess.ts';
import { within } from './supervisor/processGroup.ts';

/** How long the final sweep waits for the groups to die. */
const sweepMs = 3_000;
/** The capture file is passed after the standard streams. Node marks it close-on-exec, so nodes do not inherit it. */
const captureDescriptor = 3;

class Supervisor {
  private readonly mesh: Mesh;
  /** Identifies write messages, by reference model. Empty without `--latency`. */
  private readonly writePredicates: ReadonlyMap<string, WritePredicate>;
  private readonly processes = new Map<NodeId, NodeProcess>();
  private readonly marked: MarkedProcesses;
  private readonly limits = new LimitWatch();
  private readonly newSwitchboard: () => Switchboard;
  /** Created for the first Maelstrom node. It replaces the links. */
  private switchboard: Switchboard | undefined;
  /** Created when they are first asked for. */
  private connections: OwnConnections | undefined;
  private isClosing = false;

  constructor(
    mesh: Mesh,
    mark: string,
    writePredicates: ReadonlyMap<string, WritePredicate>,
    newSwitchboard: () => Switchboard,
  ) {
    this.newSwitchboard = newSwitchboard;
    this.mesh = mesh;
    this.marked = new MarkedProcesses(mark);
    this.writePredicates = writePredicates;
  }

  async execute(order: Order): Promise<unknown> {
    switch (order.kind) {
      case 'add-links':
        return this.mesh.add(order.nodes, order.routing);
      case 'set-links':
        if (this.switchboard === undefined) await this.mesh.set(order.settings);
        else for (const { from, to, rule } of order.settings) this.switchboard.setRule(from, to, rule);
        return null;
      case 'breakpoint':
        this.mesh.setGate(
          order.breakpoint &&
            new MessageGate(order.breakpoint, (message) => emit({ kind: 'message', message })),
        );
        return null;
      case 'traffic':
        return this.mesh.traffic();
      case 'connections':
        return (this.connections ??= new OwnConnections()).take();
      case 'launch':
        return this.launch(order.launch);
      case 'listening':
        if (this.processes.get(order.node)?.isRunning) await this.mesh.setState(order.node, 'listening');
        return null;
      case 'kill':
        await this.processes.get(order.node)?.kill();
        await this.mesh.setState(order.node, 'down');
        return null;
      case 'stop':
        await this.processes.get(order.node)?.stop(order.graceMs);
        await this.mesh.setState(order.node, 'down');
        return null;
      case 'pause':
        await this.running(order.node).pause();
        return null;
      case 'resume':
        this.processes.get(order.node)?.resume();
        return null;
      case 'ask':
        return this.switchboard?.request(order.request, order.timeoutMs) ?? null;
      case 'keep-messages':
        this.switchboard?.keep(new Journal(order.file, BigInt(order.startedNs)));
        return null;
      case 'messages':
        return this.switchboard?.report() ?? { traffic: [], between: 0, problems: {}, cpuMs: 0 };
      case 'close':
        await this.sweep();
        return null;
      default:
        return assertNever(order);
    }
  }

  /** Kills every group, including paused groups, and waits until they are gone. */
  async sweep(): Promise<void> {
    this.isClosing = true;
    this.mesh.close();
    const all = [...this.processes.values()];
    for (const node of all) node.sweep();
    // Processes that left their group still carry the cluster's mark, as do any they spawn meanwhile, so
    // repeat until none is found.
    await within(sweepMs, () => this.marked.kill() && all.every((node) => node.isGone()));
  }

  private launch(launch: Launch): Promise<number> {
    if (this.isClosing) throw new Error('the cluster is closing');
    if (this.processes.get(launch.node)?.isRunning) throw new Error(`${launch.node} is already running`);
    if (launch.port !== null) this.mesh.setPort(launch.node, launch.port);
    void this.mesh.setState(launch.node, 'starting');
    const stores = launch.model === null ? undefined : this.writePredicates.get(launch.model);
    if (stores !== undefined) this.mesh.registerNode(launch.node, stores);
    return new Promise((resolve, reject) => {
      const node: NodeProcess = new NodeProcess(
        launch,
        this.limits,
        (exit) => {
          // The next incarnation may have started already.
          if (this.processes.get(launch.node) === node) void this.mesh.setState(launch.node, 'down');
          emit({ kind: 'exited', exit });
        },
        (why) => reject(new Error(why)),
      );
      this.processes.set(launch.node, node);
      if (node.group === 0) return;
      if (launch.speaksLines === true) this.attachToSwitchboard(launch.node, node);
      resolve(node.group);
    });
  }

  private attachToSwitchboard(node: NodeId, { pipes: { stdin, stdout } }: NodeProcess): void {
    this.switchboard ??= this.newSwitchboard();
    if (stdin && stdout) attachProcess(this.switchboard, node, stdin, stdout);
  }

  private running(node: NodeId): NodeProcess {
    const process = this.processes.get(node);
    if (!process?.isRunning) throw new Error(`${node} is down`);
    return process;
  }
}

const write = lineWriter(process.stdout);

function emit(line: SupervisorMessage): void {
  write(JSON.stringify(line));
}

/** The models are loaded only with `--latency`, where writes may have their own latency. */
async function loadWritePredicates(
  latency: NetworkLatency | null,
): Promise<ReadonlyMap<string, WritePredicate>> {
  if (latency === null) return new Map();
  const { models } = await import('../../../nodes/index.ts');
  return new Map(models.map((model) => [model.name, (message) => model.stores?.(message) ?? false]));
}

/**
 * Accurate delays need prompt scheduling. Linux shares CPU between sessions; raising this session's share
 * needs root.
 */
function raisePriority(): void {
  try {
    writeFileSync('/proc/self/autogroup', '-10');
  } catch {
    // Keep the default priority.
  }
}

async function main(): Promise<void> {
  raisePriority();
  const [, , seed = '0', mark = '', latencyText = 'null', captureFolder] = process.argv;
  const latency = JSON.parse(latencyText) as NetworkLatency | null;
  const newSwitchboard = (): Switchboard => {
    const time = new RealTime(latency !== null);
    return new Switchboard({ prng: createPrng(seed).fork('switchboard'), time, latency });
  };
  const writePredicates = await loadWritePredicates(latency);
  const capture =
    captureFolder === undefined
      ? undefined
      : new CaptureWriter({ descriptor: captureDescriptor, folder: captureFolder });
  const supervisor = new Supervisor(new Mesh(seed, latency, capture), mark, writePredicates, newSwitchboard);
  const end = (exitCode: number): void => {
    void supervisor.sweep().finally(() => process.exit(exitCode));
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
  process.on('uncaughtException', (error) => {
    process.stderr.write(`${error.stack ?? error.message}\n`);
    end(1);
  });
  // The harness may already be gone. Only the end of stdin triggers the shutdown.
  process.stdout.on('error', () => undefined);
  const onOrder = (text: string): void => {
    const { id, order } = JSON.parse(text) as OrderLine;
    supervisor
      .execute(order)
      .then((result) => emit({ kind: 'done', id, result }))
      .catch((error: unknown) => emit({ kind: 'failed', id, why: (error as Error).message }));
  };
  process.stdin.setEncoding('utf8');
  process.stdin.on('data', lineReader(onOrder));
  process.stdin.on('end', () => end(0));
  process.stdin.on('error', () => end(0));
  emit({ kind: 'ready' });
}

void main();
