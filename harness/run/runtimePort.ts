/**
 * The run's side of the runtime interface (harness/contract/runtime.ts). Reports advance the clock, commands are
 * buffered until a report has been handled, and all timers share one wake-up.
 */
import type { NodeId } from '../base/ids.ts';
import { EffectCounter } from '../contract/effects.ts';
import type { ToFunction } from '../contract/functionCalls.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Breakpoint } from '../contract/breakpoint.ts';
import type { Op } from '../contract/event.ts';
import type { ClusterAction, Command } from '../contract/runtime.ts';
import type { Trap } from '../contract/trap.ts';
import { Timers } from './timers.ts';

/** Client timers are identified by thread number, and the others by name. */
export type TimerName = number | FaultTimer | 'phase' | 'generator' | 'situation' | 'recovery' | 'state';
export type FaultTimer = 'nemesis' | 'perform' | 'leader' | 'members';

export class RuntimePort<Name = TimerName> {
  readonly timers = new Timers<Name>();
  readonly ordered = new EffectCounter();
  private latestNs = 0;
  private startNs = 0;
  private commands: Command[] = [];
  private nextId = 0;
  /** The wake-up that the runtime has scheduled. */
  private armedNs: number | null = null;
  private isFinished = false;

  /** The timestamp of the report being handled. */
  get nowNs(): number {
    return this.latestNs;
  }

  /** Advances the clock to a report's timestamp. */
  advance(nowNs: number): void {
    this.latestNs = Math.max(this.latestNs, nowNs);
  }

  /** Marks the start of the run. */
  start(): void {
    this.startNs = this.latestNs;
  }

  /** Called when the wake-up fires. */
  onWake(): void {
    this.armedNs = null;
  }

  /** Converts a timestamp to time since the start of the run. `atMs` is the inverse. */
  elapsedMs(atNs = this.latestNs): number {
    return (atNs - this.startNs) / 1e6;
  }

  atMs(elapsedMs: number): number {
    return this.startNs + elapsedMs * 1e6;
  }

  /** The timestamp `delayMs` from now. */
  inMs(delayMs: number): number {
    return this.latestNs + delayMs * 1e6;
  }

  record(op: Op): void {
    this.commands.push({ kind: 'record', op });
  }

  /** Sends a request and returns the id under which its outcome is reported. */
  send(node: NodeId, request: WireRequest, timeoutMs: number, process?: number): number {
    const id = this.nextId++;
    this.commands.push({
      kind: 'send',
      id,
      node,
      request,
      timeoutMs,
      ...(process !== undefined && { process }),
    });
    return id;
  }

  /** Requests actions and returns the id under which their completion is reported. */
  perform(actions: readonly ClusterAction[]): number {
    const id = this.nextId++;
    for (const action of actions) this.ordered.add(action);
    this.commands.push({ kind: 'perform', id, actions });
    return id;
  }

  setBreakpoint(breakpoint: Breakpoint | null): void {
    this.commands.push({ kind: 'breakpoint', breakpoint });
  }

  setReadyClock(isStopped: boolean): void {
    this.commands.push({ kind: 'ready-clock', isStopped });
  }

  setTraps(traps: readonly Trap[]): void {
    this.commands.push({ kind: 'traps', traps });
  }

  tellFunction(message: ToFunction): void {
    this.commands.push({ kind: 'to-function', message });
  }

  /** Ends the run. No further wake-ups are scheduled. */
  finish(): void {
    this.isFinished = true;
    this.commands.push({ kind: 'finish' });
  }

  /** Returns and clears the buffered commands. */
  take(): readonly Command[] {
    if (!this.isFinished) this.arm();
    const { commands } = this;
    this.commands = [];
    return commands;
  }

  /** Keeps the runtime's wake-up at or before the earliest timer. */
  private arm(): void {
    const { earliestNs } = this.timers;
    if (earliestNs === null || (this.armedNs !== null && this.armedNs <= earliestNs)) return;
    this.armedNs = earliestNs;
    this.commands.push({ kind: 'wake', atNs: earliestNs });
  }
}
