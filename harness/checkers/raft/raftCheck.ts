/** Checks Raft's invariants (nodes/raft/invariants.ts) on samples with gaps. It reports only what they prove. */
import type { NodeId } from '../../base/ids.ts';
import type { InternalFailure } from '../../contract/results.ts';
import { ElectionCheck } from './electionCheck.ts';
import { NodeFacts, type RaftSample } from './facts.ts';
import { invariantNames } from './finding.ts';
import { LogCheck } from './logCheck.ts';

export interface RaftVerdict {
  /** The earliest violation. */
  readonly failure: InternalFailure | null;
  readonly invariants: readonly string[];
  /** Logs were not checked, because one ended before its commit index. */
  readonly mayBeCompacted: boolean;
}

export class RaftCheck {
  private readonly nodes = new Map<NodeId, NodeFacts>();
  private readonly elections = new ElectionCheck();
  private readonly logs = new LogCheck();
  private isStopped = false;
  /** No sample had the fields for any invariant. */
  hasNoFields = true;

  add(sample: RaftSample): void {
    const { role, term, commit } = sample.raft;
    if (commit !== undefined || (role !== undefined && term !== undefined)) this.hasNoFields = false;
    const facts = this.nodes.get(sample.node) ?? new NodeFacts();
    this.nodes.set(sample.node, facts);
    const fact = facts.add(sample);
    if (fact === undefined) return;
    this.logs.align(fact);
    if (this.isStopped) return;
    this.elections.add(fact, facts.stored);
    this.logs.add(fact, facts.stored);
  }

  /** A node may lose what it has stored, and then even a correct Raft can break any invariant. */
  stop(): void {
    this.isStopped = true;
  }

  verdict(): RaftVerdict {
    const checks = [this.elections, this.logs];
    const failures = checks
      .flatMap((check) => check.findings())
      .flatMap(({ kind, facts, explanation }) =>
        facts.slice(-1).map(({ node, timeNs }) => ({ kind, node, timeNs, explanation })),
      );
    return {
      failure: failures.sort((one, other) => one.timeNs - other.timeNs)[0] ?? null,
      invariants: invariantNames.filter((name) => checks.some(({ checked }) => checked.has(name))),
      mayBeCompacted: this.logs.endsShort,
    };
  }
}
