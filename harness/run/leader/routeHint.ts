/**
 * What a program's leader route says. It may count nodes from 0, give addresses, or be wrong. So the meaning of a name is
 * learnt from the node that accepts writes while the route gives that name.
 */
import { nodeNumber, type NodeId } from '../../base/ids.ts';

/** Accepts both `n2` and `2`. `offset` is added to the number. */
export function nodeNamed(name: string, nodes: readonly NodeId[], offset = 0): NodeId | null {
  const digits = /^n?(\d+)$/.exec(name)?.[1];
  return nodes.find((node) => nodeNumber(node) === Number(digits) + offset) ?? null;
}

export class RouteHint {
  /** The name of the highest term's leader, in the program's own words. */
  name: string | null = null;
  term: number | null = null;
  /** Whether the only writer was the named node, when they were last compared. Null if they have not been. */
  isConfirmed: boolean | null = null;
  private readonly meanings = new Map<string, NodeId>();
  /** 1 if the program counts from 0. */
  private offset = 0;
  private readonly nodes: () => readonly NodeId[];

  constructor(nodes: () => readonly NodeId[]) {
    this.nodes = nodes;
  }

  /** The node that the route seems to mean, unless writes contradict it. */
  get node(): NodeId | null {
    return this.name === null || this.isConfirmed === false ? null : this.meaningOf(this.name);
  }

  /** Returns whether the response is news. One without a term overrides earlier ones. */
  onResponse(name: string, term: number | undefined): boolean {
    if (term === undefined ? name === this.name : term <= (this.term ?? -1)) return false;
    if (name !== this.name) this.isConfirmed = null;
    if (name === '0' || name === 'n0') this.offset = 1;
    this.name = name;
    this.term = term ?? this.term;
    return true;
  }

  /** Compares the route with the only node that accepts writes. During a fault either may lag, so nothing is learnt. */
  compare(writer: NodeId, isCalm: boolean): void {
    const { name, meanings } = this;
    if (name === null) return;
    if (isCalm && meanings.size === 0 && nodeNamed(name, [writer], 1) !== null) this.offset = 1;
    if (isCalm) meanings.set(name, this.meaningOf(name) ?? writer);
    this.isConfirmed = this.meaningOf(name) === writer;
  }

  private meaningOf(name: string): NodeId | null {
    return this.meanings.get(name) ?? nodeNamed(name, this.nodes(), this.offset);
  }
}
