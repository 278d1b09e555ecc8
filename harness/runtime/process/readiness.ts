/**
 * When a node is ready, and what to tell a person when it never gets there. Ready means that its port accepts a
 * connection; that needs no cooperation, so it holds for every program.
 */
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { startHint, type Unready } from './startHint.ts';
import { HarnessError } from '../../contract/exit.ts';
import { describeCommand, type NodePlace, type NodeProgram } from './program.ts';
import type { Exit } from './supervisor/control.ts';

/** A process did not get as far as it had to. Whether that is our fault depends on whose program it is. */
export class NotStarted extends HarnessError {
  override name = 'NotStarted';
}

const pollMs = 4;
const attemptMs = 1_000;

/**
 * Resolves with true when the port accepts a connection, with false at the deadline, once `isOver` says so, or once it `isHopeless` to
 * wait for one.
 */
export async function acceptsWithin(
  deadlineMs: number,
  place: Pick<NodePlace, 'host' | 'port'>,
  isOver: () => boolean,
  isHopeless: () => boolean,
): Promise<boolean> {
  const end = performance.now() + deadlineMs;
  while (performance.now() < end && !isOver()) {
    if (await accepts(place)) return !isOver();
    if (isHopeless()) return false;
    await sleep(pollMs);
  }
  return false;
}

/** Whether somebody listens there now. */
export function accepts({ host, port }: Pick<NodePlace, 'host' | 'port'>): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const end = (answer: boolean): void => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(attemptMs, () => end(false));
    socket.once('connect', () => {
      const isOther = !isSelfConnected(socket);
      // An orderly end would keep the port from the node for a minute.
      if (!isOther) socket.resetAndDestroy();
      end(isOther);
    });
    socket.once('error', () => end(false));
  });
}

/**
 * Where nobody listens on a port from which connections may go out, the kernel may choose just that one for the
 * connection to it, and connect it to itself.
 */
export function isSelfConnected({ localPort, remotePort, localAddress, remoteAddress }: Socket): boolean {
  return localPort === remotePort && localAddress === remoteAddress;
}

export interface NeverReady extends Unready {
  readonly program: NodeProgram;
  readonly readyMs: number;
}

/** Why a node did not get ready, as far as that can be known, and what to look at. */
export function describeNeverReady(failure: NeverReady): string {
  const { place, program, printed } = failure;
  const lines =
    printed.text === '' ? ['    (nothing)'] : printed.text.split('\n').map((line) => `    ${line}`);
  return [
    `node ${place.node} ${describeFailure(failure)}`,
    `  command: ${describeCommand(program.command)}`,
    ...(program.workingDirectory === undefined ? [] : [`  in: ${program.workingDirectory}`]),
    `  last lines that it printed (${printed.file}):`,
    ...lines,
    `  hint: ${isPortUnspecified(failure) ? untold : startHint(failure)}`,
  ].join('\n');
}

const untold = 'nothing tells it its port: "run" needs {port}, or "env" or "stdin"';

/** Whether it opens another port because nobody has named its own. */
function isPortUnspecified({ place: { port }, program, portTrouble, listensOn }: NeverReady): boolean {
  const isElsewhere = listensOn.length > 0 && !listensOn.includes(port);
  const { command, env, stdin } = program;
  const told = JSON.stringify([command, env, stdin]);
  return (isElsewhere || portTrouble === 'another-port') && !told.includes(String(port));
}

/** What Maelstrom says first. */
const greeting = 'init (and topology, where it is told)';

function describeFailure({ place: { host, port }, exit, readyMs, listensOn }: NeverReady): string {
  // It is spoken to over its pipes.
  if (port === 0)
    return exit === null
      ? `did not answer ${greeting} within ${readyMs} ms`
      : `${describeExit(exit)} before it had answered ${greeting}`;
  if (exit !== null) return `${describeExit(exit)} before it listened on ${host}:${port}`;
  return listensOn.length === 0 || listensOn.includes(port)
    ? `did not listen on ${host}:${port} within ${readyMs} ms`
    : `listens on port ${listensOn.join(', ')}, and not on ${host}:${port}`;
}

export function describeExit({ code, signal, broken }: Pick<Exit, 'code' | 'signal' | 'broken'>): string {
  if (broken !== null) return `was ended for ${broken}`;
  return signal === null ? `exited with code ${code}` : `was ended by ${signal}`;
}

/** The line that says what was wrong: behind it interpreters print from where it came, and which version they are. */
export function errorLineIn(printed: string): string {
  const lines = printed.split('\n').filter((line) => /^[^\s}]/.test(line) && !/^Node\.js v/.test(line));
  return lines.findLast((line) => /error|exception|panic|fatal/i.test(line)) ?? lines.at(-1) ?? '';
}
