/**
 * Injects the faults that a test function calls for, and records them with the events of the nemesis. Unlike a schedule, a function
 * gives orders to single nodes: it starts one that has exited by itself, decides about its disk only then, and waits for each.
 * Calls about one node take turns, and so do those about links. All others overlap, since a node may wait for a peer to start.
 */
import type { NodeId } from '../../base/ids.ts';
import type { JsonObject } from '../../base/json.ts';
import type { NemesisEvent } from '../../contract/event.ts';
import type { LinkCall, NodeCall, Start } from '../../contract/functionCalls.ts';
import type { TestEnding, TestError } from '../../contract/functionEvents.ts';
import { inEnglish, message, type Phrase } from '../../contract/messages/index.ts';
import type { ClusterAction, Report } from '../../contract/runtime.ts';
import type { ActiveFault } from '../../contract/runView.ts';
import { healthy, transition, unionOf, type ClusterState } from '../../faults/clusterState.ts';
import { FailedStarts, withFailures } from '../../faults/failedStarts.ts';
import type { FaultEffect } from '../../faults/fault.ts';
import { describeFault } from '../../faults/faultReports.ts';
import { isolating } from '../../faults/partition.ts';
import type { RuntimePort } from '../../run/runtimePort.ts';
import { waitUntil, type Waits } from '../../run/waits.ts';

type FaultName = 'kill' | 'pause' | 'partition';

export interface FaultCallsOptions {
  readonly port: Pick<RuntimePort, 'perform' | 'nowNs' | 'inMs' | 'elapsedMs'>;
  readonly nodes: readonly NodeId[];
  /** For one action, such as the start of a node. */
  readonly timeoutMs: number;
  readonly whyNotInjectable: (fault: FaultName) => Phrase | undefined;
  readonly record: (event: NemesisEvent) => void;
}

/** Why the test cannot go on. */
export type Obstacle = Omit<TestError, 'place'> | Extract<TestEnding, { outcome: 'not-restarted' }>;

type Step = Waits<Obstacle | undefined>;

interface Active extends ActiveFault {
  readonly subject: NodeId | 'links';
  readonly effect: FaultEffect;
}

export class FaultCalls {
  active: readonly Active[] = [];
  private readonly options: FaultCallsOptions;
  /** Killed, or exited by themselves. */
  private readonly down = new Set<NodeId>();
  private readonly busy = new Set<Active['subject']>();
  /** The problems of each completed command, until its call has seen them. */
  private readonly performed = new Map<number, readonly string[]>();
  private readonly failedStarts = new FailedStarts();
  private links: ClusterState = healthy;
  private entries = 0;

  constructor(options: FaultCallsOptions) {
    this.options = options;
  }

  on(report: Report): void {
    if (report.kind === 'performed') this.performed.set(report.id, report.problems);
    if (report.kind === 'not-started') this.failedStarts.add(report.node, report.failure);
    if (report.kind !== 'exited') return;
    const { node, why, failure } = report;
    const event = { f: 'node-exited', value: { node, why } };
    this.down.add(node);
    this.options.record(failure ? withFailures(event, { [node]: failure }) : event);
  }

  /** Scripts must be resumed in the order of their calls. */
  *play(call: NodeCall | LinkCall): Step {
    const subject = 'node' in call ? call.node : 'links';
    yield* waitUntil(this.options.port, () => !this.busy.has(subject));
    this.busy.add(subject);
    const obstacle = yield* this.stepOf(call);
    this.busy.delete(subject);
    return obstacle;
  }

  private stepOf(call: NodeCall | LinkCall): Step {
    switch (call.kind) {
      case 'kill':
        return this.kill(call.node);
      case 'start':
        return this.start(call.node, call);
      case 'pause':
        return this.pause(call.node);
      case 'resume':
        return this.resume(call.node);
      case 'partition':
        return this.partition(isolating(call.nodes, this.options.nodes, call.mode ?? 'silent'));
      case 'heal':
        return this.undo('partition', 'links', this.linkActions([]));
    }
  }

  private *kill(node: NodeId): Step {
    if (this.down.has(node)) return undefined;
    this.down.add(node);
    const obstacle = yield* this.inject('kill', node, aimedAt(node), [{ kind: 'kill', node }]);
    this.recordEnd('pause', node, { isKilled: true });
    return obstacle;
  }

  private *start(node: NodeId, { env, emptyDisk }: Start): Step {
    if (!this.down.has(node)) {
      if (env === undefined && !emptyDisk) return undefined;
      const detail = `${node} is running: kill it before you start it with options`;
      return { outcome: 'error', cause: 'threw', detail };
    }
    if (emptyDisk) {
      const [problem] = yield* this.perform([{ kind: 'kill', node, erases: true }]);
      if (problem !== undefined) return notInjectable(problem);
    }
    this.down.delete(node);
    const late = `start: ${message('not-ready', { node, ms: this.options.timeoutMs }).text}`;
    const problems = yield* this.perform([{ kind: 'start', node, ...(env && { env }) }], late);
    const hasFailed = problems.length > 0;
    const details = {
      ...(env && { env }),
      ...(emptyDisk && { emptyDisk }),
      ...(hasFailed && { problems, notStarted: [node] }),
    };
    if (this.isActive('kill', node)) this.recordEnd('kill', node, details);
    else this.record({ f: hasFailed ? 'node-not-ready' : 'node-ready', value: { node, ...details } });
    return hasFailed ? { outcome: 'not-restarted', node } : undefined;
  }

  private *pause(node: NodeId): Step {
    if (this.down.has(node) || this.isActive('pause', node)) return undefined;
    return yield* this.inject('pause', node, aimedAt(node), [{ kind: 'pause', node }]);
  }

  private resume(node: NodeId): Step {
    return this.undo('pause', node, [{ kind: 'resume', node }]);
  }

  private partition(cut: FaultEffect): Step {
    const earlier = this.active.map(({ effect }) => effect);
    return this.inject('partition', 'links', cut, this.linkActions([...earlier, cut]));
  }

  private linkActions(effects: readonly FaultEffect[]): readonly ClusterAction[] {
    const { actions, next } = transition(this.links, unionOf(effects), this.options.nodes);
    this.links = next;
    return actions;
  }

  private *inject(
    fault: FaultName,
    subject: Active['subject'],
    effect: FaultEffect,
    actions: readonly ClusterAction[],
  ): Step {
    const why = this.options.whyNotInjectable(fault);
    if (why !== undefined) return notInjectable(why);
    const [problem] = yield* this.perform(actions);
    if (problem !== undefined) return notInjectable(problem);
    const entry = this.entries++;
    const description = describeFault(fault, effect.resolved);
    const sinceMs = this.options.port.elapsedMs();
    this.active = [...this.active, { entry, fault, subject, effect, description, sinceMs }];
    this.record({ f: `start-${fault}`, value: { entry, ...effect.resolved, changed: actions.length > 0 } });
    return undefined;
  }

  private *undo(fault: FaultName, subject: Active['subject'], actions: readonly ClusterAction[]): Step {
    if (!this.isActive(fault, subject)) return undefined;
    const [problem] = yield* this.perform(actions);
    if (problem !== undefined) return notInjectable(problem);
    this.recordEnd(fault, subject);
    return undefined;
  }

  /** Returns the problems. `late` is the one of actions that do not complete in time. */
  private *perform(actions: readonly ClusterAction[], late?: string): Waits<readonly string[]> {
    const { port, timeoutMs } = this.options;
    const id = port.perform(actions);
    yield* waitUntil(port, () => this.performed.has(id), port.inMs(timeoutMs));
    const problems = this.performed.get(id) ?? [late ?? message('not-performed', { ms: timeoutMs }).text];
    this.performed.delete(id);
    return problems;
  }

  private isActive(fault: FaultName, subject: Active['subject']): boolean {
    return this.active.some((one) => one.fault === fault && one.subject === subject);
  }

  private recordEnd(fault: FaultName, subject: Active['subject'], details: JsonObject = {}): void {
    const ended = this.active.filter((one) => one.fault === fault && one.subject === subject);
    this.active = this.active.filter((one) => !ended.includes(one));
    for (const { entry, effect } of ended)
      this.record({ f: `stop-${fault}`, value: { entry, ...effect.resolved, ...details } });
  }

  private record(event: NemesisEvent): void {
    for (const whole of this.failedStarts.attachTo([event])) this.options.record(whole);
  }
}

function aimedAt(node: NodeId): FaultEffect {
  return { resolved: { target: 'named', nodes: [node] } };
}

function notInjectable(why: Phrase): Obstacle {
  return { outcome: 'error', cause: 'not-injectable', detail: inEnglish(why) };
}
