/** Directs a run as a person tells it to. Faults go through the nemesis, so the history records them as in any other run. */
import type { NodeId } from '../../base/ids.ts';
import type { JsonObject } from '../../base/json.ts';
import type { NemesisEvent } from '../../contract/event.ts';
import type { DirectedRun, Director, Next } from '../../run/director.ts';
import type { RunPlan } from '../../targets/systemUnderTest.ts';
import { SessionClients } from './clients.ts';

export class SessionDirector implements Director {
  readonly warnings: readonly string[] = [];
  readonly clients: SessionClients;
  isFinishing = false;
  private readonly run: DirectedRun;
  /** The nemesis performs one change at a time. */
  private readonly changes: ((nowNs: number) => void)[] = [];
  /** The parameters of each fault's active entries, as JSON. They also serve as the entries' names. */
  private readonly active = new Map<string, readonly string[]>();

  constructor(run: DirectedRun, plan: RunPlan) {
    this.run = run;
    this.clients = new SessionClients(run.clients, plan, run.entrances);
  }

  /** The final reads are over, and the run is testing with writes outside the history whether the cluster has recovered. */
  get isPastHistory(): boolean {
    return !this.run.clients.isRecorded;
  }

  /** Makes these the only active entries of a fault. New ones start first, so that a link which stays cut never opens. */
  setFault(fault: string, entries: readonly JsonObject[]): void {
    const { faults } = this.run;
    const before = this.active.get(fault) ?? [];
    const after = new Map(entries.map((params) => [JSON.stringify(params), params]));
    for (const [as, params] of after)
      if (!before.includes(as)) this.changes.push(() => faults.inject(fault, { ...params, as }));
    for (const name of before) if (!after.has(name)) this.changes.push(() => faults.stop(fault, false, name));
    this.active.set(fault, [...after.keys()]);
  }

  setNodeFault(fault: string, nodes: ReadonlySet<NodeId>): void {
    this.setFault(
      fault,
      [...nodes].map((node) => ({ nodes: [node] })),
    );
  }

  record(event: NemesisEvent): void {
    this.changes.push((nowNs) => this.run.clients.recordNemesis(event, nowNs));
  }

  dispatch(nowNs: number): Next {
    const { faults, clients } = this.run;
    while (!faults.isBusy && this.changes.length > 0) this.changes.shift()?.(nowNs);
    const next = clients.dispatch(nowNs);
    return this.isFinishing && this.changes.length === 0 ? 'done' : next;
  }
}
