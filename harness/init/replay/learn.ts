/** Repeats a client's requests with other keys and values while its cluster still runs, and collects the replies. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Conversation, Listener } from '../../contract/demonstration.ts';
import type { Call, Calls, Entry, Replay, Sample } from '../../contract/replay.ts';
import { exchange, type Exchange } from './exchange.ts';
import { hasShape, printsMissing, reportsFailure, shapesOf } from './shapes.ts';
import { bytesOf, callsOf, entriesIn, pairIn, wordsIn } from './templates.ts';

export interface Recording {
  readonly commands: readonly string[];
  /** Two runs of those commands. */
  readonly takes: readonly (readonly Conversation[])[];
  /** The ports of each server. */
  readonly servers: readonly (readonly Listener[])[];
  /** The output of the last run. */
  readonly printed: string;
  /** Runs a command, and leads all its connections to this server. The reply is empty unless the server responded. */
  run(command: string, server: Listener): Promise<{ readonly reply: string; readonly sent: string }>;
}

const guessesMax = 4;
/** How long an acknowledged write may take to show. */
const showMs = 1000;

/** Undefined if no written value was read back. Bytes are far quicker than a client, and work in the simulator too. */
export async function learnReplay(recording: Recording, signal: AbortSignal): Promise<Replay | undefined> {
  const conversations = recording.takes.at(-1) ?? [];
  if (conversations.length === 0) return undefined;
  const sampler = new Sampler();
  const { takes, commands, servers } = recording;
  for (const entry of entriesIn(conversations, commands).slice(0, guessesMax)) {
    const [pair, calls] = [pairIn(conversations, entry), callsOf(takes, entry)];
    if (pair === undefined || calls === undefined || signal.aborted) continue;
    const nodes = counterpartsOf(pair.write.conversation, servers);
    const replay = await sampler.sample(calls, entry, { nodes, reader: pair.read.conversation, exchange });
    if (replay === undefined) continue;
    const distinct = replay.refused.filter(({ reply }) => replay.written.every((one) => one.reply !== reply));
    if (isUsable(replay, distinct)) return replay;
    break;
  }
  return learnCommands(recording, sampler, signal);
}

/** Takes the commands for the requests, and their output for the replies. */
async function learnCommands(
  recording: Recording,
  sampler: Sampler,
  signal: AbortSignal,
): Promise<Replay | undefined> {
  const { commands, takes, servers, printed } = recording;
  const conversations = takes.at(-1)!;
  // As in `./kv put a 7; ./kv get a`.
  const steps = commands.length === 1 ? commands[0]!.split(/; | && (?=[^&]*$)/) : commands;
  const typed = steps.map((sent) => ({
    host: '',
    port: 0,
    sent: '',
    received: '',
    turns: [{ sent, received: printed }],
  }));
  let showsKey = false;
  const way: Way = {
    nodes: counterpartsOf(conversations[0]!, servers),
    reader: conversations.at(-1)!,
    async exchange(node, call, entry) {
      const ran = await recording.run(bytesOf(call.request, entry), node);
      showsKey ||= ran.sent.includes(entry.key);
      return { greeting: '', reply: ran.reply };
    },
  };
  const entries = entriesIn(typed, commands).filter(({ value }) => wordsIn(printed).includes(value));
  for (const entry of entries.slice(0, guessesMax)) {
    const calls = signal.aborted ? undefined : callsOf([typed, typed], entry);
    const replay = calls && (await sampler.sample(calls, entry, way));
    if (replay === undefined) continue;
    // A client may print the same whatever the server says.
    if (!isUsable(replay, replay.refused)) return undefined;
    const addresses = servers.flat().map(({ host, port }) => `${host}:${port}`);
    return { ...replay, missing: replay.missing.filter(printsMissing), client: { addresses, showsKey } };
  }
  return undefined;
}

/** Whether its replies tell a write that was done from one that was not. */
function isUsable({ written }: Replay, refused: readonly Sample[]): boolean {
  const shapes = shapesOf(written);
  return shapes.length > 0 && !refused.some((sample) => hasShape(shapes, sample));
}

/** The entrance, and the same port of each other server. The client may have reached a follower. */
export function counterpartsOf(entrance: Listener, servers: Recording['servers']): readonly Listener[] {
  const isEntrance = ({ host, port }: Listener): boolean => host === entrance.host && port === entrance.port;
  const entered = servers.find((listeners) => listeners.some(isEntrance)) ?? [];
  const others = servers.filter((listeners) => listeners !== entered && listeners.length === entered.length);
  return [
    { host: entrance.host, port: entrance.port },
    ...others.map((listeners) => listeners[entered.findIndex(isEntrance)]!),
  ];
}

interface Way {
  /** The first is where the client wrote. */
  readonly nodes: readonly Listener[];
  /** Where it read. This gets the reads that a writer does not serve. */
  readonly reader: Listener;
  readonly exchange: (node: Listener, call: Call, entry: Entry) => Promise<Exchange>;
}

class Sampler {
  private count = 0;
  private greeting = '';
  private hasNumberedKeys = false;
  private exchange: Way['exchange'] = exchange;

  /** `shown` has the client's own key and value. */
  async sample(calls: Calls, shown: Entry, way: Way): Promise<Replay | undefined> {
    const [written, found, missing, refused]: [Sample[], Sample[], Sample[], Sample[]] = [[], [], [], []];
    const { nodes, reader } = way;
    this.hasNumberedKeys = /^\d+$/.test(shown.key);
    this.exchange = way.exchange;
    const readsBack = async (node: Listener, entry: Entry): Promise<boolean> => {
      const write = await this.ask(node, calls.write, entry);
      const read = await this.awaitValue([node, reader], calls.read, entry);
      (read === undefined || reportsFailure(write) ? refused : written).push(write);
      if (read !== undefined) found.push(read);
      return read !== undefined;
    };
    let writer: Listener | undefined;
    // One at a time, as the user wrote: servers with one thread may deadlock if they write to each other.
    for (const node of nodes) if (await readsBack(node, this.newEntry())) writer ??= node;
    if (writer === undefined) return undefined;
    const fresh = this.newEntries();
    // The reply to an overwrite may differ, and may quote the old value.
    const overwrites = this.newEntries().map(({ value }, at) => ({ key: fresh[at]!.key, value }));
    for (const each of [...fresh, ...overwrites]) if (!(await readsBack(writer, each))) return undefined;
    const entry = overwrites[0]!;
    const sampleReads = async (node: Listener): Promise<void> => {
      const read = await this.awaitValue([node], calls.read, entry);
      // What a node that serves no reads says about a missing key is a refusal.
      if (read === undefined) return;
      found.push(read);
      const replies: Sample[] = [];
      for (const unwritten of this.newEntries()) replies.push(await this.ask(node, calls.read, unwritten));
      // It may have been deposed meanwhile.
      if ((await this.ask(node, calls.read, entry)).reply.includes(entry.value)) missing.push(...replies);
    };
    await Promise.all(nodes.map(sampleReads));
    return {
      write: this.greeted(calls.write),
      read: this.greeted(calls.read),
      entrance: nodes[0]!,
      hasNumberedKeys: this.hasNumberedKeys,
      written,
      found,
      missing,
      refused,
    };
  }

  /** Enough to tell a counter or a length in the replies from a status. */
  private newEntries(): readonly Entry[] {
    return [this.newEntry(), this.newEntry(), this.newEntry()];
  }

  /** Successive ones differ in length, so that no length in a reply looks constant. */
  private newEntry(): Entry {
    const count = ++this.count;
    return {
      key: this.hasNumberedKeys
        ? `${5200 + count}${'9'.repeat(count % 5)}`
        : `q${count}${'z'.repeat(1 + (count % 5))}`,
      value: `${84_130 + count}${'7'.repeat(count % 3)}`,
    };
  }

  private async ask(node: Listener, call: Call, entry: Entry): Promise<Sample> {
    const { greeting, reply } = await this.exchange(node, call, entry);
    this.greeting ||= greeting;
    return { ...entry, reply };
  }

  private async awaitValue(
    nodes: readonly Listener[],
    call: Call,
    entry: Entry,
  ): Promise<Sample | undefined> {
    for (const endMs = performance.now() + showMs; performance.now() < endMs; await sleep(100))
      for (const node of nodes) {
        const sample = await this.ask(node, call, entry);
        if (sample.reply.includes(entry.value)) return sample;
      }
    return undefined;
  }

  private greeted(call: Call): Call {
    return this.greeting === ''
      ? call
      : { ...call, opening: [{ sent: '', received: this.greeting }, ...call.opening] };
  }
}
