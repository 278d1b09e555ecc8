/**
 * Waits for a node to become ready, and explains failures. A node is ready when its port accepts a connection, which
 * needs no cooperation from the program.
 */
import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  joined,
  message,
  phrase,
  phraseOfError,
  withCoded,
  type Phrase,
} from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import { isLinux, tcpSockets } from '../platform.ts';
import { startHint, type StartEvidence } from './startHint.ts';
import { HarnessError, ProgramError } from '../../contract/exit.ts';
import type { Ending, ProcessFailure } from '../../contract/processFailure.ts';
import { shownCommand } from '../../text/hiddenValues.ts';
import type { NodePlace, NodeProgram } from './program.ts';
import type { ReadyClock } from './readyClock.ts';
import type { Exit } from './supervisor/control.ts';

/** A process failed to build or start. The caller decides whether the harness or the user's program is at fault. */
export class NotStarted extends HarnessError {
  override name = 'NotStarted';
  /** Absent if a hook failed, and no process. */
  readonly failure: ProcessFailure | undefined;

  constructor(description: Phrase, failure?: ProcessFailure) {
    super(description);
    this.failure = failure;
  }

  asProgramError(kind: 'build' | 'start'): ProgramError {
    const { failure } = this;
    return new ProgramError(
      withCoded({ kind, explanation: phraseOfError(this), ...(failure && { failure }) }),
    );
  }
}

const pollMs = 4;
/** Reading the socket tables takes a few milliseconds. */
const tablePollMs = 50;
const attemptMs = 1_000;

/** Polls until `isListening` holds. Gives up at the deadline, or when `isOver` or `shouldGiveUp` holds. */
export async function listensWithin(
  deadlineMs: number,
  clock: ReadyClock,
  isListening: () => Promise<boolean>,
  isOver: () => boolean,
  shouldGiveUp: () => boolean,
): Promise<boolean> {
  const end = clock.nowMs + deadlineMs;
  while (clock.nowMs < end && !isOver()) {
    if (await isListening()) return !isOver();
    if (shouldGiveUp()) return false;
    await sleep(pollMs);
  }
  return false;
}

/** Whether `isOver` stays false for this long. */
export async function keepsRunning(durationMs: number, isOver: () => boolean): Promise<boolean> {
  const end = performance.now() + durationMs;
  while (performance.now() < end && !isOver()) await sleep(pollMs);
  return !isOver();
}

/**
 * Like `accepts`, but connects only if the socket tables of the node's `network` are inconclusive. `inside` is the
 * node's IPv4 address and port in that network.
 */
export async function hasListener(
  place: Pick<NodePlace, 'host' | 'port'>,
  inside: Pick<NodePlace, 'host' | 'port'>,
  network?: string,
): Promise<boolean> {
  const sockets = isLinux ? tcpSockets(network) : null;
  const listeners = sockets?.filter(({ isListening, port }) => isListening && port === inside.port);
  if (listeners?.some(({ address }) => address === inside.host || address === '0.0.0.0')) return true;
  if (listeners?.length !== 0) return accepts(place);
  await sleep(tablePollMs);
  return false;
}

/** Whether the port accepts a connection now. */
export function accepts({ host, port }: Pick<NodePlace, 'host' | 'port'>): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const end = (isAccepted: boolean): void => {
      socket.destroy();
      resolve(isAccepted);
    };
    socket.setTimeout(attemptMs, () => end(false));
    socket.once('connect', () => {
      const isRealPeer = !isSelfConnected(socket);
      // A normal close would leave the port in TIME_WAIT for a minute.
      if (!isRealPeer) socket.resetAndDestroy();
      end(isRealPeer);
    });
    socket.once('error', () => end(false));
  });
}

/** When an ephemeral port has no listener, the kernel may pick it as the source port and connect it to itself. */
export function isSelfConnected({ localPort, remotePort, localAddress, remoteAddress }: Socket): boolean {
  return localPort === remotePort && localAddress === remoteAddress;
}

export interface NeverReady extends StartEvidence {
  readonly program: NodeProgram;
  readonly readyMs: number;
}

/** The error message for a node that did not become ready, with a hint. */
export function describeNeverReady(failure: NeverReady): Phrase {
  const { place, program, printed } = failure;
  const lines =
    printed.text === ''
      ? [phrase`    ${message('no-output')}`]
      : printed.text.split('\n').map((line) => `    ${line}`);
  return joined(
    [
      message('node-failed', { node: place.node, what: describeFailure(failure) }),
      phrase`  ${message('command', { command: shownCommand(program.command) })}`,
      ...(program.workingDirectory === undefined
        ? []
        : [phrase`  ${message('in-folder', { folder: program.workingDirectory })}`]),
      phrase`  ${message('last-output', { file: printed.file })}`,
      ...lines,
      phrase`  ${message('hint', { hint: isPortUnspecified(failure) ? portUnspecifiedHint : startHint(failure) })}`,
    ],
    '\n',
  );
}

const portUnspecifiedHint = message('port-not-given');

/** Whether the program uses the wrong port because its command, environment and stdin never mention the right one. */
function isPortUnspecified({ place: { port }, program, portProblem, listensOn }: NeverReady): boolean {
  if (program.knowsPort) return false;
  const isElsewhere = listensOn.length > 0 && !listensOn.includes(port);
  const { command, env, stdin } = program;
  const inputs = JSON.stringify([command, env, stdin]);
  return (isElsewhere || portProblem === 'another-port') && !inputs.includes(String(port));
}

/** Maelstrom's start-up messages. */
const startupMessages = message('startup-messages');

function describeFailure({ place: { host, port }, program, exit, readyMs, listensOn }: NeverReady): Phrase {
  if (program.isWorker)
    return exit === null
      ? message('was-interrupted')
      : message('ended-at-once', { what: describeExit(exit) });
  // Port 0 means that the node communicates over stdin and stdout.
  if (port === 0)
    return exit === null
      ? message('no-handshake', { messages: startupMessages, ms: readyMs })
      : message('ended-before-handshake', { what: describeExit(exit), messages: startupMessages });
  if (exit !== null) return message('ended-before-listening', { what: describeExit(exit), host, port });
  return listensOn.length === 0 || listensOn.includes(port)
    ? message('not-listening', { host, port, ms: readyMs })
    : message('other-port', { listensOn: listensOn.join(', '), host, port });
}

/** `exit` is null if Ordeal gave up on the process. */
export function endingOf(exit: Exit | null): Ending {
  if (exit === null) return { kind: 'overdue' };
  if (exit.broken !== null) return { kind: 'limit' };
  if (exit.signal !== null) return { kind: 'signal', signal: exit.signal };
  return exit.code === null ? { kind: 'unknown' } : { kind: 'exit', code: exit.code };
}

export function describeExit({ code, signal, broken }: Pick<Exit, 'code' | 'signal' | 'broken'>): Phrase {
  if (broken !== null) return message('killed-for', { why: storedPhrase(broken) });
  return signal === null ? message('exited', { code: String(code) }) : message('killed-by', { signal });
}
