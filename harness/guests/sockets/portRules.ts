/** Linux's rules for the addresses at which a socket receives, and for ports that old connections still hold. */
import type { NodeId } from '../../base/ids.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Scheduler } from '../../simulator/scheduler.ts';
import { isWildcard, type Addresses } from './addresses.ts';
import type { SocketAddress } from './sockets.ts';
import type { StreamEnd } from './streamEnd.ts';

/** One incarnation of a node. */
interface Process {
  readonly node: NodeId;
  readonly streams: ReadonlySet<StreamEnd>;
}

interface TimeWait {
  readonly process: Process;
  readonly client: StreamEnd;
  readonly untilUs: number;
}

/** Linux's TCP_TIMEWAIT_LEN. */
const timeWaitUs = 60_000_000;

export class PortRules {
  /** At most one of each kind, since all nodes tend to make the same mistake. */
  private readonly found = new Map<'address' | 'reuse', Phrase>();
  /** The latest of each node and port. */
  private readonly timeWaits = new Map<string, TimeWait>();
  private readonly scheduler: Scheduler;
  private readonly addresses: Addresses;

  constructor(scheduler: Scheduler, addresses: Addresses) {
    this.scheduler = scheduler;
    this.addresses = addresses;
  }

  get caveats(): readonly Phrase[] {
    return [...this.found.values()];
  }

  /** Whether a port of `to` that is bound to `hosts` gets what `from` sends to `destination`. */
  admits(from: NodeId, to: NodeId, hosts: readonly string[], destination: SocketAddress): boolean {
    const dialled = this.addresses.within(to, destination.host);
    if (hosts.some((host) => isWildcard(host) || this.addresses.within(to, host) === dialled)) return true;
    if (from !== to) this.found.set('address', message('bound-elsewhere', { host: hosts.join(', ') }));
    return false;
  }

  /** The end that finishes first stays in TIME_WAIT. */
  onServerEnd(process: Process, port: number, client: StreamEnd): void {
    if (client.hasEnded) return;
    const untilUs = this.scheduler.nowUs + timeWaitUs;
    this.timeWaits.set(`${process.node}:${port}`, { process, client, untilUs });
  }

  /**
   * A restarted node gets its port, as after a reboot. A real run has no verdict if the port is blocked, so it must not
   * fail a simulated one.
   */
  isHeld(process: Process, port: number): boolean {
    if ([...process.streams].some(({ local, hasEnded }) => local.port === port && !hasEnded)) return true;
    const wait = this.timeWaits.get(`${process.node}:${port}`);
    if (wait === undefined || wait.client.wasReset || wait.untilUs <= this.scheduler.nowUs) return false;
    if (wait.process === process) return true;
    this.found.set('reuse', message('restart-without-reuse'));
    return false;
  }
}
