/** Packs a checked history for the page's script. Long strings are shortened until the page fits its size limit. */
import { deflateSync } from 'node:zlib';
import type { Op } from '../../harness/contract/event.ts';
import type { Linearization } from '../../harness/contract/linearization.ts';
import { keyText } from '../../harness/specs/describe.ts';
import type { Json } from '../../harness/base/json.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { describeOperation } from '../data/describe.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { shortened } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { culpritIn } from '../data/violationWindow.ts';
import { firstWhere } from './model.ts';
import { outcomes, type PackedHistory, type PackedOrder, type PackedViolation } from './packed.ts';

/** In base64 this is 2.6 MB for 100,000 operations, which leaves room for the panels in a 3 MB page. */
const bytesPerOperationMax = 19.5;
const operationsMin = 100_000;
const textLengths = [240, 60, 24, 12, 6];
const violationsMax = 200;
const statesMax = 20;

interface Parts {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

/** The deflated JSON of a PackedHistory. */
export function pack(parts: Parts): Uint8Array {
  const { operations } = parts.view;
  const bytesMax = bytesPerOperationMax * Math.max(operationsMin, operations.length);
  const labels = operations.map(({ operation }) => describeOperation(operation, Infinity));
  let bytes = new Uint8Array();
  for (const lengthMax of textLengths) {
    bytes = deflateSync(JSON.stringify(packed(parts, labels, lengthMax)), { level: 4 });
    if (bytes.length <= bytesMax) break;
  }
  return bytes;
}

function packed(
  { view, anomalies, faults }: Parts,
  labels: readonly string[],
  lengthMax: number,
): PackedHistory {
  const { operations, history, bands, linearizations = [] } = view;
  const short = (text: string): string => shortened(text, lengthMax);
  const ids = new Map<string | undefined, number>([[undefined, 0]]);
  const idOf = (name: string | undefined): number => ids.get(name) ?? ids.set(name, ids.size).size - 1;
  const rows = new Int32Array((operations.at(-1)?.index ?? 0) + 1);
  for (const [row, { index }] of operations.entries()) rows[index] = row;
  const rowOf = (index: number): number => rows[index] ?? 0;
  const pairs = operations.map(({ operation }) => operation);
  // Microseconds halve the size of the timestamps, and are precise enough unless events are very dense.
  const tickNs = view.endNs > 10_000 * history.length ? 1_000 : 1;
  let latest = 0;
  const columns = {
    tickNs: view.isTimed ? tickNs : null,
    timeGaps: gapsOf(history.map(({ timeNs }) => (latest = Math.max(latest, Math.round(timeNs / tickNs))))),
    invocationGaps: gapsOf(operations.map(({ index }) => index)),
    lengths: pairs.map(({ invocation, completion = invocation }) => completion.index - invocation.index),
    processes: pairs.map(({ invocation }) => Number(invocation.process)),
    outcomes: operations.map(({ outcome }) => outcomes.indexOf(outcome)),
    labels: labels.map((label) => shortened(label, lengthMax + 8)),
    keys: pairs.map(({ invocation }) => keysOf(invocation).map(idOf)),
    nodes: pairs.map(({ invocation, completion }) => idOf(completion?.node ?? invocation.node)),
    errors: pairs.map(({ completion }) => idOf(completion?.error)),
    orders: linearizations.map((order) => ({ key: idOf(order.key), ...packedOrder(order, rowOf, short) })),
  };
  return {
    ...columns,
    names: [...ids.keys()].map((name = '') => short(name)),
    faults: bands.map(({ fault, label, index, toNs }) => {
      const { label: name = fault, color = 'gray' } = faults.get(fault) ?? {};
      const to = firstWhere(history.length - 1, (at) => at >= index && (history[at]?.timeNs ?? 0) >= toNs);
      return { name, label, color, from: index, to };
    }),
    violations: anomalies.slice(0, violationsMax).flatMap((found) => packedViolation(found, rowOf)),
  };
}

function packedOrder(
  { valid, initial, steps, blocked }: Linearization,
  rowOf: (index: number) => number,
  short: (text: string) => string,
): Omit<PackedOrder, 'key'> {
  const states = blocked === undefined || blocked.states.length > statesMax ? [] : blocked.states;
  return {
    valid,
    initial: short(initial),
    rowGaps: gapsOf(steps.map(({ op }) => rowOf(op))),
    states: steps.map(({ state }, at) => (state === (steps[at - 1]?.state ?? initial) ? 0 : short(state))),
    ...(blocked && { blocked: { row: rowOf(blocked.op), states: states.map(short) } }),
  };
}

function packedViolation(found: FoundAnomaly, rowOf: (index: number) => number): PackedViolation[] {
  const culprit = culpritIn(found);
  if (culprit === undefined) return [];
  const proof = new Set([...found.offending.slice(-24), culprit]);
  return [
    {
      number: found.number,
      explanation: shortened(found.anomaly.explanation.replaceAll('\n', ' '), 600),
      culprit: rowOf(culprit.index),
      rows: [...proof].map(({ index }) => rowOf(index)),
    },
  ];
}

/** An operation's key, or the keys that a transaction accesses. */
function keysOf({ f, key, value }: Op): readonly string[] {
  if (key !== undefined) return [key];
  if (f !== 'txn' || !Array.isArray(value)) return [];
  const micros = (value as readonly Json[]).filter((micro): micro is Json[] => Array.isArray(micro));
  return [...new Set(micros.map(([, accessed = null]) => keyText(accessed)))];
}

function gapsOf(numbers: readonly number[]): number[] {
  return numbers.map((number, at) => number - (numbers[at - 1] ?? 0));
}
