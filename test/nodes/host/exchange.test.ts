/** Responses to peers wait for the release, carry the messages queued by then, and are never held for long. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Exchange } from '../../../nodes/host/exchange.ts';
import { startNode } from '../../../nodes/host/node.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { eventually } from '../../eventually.ts';
import { createLawProbe, type LawProtocol } from './lawModel.ts';
import { MemoryDisk } from './memoryDisk.ts';

const n2 = nodeId(2);

interface Bench {
  readonly exchange: Exchange;
  readonly delivered: string[];
  /** What is queued for n2, as JSON. */
  readonly queue: string[];
  readonly answers: string[];
  /** Releases all steps so far. */
  readonly release: () => void;
  /** Receives a batch from n2. Returns a function that simulates a disconnect. */
  readonly take: (...messages: number[]) => () => void;
}

function createBench(): Bench {
  const delivered: string[] = [];
  const queue: string[] = [];
  const answers: string[] = [];
  const waiting: (() => void)[] = [];
  const exchange = new Exchange({
    deliver: (from, message) => delivered.push(`${from} ${String(message)}`),
    whenReleased: (callback) => waiting.push(callback),
    takeFor: (node) => (node === n2 ? queue.splice(0) : []),
  });
  const release = (): void => {
    for (const callback of waiting.splice(0)) callback();
  };
  const take = (...messages: number[]): (() => void) => {
    let gone = (): void => undefined;
    exchange.take(
      { from: n2, messages },
      (text) => answers.push(text),
      (callback) => (gone = callback),
    );
    return () => gone();
  };
  return { exchange, delivered, queue, answers, release, take };
}

describe('responses to peers', () => {
  let bench: Bench;
  beforeEach(() => {
    bench = createBench();
  });
  afterEach(() => bench.exchange.stop());

  it('a batch is delivered immediately, and its response carries the messages queued at release', () => {
    const { delivered, queue, answers, release, take } = bench;
    take(1, 2);
    assert.deepEqual([delivered, answers], [['n2 1', 'n2 2'], []]);
    queue.push('"a"', '"b"');
    release();
    assert.deepEqual([answers, queue], [['{"messages":["a","b"]}'], []]);
  });

  it('every request gets one response, even if nothing is queued', () => {
    const { queue, answers, release, take } = bench;
    take(1);
    take(2);
    queue.push('7');
    release();
    assert.deepEqual(answers, ['{"messages":[7]}', '{"messages":[]}']);
  });

  it('nothing is dequeued for a closed connection', () => {
    const { queue, answers, release, take } = bench;
    take(1)();
    queue.push('7');
    release();
    assert.deepEqual([queue, answers], [['7'], []]);
  });

  it('without a release, one empty response is sent after 50 to 100 ms', async () => {
    const { queue, answers, release, take } = bench;
    queue.push('7');
    take(1);
    const startMs = performance.now();
    await sleep(30);
    const early = [...answers];
    // A busy machine may sleep for longer.
    if (performance.now() - startMs < 50) assert.deepEqual(early, []);
    take(2);
    await eventually('both responses', () => answers.length === 2);
    assert(performance.now() - startMs >= 50);
    assert.deepEqual([answers, queue], [['{"messages":[]}', '{"messages":[]}'], ['7']]);
    release();
    assert.deepEqual([answers.length, queue], [2, ['7']]);
  });
});

/** Persists each message, and echoes it. */
function echoing(model: NodeModel<LawProtocol>): NodeModel<LawProtocol> {
  return {
    ...model,
    create: (init) => {
      const core = model.create(init);
      return {
        status: () => core.status(),
        step: (event, now) => {
          const effects = core.step(event, now);
          if (event.kind !== 'message') return effects;
          const { from, message } = event;
          return { ...effects, journal: [message.value], sends: [{ to: from, message }] };
        },
      };
    },
  };
}

describe('a node exchanging batches with a peer', () => {
  it('piggybacks the messages that a batch caused on its response, once they are durable', async () => {
    let requests = 0;
    const peer = createServer((_, response) => {
      requests += 1;
      response.end('{"messages":[]}');
    }).listen(0, '127.0.0.1');
    await once(peer, 'listening');
    const node = await startNode<LawProtocol>({
      model: echoing(createLawProbe().model),
      self: nodeId(1),
      port: 0,
      peers: { [n2]: `http://127.0.0.1:${(peer.address() as AddressInfo).port}` },
      disk: new MemoryDisk(),
      options: {},
      seed: '1',
      bug: null,
      onFatal: (error) => assert.fail(error),
    });
    const messages = ['x', 'y'].map((value) => ({ type: 'told', value }));
    const body = JSON.stringify({ from: 'n2', messages });
    const answer = await fetch(`http://127.0.0.1:${node.port}/peer`, { method: 'POST', body });
    assert.deepEqual(await answer.json(), { messages });
    assert.equal(node.journal.counters.records, 2);
    await sleep(20);
    node.drop();
    peer.close();
    assert.deepEqual([requests, node.peers.counters.answered], [0, 2]);
  });

  it('discards a response with an invalid message, and accepts the next', async () => {
    let said: readonly unknown[] = [{ type: 'told', value: 'good' }, { type: 'told' }];
    const peer = createServer((_, response) => {
      response.end(JSON.stringify({ messages: said }));
    }).listen(0, '127.0.0.1');
    await once(peer, 'listening');
    const node = await startNode<LawProtocol>({
      model: createLawProbe().model,
      self: nodeId(1),
      port: 0,
      peers: { [n2]: `http://127.0.0.1:${(peer.address() as AddressInfo).port}` },
      disk: new MemoryDisk(),
      options: {},
      seed: '1',
      bug: null,
      onFatal: (error) => assert.fail(error),
    });
    const tell = (): unknown => node.host.request({ do: 'tell', to: n2, value: 'x' }, () => undefined);
    tell();
    await eventually('the response was rejected', () => node.peers.counters.broken === 1);
    said = said.slice(0, 1);
    tell();
    await eventually('the next was delivered', () => node.host.released?.heard.length === 1);
    assert.deepEqual([node.host.released?.heard, node.peers.counters.broken], [['good'], 1]);
    node.drop();
    peer.close();
  });
});
