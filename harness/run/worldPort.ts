/**
 * A run's side of the border to its world (harness/contract/world.ts): reports bring the time, commands are collected until
 * a report has been dealt with, and one wake serves all timers.
 */
import type { NodeId } from '../../nodes/kernel/ids.ts';
import type { WireRequest } from '../../nodes/kernel/wire.ts';
import type { Breakpoint } from '../contract/breakpoint.ts';
import type { Op } from '../contract/event.ts';
import type { ClusterAction, Command } from '../contract/world.ts';
import { Timers } from './timers.ts';

/** Timers: a client's by the number of its thread, the others by name. */
export type TimerName = number | FaultTimer | 'phase' | 'generator' | 'recovery';
export type FaultTimer = 'nemesis' | 'perform' | 'leader' | 'members';

export class WorldPort<Name = TimerName> {
  readonly timers = new Timers<Name>();
  private latestNs = 0;
  private startNs = 0;
  private commands: Command[] = [];
  private nextId = 0;
  /** The wake that the world knows of. */
  private armedNs: number | null = null;
  private isOver = false;
  private hasBreakpoint = false;

  /** When the report was taken that is being dealt with. */
  get nowNs(): number {
    return this.latestNs;
  }

  /** A report was taken at this time. */
  advance(nowNs: number): void {
    this.latestNs = Math.max(this.latestNs, nowNs);
  }

  /** The run begins now. */
  start(): void {
    this.startNs = this.latestNs;
  }

  /** The wake has come. */
  woken(): void {
    this.armedNs = null;
  }

  /** Time since the start of the run, and back. */
  elapsedMs(atNs = this.latestNs): number {
    return (atNs - this.startNs) / 1e6;
  }

  atMs(elapsedMs: number): number {
    return this.startNs + elapsedMs * 1e6;
  }

  /** The time in so many milliseconds. */
  inMs(delayMs: number): number {
    return this.latestNs + delayMs * 1e6;
  }

  record(op: Op): void {
    this.commands.push({ kind: 'record', op });
  }

  /** Sends a request; its outcome comes back under the answered id. */
  send(node: NodeId, request: WireRequest, timeoutMs: number): number {
    const id = this.nextId++;
    this.commands.push({ kind: 'send', id, node, request, timeoutMs });
    return id;
  }

  /** Has actions performed; they are reported under the answered id. */
  perform(actions: readonly ClusterAction[]): number {
    const id = this.nextId++;
    this.commands.push({ kind: 'perform', id, actions });
    return id;
  }

  setBreakpoint(breakpoint: Breakpoint): void {
    this.hasBreakpoint = true;
    this.commands.push({ kind: 'breakpoint', breakpoint });
  }

  clearBreakpoint(): void {
    if (this.hasBreakpoint) this.commands.push({ kind: 'breakpoint', breakpoint: null });
    this.hasBreakpoint = false;
  }

  /** The run is over: nothing is waited for any more. */
  finish(): void {
    this.isOver = true;
    this.commands.push({ kind: 'finish' });
  }

  /** All commands since the last time. */
  take(): readonly Command[] {
    if (!this.isOver) this.arm();
    const { commands } = this;
    this.commands = [];
    return commands;
  }

  /** Keeps the world's wake at, or before, the earliest timer. */
  private arm(): void {
    const { earliestNs } = this.timers;
    if (earliestNs === null || (this.armedNs !== null && this.armedNs <= earliestNs)) return;
    this.armedNs = earliestNs;
    this.commands.push({ kind: 'wake', atNs: earliestNs });
  }
}
