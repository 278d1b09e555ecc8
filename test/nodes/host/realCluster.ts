/**
 * A law fixture of real in-process hosts, with real sockets, files and time. Its disk can block syncs. A crash
 * truncates the journal to its durable length, as a power failure may.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { Agent, request as httpRequest } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '../../../harness/runtime/process/freePort.ts';
import { folderDisk, type Disk } from '../../../nodes/host/disk.ts';
import { durableLength } from '../../../nodes/host/journal.ts';
import { startNode, type RunningNode } from '../../../nodes/host/node.ts';
import { nodeId, nodeNumber, type NodeId } from '../../../harness/base/ids.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { WireResponse, WireRequest } from '../../../harness/contract/wire.ts';
import type { LawProtocol } from './lawModel.ts';
import type { LawFixture, LawCluster } from './lawLab.ts';

export const realCluster: LawFixture = async (model, { nodes, seed }) => {
  const cluster = new RealCluster(model, seed);
  const names = Array.from({ length: nodes }, (_, at) => nodeId(at + 1));
  for (const node of names) await cluster.start(node);
  return cluster;
};

/** Nothing listens here, so messages sent to it are lost. */
const nowhere = 'http://127.0.0.1:1';

class RealCluster implements LawCluster {
  private readonly folder = mkdtempSync(join(tmpdir(), 'ordeal-laws-'));
  private readonly agent = new Agent({ keepAlive: true });
  private readonly running = new Map<NodeId, RunningNode<LawProtocol>>();
  private readonly ports = new Map<NodeId, number>();
  private readonly gates = new Map<NodeId, SyncGate>();
  private readonly model: NodeModel<LawProtocol>;
  private readonly seed: number;

  constructor(model: NodeModel<LawProtocol>, seed: number) {
    this.model = model;
    this.seed = seed;
  }

  async start(node: NodeId): Promise<void> {
    const gate = new SyncGate();
    this.gates.set(node, gate);
    const started = await startNode<LawProtocol>({
      model: this.model,
      self: node,
      // Avoid ephemeral ports, which a connection could take while the node is down.
      port: this.ports.get(node) ?? (await freePort()),
      peers: {},
      disk: gatedDisk(folderDisk(this.dataOf(node)), gate),
      options: {},
      seed: String(this.seed),
      bug: null,
      onFatal: (error) => assert.fail(error),
    });
    this.running.set(node, started);
    this.ports.set(node, started.port);
    this.heal();
  }

  request(node: NodeId, { method, path, body }: WireRequest): Promise<WireResponse | 'broken'> {
    const text = body === undefined ? '' : JSON.stringify(body);
    return new Promise((resolve) => {
      const request = httpRequest(
        { port: this.ports.get(node), method, path, agent: this.agent },
        (response) => {
          let read = '';
          response.on('data', (chunk: Buffer) => (read += chunk.toString()));
          response.on('end', () =>
            resolve({ status: response.statusCode ?? 0, body: JSON.parse(read) as WireResponse['body'] }),
          );
          response.on('error', () => resolve('broken'));
        },
      );
      request.on('error', () => resolve('broken'));
      request.end(text);
    });
  }

  deliver(node: NodeId, from: NodeId, message: LawProtocol['message']): void {
    this.nodeOf(node).host.deliver(from, message);
  }

  async pass(ms: number): Promise<void> {
    await sleep(ms);
  }

  holdSyncs(node: NodeId): void {
    this.gates.get(node)?.hold();
  }

  releaseSyncs(node: NodeId): void {
    this.gates.get(node)?.release();
  }

  syncs(node: NodeId): number {
    return this.nodeOf(node).journal.counters.syncs;
  }

  async crash(node: NodeId): Promise<void> {
    this.nodeOf(node).drop();
    this.running.delete(node);
    const folder = this.dataOf(node);
    const promised = durableLength(folderDisk(folder));
    assert(promised !== null && promised <= readFileSync(join(folder, 'journal')).length);
    truncateSync(join(folder, 'journal'), promised);
    await sleep(1);
  }

  cut(from: NodeId, to: NodeId): void {
    this.nodeOf(from).peers.setAddress(to, nowhere);
  }

  heal(): void {
    for (const [from, { peers }] of this.running) {
      for (const [to, port] of this.ports) {
        if (from !== to) peers.setAddress(to, `http://127.0.0.1:${port}`);
      }
    }
  }

  status(node: NodeId): LawProtocol['status'] | undefined {
    return this.running.get(node)?.host.released;
  }

  async close(): Promise<void> {
    for (const node of this.running.values()) node.drop();
    this.running.clear();
    this.agent.destroy();
    await sleep(1);
    rmSync(this.folder, { recursive: true });
  }

  private dataOf(node: NodeId): string {
    return join(this.folder, String(nodeNumber(node)));
  }

  private nodeOf(node: NodeId): RunningNode<LawProtocol> {
    const found = this.running.get(node);
    assert(found !== undefined, `${node} is down`);
    return found;
  }
}

/** Blocks syncs while it is held. */
class SyncGate {
  private opened: Promise<void> = Promise.resolve();
  private open: () => void = () => undefined;

  hold(): void {
    this.opened = new Promise((resolve) => (this.open = resolve));
  }

  release(): void {
    this.open();
  }

  async pass(): Promise<void> {
    await this.opened;
  }
}

/** A sync starts only once the gate is open, so data written meanwhile is not durable. */
function gatedDisk(disk: Disk, gate: SyncGate): Disk {
  return {
    ...disk,
    open: (name, fresh) => {
      const file = disk.open(name, fresh);
      return { ...file, sync: () => gate.pass().then(() => file.sync()) };
    },
  };
}
