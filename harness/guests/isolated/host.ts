/** A host (hostMain.ts), as the worker sees it. The first thing that it does wrong ends it. */
import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { CodedError, HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { Message } from '../effects.ts';
import { loadFailure } from '../loadFailure.ts';
import { noteLoss } from '../losses.ts';
import { Unsupported } from '../machine.ts';
import { Garbled } from '../pipePair.ts';
import { overrunIn, type Overrun } from '../watchdog.ts';
import { PipeFolder } from './pipeFolder.ts';
import type { Call, CallEnd, Programs } from './protocol.ts';
import { asLoaded, asReply } from './replies.ts';
import { spawnHost, unref, type HostPlace, type SpawnedHost } from './spawnHost.ts';
import { StepBudget } from './stepBudget.ts';
import { hostLimits, watch, type Watch } from './warden.ts';

/** The host's watchdog has ended it. */
export class Overran extends CodedError {
  override name = 'Overran';
  readonly overrun: Overrun;

  constructor(overrun: Overrun) {
    super(overrun.why);
    this.overrun = overrun;
  }
}

export class Host {
  private readonly spawned: SpawnedHost;
  private readonly watch: Watch;
  /** Present if it runs Python. */
  private readonly pipeFolder: PipeFolder | undefined;
  private isClosed = false;

  private constructor(spawned: SpawnedHost, watched: Watch, pipeFolder: PipeFolder | undefined) {
    this.spawned = spawned;
    this.watch = watched;
    this.pipeFolder = pipeFolder;
  }

  /** Throws Unsupported, ProgramError, or HarnessError if this machine cannot start one. */
  static async start(place: HostPlace, programs: Programs, runsPython: boolean): Promise<Host> {
    const pipeFolder = runsPython ? new PipeFolder() : undefined;
    const spawned = await spawnHost(place, pipeFolder ? [pipeFolder.path] : []).catch((error: unknown) => {
      pipeFolder?.remove();
      throw error;
    });
    const host = new Host(spawned, await watch(spawned.child, place.isolation === 'sandbox'), pipeFolder);
    try {
      await host.load(programs);
      unref(spawned);
      return host;
    } catch (error) {
      await host.close();
      throw error instanceof Garbled ? host.refusal(error) : error;
    }
  }

  get isRunning(): boolean {
    return !this.isClosed;
  }

  /** `perform` returns the result of an effect. Throws Unsupported or Overran, and then the host has ended. */
  call(call: Call, perform: (effect: Message) => unknown): CallEnd {
    return this.guard(() => this.converse(call, perform));
  }

  /** The path of the pipes to the Python process of a node. */
  pipesFor(node: string): string {
    return this.pipeFolder!.pipesFor(node);
  }

  /** Waits for the host, or for a process in it, as long as a call may take. Throws like `call`. */
  guard<T>(wait: () => T): T {
    try {
      if (this.isClosed || this.watch.exceeded !== null) throw new Garbled(ended);
      return this.watch.during(hostLimits.callMs, wait);
    } catch (error) {
      const wasRunning = !this.isClosed && this.watch.exceeded === null;
      void this.close();
      if (!(error instanceof Garbled)) throw error;
      if (wasRunning && error.message === ended) noteLoss();
      const overrun = overrunIn(error.message);
      throw overrun === undefined ? this.refusal(error) : new Overran(overrun);
    }
  }

  /** Resolves when the process has ended. */
  async close(): Promise<void> {
    const { child, pipes } = this.spawned;
    if (!this.isClosed) {
      pipes.close();
      this.pipeFolder?.remove();
    }
    this.isClosed = true;
    if (!child.kill('SIGKILL')) return;
    child.ref();
    await once(child, 'exit');
  }

  /** Yields before each wait, so that several hosts start at the same time. */
  private async load(programs: Programs): Promise<void> {
    const { pipes } = this.spawned;
    await nextTurn();
    // None of the program's code has run yet, so it cannot be to blame.
    if (!this.watch.during(hostLimits.loadMs, () => pipes.receive() !== undefined && pipes.send(programs)))
      throw new HarnessError(message('host-not-started', { error: await this.spawned.stderr }));
    await nextTurn();
    const { unsupported, problem } = asLoaded(
      this.watch.during(hostLimits.loadMs, () => alive(pipes.receive())),
    );
    if (unsupported !== undefined) throw new Unsupported(unsupported.slice(0, 4000));
    if (problem === undefined) return;
    const [kind, explanation, output] = problem;
    throw loadFailure(kind, storedPhrase(explanation.slice(0, 8000)), output.slice(0, 8000));
  }

  private converse(call: Call, perform: (effect: Message) => unknown): CallEnd {
    const { pipes } = this.spawned;
    const budget = new StepBudget(pipes);
    for (let message: unknown = call; ;) {
      // Even if the host has died, its watchdog's line may be waiting.
      pipes.send(message);
      const [effects, then] = asReply(alive(pipes.receive()));
      budget.spend(effects.length);
      message = null;
      for (const effect of effects) message = perform(effect) ?? null;
      if (then !== 'ask') return then;
    }
  }

  /** Does not quote what was garbled, which the program may have written. */
  private refusal(error: Garbled): Unsupported {
    const { exceeded } = this.watch;
    if (exceeded !== null)
      return new Unsupported(message('host-over-limit', { exceeded: storedPhrase(exceeded) }));
    return new Unsupported(message(error.message === ended ? 'host-ended' : 'host-garbled'));
  }
}

const ended = 'the end of the pipe';

function alive(reply: unknown): unknown {
  if (reply === undefined) throw new Garbled(ended);
  return reply;
}
