/**
 * A minimal failover manager. It promotes a standby that has lost its primary, and turns the old primary into a
 * standby as soon as it can reach the new primary.
 */
import type { DatabaseNode } from '../database.ts';
import { Connection } from './connection.ts';
import { follow, isToldToFollow } from './server.ts';

const lookMs = 200;
/** How long a standby must be disconnected from its primary before it is promoted. */
const patienceMs = 1_000;

/** Monitors the cluster until the returned function is called. */
export function operate(nodes: readonly DatabaseNode[]): () => void {
  const watches = nodes.length > 1 ? nodes.map((node) => new Watch(node, nodes)) : [];
  const timers = watches.map((watch) => setInterval(() => void watch.look(), lookMs));
  return () => {
    timers.forEach(clearInterval);
    watches.forEach((watch) => watch.close());
  };
}

class Watch {
  private readonly node: DatabaseNode;
  private readonly others: readonly DatabaseNode[];
  private connection: Connection | undefined;
  private isLooking = false;
  /** When this standby lost its primary. */
  private lostAtMs: number | null = null;

  constructor(node: DatabaseNode, nodes: readonly DatabaseNode[]) {
    this.node = node;
    this.others = nodes.filter((other) => other !== node);
  }

  async look(): Promise<void> {
    if (this.isLooking) return;
    this.isLooking = true;
    try {
      this.connection ??= await Connection.to(this.node);
      await this.lookThrough(this.connection);
    } catch {
      // The node is down or starting, so earlier observations are stale.
      this.lostAtMs = null;
      this.close();
    }
    this.isLooking = false;
  }

  private async lookThrough(connection: Connection): Promise<void> {
    const { isStandby, leader } = await connection.place();
    if (!isStandby || leader !== null || isToldToFollow(this.node)) {
      this.lostAtMs = null;
      return;
    }
    this.lostAtMs ??= performance.now();
    if (performance.now() - this.lostAtMs < patienceMs) return;
    // Demote before promoting. Otherwise an old primary that restarted in between would become a second primary.
    for (const other of this.others) follow(other, this.node.address);
    await connection.query('select pg_promote()');
  }

  close(): void {
    this.connection?.close();
    this.connection = undefined;
  }
}
