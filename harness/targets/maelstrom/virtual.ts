/** A Maelstrom program in virtual time. The switchboard, its services and the client are those of a real run. */
import { dirname, isAbsolute } from 'node:path';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { Prng } from '../../base/prng.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { WireRequest } from '../../contract/wire.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { GuestProcess, GuestTransport, TransportParts, VirtualProgram } from '../../guests/transport.ts';
import { lineReader, type Order } from '../../runtime/process/supervisor/control.ts';
import type { SupervisorClient } from '../../runtime/process/supervisorClient.ts';
import { clientHopUs } from '../../simulator/personality.ts';
import type { SimNetwork } from '../../simulator/network.ts';
import { Switchboard } from '../../runtime/switchboard/switchboard.ts';
import { firstNumber } from './asSystem.ts';
import { MaelstromNodes } from './maelstromNodes.ts';
import { readyMs, type MaelstromOptions } from './start.ts';
import { neighboursIn } from './topology.ts';
import { virtualBuild } from '../submission/virtualBuild.ts';

export function virtualMaelstrom(options: MaelstromOptions): VirtualProgram {
  const { command, submission } = options;
  return {
    ...(submission && virtualBuild(submission)),
    folder: submission?.folder ?? dirname(command.find((word) => isAbsolute(word)) ?? '/'),
    isFolderGuessed: submission === undefined,
    isResizable: true,
    readyMs,
    programOf: () => ({ command }),
    connect: (parts) => new StdioTransport(options, parts),
  };
}

class StdioTransport implements GuestTransport {
  readonly network: SimNetwork;
  readonly readiness = message('respond-to-init');
  private readonly parts: TransportParts;
  private readonly switchboard: Switchboard;
  private readonly client: MaelstromNodes;
  private readonly handshake: (node: NodeId) => Promise<boolean>;
  private readonly readers = new Map<NodeId, (text: string) => void>();
  private readonly clientPrng: Prng;
  /** In a recorded run, where the line that is being routed was printed. */
  private site: number | undefined;

  constructor({ dialect, topology }: MaelstromOptions, parts: TransportParts) {
    const { config, simulation, personality, prng, trace } = parts;
    const { scheduler } = simulation;
    const switchboard = new Switchboard({
      prng: prng.fork('network'),
      time: { scheduler, now: (act) => act?.() },
      latency: personality.network.travel ?? null,
      simulated: personality.network,
    });
    if (trace !== undefined)
      switchboard.keep({
        nowNs: () => scheduler.nowUs * 1000,
        note: (fate, { from, to, sentNs, line }) =>
          trace.message(fate, from, to, sentNs / 1000, JSON.parse(line)),
      });
    const order = ({ request, timeoutMs }: Extract<Order, { kind: 'ask' }>): unknown =>
      switchboard.request(request, timeoutMs);
    const names = Array.from({ length: config.nodes }, (_, at) => nodeId(firstNumber + at));
    const neighbours = neighboursIn(topology, names);
    const clientsPerNode = Math.ceil(config.concurrency / config.nodes);
    this.parts = parts;
    this.switchboard = switchboard;
    this.network = switchboard.network;
    this.client = new MaelstromNodes(
      { order: order as SupervisorClient['order'] },
      dialect,
      '',
      clientsPerNode,
    );
    this.handshake = (node) => this.client.handshake(node, names, neighbours, readyMs);
    this.clientPrng = prng.fork('clients');
  }

  started(process: GuestProcess, ready: (problem: string | null) => void): void {
    const { node } = process;
    const { scheduler, hash } = this.parts.simulation;
    const onLine = (line: string, site: number | undefined): void => {
      hash.text(line);
      this.traceSite(node, line, site);
      this.switchboard.receive(node, line);
    };
    // Each line is routed in a separate step, outside guest code.
    const routeLater = (line: string): void => {
      const site = this.parts.trace?.source.siteOf(node);
      scheduler.after(0, () => onLine(line, site));
    };
    const onEmptyLine = (): void => this.switchboard.rejectEmptyLine(node);
    this.readers.set(node, lineReader(routeLater, Infinity, onEmptyLine));
    this.switchboard.attach(node, (line) => process.input(`${line}\n`) || null);
    void this.handshake(node).then((isReady) =>
      scheduler.after(0, ready, isReady ? null : `${node} did not ${this.readiness.text}`),
    );
  }

  ended({ node }: GuestProcess): void {
    this.readers.delete(node);
  }

  stdout({ node }: GuestProcess, text: string): void {
    this.readers.get(node)?.(text);
  }

  ask(node: NodeId, request: WireRequest, timeoutMs: number, done: (outcome: WireOutcome) => void): void {
    const { simulation, personality, trace } = this.parts;
    void this.client.send({ host: node, port: 0 }, request, timeoutMs).then((outcome) => {
      const site = outcome.kind === 'answer' ? this.site : undefined;
      simulation.scheduler.after(clientHopUs(personality, this.clientPrng), () => {
        trace?.source.responded(node, site);
        done(outcome);
      });
    });
  }

  probes(): Readonly<Record<string, number>> {
    return { 'messages-passed': this.switchboard.report().between };
  }

  problems(): readonly Phrase[] {
    return this.client.problemsIn(this.switchboard.report());
  }

  private traceSite(node: NodeId, line: string, site: number | undefined): void {
    this.site = site;
    if (site === undefined) return;
    const message = orElse(() => JSON.parse(line) as Json, null);
    const { dest } = fieldsOf(message);
    if (typeof dest === 'string') this.parts.trace?.source.sent(node, dest, message, site);
  }
}
