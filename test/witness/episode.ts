/** What the witnesses noted around one fault, beside what the history says of it. All times are on the history's clock. */
import { fieldsOf, type Json, type JsonObject } from '../../harness/base/json.ts';
import { nsPerMs, type Op } from '../../harness/contract/event.ts';
import type { ScheduleEntry } from '../../harness/contract/schedule.ts';

/** A line that `program/witness.mjs` printed. */
export interface Note {
  readonly node: string;
  readonly saw: string;
  readonly ms: number;
  readonly who?: string;
  readonly wallMs?: number;
  readonly way?: string;
  readonly peer?: string;
  readonly sentMs?: number;
  readonly key?: string;
  readonly value?: Json;
  readonly file?: string;
  readonly call?: string;
  readonly error?: string;
  readonly bytes?: number;
  readonly zeroed?: number;
  readonly altered?: number;
  /** The number of bytes before the first wrong one. */
  readonly intact?: number;
}

/** One way of pinging, from one node to another. */
export interface Path {
  readonly way: string;
  readonly from: string;
  readonly to: string;
}

export interface Process {
  readonly node: string;
  readonly who: string;
}

/** All that a run recorded. */
export class Testimony {
  readonly history: readonly Op[];
  readonly nodes: readonly string[];
  readonly paths: readonly Path[];
  readonly processes: readonly Process[];
  /** How far off the times of the notes may be. */
  readonly doubtMs: number;
  private readonly bySaw = new Map<string, Note[]>();

  constructor(history: readonly Op[], notes: readonly Note[], doubtMs = 0) {
    this.doubtMs = doubtMs;
    this.history = history;
    for (const { saw } of notes) if (!this.bySaw.has(saw)) this.bySaw.set(saw, []);
    for (const note of notes) this.bySaw.get(note.saw)!.push(note);
    this.nodes = distinct(notes.map(({ node }) => node)).sort();
    this.paths = distinct(
      this.notesOf('sent').map(({ way, node, peer }) => ({ way: way!, from: node, to: peer! })),
    );
    this.processes = distinct(this.notesOf('tick').map(({ node, who }) => ({ node, who: who! })));
  }

  notesOf(saw: string): readonly Note[] {
    return this.bySaw.get(saw) ?? [];
  }
}

function distinct<Item>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

export type Span = readonly [fromMs: number, toMs: number];

/** A signal takes a moment to arrive. */
const signalMs = 20;

export class Episode {
  readonly run: Testimony;
  readonly params: JsonObject;
  /** The fields of the event that started the fault. */
  readonly claimed: JsonObject;
  /** The fault is certainly in force. */
  readonly during: Span;
  /** From its recorded end until the next one is due. */
  readonly after: Span;
  /** From when it was due until the next one is. */
  readonly whole: Span;

  constructor(run: Testimony, entry: ScheduleEntry, nextMs: number) {
    const eventOf = (edge: string): Op => {
      const isOfEntry = ({ process, value }: Op): boolean =>
        process === 'nemesis' && fieldsOf(value)['entry'] === entry.id;
      const events = run.history.filter(isOfEntry);
      const found = events.find(({ f }) => f === `${edge}-${entry.fault}`);
      if (found === undefined) throw new Error(`the fault has no ${edge}: ${JSON.stringify(events)}`);
      return found;
    };
    const marginMs = signalMs + run.doubtMs;
    this.run = run;
    this.params = entry.params;
    this.claimed = fieldsOf(eventOf('start').value);
    this.during = [eventOf('start').timeNs / nsPerMs + marginMs, entry.atMs + entry.durationMs - marginMs];
    this.after = [eventOf('stop').timeNs / nsPerMs + marginMs, nextMs - marginMs];
    this.whole = [entry.atMs - marginMs, nextMs - marginMs];
  }

  /** The nodes that the history names. */
  get targets(): readonly string[] {
    return namesIn(this.claimed['nodes']);
  }

  /** The notes of this kind within the span that have these fields. */
  seen(saw: string, span: Span = [-Infinity, Infinity], fields: Partial<Note> = {}): readonly Note[] {
    const wanted = Object.entries(fields) as [keyof Note, unknown][];
    return this.run
      .notesOf(saw)
      .filter((note) => isIn(span, note.ms) && wanted.every(([name, value]) => note[name] === value));
  }

  /** Whether the history says that the fault acts on this link. Follows the manual, and uses none of the harness's code. */
  hits(sender: string, receiver: string): boolean {
    const { ring, groups, from, to, direction } = this.claimed;
    const leads = (senders?: Json, receivers?: Json): boolean =>
      namesIn(senders).includes(sender) && namesIn(receivers).includes(receiver);
    if (ring !== undefined) {
      // On a ring of five, a node keeps only its two neighbours.
      const distance = Math.abs(namesIn(ring).indexOf(sender) - namesIn(ring).indexOf(receiver));
      return distance === 2 || distance === 3;
    }
    if (to !== undefined) return leads(from, to) || (direction === 'both' && leads(to, from));
    if (!Array.isArray(groups)) return this.targets.includes(sender) || this.targets.includes(receiver);
    const [one, other] = groups as readonly Json[];
    return leads(one, other) || leads(other, one);
  }
}

export function isIn([fromMs, toMs]: Span, ms: number): boolean {
  return fromMs < ms && ms < toMs;
}

export function namesIn(list: Json | undefined): readonly string[] {
  return [list].flat().filter((name) => typeof name === 'string');
}

/** Throws, and quotes the first few, unless there are none. */
export function assertNone(found: readonly unknown[], what: string): void {
  if (found.length > 0) throw new Error(`${what} (${found.length}): ${JSON.stringify(found.slice(0, 3))}`);
}

/** Throws unless there are some, and the test holds for each. */
export function assertEach<Item>(
  items: readonly Item[],
  holds: (item: Item) => boolean,
  otherwise: string,
): void {
  if (items.length === 0) throw new Error(`there is nothing to tell whether ${otherwise}`);
  assertNone(
    items.filter((item) => !holds(item)),
    otherwise,
  );
}

/** Throws if the witnesses contradict it. */
export type Check = (episode: Episode) => void;
