/**
 * A minimal failover manager. When no standby has a primary, it promotes the one with the longest log. The other servers become its
 * standbys as soon as they can reach it.
 */
import type { DatabaseNode } from '../database.ts';
import { Connection } from './connection.ts';
import { follow, isFollowPending } from './server.ts';
import { standbysOf } from './standbys.ts';

const pollMs = 200;
/** How long the standbys must be disconnected from their primary before one is promoted. */
const promoteAfterMs = 1_000;

/** Monitors the cluster until the returned function is called. */
export function operate(nodes: readonly DatabaseNode[]): () => void {
  const monitors = nodes.length > 1 ? nodes.map((node) => new Monitor(node)) : [];
  const timers = monitors.map((monitor) => setInterval(() => void monitor.poll(monitors), pollMs));
  return () => {
    timers.forEach(clearInterval);
    monitors.forEach((monitor) => monitor.close());
  };
}

/** What was last seen of a standby. */
export interface Standby {
  /** How long it has been without a primary; null if it has one. */
  readonly orphanedMs: number | null;
  /** Its log cannot grow any more. */
  readonly isDetached: boolean;
  /** Bytes of the log. */
  readonly received: number;
}

/**
 * `visible` includes `standby`. A commit is on `any` standbys, so one of any `count - any + 1` has it. Those are first detached: otherwise
 * the old primary could come back to some of them, and commit what the promoted one lacks.
 */
export function nextStep(
  standby: Standby,
  visible: readonly Standby[],
  { count, any }: ReturnType<typeof standbysOf>,
): 'wait' | 'detach' | 'promote' {
  const needed = any === 0 ? 1 : count - any + 1;
  const areOrphaned = visible.every(({ orphanedMs }) => orphanedMs !== null && orphanedMs >= promoteAfterMs);
  // Only a failover attaches a standby again, so one that has begun is finished, even if the primary is back.
  const hasBegun = visible.some(({ isDetached }) => isDetached);
  if (visible.length < needed || !(areOrphaned || hasBegun)) return 'wait';
  if (count === 1) return 'promote';
  if (!standby.isDetached) return 'detach';
  const longest = visible.reduce((best, other) => (other.received > best.received ? other : best));
  return longest === standby && visible.every(({ isDetached }) => isDetached) ? 'promote' : 'wait';
}

class Monitor {
  private readonly node: DatabaseNode;
  private connection: Connection | undefined;
  private isPolling = false;
  /** When this standby lost its primary. */
  private lostAtMs: number | null = null;
  /** Undefined unless the node is a standby that answers. */
  private standby: Standby | undefined;

  constructor(node: DatabaseNode) {
    this.node = node;
  }

  async poll(all: readonly Monitor[]): Promise<void> {
    if (this.isPolling) return;
    this.isPolling = true;
    try {
      this.connection ??= await Connection.to(this.node);
      await this.observe(this.connection);
      await this.act(this.connection, all);
    } catch {
      // The node is down or starting, so earlier observations are stale.
      this.lostAtMs = null;
      this.standby = undefined;
      this.close();
    }
    this.isPolling = false;
  }

  private async observe(connection: Connection): Promise<void> {
    const { isStandby, leader, received, isDetached } = await connection.place();
    const isCandidate = isStandby && !isFollowPending(this.node);
    this.lostAtMs = isCandidate && leader === null ? (this.lostAtMs ?? performance.now()) : null;
    const orphanedMs = this.lostAtMs === null ? null : performance.now() - this.lostAtMs;
    this.standby = isCandidate ? { orphanedMs, isDetached, received: received ?? 0 } : undefined;
  }

  private async act(connection: Connection, all: readonly Monitor[]): Promise<void> {
    if (this.standby === undefined || isFollowPending(this.node)) return;
    const visible = all.flatMap(({ node, standby }) => (standby && !isFollowPending(node) ? [standby] : []));
    const step = nextStep(this.standby, visible, standbysOf(this.node.options));
    if (step === 'detach') {
      await connection.query(`alter system set primary_conninfo = ''`);
      await connection.query('select pg_reload_conf()');
    } else if (step === 'promote') {
      // Demote before promoting. Otherwise an old primary that restarted in between would become a second primary.
      for (const other of all) if (other !== this) follow(other.node, this.node.address);
      await connection.query('select pg_promote()');
    }
  }

  close(): void {
    this.connection?.close();
    this.connection = undefined;
  }
}
