/**
 * A minimal failover manager. It promotes a standby that has lost its primary, and turns the old primary into a
 * standby as soon as it can reach the new primary.
 */
import type { DatabaseNode } from '../database.ts';
import { Connection } from './connection.ts';
import { follow, isFollowPending } from './server.ts';

const pollMs = 200;
/** How long a standby must be disconnected from its primary before it is promoted. */
const promoteAfterMs = 1_000;

/** Monitors the cluster until the returned function is called. */
export function operate(nodes: readonly DatabaseNode[]): () => void {
  const monitors = nodes.length > 1 ? nodes.map((node) => new Monitor(node, nodes)) : [];
  const timers = monitors.map((monitor) => setInterval(() => void monitor.poll(), pollMs));
  return () => {
    timers.forEach(clearInterval);
    monitors.forEach((monitor) => monitor.close());
  };
}

class Monitor {
  private readonly node: DatabaseNode;
  private readonly others: readonly DatabaseNode[];
  private connection: Connection | undefined;
  private isPolling = false;
  /** When this standby lost its primary. */
  private lostAtMs: number | null = null;

  constructor(node: DatabaseNode, nodes: readonly DatabaseNode[]) {
    this.node = node;
    this.others = nodes.filter((other) => other !== node);
  }

  async poll(): Promise<void> {
    if (this.isPolling) return;
    this.isPolling = true;
    try {
      this.connection ??= await Connection.to(this.node);
      await this.promoteIfOrphaned(this.connection);
    } catch {
      // The node is down or starting, so earlier observations are stale.
      this.lostAtMs = null;
      this.close();
    }
    this.isPolling = false;
  }

  private async promoteIfOrphaned(connection: Connection): Promise<void> {
    const { isStandby, leader } = await connection.place();
    if (!isStandby || leader !== null || isFollowPending(this.node)) {
      this.lostAtMs = null;
      return;
    }
    this.lostAtMs ??= performance.now();
    if (performance.now() - this.lostAtMs < promoteAfterMs) return;
    // Demote before promoting. Otherwise an old primary that restarted in between would become a second primary.
    for (const other of this.others) follow(other, this.node.address);
    await connection.query('select pg_promote()');
  }

  close(): void {
    this.connection?.close();
    this.connection = undefined;
  }
}
