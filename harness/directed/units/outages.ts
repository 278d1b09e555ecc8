/**
 * The outage script of the units. Each node in turn misses updates twice, and at the end every copy is looked at.
 *
 * Nothing follows the first outage, so only a repair can close the gap. The very first one is long, and outlasts a few retries.
 * The others start just after a repair, so that their own takes a whole period of the program's timer. The second outage
 * ends with an overwrite by a fresh client, which a late repair must not undo.
 */
import { message } from '../../contract/messages/index.ts';
import type { RuleName } from '../../contract/statement.ts';
import type { Group, OperationStep, Start, Step } from '../directedTest.ts';

/** A key, and the value that every copy of it must reach. */
export interface Entry {
  readonly key: string;
  readonly value: number;
}

/** The steps that show whether the copy of a node has these entries. */
export type Look = (node: number, entries: readonly Entry[]) => readonly Step[];

export interface Outages {
  /** The nodes that are taken away, in turn. At most three. */
  readonly away: readonly number[];
  /** Where the updates go while a node is away. It may also set their `expect`, `since` and `withinMs`. */
  readonly writer: (away: number) => Pick<OperationStep, 'at'> & Partial<OperationStep>;
  readonly look: Look;
  /** The nodes that are looked at in the end. Default: all three. */
  readonly copies?: readonly number[];
  /** Default: `register`. A counter has one key, which holds the sum. */
  readonly data?: 'register' | 'counter';
  /** How a node is taken away. Default: its links are cut. */
  readonly fault?: Start;
  /** How long the very first outage lasts. Default: `longOutageMs`. */
  readonly longMs?: number;
  /** The least time between two updates of a key. Default: `tickMs`. */
  readonly overwriteGapMs?: number;
  /** The nodes that are killed and restarted between the updates of a first outage. Default: none. */
  readonly restarts?: Group;
  /** Steps before each outage and at its start, such as finding the leader. */
  readonly before?: readonly Step[];
}

/** The rules that make a program serve requests. A test of anything else relies on them. */
export const service: readonly RuleName[] = ['answered', 'served', 'recovers'];

/** What the statements add to each of their deadlines. */
export const marginMs = 2000;

const longOutageMs = 20_000;
/** Until no message is in flight that the end of an outage would let through. */
const briefOutageMs = 300;
/** Keeps two updates of a key out of the same millisecond, which a timestamp may not resolve. */
const tickMs = 5;
/** Values fall from here, so that the larger one is the older. They stay below that of the first step (index.ts). */
const firstValue = 70;

/** A step's limit for a deadline of a statement. */
export function within(seconds: number): Pick<OperationStep, 'withinMs'> {
  return { withinMs: 1000 * seconds + marginMs };
}

/** For nodes that serve reads from their own copy. The deadline counts from the last update or the end of the last fault. */
export function readsWithin(seconds: number): Look {
  const since = message('deadline-passed', { seconds });
  return (node, entries) =>
    entries.map(({ key, value }) => ({
      ask: 'read',
      key,
      at: node,
      until: value,
      expect: 'repair',
      since,
      ...within(seconds),
    }));
}

/** Gives each update a value of its own, and remembers what the copies must hold. */
class Ledger {
  private readonly isCounter: boolean;
  private readonly values = new Map<string, number>();
  private nextValue = firstValue;

  constructor(isCounter: boolean) {
    this.isCounter = isCounter;
  }

  update(name: string): Pick<OperationStep, 'ask' | 'key' | 'value'> {
    const key = this.keyOf(name);
    const value = this.nextValue;
    this.nextValue -= 1;
    this.values.set(key, this.isCounter ? (this.values.get(key) ?? 0) + value : value);
    return { ask: this.isCounter ? 'add' : 'write', key, value };
  }

  /** Of these keys, or of all. */
  entries(names?: readonly string[]): readonly Entry[] {
    const keys = names?.map((name) => this.keyOf(name));
    return [...this.values]
      .filter(([key]) => keys?.includes(key) ?? true)
      .map(([key, value]) => ({ key, value }));
  }

  private keyOf(name: string): string {
    return this.isCounter ? 'counter' : name;
  }
}

export function outageSteps(outages: Outages): readonly Step[] {
  const { away, look, copies = [1, 2, 3], data, longMs = longOutageMs } = outages;
  const ledger = new Ledger(data === 'counter');
  const turns = away.flatMap((node, turn) =>
    stepsOfTurn(outages, ledger, node, turn + 1, turn === 0 ? longMs : briefOutageMs),
  );
  return [...turns, ...copies.flatMap((node) => look(node, ledger.entries()))];
}

function stepsOfTurn(
  outages: Outages,
  ledger: Ledger,
  node: number,
  turn: number,
  firstOutageMs: number,
): readonly Step[] {
  const { writer, look, restarts, before = [], overwriteGapMs = tickMs } = outages;
  const { fault = { start: 'partition', mode: 'reset' } } = outages;
  const [known, unknown, overwritten] = [`a${turn}`, `b${turn}`, `c${turn}`];
  const update = (key: string): OperationStep => ({ ...ledger.update(key), ...writer(node) });
  const leaves: Step = { ...fault, nodes: [node], as: 'outage' };
  const returns: Step = { stop: fault.start, as: 'outage' };
  const restart: readonly Step[] =
    restarts === undefined
      ? []
      : [
          { start: 'kill', nodes: restarts, as: 'restart' },
          { stop: 'kill', as: 'restart' },
        ];
  return [
    ...before,
    update(known),
    leaves,
    ...before,
    update(unknown),
    { wait: overwriteGapMs },
    update(known),
    ...restart,
    update(unknown),
    { wait: Math.max(firstOutageMs, overwriteGapMs) },
    returns,
    ...look(node, ledger.entries([known, unknown])),

    ...before,
    leaves,
    ...before,
    update(known),
    update(overwritten),
    { wait: Math.max(briefOutageMs, overwriteGapMs) },
    returns,
    // The client of the node that was away has never used this key.
    { ...update(overwritten), by: node },
    ...look(node, ledger.entries([known, overwritten])),
  ];
}
