/**
 * The test environment for the host laws. A host takes part by providing a `LawFixture`: a small cluster in which
 * syncs can be held, links cut and nodes crashed. Every wait advances the cluster's time, so a host that runs in
 * virtual time can take part too.
 */
import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { WireResponse, WireRequest } from '../../../harness/contract/wire.ts';
import { createLawProbe, type LawProbe, type LawProtocol, type LawRequest } from './lawModel.ts';

/** Starts a cluster of nodes n1 … n`nodes` that know each other. */
export type LawFixture = (
  model: NodeModel<LawProtocol>,
  settings: { readonly nodes: number; readonly seed: number },
) => Promise<LawCluster>;

export interface LawCluster {
  /** Sends a client request. Resolves to `broken` if the connection closes without a response. Never rejects. */
  request(node: NodeId, request: WireRequest): Promise<WireResponse | 'broken'>;
  /** Delivers a message to a node's host, as if from the network. May be called inside a step. */
  deliver(node: NodeId, from: NodeId, message: LawProtocol['message']): void;
  /** Advances time, and runs everything that is due. */
  pass(ms: number): Promise<void>;
  /** Blocks the completion of this node's syncs. */
  holdSyncs(node: NodeId): void;
  /** Lets syncs complete again, including the blocked ones. */
  releaseSyncs(node: NodeId): void;
  /** The number of journal syncs that this node has completed in its current incarnation. */
  syncs(node: NodeId): number;
  /** Kills the node, which loses all unsynced records. Also unblocks its syncs. */
  crash(node: NodeId): Promise<void>;
  /** Starts the next incarnation from what remains of the journal. */
  start(node: NodeId): Promise<void>;
  /** Drops everything that `from` sends to `to`, until `heal`. */
  cut(from: NodeId, to: NodeId): void;
  heal(): void;
  /** The status that the node released last; undefined before the first. */
  status(node: NodeId): LawProtocol['status'] | undefined;
  /** Stops all nodes. */
  close(): Promise<void>;
}

export const n1 = nodeId(1);
export const n2 = nodeId(2);
const waitMsMax = 60_000;
const sliceMs = 5;
/** Long enough for all pending activity to finish. */
export const quietMs = 60;
/** The minimum delay of a timer that the next request must cancel or replace, even on a busy machine. */
export const unhurriedMs = 1000;

/** The clusters that a test has opened, and the probe inside their nodes. */
export class Lab {
  readonly probe: LawProbe = createLawProbe();
  private readonly opened: LawCluster[] = [];
  private readonly fixture: LawFixture;

  constructor(fixture: LawFixture) {
    this.fixture = fixture;
  }

  async open(nodes = 2, seed = 1): Promise<LawCluster> {
    const cluster = await this.fixture(this.probe.model, { nodes, seed });
    this.opened.push(cluster);
    return cluster;
  }

  async close(): Promise<void> {
    for (const cluster of this.opened) await cluster.close();
  }
}

export interface PendingRequest {
  answer: WireResponse | 'broken' | 'open';
}

/** Sends a request without waiting. The response appears in the returned object. */
export function send(cluster: LawCluster, node: NodeId, request: LawRequest): PendingRequest {
  const pending: PendingRequest = { answer: 'open' };
  void cluster.request(node, { method: 'POST', path: '/do', body: { ...request } }).then((answer) => {
    pending.answer = answer;
  });
  return pending;
}

export async function until(cluster: LawCluster, what: string, condition: () => boolean): Promise<void> {
  for (let waitedMs = 0; !condition(); waitedMs += sliceMs) {
    if (waitedMs > waitMsMax) assert.fail(`timed out after ${waitMsMax} ms waiting for: ${what}`);
    await cluster.pass(sliceMs);
  }
}

export async function call(
  cluster: LawCluster,
  node: NodeId,
  request: LawRequest,
): Promise<readonly string[]> {
  const pending = send(cluster, node, request);
  await until(cluster, `${node} has answered ${JSON.stringify(request)}`, () => pending.answer !== 'open');
  assert(typeof pending.answer === 'object', `${node} broke the connection`);
  assert.equal(pending.answer.status, 200);
  return (pending.answer.body as { values: readonly string[] }).values;
}

export const append = (value: string): LawRequest => ({ do: 'append', value });
export const read: LawRequest = { do: 'read' };
