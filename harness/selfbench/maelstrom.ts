/**
 * Measures how many Maelstrom messages the harness routes per second, and how accurately it delays them. The nodes do almost
 * nothing, but they share the machine with the harness, so its CPU time is more reliable than wall time.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { HarnessError } from '../contract/exit.ts';
import type { MessageRecord } from '../contract/messageRecord.ts';
import { runPaths } from '../store/runFolder.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { dialects } from '../targets/maelstrom/dialects.ts';
import { startMaelstrom, type StartedProgram } from '../targets/maelstrom/start.ts';

export interface MaelstromBenchSettings {
  readonly nodes: number;
  readonly seconds: number;
  /** Concurrent requests per node. */
  readonly requests: number;
  readonly latencyMs: number;
  /** Broadcasts per second during the latency measurement. */
  readonly rate: number;
  readonly folder: string;
  readonly signal: AbortSignal;
}

export interface Throughput {
  readonly messagesPerSecond: number;
  /** The combined CPU time of the client, the harness and the carrier. */
  readonly cpuUsPerMessage: number;
}

export interface DelayAccuracy {
  readonly messages: number;
  /** The delivery delay beyond the configured latency, in milliseconds. */
  readonly lateMs: { readonly median: number; readonly p99: number; readonly max: number };
}

/** The output of `--json`; see benchMaelstrom.schema.json. The targets are for an idle machine. */
export interface MaelstromBenchSummary extends Throughput, DelayAccuracy {
  readonly nodes: number;
  readonly latencyMs: number;
  readonly messagesPerSecondAim: number;
  readonly lateMsAim: number;
}

const program = fileURLToPath(new URL('./maelstromNode.mjs', import.meta.url));
const timeoutMs = 10_000;
/** Time for the JIT compiler to warm up. */
const warmUpMs = 1_000;

export async function benchMaelstrom(
  settings: Omit<MaelstromBenchSettings, 'folder'>,
): Promise<MaelstromBenchSummary> {
  const { nodes, latencyMs } = settings;
  const throughput = await withTemporaryFolder('ordeal-bench-', (folder) =>
    measureThroughput({ ...settings, folder }),
  );
  const accuracy = await withTemporaryFolder('ordeal-bench-', (folder) =>
    measureDelayAccuracy({ ...settings, folder }),
  );
  return { nodes, latencyMs, ...throughput, ...accuracy, messagesPerSecondAim: 20_000, lateMsAim: 5 };
}

/** Every node echoes requests as fast as they arrive. */
async function measureThroughput(settings: MaelstromBenchSettings): Promise<Throughput> {
  return withNodes('echo', settings, undefined, async ({ cluster, client }) => {
    client.start(process.hrtime.bigint());
    let answered = 0;
    let isDone = false;
    const echoLoop = async (host: string): Promise<void> => {
      while (!isDone) {
        const request = { method: 'POST', path: '/echo', body: { value: answered } } as const;
        const { kind } = await client.send({ host, port: 0 }, request, timeoutMs);
        if (kind !== 'answer') throw new HarnessError(`${host} did not respond (${kind})`);
        answered += 1;
      }
    };
    const loops = cluster.nodes.flatMap((node) =>
      Array.from({ length: settings.requests }, () => echoLoop(node)),
    );
    await sleep(warmUpMs);
    const before = { answered, atMs: performance.now(), cpuMs: await cpuMsOf(client) };
    await Promise.race([sleep(settings.seconds * 1000), Promise.all(loops)]);
    const seconds = (performance.now() - before.atMs) / 1000;
    // Each echo is a request and a response.
    const messages = 2 * (answered - before.answered);
    const cpuMs = (await cpuMsOf(client)) - before.cpuMs;
    isDone = true;
    await Promise.all(loops);
    return { messagesPerSecond: messages / seconds, cpuUsPerMessage: (cpuMs * 1000) / messages };
  });
}

/** Every broadcast goes to all other nodes, over a network with constant latency. */
async function measureDelayAccuracy(settings: MaelstromBenchSettings): Promise<DelayAccuracy> {
  const { latencyMs, rate, seconds, folder } = settings;
  await withNodes('broadcast', settings, `${latencyMs}ms`, async ({ cluster, client }) => {
    client.start(process.hrtime.bigint());
    const { nodes } = cluster;
    const startMs = performance.now();
    for (let count = 0; count < rate * seconds; count++) {
      await sleep(Math.max(0, startMs + (count * 1000) / rate - performance.now()));
      const host = nodes[count % nodes.length] ?? '';
      const request = { method: 'POST', path: '/broadcast', body: { element: count } } as const;
      void client.send({ host, port: 0 }, request, timeoutMs);
    }
    await sleep(2 * latencyMs + warmUpMs);
  });
  const late = readFileSync(runPaths(folder).messages, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as MessageRecord)
    .filter(({ from, to }) => from.startsWith('n') && to.startsWith('n'))
    .map(({ timeNs, sentNs }) => (timeNs - sentNs) / 1e6 - latencyMs)
    .sort((one, other) => one - other);
  const at = (share: number): number => late[Math.floor(share * (late.length - 1))] ?? NaN;
  return { messages: late.length, lateMs: { median: at(0.5), p99: at(0.99), max: at(1) } };
}

async function withNodes<T>(
  workload: string,
  { nodes, folder, signal }: MaelstromBenchSettings,
  latency: string | undefined,
  measure: (started: StartedProgram) => Promise<T>,
): Promise<T> {
  const dialect = dialects.find(({ name }) => name === workload);
  if (dialect === undefined) throw new HarnessError(`there is no workload ${workload}`);
  const started = await startMaelstrom(
    { dialect, command: [process.execPath, program], topology: 'grid' },
    {
      nodes,
      concurrency: 1,
      network: 'links',
      faults: [],
      seed: 1,
      ...(latency !== undefined && { latency }),
    },
    { folder, signal },
  );
  try {
    return await measure(started);
  } finally {
    await started.close();
  }
}

async function cpuMsOf(client: StartedProgram['client']): Promise<number> {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + (await client.report()).cpuMs;
}
