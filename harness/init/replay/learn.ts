/** Repeats a client's requests with other keys and values while its cluster still runs, and collects the replies. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Conversation, Listener } from '../../contract/demonstration.ts';
import type { Call, Calls, Entry, Replay, Sample } from '../../contract/replay.ts';
import { http2Preface } from '../protocol.ts';
import { exchange } from './exchange.ts';
import { roomFor } from './padding.ts';
import { reportsFailure } from './shapes.ts';
import {
  callsOf,
  entriesIn,
  isHttp,
  isPacked,
  isText,
  pairIn,
  replaceWord,
  withSpacedLengths,
  type Take,
} from './templates.ts';

export interface Recording {
  readonly commands: readonly string[];
  /** Two runs of those commands. */
  readonly takes: readonly (readonly Conversation[])[];
  /** The ports of each server. */
  readonly servers: readonly (readonly Listener[])[];
  /** Runs other client commands. */
  record(commands: readonly string[]): Promise<readonly Conversation[]>;
}

const guessesMax = 4;
/** Of the sampler's keys and values. */
const usualLengthMax = 14;
/** How long an acknowledged write may take to show. */
const showMs = 1000;
/** The key grows by one byte and the value by two, so the growth of a length tells what it counts. */
const substitutes: readonly Entry[] = [
  { key: 'quince', value: '52817' },
  { key: 'kumquat', value: '6390472' },
];

/** Undefined if no written value was read back. */
export async function learnReplay(recording: Recording, signal: AbortSignal): Promise<Replay | undefined> {
  const { commands, takes, servers } = recording;
  const conversations = takes.at(-1) ?? [];
  if (conversations.some(({ sent }) => sent.startsWith(http2Preface))) return undefined;
  const sampler = new Sampler();
  for (const entry of entriesIn(conversations, commands).slice(0, guessesMax)) {
    const { write, read } = pairIn({ ...entry, conversations }) ?? {};
    if (write === undefined || read === undefined || signal.aborted) continue;
    const calls = await callsFor(recording, entry, write.sent);
    if (calls === undefined) continue;
    const entrance = { host: write.conversation.host, port: write.conversation.port };
    for (const guess of [calls, withSpacedLengths(calls, entry)]) {
      const samples =
        guess && (await sampler.sample(guess, counterpartsOf(entrance, servers), read.conversation));
      if (samples !== undefined) return { ...samples, entrance };
    }
  }
  return undefined;
}

/** `sent` is the recorded write. */
async function callsFor(recording: Recording, entry: Entry, sent: string): Promise<Calls | undefined> {
  const callsIn = ([one, other]: readonly Take[]): Calls | undefined => one && other && callsOf(one, other);
  const mayHaveLengths = !isHttp(sent) && (!isText(sent) || /^\d/.test(sent));
  if (mayHaveLengths) return callsIn(await substitutedTakes(recording, entry));
  // The spaces in a text may also be mere layout.
  const padded = isPacked(sent) ? callsIn(await substitutedTakes(recording, entry)) : undefined;
  return padded ?? callsIn(recording.takes.map((take) => ({ ...entry, conversations: take })));
}

/** Only the client knows how it encodes lengths and pads fields, so it runs again with longer words. */
async function substitutedTakes(recording: Recording, { key, value }: Entry): Promise<readonly Take[]> {
  const takes: Take[] = [];
  for (const entry of substitutes) {
    const commands = recording.commands.map((command) =>
      replaceWord(replaceWord(command, key, entry.key), value, entry.value),
    );
    takes.push({ ...entry, conversations: await recording.record(commands) });
  }
  return takes;
}

/** The entrance, and the same port of each other server. The client may have reached a follower. */
export function counterpartsOf(entrance: Listener, servers: Recording['servers']): readonly Listener[] {
  const isEntrance = ({ host, port }: Listener): boolean => host === entrance.host && port === entrance.port;
  const entered = servers.find((listeners) => listeners.some(isEntrance)) ?? [];
  const others = servers.filter((listeners) => listeners !== entered && listeners.length === entered.length);
  return [entrance, ...others.map((listeners) => listeners[entered.findIndex(isEntrance)]!)];
}

class Sampler {
  private count = 0;
  private greeting = '';
  /** The fields of the current guess need short words. */
  private isNarrow = false;

  /** `reader` is where the client read. It gets the reads that a writer does not serve. */
  async sample(
    calls: Calls,
    nodes: readonly Listener[],
    reader: Listener,
  ): Promise<Omit<Replay, 'entrance'> | undefined> {
    const [written, found, missing, refused]: [Sample[], Sample[], Sample[], Sample[]] = [[], [], [], []];
    this.isNarrow = Math.min(roomFor('key', calls), roomFor('value', calls)) < usualLengthMax;
    const readsBack = async (node: Listener, entry: Entry): Promise<boolean> => {
      const write = await this.ask(node, calls.write, entry);
      const read = await this.awaitValue([node, reader], calls.read, entry);
      (read === undefined || reportsFailure(write) ? refused : written).push(write);
      if (read !== undefined) found.push(read);
      return read !== undefined;
    };
    const accepts = await Promise.all(nodes.map((node) => readsBack(node, this.newEntry())));
    const writer = nodes[accepts.indexOf(true)];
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
    const [stem, base] = this.isNarrow ? ['q', 84_130] : ['sample', 841_300];
    return {
      key: `${stem}${count}${'z'.repeat(1 + (count % 5))}`,
      value: `${base + count}${'7'.repeat(count % 3)}`,
    };
  }

  private async ask(node: Listener, call: Call, entry: Entry): Promise<Sample> {
    const { greeting, reply } = await exchange(node, call, entry);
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
