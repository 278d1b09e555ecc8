/** Carries out the socket calls of a guest in another process (python/ordeal_guest/endpoints.py, isolated/hostedSockets.ts). */
import type { EffectHandlers, Message } from './effects.ts';
import type { Machine } from './machine.ts';
import type { BoundSocket, DatagramSocket, Stream, StreamEvents } from './sockets/sockets.ts';

/** `deliver` runs a step of the process. `onTaken` gives the answer for a port that is in use. */
export function socketEffects(
  machine: Machine,
  deliver: (event: Message) => void,
  onTaken: () => null = () => null,
): EffectHandlers {
  const streams = new Map<number, Stream>();
  const listeners = new Map<number, BoundSocket>();
  const receivers = new Map<number, DatagramSocket>();
  /** The guest numbers the streams that it opens from 1 up. */
  let lastAccepted = 0;

  const opened = (kind: string, number: number): void => {
    const { local, remote } = streams.get(number) ?? {};
    if (local && remote) deliver([kind, number, [local.host, local.port], [remote.host, remote.port]]);
  };
  const eventsOf = (number: number): StreamEvents => ({
    connected: () => opened('connected', number),
    data: (bytes) => deliver(['data', number, bytes.toString('latin1')]),
    end: () => deliver(['end', number]),
    error: (code) => deliver(['error', number, code]),
  });
  const accept = (stream: Stream): StreamEvents => {
    const number = --lastAccepted;
    streams.set(number, stream);
    opened('accepted', number);
    return eventsOf(number);
  };

  return {
    address: () => machine.sockets().address,
    lookUp: (name: string) => machine.sockets().lookUp(name),
    freePort() {
      const listener = machine.sockets().listen(0, accept);
      if (listener === 'EADDRINUSE') return onTaken();
      listener.close();
      return listener.port;
    },
    listen(port: number) {
      const listener = machine.sockets().listen(port, accept);
      if (listener === 'EADDRINUSE') return onTaken();
      listeners.set(listener.port, listener);
      return listener.port;
    },
    listenAt: (port: number, hosts: readonly string[]) => listeners.get(port)?.receiveAt(hosts),
    isHeld: (port: number) => machine.sockets().isHeld(port),
    unlisten: (port: number) => removed(listeners, port)?.close(),
    connect: (number: number, host: string, port: number, from: number) =>
      void streams.set(number, machine.sockets().connect({ host, port }, eventsOf(number), from)),
    localOf(number: number) {
      const local = streams.get(number)?.local;
      return [local?.host, local?.port];
    },
    write: (number: number, text: string) => streams.get(number)?.write(Buffer.from(text, 'latin1')),
    end: (number: number) => streams.get(number)?.end(),
    close: (number: number) => removed(streams, number)?.close(),
    reset: (number: number) => removed(streams, number)?.reset(),
    bind(port: number) {
      const socket = machine.sockets().bind(port, (bytes, from) => {
        const { port: to } = socket as DatagramSocket;
        deliver(['datagram', to, bytes.toString('latin1'), [from.host, from.port]]);
      });
      if (socket === 'EADDRINUSE') return onTaken();
      receivers.set(socket.port, socket);
      return socket.port;
    },
    bindAt: (port: number, hosts: readonly string[]) => receivers.get(port)?.receiveAt(hosts),
    isUnreachable: (host: string, port: number) => machine.sockets().isUnreachable({ host, port }),
    // It is kept, because Node still sends a datagram whose address it was looking up.
    unbind: (port: number) => receivers.get(port)?.close(),
    send: (from: number, text: string, host: string, port: number) =>
      receivers.get(from)?.send(Buffer.from(text, 'latin1'), { host, port }),
  };
}

function removed<Value>(map: Map<number, Value>, key: number): Value | undefined {
  const value = map.get(key);
  map.delete(key);
  return value;
}
