/**
 * Unpacks the embedded history into the objects that the page's script uses. Runs in the browser, but needs no DOM.
 */
import {
  outcomes,
  type PackedFault,
  type PackedHistory,
  type PackedOrder,
  type PackedViolation,
} from './packed.ts';

export interface Row {
  /** Index of the invocation. Links and explanations use it to identify the operation. */
  readonly id: number;
  /** Index of the completion, or of the last event if the operation is still open. */
  readonly end: number;
  readonly process: number;
  /** The file's name for the process, or else its number. */
  readonly client: string;
  readonly laneLabel: string;
  readonly outcome: (typeof outcomes)[number];
  readonly label: string;
  readonly keys: readonly string[];
  readonly node: string;
  readonly error: string;
  /** The linearization of the operation's key, and the operation's 0-based position in it. */
  order?: Order | undefined;
  step?: number;
  /** The first violation with this operation as its culprit, or else the first whose proof includes it. */
  violation?: Violation;
  /** All violations whose proofs include it. */
  proves?: readonly Violation[];
}

export interface Order extends Pick<PackedOrder, 'valid' | 'initial'> {
  readonly key: string;
  readonly steps: readonly { readonly row: Row; readonly state: string }[];
  readonly blocked: { readonly row: Row; readonly states: readonly string[] } | undefined;
}

export interface Violation extends Omit<PackedViolation, 'culprit' | 'rows' | 'arrows'> {
  readonly culprit: Row;
  readonly rows: readonly Row[];
  readonly arrows: readonly { readonly from: Row; readonly to: Row; readonly label: string }[];
}

export interface Model {
  readonly isTimed: boolean;
  /** The time of each event, or its index if the history has no timestamps. */
  readonly timesNs: Float64Array;
  readonly rows: readonly Row[];
  readonly faults: readonly PackedFault[];
  readonly violations: readonly Violation[];
}

export function unpack(packed: PackedHistory): Model {
  const { tickNs, names } = packed;
  const timesNs = Float64Array.from(sumsOf(packed.timeGaps), (ticks) => ticks * (tickNs ?? 1));
  const nameOf = (id = 0): string => names[id] ?? '';
  const rows = sumsOf(packed.invocationGaps).map((id, at): Row => {
    const length = packed.lengths[at] ?? 0;
    const process = packed.processes[at] ?? 0;
    const [client, laneLabel] = packed.clients[process] ?? [
      String(process),
      `${packed.processWord} ${process}`,
    ];
    return {
      id,
      end: length === 0 ? timesNs.length - 1 : id + length,
      process,
      client,
      laneLabel,
      outcome: outcomes[packed.outcomes[at] ?? 0] ?? 'open',
      label: packed.labels[at] ?? '',
      keys: packed.keys[at]?.map(nameOf) ?? [],
      node: nameOf(packed.nodes[at]),
      error: nameOf(packed.errors[at]),
    };
  });
  const rowAt = (at: number): Row => rows[at] as Row;

  const orders = new Map(packed.orders.map((order) => [order.key, orderOf(order, nameOf(order.key), rowAt)]));
  // A spec that does not partition the history by key has a single order, with no key.
  const common = orders.size === 1 ? orders.get(0) : undefined;
  for (const [at, row] of rows.entries()) row.order = common ?? orders.get(packed.keys[at]?.[0] ?? 0);

  const violations = packed.violations.map((one) => ({
    ...one,
    culprit: rowAt(one.culprit),
    rows: one.rows.map(rowAt),
    arrows: one.arrows.map(({ from, to, label }) => ({ from: rowAt(from), to: rowAt(to), label })),
  }));
  for (const violation of violations) violation.culprit.violation ??= violation;
  for (const violation of violations)
    for (const row of violation.rows) {
      row.violation ??= violation;
      row.proves = [...(row.proves ?? []), violation];
    }
  return { isTimed: tickNs !== null, timesNs, rows, faults: packed.faults, violations };
}

function orderOf(packed: PackedOrder, key: string, rowAt: (at: number) => Row): Order {
  const { valid, initial, states, blocked } = packed;
  let state = initial;
  const steps = sumsOf(packed.rowGaps).map((at, step) => {
    const [row, changed = 0] = [rowAt(at), states[step]];
    row.step = step;
    if (changed !== 0) state = changed;
    return { row, state };
  });
  return { key, valid, initial, steps, blocked: blocked && { ...blocked, row: rowAt(blocked.row) } };
}

function sumsOf(gaps: readonly number[]): number[] {
  let sum = 0;
  return gaps.map((gap) => (sum += gap));
}

/** Whether the operation is a violation's culprit, or blocks the linearization of its key. A cycle has no culprit. */
export function isBlamed(row: Row): boolean {
  if (row.violation?.isMutual) return false;
  return row.violation?.culprit === row || row.order?.blocked?.row === row;
}

/** Binary search: the first index at which a monotonic predicate is true, or `length` if there is none. */
export function firstWhere(length: number, isTrue: (at: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isTrue(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
