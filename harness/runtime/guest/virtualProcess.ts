/** One node that runs a user's program: its incarnations, clocks and files, and the effects of faults. */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { Prng } from '../../../nodes/kernel/prng.ts';
import type { Damage } from '../../contract/world.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { Trace } from '../sim/trace.ts';
import type { VirtualNode } from '../sim/virtualCluster.ts';
import { VirtualFiles } from './files.ts';
import type { Guest, Launch, Machine } from './machine.ts';
import type { GuestProcess, Transport } from './transport.ts';
import type { Turns } from './turns.ts';

export interface ProcessSetup extends Launch, Pick<Machine, 'env' | 'workingDirectory'> {
  readonly node: NodeId;
  readonly create: (machine: Machine) => Guest;
  /** Written to stdin at each start. */
  readonly stdin: string | undefined;
  readonly prng: Prng;
  readonly simulation: Simulation;
  readonly transport: Transport;
  readonly turns: Turns;
  readonly trace: Trace | undefined;
}

/** The state of one incarnation, from a start to the next exit. */
interface Life {
  guest?: Guest;
  /** Callbacks that became due during a pause, in order; null while the process runs. */
  backlog: (() => void)[] | null;
  unread: string;
  isTerminating: boolean;
}

/** The `{dataDir}` of every node. */
export const dataDirectory = '/data';

const epochMs = 1_750_000_000_000;
/** Input that arrives within this time, or during a pause, is read as one chunk, as from a real pipe. */
const readDelayUs = 30;
const chunkBytesMax = 64 * 1024;
/** From SIGTERM to SIGKILL. */
const graceUs = 1_000_000;

export class VirtualProcess implements VirtualNode, GuestProcess {
  readonly node: NodeId;
  clockOffsetMs = 0;
  private readonly setup: ProcessSetup;
  private readonly files: VirtualFiles;
  private life: Life | null = null;
  private incarnations = 0;

  constructor(setup: ProcessSetup) {
    this.node = setup.node;
    this.setup = setup;
    this.files = new VirtualFiles(setup.workingDirectory, [dataDirectory, '/tmp']);
  }

  start(ready: (problem: string | null) => void): void {
    if (this.life?.isTerminating === false) return ready(null);
    this.end();
    const { create, transport, stdin } = this.setup;
    const life: Life = { backlog: null, unread: '', isTerminating: false };
    this.life = life;
    life.guest = create(this.machineOf(life));
    this.schedule(0, () => life.guest?.run());
    if (stdin !== undefined) this.input(stdin);
    transport.started(this, ready);
  }

  kill(damage?: Damage): number {
    this.end();
    return damage === undefined ? 0 : this.files.losePower();
  }

  stop(): void {
    const { life } = this;
    if (life === null) return;
    life.isTerminating = true;
    this.schedule(0, () => life.guest?.terminate() === true || this.end());
    this.setup.simulation.scheduler.after(graceUs, () => this.life === life && this.end());
  }

  discard(): void {
    this.end();
  }

  pause(): void {
    if (this.life !== null) this.life.backlog ??= [];
  }

  resume(): void {
    const { life } = this;
    if (life === null) return;
    const { backlog } = life;
    life.backlog = null;
    for (const run of backlog ?? []) this.schedule(0, run);
  }

  input(text: string): boolean {
    const { life } = this;
    if (life === null) return false;
    const read = (): void => {
      const bytes = Buffer.from(life.unread);
      life.unread = '';
      for (let at = chunkBytesMax; at < bytes.length; at += chunkBytesMax)
        this.schedule(0, () => life.guest?.input(bytes.subarray(at, at + chunkBytesMax)));
      life.guest?.input(bytes.subarray(0, chunkBytesMax));
    };
    if (life.unread === '') this.schedule(readDelayUs, read);
    life.unread += text;
    return true;
  }

  schedule(delayUs: number, run: () => void): void {
    if (this.life !== null)
      this.setup.simulation.scheduler.after(delayUs, this.enter, { life: this.life, run });
  }

  private readonly enter = ({ life, run }: { readonly life: Life; readonly run: () => void }): void => {
    if (this.life !== life || life.guest === undefined) return;
    if (life.backlog !== null) return void life.backlog.push(run);
    const { simulation, turns } = this.setup;
    simulation.steps++;
    simulation.hash.number(simulation.scheduler.nowUs);
    simulation.hash.text(this.node);
    turns.enter(this.node, life.guest, run);
  };

  private end(): void {
    if (this.life === null) return;
    this.life = null;
    this.setup.transport.ended(this);
  }

  private machineOf(life: Life): Machine {
    const { node, script, args, env, workingDirectory, simulation, transport, turns, trace } = this.setup;
    const { scheduler } = simulation;
    const incarnation = ++this.incarnations;
    const whileAlive =
      <Arguments extends unknown[]>(act: (...given: Arguments) => void) =>
      (...given: Arguments): void => {
        if (this.life === life) act(...given);
      };
    const isMessage = (stream: string): boolean => stream === 'stdout' && transport.stdout !== undefined;
    return {
      ...{ script, args, env, workingDirectory },
      hostname: node,
      pid: 1000 * incarnation + Number(node.slice(1)),
      prng: this.setup.prng.fork(`incarnation-${incarnation}`),
      files: () => {
        if (this.life !== life) throw new Error('the process has exited');
        return this.files;
      },
      monotonicUs: () => scheduler.nowUs,
      wallMs: () => epochMs + this.clockOffsetMs + scheduler.nowUs / 1000,
      schedule: whileAlive((delayUs, run) => this.schedule(delayUs, run)),
      isRead: (stream) => trace !== undefined || isMessage(stream),
      write: whileAlive((stream, text) => {
        if (isMessage(stream)) transport.stdout?.(this, text);
        else trace?.log(node, stream, text);
      }),
      listen: whileAlive((port, serve) =>
        (transport.http ?? turns.unsupported('HTTP')).listen(this, port, serve),
      ),
      request: whileAlive((host, port, request, done) =>
        (transport.http ?? turns.unsupported('HTTP')).request(
          { from: node, host, port, request },
          whileAlive((result) => this.schedule(0, () => done(result))),
        ),
      ),
      exit: whileAlive((why) => {
        this.end();
        if (!life.isTerminating) simulation.fail('crash', node, `${node} ${why}`);
      }),
      unsupported: (feature) => turns.unsupported(feature),
    };
  }
}
