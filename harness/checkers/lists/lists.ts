/**
 * Histories of append-only lists, as graph nodes in columnar form. Every element is appended once, so a read shows
 * which appends it saw and in what order.
 *
 * Operations that constrain nothing are omitted: failed operations, reads without a response, and appends without a
 * response whose element was never read.
 */
import type { Json } from '../../base/json.ts';
import { isPhrase, message, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { Numbers } from '../../history/columns/numbers.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { Budget } from '../checker.ts';
import { sessionNumbers } from '../sessionNumbers.ts';
import { budgetUsedUp } from '../conclude.ts';

/** No node, no key, or an element that was never appended. */
export const none = -1;

export interface Lists {
  readonly history: History;
  /** Nodes are numbered in invocation order. */
  readonly length: number;
  /** The row in `history.operations`. */
  readonly row: Int32Array;
  readonly key: Int32Array;
  readonly keyCount: number;
  readonly session: Int32Array;
  readonly sessionCount: number;
  /** The next node of the same session, or `none`. */
  readonly next: Int32Array;
  /** For a read: the node that appended each element, or `none` for a garbage element. Undefined for an append. */
  readonly elements: readonly (Int32Array | undefined)[];
}

/**
 * The nodes of a history, or the reason it cannot be checked: it has operations other than unique appends and list
 * reads, or the budget ran out. O(elements read).
 */
export function listsOf(history: History, budget: Budget): Lists | Phrase {
  const { length, outcome } = history.operations;
  const ids = new ElementIds(history);
  const appends = appendsOf(history, ids);
  if (isPhrase(appends)) return appends;
  const shown: (Int32Array | undefined)[] = [];
  const wasRead = new Uint8Array(length);
  const resolver = new ReadResolver(history, ids, appends);
  for (let row = 0; row < length; row++) {
    const rows = resolver.shown(row);
    if (rows === null) return message('read-not-list');
    shown.push(rows);
    if (!budget.spend(1 + (rows?.length ?? 0))) return budgetUsedUp;
    for (const append of rows ?? []) if (append !== none) wasRead[append] = 1;
  }
  const isRelevant = (row: number): boolean => {
    if (nameOf(history, row) === 'read') return shown[row] !== undefined;
    return outcome[row] === okOutcome || (outcome[row] !== failOutcome && wasRead[row] === 1);
  };
  return columnsOf(history, Int32Array.from({ length }, (_, row) => row).filter(isRelevant), shown);
}

/** Maps each (key, element) name to the row that appended it. Returns a reason if the history is unsuitable. */
function appendsOf(history: History, ids: ElementIds): Map<number, number> | Phrase {
  const { length, key, input } = history.operations;
  const appends = new Map<number, number>();
  for (let row = 0; row < length; row++) {
    const f = nameOf(history, row);
    if (f === 'read') continue;
    if (f !== 'append') return message('list-lacks-operation', { f });
    const id = ids.of(key[row] ?? 0, input[row] ?? 0);
    if (appends.has(id)) return message('appended-twice');
    appends.set(id, row);
  }
  return appends;
}

/** Assigns a number to each pair of a key and a value in the history. */
class ElementIds {
  private readonly valueCount: number;

  constructor({ events }: History) {
    this.valueCount = events.values.size;
  }

  /** Returns `none` for a value that occurs in the history only nested inside other values. */
  of(key: number, value: number): number {
    return value < this.valueCount ? (key + 1) * this.valueCount + value : none;
  }
}

/**
 * Maps the elements of each read to the rows that appended them. Identical reads share one array, so memory is linear
 * in the input.
 */
class ReadResolver {
  private readonly history: History;
  private readonly ids: ElementIds;
  private readonly appends: ReadonlyMap<number, number>;
  private readonly known = new Map<number, Int32Array>();

  constructor(history: History, ids: ElementIds, appends: ReadonlyMap<number, number>) {
    this.history = history;
    this.ids = ids;
    this.appends = appends;
  }

  /** Undefined if the row is not a successful read. Null if the response is not a list. */
  shown(row: number): Int32Array | undefined | null {
    const { outcome, key, output } = this.history.operations;
    if (nameOf(this.history, row) !== 'read' || outcome[row] !== okOutcome) return undefined;
    const id = this.ids.of(key[row] ?? 0, output[row] ?? 0);
    const known = this.known.get(id);
    if (known) return known;
    const { values } = this.history.events;
    const list = values.get(output[row] ?? 0) ?? [];
    if (!Array.isArray(list)) return null;
    const rows = Int32Array.from(list as readonly Json[], (element) => {
      return this.appends.get(this.ids.of(key[row] ?? 0, values.idOf(element))) ?? none;
    });
    this.known.set(id, rows);
    return rows;
  }
}

function columnsOf(history: History, row: Int32Array, shown: readonly (Int32Array | undefined)[]): Lists {
  const keys = new Numbers();
  const key = row.map((opRow) => keys.ordinalOf(history.operations.key[opRow] ?? 0));
  const { session, count: sessionCount } = sessionNumbers(history, row);
  const next = new Int32Array(row.length).fill(none);
  const last = new Int32Array(sessionCount).fill(none);
  const nodeOf = new Int32Array(history.operations.length).fill(none);
  for (let node = 0; node < row.length; node++) {
    const own = session[node] ?? 0;
    const before = last[own] ?? none;
    if (before !== none) next[before] = node;
    last[own] = node;
    nodeOf[row[node] ?? 0] = node;
  }
  const nodes = new Map<Int32Array, Int32Array>();
  const elements = Array.from(row, (opRow) => {
    const rows = shown[opRow];
    const known = rows && (nodes.get(rows) ?? rows.map((append) => nodeOf[append] ?? none));
    if (rows && known) nodes.set(rows, known);
    return known;
  });
  return {
    history,
    length: row.length,
    row,
    key,
    keyCount: keys.size,
    session,
    sessionCount,
    next,
    elements,
  };
}

function nameOf({ operations, events }: History, row: number): string {
  return events.fNames.get(operations.f[row] ?? 0);
}
