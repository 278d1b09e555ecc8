/** Carries out the socket calls of a Python process (ordeal_guest/endpoints.py) on its machine's sockets. */
import type { Machine } from '../machine.ts';
import type { BoundSocket, DatagramSocket, Stream, StreamEvents } from '../sockets/sockets.ts';
import type { EffectHandlers, Message } from './protocol.ts';

/** `deliver` runs a step of the process. */
export function socketEffects(machine: Machine, deliver: (event: Message) => void): EffectHandlers {
  const streams = new Map<number, Stream>();
  const listeners = new Map<number, BoundSocket>();
  const receivers = new Map<number, DatagramSocket>();
  /** Python numbers the streams that it opens from 1 up. */
  let lastAccepted = 0;

  const opened = (kind: string, number: number): Message => {
    const { local, remote } = streams.get(number) as Stream;
    return [kind, number, [local.host, local.port], [remote.host, remote.port]];
  };
  const eventsOf = (number: number): StreamEvents => ({
    connected: () => deliver(opened('connected', number)),
    data: (bytes) => deliver(['data', number, bytes.toString('latin1')]),
    end: () => deliver(['end', number]),
    error(code) {
      streams.delete(number);
      deliver(['error', number, code]);
    },
  });
  const accept = (stream: Stream): StreamEvents => {
    const number = --lastAccepted;
    streams.set(number, stream);
    deliver(opened('accepted', number));
    return eventsOf(number);
  };
  /** Python knows which of its ports are taken, but not which one is picked for port 0. */
  const bound = <Socket>(socket: Socket | 'EADDRINUSE'): Socket =>
    socket === 'EADDRINUSE' ? machine.unsupported('a fixed port in the ephemeral range') : socket;

  return {
    lookUp: (name: string) => machine.sockets().lookUp(name),
    freePort() {
      const listener = bound(machine.sockets().listen(0, accept));
      listener.close();
      return listener.port;
    },
    listen: (port: number) => void listeners.set(port, bound(machine.sockets().listen(port, accept))),
    unlisten: (port: number) => removed(listeners, port)?.close(),
    connect: (number: number, host: string, port: number, from: number) =>
      void streams.set(number, machine.sockets().connect({ host, port }, eventsOf(number), from)),
    write: (number: number, text: string) => streams.get(number)?.write(Buffer.from(text, 'latin1')),
    end: (number: number) => streams.get(number)?.end(),
    close: (number: number) => removed(streams, number)?.close(),
    reset: (number: number) => removed(streams, number)?.reset(),
    bind(port: number) {
      const socket: DatagramSocket = bound(
        machine.sockets().bind(port, (bytes, from) => {
          deliver(['datagram', socket.port, bytes.toString('latin1'), [from.host, from.port]]);
        }),
      );
      receivers.set(socket.port, socket);
      return socket.port;
    },
    unbind: (port: number) => removed(receivers, port)?.close(),
    send: (from: number, text: string, host: string, port: number) =>
      receivers.get(from)?.send(Buffer.from(text, 'latin1'), { host, port }),
  };
}

function removed<Value>(map: Map<number, Value>, key: number): Value | undefined {
  const value = map.get(key);
  map.delete(key);
  return value;
}
