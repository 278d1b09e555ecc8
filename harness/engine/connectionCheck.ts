/** `doctor DIR`, inside a worker: starts a program once, and shows how clients read its replies. It checks no guarantee. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../base/ids.ts';
import { fieldsOf, type Json } from '../base/json.ts';
import { attemptOutcome, type AttemptOutcome } from '../client/outcome.ts';
import { toWire } from '../client/profile.ts';
import type { Action } from '../contract/action.ts';
import { UsageError } from '../contract/exit.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { withoutStatus } from '../contract/operationError.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { clientChannel } from '../targets/submission/clientCommand.ts';
import type { Traffic } from '../targets/submission/clientReply.ts';
import type { StartContext } from '../targets/systemUnderTest.ts';
import { planTest } from './planTest.ts';

interface Step {
  readonly title: Phrase;
  readonly exchanges: readonly Traffic[];
  readonly reading: Phrase;
  /** Absent where a correct program may do either, as a follower may refuse. */
  readonly isRight?: boolean | undefined;
}

export interface ConnectionCheck {
  readonly steps: readonly Step[];
}

type Attempt = Step & { readonly node: NodeId; readonly result: Json | undefined };
type Ask = (
  title: 'write' | 'read' | 'missing' | 'overwrite',
  node: NodeId,
  action: Action,
) => Promise<Attempt>;

/** How long the nodes may take to elect a leader, or to show a write. */
const patienceMs = 1500;
const key = 'doctor';
const [first, second] = [4711, 4712];

/** What the current request has sent and received. */
const transcript = new AsyncLocalStorage<{ readonly sockets: Traffic[]; readonly commands: Traffic[] }>();

/** Throws ProgramError if the program does not start, or UsageError. */
export async function checkConnection(
  settings: RunSettings,
  context: StartContext,
): Promise<ConnectionCheck> {
  const { target, config, description, profile, model } = await planTest(settings);
  if (model.api === 'crdt' || !profile.operations.read || !profile.operations.write)
    throw new UsageError(message('doctor.no-keys'));
  const system = await target.start(config, context);
  const client = await system.connect();
  listen();
  const ask: Ask = async (title, node, action) => {
    const [request, heard] = [toWire(profile, action), { sockets: [], commands: [] }];
    const timeoutMs = config.submission?.manifest.timeoutMs ?? 1000;
    const response = await transcript.run(heard, () =>
      client.send(system.cluster.endpoint(node), request, timeoutMs),
    );
    const outcome = attemptOutcome(profile, action, response, true);
    const mapped = {
      sent: `${request.method} ${request.path} ${JSON.stringify(request.body) ?? ''}`.trim(),
      received:
        response.kind === 'answer'
          ? `${response.status} ${response.raw?.text ?? JSON.stringify(response.body)}`
          : '',
    };
    const adapted = heard.commands.length > 0 ? heard.commands : heard.sockets;
    const exchanges = profile.isTranslated === true ? structuredClone(adapted) : [mapped];
    const result = outcome.kind === 'ok' ? outcome.result : undefined;
    return {
      title: message(`doctor.${title}`, { node }),
      exchanges,
      reading: readingOf(action, outcome),
      node,
      result,
    };
  };
  try {
    const { entrances } = description.roster;
    const steps = await whileRunning(ask, entrances);
    const node = entrances.at(-1)!;
    await system.cluster.perform([{ kind: 'kill', node }]);
    const stopped = [
      ask('write', node, { kind: 'write', key, value: first }),
      ask('read', node, { kind: 'read', key }),
    ];
    for (const step of await Promise.all(stopped))
      steps.push({
        ...step,
        title: message('doctor.stopped', { what: step.title }),
        // With `routesRequests`, an adapter may rightly have asked another node.
        isRight: profile.asksGivenNode === false ? undefined : step.result === undefined,
      });
    return {
      steps: steps.map(({ title, exchanges, reading, isRight }) => ({ title, exchanges, reading, isRight })),
    };
  } finally {
    client.close();
    await system.close();
  }
}

async function whileRunning(ask: Ask, nodes: readonly NodeId[]): Promise<Step[]> {
  const isOk = ({ result }: Attempt): boolean => result !== undefined;
  const shows =
    (value: number) =>
    ({ result = null }: Attempt) =>
      [fieldsOf(result)['values'] ?? result].flat().includes(value);
  const readAt = (some: readonly NodeId[]) => () =>
    Promise.all(some.map((node) => ask('read', node, { kind: 'read', key })));
  const writes = await untilSome(isOk, async () => {
    const attempts: Promise<Attempt>[] = [];
    // One at a time, since servers with one thread may deadlock. But the timeouts of nodes that hang must not add up.
    const overdue = sleep(patienceMs, undefined, { ref: false });
    for (const node of nodes) {
      attempts.push(ask('write', node, { kind: 'write', key, value: first }));
      await Promise.race([attempts.at(-1), overdue]);
    }
    return Promise.all(attempts);
  });
  const writer = writes.find(isOk)?.node;
  const reads = await untilSome(shows(first), readAt(nodes), writer === undefined ? 0 : patienceMs);
  const isSilent = (attempt: Attempt): boolean =>
    !isOk(attempt) && attempt.exchanges.every(({ received }) => received === '');
  if ([...writes, ...reads].every(isSilent)) return [...writes, ...reads];
  const reader = reads.find(shows(first))?.node ?? writer ?? nodes[0]!;
  const missing = await ask('missing', reader, { kind: 'read', key: 'neverwritten' });
  const steps = [...writes, ...reads, { ...missing, isRight: missing.result === null }];
  if (writer === undefined) return steps;
  const overwrite = await ask('overwrite', writer, { kind: 'write', key, value: second });
  return [
    ...steps,
    { ...overwrite, isRight: isOk(overwrite) },
    ...(await untilSome(shows(second), readAt([reader]), patienceMs / 3)),
  ];
}

/** Repeats a round until one of its attempts is right. The others are wrong only if none is. */
async function untilSome(
  isRight: (attempt: Attempt) => boolean,
  round: () => Promise<readonly Attempt[]>,
  limitMs = patienceMs,
): Promise<readonly Attempt[]> {
  for (const endMs = performance.now() + limitMs; ; await sleep(100)) {
    const attempts = await round();
    if (attempts.some(isRight))
      return attempts.map((each) => ({ ...each, isRight: isRight(each) || undefined }));
    if (performance.now() > endMs) return attempts.map((each) => ({ ...each, isRight: false }));
  }
}

function readingOf({ kind }: Action, outcome: AttemptOutcome): Phrase {
  if (outcome.kind !== 'ok')
    return message(outcome.kind === 'unclear' ? 'doctor.unknown' : 'doctor.failed', {
      error: withoutStatus(outcome.error),
    });
  if (kind === 'write') return message('doctor.acknowledged');
  return outcome.result === null
    ? message('doctor.no-key')
    : message('doctor.value', { value: JSON.stringify(outcome.result) });
}

/** Copies into the transcript what an adapter's sockets carry and its commands print, so that it needs no code for that. */
function listen(): void {
  clientChannel.subscribe((ended) => {
    const { command, output } = ended as Record<'command' | 'output', string>;
    transcript
      .getStore()
      ?.commands.push({ sent: command, received: Buffer.from(output, 'latin1').toString() });
  });
  subscribe('net.client.socket', (created) => {
    const { socket } = created as { readonly socket: Socket };
    let traffic: Traffic = { sent: '', received: '' };
    const [write, writeAll, push] = [
      socket._write.bind(socket),
      socket._writev!.bind(socket),
      socket.push.bind(socket),
    ];
    const noteSent = (chunk: unknown): void => {
      const sockets = transcript.getStore()?.sockets;
      if (sockets?.includes(traffic) === false) sockets.push((traffic = { sent: '', received: '' }));
      traffic.sent += String(chunk);
    };
    // `connect` restores a socket's own `write`.
    socket._write = (chunk, ...rest) => {
      noteSent(chunk);
      write(chunk, ...rest);
    };
    socket._writev = (chunks, done) => {
      for (const { chunk } of chunks) noteSent(chunk);
      writeAll(chunks, done);
    };
    socket.push = (chunk: Buffer | null) => {
      traffic.received += chunk?.toString() ?? '';
      return push(chunk);
    };
  });
}
