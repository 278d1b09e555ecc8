/** The worker, as a host sees it. Effects travel in batches, so that most steps cost one round trip. */
import type { Message } from '../effects.ts';
import type { PipePair } from '../pipePair.ts';
import type { Watchdog } from '../watchdog.ts';
import type { CallEnd, Reply } from './protocol.ts';

/** A step that never ends must not pile up its effects. */
const effectsMax = 1000;

export class WorkerLine {
  private readonly pipes: PipePair;
  private readonly watchdog: Watchdog | undefined;
  private effects: Message[] = [];

  constructor(pipes: PipePair, watchdog?: Watchdog) {
    this.watchdog = watchdog;
    this.pipes = pipes;
  }

  emit(...effect: Message): void {
    if (this.effects.push(effect) >= effectsMax) this.ask('flush');
  }

  /** Emits an effect and returns its result. */
  ask(...effect: Message): unknown {
    this.effects.push(effect);
    const answer = this.reply('ask');
    return answer === undefined ? process.exit() : answer;
  }

  /** Returns the next call; undefined if the worker has ended. */
  endCall(end: CallEnd): unknown {
    return this.reply(end);
  }

  private reply(then: Reply[1]): unknown {
    const { effects } = this;
    this.effects = [];
    this.watchdog?.setWaiting(true);
    const answer = this.pipes.exchange([effects, then]);
    this.watchdog?.setWaiting(false);
    return answer;
  }
}
