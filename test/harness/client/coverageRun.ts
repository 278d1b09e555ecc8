/** Plays a workload against an atomic store while one node is first cut off, and later killed and restarted. */
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { fieldsOf, type Json } from '../../../harness/base/json.ts';
import { operationsProfile } from '../../../harness/client/profiles/operations.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Sessions } from '../../../harness/contract/claim.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { ClusterAction, Command, Report, WireOutcome } from '../../../harness/contract/runtime.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';
import { errorResponse } from '../../../harness/contract/wire.ts';
import type { Workload } from '../../../harness/generator/workload.ts';
import { Runner } from '../../../harness/run/runner.ts';
import { applied } from '../../workloads/atomicStore.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';

export interface Setup {
  readonly workload: Workload;
  readonly nodes: number;
  readonly clients: number;
  /** The node that the faults hit. */
  readonly victim: NodeId;
  /** About how many operations each phase has. */
  readonly phaseOperations: number;
  readonly sessions?: Sessions;
  readonly profile?: ApiProfile;
  /** The only node that serves. The others refuse without naming it. */
  readonly leader?: NodeId;
  /** The victim does not respond while it is cut off. By default it refuses. */
  readonly hangs?: boolean;
}

export type Phase = 'calm' | 'cut off' | 'healed' | 'down' | 'restarted';

/** The clients' events in each phase. */
export type Phases = Readonly<Record<Phase, readonly Op[]>>;

export const everyAction: ApiProfile = {
  ...operationsProfile,
  operations: {
    ...operationsProfile.operations,
    leader: { method: 'GET', path: '/leader', result: 'result' },
  },
};

/** The mean time between operations. It is long enough that a single client keeps up, although it backs off. */
const gapMs = 50;
const responseMs = 10;

export function playPhases(setup: Setup): Phases {
  const { workload, nodes, clients, victim, sessions = 'roaming', profile = everyAction } = setup;
  const phaseMs = setup.phaseOperations * gapMs;
  const fault = (id: number, name: string, atMs: number, durationMs: number): ScheduleEntry => ({
    ...{ id, fault: name, atMs, durationMs, seed: name },
    params: { nodes: [victim], ...(name === 'partition' && { mode: 'drop' }) },
  });
  const cut = nodes > 1 ? [fault(0, 'partition', phaseMs, phaseMs)] : [];
  const schedule = [...cut, fault(1, 'kill', 2.2 * phaseMs, 0.3 * phaseMs)];
  const endMs = 3.5 * phaseMs;
  const timing = { rate: 1000 / gapMs, timeLimitSeconds: (2 * endMs) / 1000, schedule };
  const claim = () => ({ guarantees: [], because: '', sessions });
  const runner = new Runner(
    described({
      config: { ...defaultConfig, ...timing, workload: workload.name, nodes, concurrency: clients },
      model: { deduplicates: false, leaderless: true, claim },
      ...{ workload, profile },
      timings: { leaderPollMs: endMs },
    }),
  );
  return new Cluster(setup).drive(runner, endMs);
}

export function nodesUpTo(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, index) => nodeId(index + 1));
}

class Cluster {
  private readonly setup: Setup;
  private readonly data = new Map<string, Json>();
  private readonly phases: Record<Phase, Op[]> = {
    calm: [],
    'cut off': [],
    healed: [],
    down: [],
    restarted: [],
  };
  private phase: Phase = 'calm';
  private nowNs = 0;
  private wakeNs = Infinity;
  /** Sorted by time, since all responses take equally long. */
  private readonly outcomes: { readonly atNs: number; readonly report: Report }[] = [];

  constructor(setup: Setup) {
    this.setup = setup;
  }

  drive(runner: Runner, endMs: number): Phases {
    const reports: Report[] = [{ kind: 'start' }];
    while (this.nowNs < endMs * 1e6)
      for (const command of runner.on(reports.shift() ?? this.nextReport(), this.nowNs)) {
        this.execute(command);
        if (command.kind === 'perform') reports.push({ kind: 'performed', id: command.id, problems: [] });
      }
    return this.phases;
  }

  private nextReport(): Report {
    const isWake = this.wakeNs < (this.outcomes[0]?.atNs ?? Infinity);
    const next = isWake ? { atNs: this.wakeNs, report: { kind: 'wake' } as const } : this.outcomes.shift()!;
    if (isWake) this.wakeNs = Infinity;
    this.nowNs = Math.max(this.nowNs, next.atNs);
    return next.report;
  }

  private execute(command: Command): void {
    if (command.kind === 'wake') this.wakeNs = command.atNs;
    if (command.kind === 'record' && command.op.process !== 'nemesis')
      this.phases[this.phase].push(command.op);
    if (command.kind === 'perform') for (const action of command.actions) this.perform(action);
    if (command.kind !== 'send') return;
    const outcome = this.respond(command);
    if (outcome === undefined) return;
    const report = { kind: 'outcome', id: command.id, outcome } as const;
    this.outcomes.push({ atNs: this.nowNs + responseMs * 1e6, report });
  }

  private perform(action: ClusterAction): void {
    if (action.kind === 'link') this.phase = action.rule.mode === 'pass' ? 'healed' : 'cut off';
    if (action.kind === 'kill') this.phase = 'down';
    if (action.kind === 'start') this.phase = 'restarted';
  }

  private respond({ node, request }: Extract<Command, { kind: 'send' }>): WireOutcome | undefined {
    const { victim, leader = node, hangs = false } = this.setup;
    const isCutOff = node === victim && this.phase === 'cut off';
    if (node === victim && this.phase === 'down') return { kind: 'refused' };
    if (isCutOff && hangs) return undefined;
    if (isCutOff || node !== leader)
      return { kind: 'answer', ...errorResponse('temporarily-unavailable', 'not now') };
    if (request.path === '/ready') return { kind: 'answer', status: 200, body: {} };
    const action = { key: '', ...fieldsOf(request.body), kind: request.path.slice(1) } as Action;
    const result = applied(action, this.data);
    if (result === 'refused') return { kind: 'answer', ...errorResponse('precondition-failed', 'no') };
    return { kind: 'answer', status: 200, body: result };
  }
}
