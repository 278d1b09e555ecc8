/** A node under test for invalid input, whose journal and reads can be compared before and after. */
import assert from 'node:assert/strict';
import { startNode, type RunningNode } from '../../nodes/host/node.ts';
import { nodeId } from '../../harness/base/ids.ts';
import type { NodeModel, Route } from '../../nodes/kernel/model.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import type { Protocol } from '../../nodes/kernel/protocol.ts';
import type { Json } from '../../harness/base/json.ts';
import { eventually } from '../eventually.ts';
import { MemoryDisk } from './host/memoryDisk.ts';

export interface HttpResponse {
  readonly status: number;
  readonly body: { readonly code?: number; readonly error?: string; readonly problems?: readonly string[] };
}

/** A single node on an in-memory disk. */
export class Subject {
  private readonly node: RunningNode<Protocol>;
  private readonly disk: MemoryDisk;

  private constructor(node: RunningNode<Protocol>, disk: MemoryDisk) {
    this.node = node;
    this.disk = disk;
  }

  static async start(model: NodeModel, options: OptionValues): Promise<Subject> {
    const disk = new MemoryDisk();
    const node = await startNode({
      model,
      self: nodeId(1),
      port: 0,
      peers: {},
      disk,
      options: model.sized?.(options, 1) ?? options,
      seed: '1',
      bug: null,
      onFatal: (error) => assert.fail(error),
    });
    return new Subject(node, disk);
  }

  async ask(method: string, path: string, body?: string): Promise<HttpResponse> {
    const init = { method, ...(body !== undefined && { body }) };
    const response = await fetch(`http://127.0.0.1:${this.node.port}${path}`, init);
    return { status: response.status, body: (await response.json()) as HttpResponse['body'] };
  }

  /** Sends one batch of peer messages. */
  tell(messages: readonly Json[]): Promise<HttpResponse> {
    return this.ask('POST', '/peer', JSON.stringify({ from: nodeId(2), messages }));
  }

  /** The number of peer messages that the core has received. */
  async messagesTaken(): Promise<number> {
    const { body } = await this.ask('GET', '/status');
    return (body as { readonly host: { readonly messages: number } }).host.messages;
  }

  /** Waits for a leader if the model has one, because an election changes the journal. */
  async isReady(): Promise<void> {
    await eventually('a leader', async () => {
      const { body } = await this.ask('GET', '/leader');
      return (body as { readonly leader?: unknown }).leader !== null;
    });
  }

  /** The node's journal, and its responses to all GET routes. */
  async state(routes: readonly Route<Protocol>[]): Promise<string> {
    const shown: string[] = [];
    for (const { method, example } of routes)
      if (method === 'GET') shown.push(JSON.stringify(await this.ask('GET', example.path)));
    return `${this.disk.read('journal')?.toString()}\n${shown.join('\n')}`;
  }

  stop(): void {
    this.node.drop();
  }
}
