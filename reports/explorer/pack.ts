/** Packs a checked history for the page's script. Long strings are shortened until the page fits its size limit. */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Op, Operation } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Linearization } from '../../harness/contract/linearization.ts';
import { keyText } from '../../harness/specs/describe.ts';
import type { Json } from '../../harness/base/json.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { dependencyLabel } from '../data/arrows.ts';
import { describeOperation } from '../data/describe.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { errorText, shownOutcomeOf } from '../data/outcomes.ts';
import { stateText } from '../data/stateText.ts';
import { laneLabel, processWord, shortened } from '../data/text.ts';
import type { HistoryView, TimedOperation } from '../data/view.ts';
import { culpritIn, isMutual, tagOf } from '../data/violationWindow.ts';
import { batchesOf, deflatedJson, type Streamed } from './deflatedJson.ts';
import { firstWhere } from './model.ts';
import { outcomes, type PackedHistory, type PackedOrder, type PackedViolation } from './packed.ts';

/** In base64 this is 2.6 MB for 100,000 operations, which leaves room for the panels in a 3 MB page. */
const bytesPerOperationMax = 19.5;
const operationsMin = 100_000;
const textLengths = [240, 60, 24, 12];
/** The last resort, whatever size it gives. */
const textLengthMin = 6;
const violationsMax = 200;
const proofMax = 24;
/** A longer proof lists every write of a repeated value, and the minimal sub-history is clearer. */
const shortProofMax = 4;
const statesMax = 20;

interface Parts {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

/** The deflated JSON of a PackedHistory. */
export function pack(parts: Parts): Uint8Array {
  const { operations, language = 'en' } = parts.view;
  const bytesMax = bytesPerOperationMax * Math.max(operationsMin, operations.length);
  const labels = labelsOf(operations, language);
  for (const lengthMax of textLengths) {
    const bytes = deflatedJson(packed(parts, labels(), lengthMax), bytesMax);
    if (bytes) return bytes;
  }
  return deflatedJson(packed(parts, labels(), textLengthMin), Infinity) ?? new Uint8Array();
}

/** The full labels, for any number of passes. They are slow to compute and large, so they are kept compressed. */
function labelsOf(operations: readonly TimedOperation[], language: Language): () => Iterable<string> {
  const labels = mapped(operations, ({ operation }) => describeOperation(operation, Infinity, language));
  const kept = Array.from(batchesOf(labels), (batch) => deflateRawSync(JSON.stringify(batch), { level: 1 }));
  return function* () {
    for (const batch of kept) yield* JSON.parse(inflateRawSync(batch).toString()) as string[];
  };
}

/** The columns are computed as they are consumed, which must be in order: `names` collects those of the others. */
function packed(
  { view, anomalies, faults }: Parts,
  labels: Iterable<string>,
  lengthMax: number,
): Streamed<PackedHistory> {
  const { operations, history, bands, linearizations = [], language = 'en' } = view;
  const short = (text: string): string => shortened(text, lengthMax);
  const ids = new Map<string | undefined, number>([[undefined, 0]]);
  const idOf = (name: string | undefined): number => ids.get(name) ?? ids.set(name, ids.size).size - 1;
  const rows = new Int32Array((operations.at(-1)?.index ?? 0) + 1);
  for (const [row, { index }] of operations.entries()) rows[index] = row;
  const rowOf = (index: number): number => rows[index] ?? 0;
  const column = <T>(of: (operation: Operation) => T): Iterable<T> =>
    mapped(operations, ({ operation }) => of(operation));
  // Microseconds halve the size of the timestamps, and are precise enough unless events are very dense.
  const tickNs = view.endNs > 10_000 * history.length ? 1_000 : 1;
  let latest = 0;
  const columns = {
    tickNs: view.isTimed ? tickNs : null,
    timeGaps: gapsOf(
      mapped(history, ({ timeNs }) => (latest = Math.max(latest, Math.round(timeNs / tickNs)))),
    ),
    invocationGaps: gapsOf(mapped(operations, ({ index }) => index)),
    lengths: column(({ invocation, completion = invocation }) => completion.index - invocation.index),
    processes: column(({ invocation }) => Number(invocation.process)),
    processWord: processWord[language],
    clients: clientsOf(operations, language),
    outcomes: mapped(operations, (timed) => outcomes.indexOf(shownOutcomeOf(timed))),
    labels: mapped(labels, (label) => shortened(label, lengthMax + 8)),
    keys: column(({ invocation }) => keysOf(invocation).map(idOf)),
    nodes: column(({ invocation, completion }) => idOf(completion?.node ?? invocation.node)),
    errors: column(({ completion }) => idOf(completion?.error && errorText(completion.error, language))),
    orders: mapped(linearizations, (order) => ({
      key: idOf(order.key),
      ...packedOrder(order, rowOf, (state) => short(stateText(state, language))),
    })),
  };
  return {
    ...columns,
    names: mapped(ids.keys(), (name = '') => short(name)),
    faults: bands.map(({ fault, label, index, toNs }) => {
      const { label: name = fault, color = 'gray' } = faults.get(fault) ?? {};
      const to = firstWhere(history.length - 1, (at) => at >= index && (history.at(at)?.timeNs ?? 0) >= toNs);
      return { name, label, color, from: index, to };
    }),
    violations: anomalies.slice(0, violationsMax).flatMap((found) => packedViolation(found, rowOf, language)),
  };
}

function clientsOf(operations: readonly TimedOperation[], language: Language): PackedHistory['clients'] {
  const clients: Record<number, readonly [string, string]> = {};
  for (const { operation } of operations) {
    const { process, processName: name } = operation.invocation;
    if (name !== undefined) clients[Number(process)] ??= [name, laneLabel(name, processWord[language])];
  }
  return clients;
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
    rowGaps: [...gapsOf(mapped(steps, ({ op }) => rowOf(op)))],
    states: steps.map(({ state }, at) => (state === (steps[at - 1]?.state ?? initial) ? 0 : short(state))),
    ...(blocked && { blocked: { row: rowOf(blocked.op), states: states.map(short) } }),
  };
}

function packedViolation(
  found: FoundAnomaly,
  rowOf: (index: number) => number,
  language: Language,
): PackedViolation[] {
  const culprit = culpritIn(found);
  if (culprit === undefined) return [];
  const { anomaly } = found;
  const { dependencies = [] } = anomaly;
  const proof = [...new Set([...counterexampleOf(found), culprit])]
    .map(({ index }) => index)
    .sort((a, b) => a - b);
  return [
    {
      number: found.number,
      explanation: shortened(
        found.anomaly.explanation.replaceAll('\n', ' '),
        isMutual(anomaly) ? 3_000 : 600,
      ),
      culprit: rowOf(culprit.index),
      rows: proof.map(rowOf),
      tags: proof.map((index) => tagOf(anomaly, index)),
      isMutual: isMutual(anomaly),
      arrows: dependencies
        .filter(({ from, to }) => proof.includes(from) && proof.includes(to))
        .map((one) => ({ from: rowOf(one.from), to: rowOf(one.to), label: dependencyLabel(one, language) })),
    },
  ];
}

/** The operations that the explorer outlines, and brings into view. */
function counterexampleOf({ anomaly, offending, minimal }: FoundAnomaly): readonly TimedOperation[] {
  // Minimising drops failed operations, and may drop some that the explanation names.
  const named = offending.filter(({ index, outcome }) => outcome === 'fail' || tagOf(anomaly, index) !== '');
  // The minimal sub-history of a cycle adds the writers of everything that was read, which explains nothing.
  const isUsable = !isMutual(anomaly) && minimal.length > 0 && minimal.length <= proofMax;
  if (!isUsable) return [...named.slice(0, proofMax), ...offending.slice(-proofMax)];
  return [...minimal, ...(offending.length <= shortProofMax ? offending : named.slice(0, proofMax))];
}

/** An operation's key, or the keys that a transaction accesses. */
function keysOf({ f, key, value }: Op): readonly string[] {
  if (key !== undefined) return [key];
  if (f !== 'txn' || !Array.isArray(value)) return [];
  const micros = (value as readonly Json[]).filter((micro): micro is Json[] => Array.isArray(micro));
  return [...new Set(micros.map(([, accessed = null]) => keyText(accessed)))];
}

function* gapsOf(numbers: Iterable<number>): Generator<number> {
  let before = 0;
  for (const number of numbers) {
    yield number - before;
    before = number;
  }
}

function* mapped<T, U>(items: Iterable<T>, of: (item: T) => U): Generator<U> {
  for (const item of items) yield of(item);
}
