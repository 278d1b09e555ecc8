/** One host during a run: its lease, its faults and its logs. A fault is complete once its effect has been seen there. */
import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import { HarnessError, messageOf, UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { stateOf } from '../platform.ts';
import type { ReadyClock } from '../process/readyClock.ts';
import { OutputFile } from '../process/supervisor/outputFile.ts';
import { createTable, cutOnly, packetsIn, table, type Packets, type Peer } from './firewall.ts';
import { leaseSeconds, linesOf, openSession, poll, type HostAccess } from './session.ts';
import { Shell, type Reply } from './shell.ts';

export interface HostEvents {
  /** The server ended without being killed or stopped. */
  onExited(): void;
  /** The host has ended its faults, or is about to. It takes no more. */
  onLeaseLost(why: string): void;
}

const renewalMs = 1000;
/** Longer than the lease, so that a cut never ends unnoticed. */
const cutSeconds = leaseSeconds + 2;
/** How long a signal may take to have its effect. After SIGTERM, SIGKILL follows. */
const signalMs = 5000;
const sshPortDefault = 22;

export class Host {
  readonly access: HostAccess;
  /** The port of the connection that carries the shell. */
  readonly sshPort: number;
  isDown = false;
  /** Something else, such as a service manager, restarted the server while it was meant to be down. */
  wasRestartedEarly = false;
  /** The packets from each peer, as of the last change to the cuts. */
  packets: ReadonlyMap<NodeId, Packets> = new Map();
  private readonly shell: Shell;
  private readonly folder: string;
  private logShell: Shell | undefined;
  private peers: readonly Peer[] = [];
  private cuts: readonly Peer[] = [];
  private isClosed = false;

  /** Locks and examines the host, but changes nothing on it. `folder` gets its logs. Throws UsageError. */
  static async open(access: HostAccess, folder: string, healCommand: string): Promise<Host> {
    const { node } = access;
    const shell = await openSession(access, 0);
    try {
      const server = access.pid && (await shell.run('find_server'));
      const faults = (await linesOf(shell, 'remaining_faults')).join(', ');
      if (faults !== '') {
        const problem = message('faults-remain', { node, faults });
        throw new UsageError(message('run-heal', { problem, command: healCommand }));
      }
      if (server && server.code !== 0)
        throw new UsageError(message('server-not-found', { node, why: server.output }));
      const [, port = sshPortDefault] = / (\d+)$/.exec((await shell.run('ssh_connection')).output) ?? [];
      return new Host(access, shell, folder, Number(port));
    } catch (error) {
      shell.close();
      throw error;
    }
  }

  private constructor(access: HostAccess, shell: Shell, folder: string, sshPort: number) {
    this.access = access;
    this.shell = shell;
    this.folder = folder;
    this.sshPort = sshPort;
    mkdirSync(folder, { recursive: true });
  }

  /** Takes the lease, and keeps renewing it until `close`. */
  async lease(events: HostEvents): Promise<void> {
    await this.call('take_lease');
    this.renew(events).catch((error: unknown) => {
      if (!this.isClosed) events.onLeaseLost(messageOf(error));
    });
  }

  async followLog(): Promise<void> {
    const { shell, log } = this.access;
    if (log === undefined) return;
    this.logShell = await Shell.open(shell);
    new OutputFile(this.logShell.follow(log), join(this.folder, 'stdout.log'));
    if (this.isClosed) this.logShell.close();
  }

  async prepareCuts(peers: readonly Peer[], sshPorts: readonly number[]): Promise<void> {
    this.peers = peers;
    await this.call('nft', createTable(peers, [sshPortDefault, ...sshPorts]));
  }

  /** `changes` says for some peers whether their packets are dropped from now on. */
  async cut(changes: ReadonlyMap<NodeId, boolean>): Promise<void> {
    const before = this.cuts;
    this.cuts = this.peers.filter((peer) => changes.get(peer.node) ?? before.includes(peer));
    if (before.length === 0 && this.cuts.length === 0) return;
    await this.call('nft', cutOnly(this.cuts, cutSeconds));
    const packets = packetsIn(await this.call('nft', 'list', 'table', 'inet', table));
    for (const { node } of before) {
      const dropped = (packets.get(node)?.dropped ?? 0) - (this.packets.get(node)?.dropped ?? 0);
      this.note(`partition: dropped ${dropped} packets from ${node}`);
    }
    this.packets = packets;
    if (this.cuts.length > 0)
      this.note(`partition: cut off from ${this.cuts.map(({ node }) => node).join(', ')}`);
  }

  async pause(): Promise<void> {
    await this.call('pause_server');
    this.note(`pause: ${this.outputOf(await poll(this.shell, 'is_paused', signalMs))}`);
  }

  async resume(): Promise<void> {
    await this.call('resume_server');
    this.note('resume');
  }

  async takeDown(by: 'kill' | 'stop'): Promise<void> {
    this.isDown = true;
    if (by === 'stop') {
      await this.call('terminate_server');
      await poll(this.shell, 'is_gone', signalMs);
    }
    await this.call('kill_server');
    this.note(`${by}: ${this.outputOf(await poll(this.shell, 'is_gone', signalMs))}`);
  }

  async start(clock: ReadyClock): Promise<void> {
    if (!this.isDown) return;
    if (this.access.start === undefined) throw new HarnessError(message('hosts-without-start'));
    if ((await this.call('start_server')) === 'already running') this.wasRestartedEarly = true;
    this.note(`start: ${this.outputOf(await poll(this.shell, 'is_started', this.access.readyMs, clock))}`);
    this.isDown = false;
  }

  /** Ends the lease. The host then heals itself. */
  close(): void {
    this.isClosed = true;
    this.isDown = false;
    this.shell.close();
    this.logShell?.close();
  }

  /** Appends to faults.log. As with other logs, a full disk must not end the run. */
  note(line: string): void {
    orElse(
      () => appendFileSync(join(this.folder, 'faults.log'), `${new Date().toISOString()} ${line}\n`),
      undefined,
    );
  }

  private async renew(events: HostEvents): Promise<never> {
    for (;;) {
      // Ctrl-Z stops the user's command, but not this worker. Nobody is watching the run then.
      if (stateOf(process.ppid)?.state === 'T') throw new HarnessError(message('ordeal-suspended'));
      await this.call('renew_lease');
      if (this.cuts.length > 0) await this.call('nft', cutOnly(this.cuts, cutSeconds));
      if (await this.hasExited()) {
        this.isDown = true;
        events.onExited();
      }
      await sleep(renewalMs, undefined, { ref: false });
    }
  }

  private async hasExited(): Promise<boolean> {
    if (this.access.pid === undefined || this.isDown) return false;
    const { code } = await this.shell.run('is_running');
    return code !== 0 && !this.isDown;
  }

  private async call(...words: readonly string[]): Promise<string> {
    return this.outputOf(await this.shell.run(...words));
  }

  private outputOf({ code, output }: Reply): string {
    if (code === 0) return output;
    const why = output.replaceAll('\n', '; ') || message('exit-code', { code: String(code) });
    throw new HarnessError(message('host-failed', { node: this.access.node, why }));
  }
}
