/** Repeats a client's requests with other keys and values while its cluster still runs, and collects the replies. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Conversation, Listener, Sample, Samples, Server } from '../../contract/demonstration.ts';
import type { Entry, Protocol } from '../../contract/protocol.ts';
import { requestFrom, statusAndOutput } from '../../targets/submission/protocol/patterns.ts';
import { exchange, isHttp, silenceMs } from '../../targets/submission/protocol/socket.ts';
import { endOf, entriesIn, pairIn, requestsOf, wordsIn } from './templates.ts';

export interface Recording {
  readonly commands: readonly string[];
  /** Two runs of those commands. */
  readonly takes: readonly (readonly Conversation[])[];
  readonly servers: readonly Pick<Server, 'listeners'>[];
  /** The output of the last run. */
  readonly printed: string;
  /** Runs a command with all its connections led to this server. The reply is as from `AdapterNode.run`, or empty. */
  run(command: string, server: Listener): Promise<{ readonly reply: string; readonly sent: string }>;
}

type Send = (node: Listener, request: string, key: string) => Promise<Omit<Sample, keyof Entry>>;

const guessesMax = 4;
/** How long an acknowledged write may take to show. */
const showMs = 1000;
const replyMs = 4000;

/** Undefined if no written value was read back. Bytes are far quicker than a client, and work in the simulator too. */
export async function sampleReplies(recording: Recording, signal: AbortSignal): Promise<Samples | undefined> {
  const { takes, commands, servers } = recording;
  const conversations = takes.at(-1) ?? [];
  if (conversations.length === 0) return undefined;
  for (const entry of entriesIn(conversations, commands).slice(0, guessesMax)) {
    const [pair, found] = [pairIn(conversations, entry), requestsOf(takes, entry)];
    if (pair === undefined || found === undefined || signal.aborted) continue;
    const requests = await greeted(found, pair.read.conversation, pair.read.sent);
    const send: Send = async ({ host, port }, request) => ({
      reply: await exchange({ address: host, port }, request, requests, () => false, replyMs).catch(() => ''),
    });
    const nodes = counterpartsOf(pair.write.conversation, servers);
    const samples = await sample(requests, nodes, pair.read.conversation, send);
    if (samples !== undefined) return samples;
  }
  return sampleCommands(recording, signal);
}

/** Takes the commands for the requests, and their output for the replies. */
async function sampleCommands(recording: Recording, signal: AbortSignal): Promise<Samples | undefined> {
  const { commands, servers, printed, takes } = recording;
  const conversations = takes.at(-1)!;
  // As in `./kv put a 7; ./kv get a`.
  const steps = commands.length === 1 ? commands[0]!.split(/; | && (?=[^&]*$)/) : commands;
  const nowhere = { host: '', port: 0, sent: '', received: '' };
  const typed = steps.map((sent) => ({ ...nowhere, turns: [{ sent, received: printed }] }));
  const addresses = servers.flatMap(({ listeners }) => listeners).map(({ host, port }) => `${host}:${port}`);
  const entries = entriesIn(typed, commands).filter(({ value }) => wordsIn(printed).includes(value));
  let hidesKey = true;
  const send: Send = async (node, command, key) => {
    const ran = await recording.run(command, node);
    hidesKey &&= !ran.sent.includes(key);
    const [status, reply] = statusAndOutput(ran.reply);
    return { status, reply };
  };
  for (const entry of entries.slice(0, guessesMax)) {
    const requests = signal.aborted && entry !== entries[0] ? undefined : requestsOf([typed, typed], entry);
    const nodes = counterpartsOf(conversations[0]!, servers);
    const samples = requests && (await sample(requests, nodes, conversations.at(-1)!, send));
    if (samples) return { ...samples, requests: { ...requests, addresses, ...(hidesKey && { hidesKey }) } };
  }
  return undefined;
}

/** Adds the wait for a greeting, which a client such as `nc` takes for a part of the reply. */
async function greeted(requests: Protocol, { host, port }: Listener, read: string): Promise<Protocol> {
  if (requests.opening !== undefined || isHttp(read)) return requests;
  const socket = connect(port, host).on('error', () => undefined);
  let greeting = '';
  socket.on('data', (chunk: Buffer) => (greeting += String(chunk)));
  await sleep(silenceMs);
  // Some servers crash on a connection that ends without a request.
  socket.end(read, 'latin1').unref();
  return greeting === '' ? requests : { ...requests, opening: [{ send: '', until: endOf(greeting) }] };
}

/** The entrance, and the same port of each other server. The client may have reached a follower. */
export function counterpartsOf(entrance: Listener, servers: Recording['servers']): readonly Listener[] {
  const isEntrance = ({ host, port }: Listener): boolean => host === entrance.host && port === entrance.port;
  const all = servers.map(({ listeners }) => listeners);
  const entered = all.find((listeners) => listeners.some(isEntrance)) ?? [entrance];
  const others = all.filter((listeners) => listeners !== entered && listeners.length === entered.length);
  return [entered, ...others].map((listeners) => listeners[entered.findIndex(isEntrance)]!);
}

let count = 0;

/** Successive ones differ in length, so that no length in a reply looks constant. */
function newEntry({ numberedKeys = false }: Protocol): Entry {
  const padding = '9'.repeat(++count % 3);
  const key = numberedKeys ? `${5200 + count}${padding}` : `q${count}z${padding}`;
  return { key, value: `${84_130 + count}${padding}` };
}

/** One request at a time, since servers with one thread may deadlock. `reader` gets the reads that a writer does not serve. */
async function sample(
  requests: Protocol,
  nodes: readonly Listener[],
  reader: Listener,
  send: Send,
): Promise<Samples | undefined> {
  const kinds = { written: [], refused: [], found: [], missing: [], unserved: [] };
  const { written, refused, found, missing, unserved }: Record<keyof typeof kinds, Sample[]> = kinds;
  const ask = async (node: Listener, kind: 'write' | 'read', entry: Entry): Promise<Sample> =>
    Object.assign(await send(node, requestFrom(requests[kind]!, entry), entry.key), entry);
  const readBack = async (node: Listener, entry: Entry): Promise<boolean> => {
    const write = await ask(node, 'write', entry);
    for (const endMs = performance.now() + showMs; performance.now() < endMs; await sleep(100))
      for (const each of [node, reader]) {
        const read = await ask(each, 'read', entry);
        if (!read.reply.includes(entry.value)) continue;
        written.push(write);
        found.push(read);
        return true;
      }
    refused.push(write);
    return false;
  };
  const writers: Listener[] = [];
  for (const node of nodes) if (await readBack(node, newEntry(requests))) writers.push(node);
  if (writers.length === 0) return undefined;
  // Three of a kind tell a counter from a status. An overwrite may get another reply, and at another node may leave siblings.
  let entry = newEntry(requests);
  for (let at = 0; at < 6; at++) {
    entry = { ...newEntry(requests), ...(at % 2 === 1 && { key: entry.key }) };
    // The leader may change meanwhile.
    const order = [writers[at % writers.length]!, ...nodes];
    while (order.length > 0 && !(await readBack(order[0]!, entry))) order.shift();
    if (order.length > 0) continue;
    // The trial reports an overwrite that is refused. Any other failure may be due to a wrong guess of the key.
    if (at !== 1 || !(await readBack(writers[0]!, (entry = newEntry(requests))))) return undefined;
    break;
  }
  for (const node of nodes) {
    const replies: Sample[] = [];
    do replies.push(await ask(node, 'read', newEntry(requests)));
    while (missing.length + replies.length < 3);
    // What a node that serves no reads says about a missing key is a refusal.
    const read = await ask(node, 'read', entry);
    (read.reply.includes(entry.value) ? missing : unserved).push(...replies);
  }
  // All keys lead to one, so the guess is only a part of the key.
  if (missing.some(({ reply }) => reply.includes(entry.value))) return undefined;
  return { requests, entrance: nodes[0]!, ...kinds };
}
