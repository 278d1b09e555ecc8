/**
 * Records what a client says to the servers of a demonstration. NAT leads every new connection through a relay, so the
 * client needs no setting. The relays end with the namespaces.
 */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import type { Conversation, Listener } from '../../contract/demonstration.ts';
import { socketInodes, tcpSockets, type TcpSocket } from '../../runtime/platform.ts';
import { processes } from './processes.ts';

/** Connections from this address are not redirected. */
const relayAddress = '127.77.0.1';
const bytesMax = 64 * 1024;
const conversationsMax = 200;

/**
 * Call it before the servers start. Linux tracks and translates connections only while some NAT rule exists. A connection
 * that is older than the first rule would be taken for a new one, and one that outlives the last would lose its relay.
 * Either would be reset. The rule itself matches nothing, since no server listens on port 0.
 */
export function trackConnections(): void {
  const table = `table inet tracking {
    chain outgoing {
      type nat hook output priority -100;
      tcp dport 0 dnat ip to ${relayAddress};
    }
  }`;
  execFileSync('nft', [table]);
}

export class Recorder {
  /** The session of the client's processes. What the nodes say to each other is only relayed. */
  session: number | undefined;
  /** When the client last received something, by `performance.now()`. */
  repliedMs = 0;
  /** Leads the client's connections to another server: those to `from`, or else all. They are recorded under the address that it dialled. */
  detour: { readonly from?: Listener; readonly to: Listener } | undefined;
  private readonly conversations: Conversation[] = [];

  async intercept(listeners: readonly Listener[]): Promise<void> {
    const rules: string[] = [];
    for (const listener of listeners) {
      const relay = createServer({ allowHalfOpen: true }, (socket) => this.relay(socket, listener));
      await once(relay.listen(0, relayAddress), 'listening');
      const { port } = relay.address() as AddressInfo;
      rules.push(`ip daddr ${listener.host} tcp dport ${listener.port} dnat ip to ${relayAddress}:${port};`);
    }
    // Before the rules that lead the harness to a manifest's nodes.
    const table = `table inet recorder {
      chain outgoing {
        type nat hook output priority -110;
        ip saddr ${relayAddress} accept;
        ${rules.join('\n')}
      }
    }`;
    execFileSync('nft', [table]);
  }

  /** Lets new connections go straight to the servers again. */
  release(): void {
    execFileSync('nft', ['delete table inet recorder']);
  }

  /** The conversations since the last call. */
  take(): readonly Conversation[] {
    return this.conversations.splice(0);
  }

  private relay(caller: Socket, { host, port }: Listener): void {
    const turns = [{ sent: '', received: '' }];
    const conversation = { host, port, sent: '', received: '', turns, halfCloses: false };
    const isRecorded = this.conversations.length < conversationsMax && this.isClient(caller);
    const { detour } = this;
    const from = detour?.from ?? { host, port };
    const isDiverted = isRecorded && detour !== undefined && from.host === host && from.port === port;
    const target = isDiverted ? detour.to : { host, port };
    const server = connect({
      host: target.host,
      port: target.port,
      localAddress: relayAddress,
      allowHalfOpen: true,
    });
    if (isRecorded) this.conversations.push(conversation);
    caller.on('end', () => (conversation.halfCloses = turns.at(-1)!.received === ''));
    const pass = (from: Socket, to: Socket, side: 'sent' | 'received'): void => {
      from.on('data', (chunk: Buffer) => {
        if (!isRecorded || conversation[side].length >= bytesMax) return;
        if (side === 'received') this.repliedMs = performance.now();
        else if (turns.at(-1)!.received !== '') turns.push({ sent: '', received: '' });
        conversation[side] += chunk.toString('latin1');
        turns.at(-1)![side] += chunk.toString('latin1');
      });
      from.on('error', () => to.destroy()).pipe(to);
    };
    pass(caller, server, 'sent');
    pass(server, caller, 'received');
  }

  /** A client still has its socket, since nothing has been relayed yet. */
  private isClient({ remotePort }: Socket): boolean {
    const own = processes().flatMap(({ pid, session }) =>
      session === this.session ? socketInodes(pid) : [],
    );
    const isCaller = ({ port, inode = '' }: TcpSocket): boolean => port === remotePort && own.includes(inode);
    return own.length > 0 && (tcpSockets() ?? []).some(isCaller);
  }
}
