/** The links that a person has cut, and the partitions that they add up to. */
import type { NodeId } from '../../base/ids.ts';
import type { JsonObject } from '../../base/json.ts';
import type { LinkMove } from './session.ts';

/** Its ends, in ascending order. */
export type Link = readonly [NodeId, NodeId];

export class Cuts {
  readonly links: readonly Link[];
  private readonly nodes: readonly NodeId[];
  private readonly cut = new Set<Link>();

  constructor(nodes: readonly NodeId[]) {
    this.nodes = nodes;
    this.links = nodes.flatMap((one, at) => nodes.slice(at + 1).map((other): Link => [one, other]));
  }

  changedBy({ kind, between: [one, other] }: LinkMove): readonly Link[] {
    const joins = (a: NodeId, b: NodeId): boolean => one.includes(a) && other.includes(b);
    return this.links
      .filter(([a, b]) => joins(a, b) || joins(b, a))
      .filter((link) => this.cut.has(link) === (kind === 'heal'));
  }

  apply(move: LinkMove): void {
    for (const link of this.changedBy(move))
      if (move.kind === 'cut') this.cut.add(link);
      else this.cut.delete(link);
  }

  /**
   * The parameters of partitions that cut exactly these links. Nodes that are cut off from the largest group make one
   * partition, however they got there, so that an explanation can say that they were.
   */
  partitions(): readonly JsonObject[] {
    const groups = this.groups().toSorted((a, b) => b.length - a.length);
    const inner = [...this.cut].filter((link) =>
      groups.some((group) => link.every((end) => group.includes(end))),
    );
    return [
      ...groups.slice(1).map((nodes) => ({ nodes })),
      ...inner.map(([a, b]) => ({ between: [[a], [b]] })),
    ];
  }

  /** The connected components. */
  private groups(): readonly (readonly NodeId[])[] {
    let groups = this.nodes.map((node) => [node]);
    for (const link of this.links.filter((one) => !this.cut.has(one))) {
      const joined = groups.filter((group) => link.some((end) => group.includes(end)));
      groups = [...groups.filter((group) => !joined.includes(group)), joined.flat().sort()];
    }
    return groups;
  }
}
