/** A simulated network of sockets, without guests. */
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { openLink, type LinkRule } from '../../../../harness/contract/runtime.ts';
import { Addresses } from '../../../../harness/guests/sockets/addresses.ts';
import { http } from '../../../../harness/wire/decoding.ts';
import { SocketNetwork } from '../../../../harness/guests/sockets/socketNetwork.ts';
import type { SocketAddress, Stream, StreamEvents } from '../../../../harness/guests/sockets/sockets.ts';
import type { TransportParts } from '../../../../harness/guests/transport.ts';
import type { NetworkConditions, SimNetwork } from '../../../../harness/simulator/network.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';
import { Trace } from '../../../../harness/simulator/trace.ts';
import { TraceHash } from '../../../../harness/simulator/traceHash.ts';

export const [n1, n2] = [nodeId(1), nodeId(2)];
export const server = { host: '10.0.0.2', port: 80 };

interface World {
  readonly one: ReturnType<SocketNetwork['open']>;
  readonly two: ReturnType<SocketNetwork['open']>;
  readonly heard: Record<'client' | 'server', string[]>;
  readonly accepted: readonly Stream[];
  /** How many of n1's handshakes have succeeded. */
  readonly connections: () => number;
  readonly scheduler: Scheduler;
  readonly trace: Trace;
  readonly network: SimNetwork;
  readonly connect: (to?: SocketAddress) => Stream;
  readonly settle: () => void;
  readonly rule: (from: NodeId, to: NodeId, rule: Partial<LinkRule>) => void;
}

/** Two machines on a network that reorders messages. n2 listens. */
export function world(
  seed = 1,
  conditions: Partial<NetworkConditions> = {},
  trace: Trace = new Trace(),
  run: { readonly test?: string } = {},
): World {
  const scheduler = new Scheduler();
  const latency = { minUs: 100, meanUs: 5000, tailRatio: 0 };
  const personality = {
    ...quietPersonality,
    network: { ...quietPersonality.network, latency, ordered: false, ...conditions },
  };
  const parts = {
    simulation: { scheduler, hash: new TraceHash() },
    config: { test: run.test },
    personality,
    prng: createPrng(seed),
    trace,
  };
  const addresses = new Addresses(
    new Map([
      [n1, { host: 'alpha', address: '10.0.0.1', port: 80 }],
      [n2, { host: 'beta', address: '10.0.0.2', port: 80 }],
    ]),
  );
  const sockets = new SocketNetwork(parts as TransportParts, addresses, [http]);
  const open = (node: typeof n1) => sockets.open({ node, step: (run) => scheduler.after(0, run) });
  const [one, two] = [open(n1), open(n2)];
  const heard = { client: [] as string[], server: [] as string[] };
  const accepted: Stream[] = [];
  let connections = 0;
  const into = (log: string[]): StreamEvents => ({
    connected: () => connections++,
    data: (bytes) => log.push(bytes.toString()),
    end: () => log.push('<end>'),
    error: (code) => log.push(`<${code}>`),
  });
  two.listen(server.port, (stream) => (accepted.push(stream), into(heard.server)));
  return {
    ...{ one, two, heard, accepted, scheduler, trace },
    network: sockets.network,
    connections: () => connections,
    connect: (to = server) => one.connect(to, into(heard.client)),
    settle: () => scheduler.runUntil(scheduler.nowUs + 10e6),
    rule: (from: typeof n1, to: typeof n1, rule: Partial<LinkRule>) =>
      sockets.network.setRule(from, to, { ...openLink, ...rule }),
  };
}
