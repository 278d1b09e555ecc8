/** Diagnoses why a node cannot bind its port, or listens on the wrong one. */
import { message, phrase, type Phrase } from '../../contract/messages/index.ts';
import { isLinux, readProc, socketInodes, tcpSockets } from '../platform.ts';

/** Whether a node's error output reports a port in use. */
export function reportsPortInUse(stderrTail: string): boolean {
  return /EADDRINUSE|address already in use|port \d+ is in use/i.test(stderrTail);
}

/** Why a node cannot bind its port. */
export type PortProblem = 'none' | 'taken' | 'old-connections' | 'another-port';

/** Finds the cause of a reported bind error in the socket tables of the node's network. */
export function portProblem(stderrTail: string, port: number, network?: string): PortProblem {
  if (!reportsPortInUse(stderrTail)) return 'none';
  const sockets = tcpSockets(network);
  if (sockets === null) return 'taken';
  const onPort = sockets.filter((socket) => socket.port === port);
  if (onPort.some(({ isListening }) => isListening)) return 'taken';
  return onPort.length > 0 ? 'old-connections' : 'another-port';
}

/** Whether something listens on the port, although these processes certainly listen on none. Linux only. */
export function isServedByOthers(port: number, processes: readonly number[], network?: string): boolean {
  // Whoever may read a process's environment may also list its sockets.
  if (!isLinux || processes.some((id) => readProc(id, 'environ') === null)) return false;
  if (listeningPorts(processes, network).length > 0) return false;
  return (tcpSockets(network) ?? []).some((socket) => socket.isListening && socket.port === port);
}

/** The ports that these processes listen on. Linux only. */
export function listeningPorts(processes: readonly number[], network?: string): readonly number[] {
  if (!isLinux) return [];
  const own = new Set(processes.flatMap(socketInodes));
  const listening = (tcpSockets(network) ?? []).filter(
    ({ isListening, inode = '' }) => isListening && own.has(inode),
  );
  return [...new Set(listening.map(({ port }) => port))];
}

/** The polling interval. Each poll takes a few milliseconds. */
const pollMs = 250;
/** A program may open another port first, so wait at least this long for the expected port. */
const graceMinMs = 3_000;

/** Detects a program that keeps listening only on other ports, without waiting for all of `readyMs`. */
export class WrongPortDetector {
  private readonly port: number;
  private readonly graceMs: number;
  private polledAtMs = -Infinity;
  private sinceMs = Infinity;

  constructor(port: number, readyMs: number) {
    this.port = port;
    this.graceMs = Math.max(graceMinMs, readyMs / 4);
  }

  isCertain(nowMs: number, listensOn: () => readonly number[]): boolean {
    if (nowMs - this.polledAtMs >= pollMs) {
      this.polledAtMs = nowMs;
      const ports = listensOn();
      const isElsewhere = ports.length > 0 && !ports.includes(this.port);
      this.sinceMs = isElsewhere ? Math.min(this.sinceMs, nowMs) : Infinity;
    }
    return nowMs - this.sinceMs >= this.graceMs;
  }
}

/** A hint for the user; null if the port is not the problem. */
export function portHint(problem: PortProblem, port: number): Phrase | null {
  switch (problem) {
    case 'none':
      return null;
    case 'taken':
      return message('port-taken', { port });
    case 'old-connections':
      return phrase`${message('time-wait', { port })}${reuseAddressHint}`;
    case 'another-port':
      return message('additional-port', { port });
  }
}

const reuseAddressHint = phrase`
    ${message('reuse-address')}
      C       int on = 1; setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
      Python  s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
              ${message('reuse-in-socketserver')}
      Java    serverSocket.setReuseAddress(true)
    ${message('reused-by-default')}`;
