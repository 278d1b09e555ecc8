/** Checks the statuses that real nodes have recorded (nodes/host/statusLog.ts), with the simulator's invariants. */
import type { NodeModel, Released } from '../../../nodes/kernel/model.ts';
import type { NodeId } from '../../base/ids.ts';
import { message, withCoded, type Message } from '../../contract/messages/index.ts';
import type { InvariantCheck, InvariantFindings } from '../../contract/state.ts';
import { watchInvariants, type InvariantWatch } from '../../simulator/invariants.ts';
import { StatusReader, type NodeLine } from './statusReader.ts';

export interface RecordedStatuses {
  readonly folder: string;
  readonly model: NodeModel;
  readonly nodes: readonly NodeId[];
  readonly fronts: readonly NodeId[];
}

interface Life {
  readonly incarnation: number;
  readonly decode: ((encoded: unknown) => unknown) | undefined;
}

type Violation = NonNullable<ReturnType<InvariantWatch>>;

export class StatusCheck implements InvariantCheck {
  readonly folder: string;
  private readonly recorded: RecordedStatuses;
  private readonly reader: StatusReader;
  private readonly watch: InvariantWatch;
  private readonly lives = new Map<NodeId, Life>();
  private readonly latest = new Map<NodeId, Released<unknown>>();
  private readonly tested = new Set<string>();
  private found: (Violation & { readonly node: NodeId; readonly atNs: number }) | undefined;
  /** The check ends at a violation, where some node's record does, or where a disk was erased: invariants assume that disks last. */
  private hasEnded = false;
  /** Why it ended early without a violation. */
  private readonly warnings: Message[] = [];

  constructor(recorded: RecordedStatuses) {
    this.folder = recorded.folder;
    this.recorded = recorded;
    this.reader = new StatusReader(recorded.folder);
    this.watch = watchInvariants(recorded.model, recorded);
  }

  advance(limitMs: number): boolean {
    let deadlineMs: number | undefined;
    for (const line of this.hasEnded ? [] : this.reader.newLines()) {
      // Reading the files does not count, or a slow machine would make no progress.
      deadlineMs ??= performance.now() + limitMs;
      this.add(line);
      if (this.hasEnded || performance.now() >= deadlineMs) break;
    }
    return this.found !== undefined;
  }

  findings(startedNs: number): InvariantFindings {
    this.advance(Infinity);
    const { model } = this.recorded;
    const names = [...model.invariants, ...(model.front?.model.invariants ?? [])].map(({ name }) => name);
    const invariants = names.filter((name) => this.tested.has(name));
    if (this.found === undefined) return { failure: null, invariants, warnings: this.warnings };
    const { name: kind, node, atNs, explanation } = this.found;
    const timeNs = Math.max(0, atNs - startedNs);
    return { failure: withCoded({ kind, node, timeNs, explanation }), invariants, warnings: [] };
  }

  private add({ node, line }: NodeLine): void {
    if (line.kind === 'full') {
      this.warnings.push(message('record-incomplete'));
      this.hasEnded = true;
    } else if (line.kind === 'start') {
      const { incarnation } = line;
      const wasErased = incarnation <= (this.lives.get(node)?.incarnation ?? 0);
      if (wasErased) {
        if (this.recorded.model.invariants.length > 0) this.warnings.push(message('model-invariants-ended'));
        this.hasEnded = true;
      } else this.lives.set(node, { incarnation, decode: this.modelOf(node).statusCodec?.decoder() });
    } else {
      const violation =
        line.kind === 'assertion'
          ? { name: 'crash', explanation: message('core-threw', { node, why: line.why }) }
          : this.observe(node, line.status);
      if (violation === null) return;
      this.found = { ...violation, node, atNs: line.atNs };
      this.tested.add(violation.name);
      this.hasEnded = true;
    }
  }

  private observe(node: NodeId, encoded: unknown): Violation | null {
    const { incarnation, decode } = this.lives.get(node)!;
    const released: Released<unknown> = { node, incarnation, status: decode?.(encoded) ?? encoded };
    const previous = this.latest.get(node) ?? released;
    for (const invariant of this.modelOf(node).invariants)
      if (invariant.isTestedBy?.(released, previous) !== false) this.tested.add(invariant.name);
    this.latest.set(node, released);
    return this.watch(node, incarnation, released.status);
  }

  private modelOf(node: NodeId): NodeModel {
    const { model, fronts } = this.recorded;
    return fronts.includes(node) ? model.front!.model : model;
  }
}
