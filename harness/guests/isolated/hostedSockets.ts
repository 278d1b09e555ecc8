/** The sockets of one incarnation in a host: the other end of ../socketBridge.ts. */
import type { Message } from '../effects.ts';
import type {
  BoundSocket,
  DatagramSocket,
  SocketAddress,
  Sockets,
  Stream,
  StreamError,
  StreamEvents,
} from '../sockets/sockets.ts';
import type { WorkerLine } from './workerLine.ts';

type Pair = readonly [host: string, port: number];
type Accept = (stream: Stream) => StreamEvents;
type Receive = (bytes: Buffer, from: SocketAddress) => void;

interface Connection {
  events?: StreamEvents;
  /** Unknown until the worker has chosen it. */
  local?: SocketAddress;
}

export class HostedSockets implements Sockets {
  readonly address: string;
  private readonly line: WorkerLine;
  private readonly connections = new Map<number, Connection>();
  private readonly listeners = new Map<number, Accept>();
  private readonly receivers = new Map<number, Receive>();
  private lastOpened = 0;

  constructor(line: WorkerLine, address: string) {
    this.line = line;
    this.address = address;
  }

  lookUp(name: string): string | null {
    return this.line.ask('lookUp', name) as string | null;
  }

  listen(port: number, accept: Accept): BoundSocket | 'EADDRINUSE' {
    return this.take(this.listeners, 'listen', port, accept);
  }

  connect(to: SocketAddress, events: StreamEvents, localPort = 0): Stream {
    const number = ++this.lastOpened;
    this.line.emit('connect', number, to.host, to.port, localPort);
    return this.streamOf(number, { events }, to);
  }

  bind(port: number, receive: Receive): DatagramSocket | 'EADDRINUSE' {
    const bound = this.take(this.receivers, 'bind', port, receive);
    if (bound === 'EADDRINUSE') return bound;
    return {
      ...bound,
      send: (bytes, to) => this.line.emit('send', bound.port, bytes.toString('latin1'), to.host, to.port),
    };
  }

  isHeld(port: number): boolean {
    return this.line.ask('isHeld', port) === true;
  }

  isUnreachable({ host, port }: SocketAddress): boolean {
    return this.line.ask('isUnreachable', host, port) === true;
  }

  /** `key` is the number of a stream, or the port of a datagram. */
  deliver([kind, key, first, second]: Message): void {
    const number = key as number;
    const bytes = (): Buffer => Buffer.from(first as string, 'latin1');
    if (kind === 'datagram') return this.receivers.get(number)?.(bytes(), addressOf(second));
    if (kind === 'accepted') return this.accept(number, addressOf(first), addressOf(second));
    const connection = this.connections.get(number) ?? {};
    const { events } = connection;
    if (kind === 'connected') {
      connection.local = addressOf(first);
      events?.connected?.();
    } else if (kind === 'data') events?.data(bytes());
    else if (kind === 'end') events?.end();
    else events?.error(first as StreamError);
  }

  private accept(number: number, local: SocketAddress, remote: SocketAddress): void {
    const connection: Connection = { local };
    const events = this.listeners.get(local.port)?.(this.streamOf(number, connection, remote));
    if (events !== undefined) connection.events = events;
  }

  private streamOf(number: number, connection: Connection, remote: SocketAddress): Stream {
    const { line, connections } = this;
    connections.set(number, connection);
    const finish = (how: 'close' | 'reset'): void => {
      if (connections.delete(number)) line.emit(how, number);
    };
    return {
      get local() {
        return (connection.local ??= addressOf(line.ask('localOf', number)));
      },
      remote,
      write: (bytes) => line.emit('write', number, bytes.toString('latin1')),
      end: () => line.emit('end', number),
      close: () => finish('close'),
      reset: () => finish('reset'),
    };
  }

  private take<Handler>(
    table: Map<number, Handler>,
    effect: 'listen' | 'bind',
    given: number,
    handler: Handler,
  ): BoundSocket | 'EADDRINUSE' {
    const port = this.line.ask(effect, given) as number | null;
    if (port === null) return 'EADDRINUSE';
    table.set(port, handler);
    const close = (): void => {
      if (table.get(port) === handler && table.delete(port)) this.line.emit(`un${effect}`, port);
    };
    return { port, close, receiveAt: (hosts) => this.line.emit(`${effect}At`, port, hosts) };
  }
}

function addressOf(pair: unknown): SocketAddress {
  const [host, port] = pair as Pair;
  return { host, port };
}
