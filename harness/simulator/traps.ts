/** Executes traps (../contract/trap.ts) on the messages of a simulated network. */
import type { Trap, TrappedMessage, TrapReport } from '../contract/trap.ts';
import { KindCounts } from './messageKinds.ts';
import type { Scheduler } from './scheduler.ts';

interface Held {
  readonly message: TrappedMessage;
  /** The kind of message that the receiver had last sent to the sender. */
  readonly question: string | undefined;
  readonly deliver: () => void;
}

interface Armed {
  readonly trap: Trap;
  readonly kind: string | undefined;
  first?: TrappedMessage;
  hasSprung: boolean;
  held: Held[];
}

export class Traps {
  private readonly scheduler: Scheduler;
  private readonly counts = new KindCounts();
  /** The kind that was last sent on each link. */
  private readonly lastSent = new Map<string, string>();
  private readonly armed = new Set<Armed>();
  private planned: readonly Trap[] = [];
  private report: (report: TrapReport) => void = () => undefined;

  constructor(scheduler: Scheduler) {
    this.scheduler = scheduler;
  }

  /** Ends the earlier traps. `startUs` is the scheduler's time at which the run's clock started. */
  set(traps: readonly Trap[], startUs: number, report: (report: TrapReport) => void): void {
    for (const one of this.armed) this.end(one);
    this.planned = traps;
    this.report = report;
    const at = (timeNs: number, run: () => void): void =>
      this.scheduler.after(Math.max(0, startUs + Math.round(timeNs / 1000) - this.scheduler.nowUs), run);
    for (const trap of traps)
      at(trap.fromNs, () => {
        if (this.planned !== traps) return;
        const kind = typeof trap.kind === 'string' ? trap.kind : this.counts.pick(trap.kind);
        const one: Armed = { trap, kind, hasSprung: false, held: [] };
        this.armed.add(one);
        at(trap.toNs, () => this.end(one));
      });
  }

  isArmed(entry: number): boolean {
    return [...this.armed].some(({ trap }) => trap.entry === entry);
  }

  onSend({ kind, from, to }: TrappedMessage): void {
    this.counts.add(kind);
    this.lastSent.set(`${from}>${to}`, kind);
    for (const one of this.armed)
      if (one.trap.until === 'asked-again')
        this.release(one, ({ message, question }) => message.to === from && question === kind);
  }

  /** Decides the fate of a message that is about to arrive. If it or a copy is held, `deliver` is called later. */
  onArrival(message: TrappedMessage, deliver: () => void): Trap['mode'] {
    const { kind, from, to } = message;
    let mode: Trap['mode'] = 'pass';
    for (const one of this.armed) {
      if (one.kind !== kind) continue;
      const { trap, first } = one;
      if (trap.until === 'overtaken')
        this.release(one, (held) => held.message.from === from && held.message.to === to);
      const isCaught =
        first === undefined || trap.scope === 'all' || (trap.scope === 'receiver' && first.to === to);
      if (!isCaught || mode !== 'pass') continue;
      mode = trap.mode;
      if (first === undefined) this.report({ kind: 'trap', entry: trap.entry, step: 'caught', message });
      one.first ??= message;
      if (mode === 'pass' || mode === 'drop') this.spring(one, message);
      else one.held.push({ message, question: this.lastSent.get(`${to}>${from}`), deliver });
      if (trap.until === 'struck') this.release(one, () => true);
    }
    return mode;
  }

  /** Delivers in events of their own, because a node is in the middle of a step. */
  private release(one: Armed, isDue: (held: Held) => boolean): void {
    const due = one.held.filter(isDue);
    if (due[0] === undefined) return;
    one.held = one.held.filter((held) => !isDue(held));
    const delayUs = one.trap.until === 'struck' ? 1 : 0;
    for (const { deliver } of due) this.scheduler.after(delayUs, deliver);
    this.spring(one, due[0].message);
  }

  private spring(one: Armed, message: TrappedMessage): void {
    if (!one.hasSprung) this.report({ kind: 'trap', entry: one.trap.entry, step: 'sprung', message });
    one.hasSprung = true;
    if (one.trap.scope === 'one') this.end(one);
  }

  private end(one: Armed): void {
    if (!this.armed.delete(one)) return;
    this.release(one, () => true);
    this.report({ kind: 'trap', entry: one.trap.entry, step: 'ended' });
  }
}
