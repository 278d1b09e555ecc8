/** Turns a part of a directed test into a script for a search. Its expectations are dropped, and so is all that the conditions do not allow. */
import type { Prng } from '../../base/prng.ts';
import type { Statement } from '../../contract/statement.ts';
import {
  faultsAfter,
  type DirectedTest,
  type Group,
  type OperationStep,
  type Start,
  type Step,
} from '../directedTest.ts';
import { stepsOfTurns } from '../turns.ts';
import type { DrawnFault, SearchAction, Send } from './actions.ts';
import { delayMaxMsDefault, type Layout } from './drawFaults.ts';
import { answers, quietMs, tick, type Clients } from './drawRequests.ts';

/** An excerpt ends at the first of these, which keeps it as cheap as other scripts. */
const limits = { updates: 16, reads: 12, waitedMs: 8000 };
/** Stands for any longer wait, and for one until replicas agree. */
const waitMaxMs = quietMs[2]!;

type FaultsInForce = readonly Start[];

export class TestExcerpt {
  private readonly clients: Clients;
  private readonly statement: Statement;
  private readonly prng: Prng;
  /** The nodes in the order of the test's numbers. Only a leader keeps its number. */
  private readonly cast: readonly number[];
  /** By the test's key. */
  private readonly keys = new Map<string, string>();
  private readonly used = { updates: 0, reads: 0, waitedMs: 0 };
  /** Whether replicas have had time to agree since the last update or change of faults. */
  private isSettled = true;

  constructor(clients: Clients, statement: Statement, { nodes }: Layout, prng: Prng) {
    this.clients = clients;
    this.statement = statement;
    this.prng = prng;
    this.cast = clients.hasLeader ? [1, ...prng.shuffle(nodes.slice(1))] : prng.shuffle(nodes);
  }

  /** Starts at one of the places where the test has no fault in force, and an update is still to come. */
  of(test: Pick<DirectedTest, 'steps'>): readonly SearchAction[] {
    const steps = test.steps.flatMap((step) => this.spelledOut(step));
    const script: SearchAction[] = [];
    let faults: FaultsInForce = [];
    for (const step of steps.slice(this.prng.pick(beginningsIn(steps)))) {
      if (this.isSpent) break;
      if ('ask' in step) script.push(...this.requestsOf(step));
      else if ('wait' in step) script.push(step.wait === 'answers' ? answers : this.pause(step.wait));
      const next = after(step, faults);
      if (next === faults) continue;
      faults = next;
      this.isSettled = false;
      // Changes in a row are one, so that nothing is repaired between them.
      const last = script.at(-1);
      if (last !== undefined && 'faults' in last && !endsKill(step, last.faults)) script.pop();
      script.push({ faults: faults.flatMap((fault) => this.allowed(fault)) });
    }
    return script;
  }

  private get isSpent(): boolean {
    const { updates, reads, waitedMs } = this.used;
    return updates >= limits.updates || reads >= limits.reads || waitedMs >= limits.waitedMs;
  }

  private spelledOut(step: Step): readonly Step[] {
    const { cast, clients, statement } = this;
    if ('sweep' in step) return step.sweep;
    if (!('withoutEachNode' in step)) return [step];
    return stepsOfTurns(step, cast.length, clients.hasLeader, statement.data === 'log');
  }

  private requestsOf(step: OperationStep): readonly SearchAction[] {
    const { clients, used } = this;
    const isRead = step.ask === 'read';
    const name = step.key ?? 'x';
    // A key that the excerpt has not updated shows nothing.
    if (isRead && !this.keys.has(name)) return [];
    const key = this.keys.get(name) ?? clients.newKey();
    this.keys.set(name, key);
    const awaitsValue = isRead && step.until !== undefined && step.expect !== 'result';
    const waits = awaitsValue && !this.isSettled ? [this.pause(waitMaxMs)] : [];
    const node =
      this.cast[typeof step.at === 'number' ? step.at - 1 : this.prng.int(0, this.cast.length)] ?? 1;
    const request = isRead ? clients.read(key, node) : clients.update(key, node);
    used[isRead ? 'reads' : 'updates']++;
    this.isSettled &&= isRead;
    const sent: Send = { ...request, ...this.clientOf(step, node), ...this.retriesOf(step) };
    return [...waits, sent, ...(step.isLeftOpen ? [] : [answers, tick])];
  }

  /** Only a causal store can tell its clients apart. */
  private clientOf({ by }: OperationStep, node: number): Pick<Send, 'by'> {
    return this.statement.data === 'causal' ? { by: (by && this.cast[by - 1]) ?? node } : {};
  }

  /** An update at any node has to find an elected leader. */
  private retriesOf({ ask, at, expect, isLeftOpen }: OperationStep): Pick<Send, 'retries'> {
    const mustSucceed = expect !== 'refusal' && expect !== 'anything' && !isLeftOpen;
    return ask !== 'read' && typeof at !== 'number' && mustSucceed ? { retries: true } : {};
  }

  private pause(length: number | 'exchange' | 'timeout'): SearchAction {
    const wait = typeof length === 'number' ? Math.min(length, waitMaxMs) : waitMaxMs;
    this.used.waitedMs += wait;
    this.isSettled ||= wait === waitMaxMs;
    return { wait };
  }

  /** Skew is left to the run's plan, since it has to last. */
  private allowed({
    start,
    nodes,
    from,
    to,
    mode = 'hold',
    delayMs = 0,
    erases,
  }: Start): readonly DrawnFault[] {
    const { faults = [], delayMaxMs = delayMaxMsDefault } = this.statement;
    const links = from && to && { from: this.named(from), to: this.named(to) };
    const kind = start === 'partition' && links ? 'one-way' : start;
    if (erases || !faults.some((name) => name === kind)) return [];
    if (start === 'slow') return [{ start, ...links, delayMs: Math.min(delayMs, delayMaxMs) }];
    if (start === 'partition' && links) return [{ start, ...links, mode }];
    if (nodes === undefined) return [];
    if (start === 'partition') return [{ start, nodes: this.named(nodes), mode }];
    if (start !== 'kill' && start !== 'pause') return [];
    return this.named(nodes).map((node) => ({ start, nodes: [node] }));
  }

  private named(group: Group): readonly number[] {
    if (typeof group === 'string') return this.cast.slice(group === 'all' ? 0 : 1);
    return group.map((number) => this.cast[(number - 1) % this.cast.length]!);
  }
}

/** Whether a search can play the test's operations on a program with this kind of data. */
export function fitsSearch({ workload }: DirectedTest, { data }: Statement): boolean {
  return workload === (data === 'counter' ? 'counter' : 'register');
}

/** The same list if the step changes no fault. */
function after(step: Step, faults: FaultsInForce): FaultsInForce {
  return 'start' in step && step.start === 'clock' ? faults : faultsAfter(step, faults);
}

/** A kill has its effect even if it ends at once. */
function endsKill(step: Step, faults: readonly DrawnFault[]): boolean {
  return 'stop' in step && step.stop === 'kill' && faults.some(({ start }) => start === 'kill');
}

/** The first step, and each that follows the end of all faults. */
function beginningsIn(steps: readonly Step[]): readonly number[] {
  const lastUpdate = steps.findLastIndex((step) => 'ask' in step && step.ask !== 'read');
  const beginnings = [0];
  let faults: FaultsInForce = [];
  for (const [at, step] of steps.slice(0, Math.max(0, lastUpdate)).entries()) {
    const hadFaults = faults.length > 0;
    faults = after(step, faults);
    if (hadFaults && faults.length === 0) beginnings.push(at + 1);
  }
  return beginnings;
}
