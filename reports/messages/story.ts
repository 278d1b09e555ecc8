/** Builds the diagram of a simulated failure, and the steps for walking through it. */
import type { NodeLog, NodeState, SimTrace } from '../../harness/contract/trace.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { HistoryView, TimedOperation } from '../data/view.ts';
import { observationOf } from '../story/observations.ts';
import { observationsOf } from '../story/witness.ts';
import { counterFields, deliveriesOf, foldRepeats, horizonsOf, type Delivery } from './causalPast.ts';
import { clientArrows, isNode, type Arrow, type Lane, type Note, type Picture } from './picture.ts';

export interface Step {
  readonly arrow: Arrow;
  /** The body of a message between nodes. */
  readonly content: Json | undefined;
  readonly nodes: readonly NodeAtStep[];
}

export interface NodeAtStep {
  readonly node: string;
  readonly state: NodeState | undefined;
  /** The node's output since the previous step. */
  readonly logs: readonly NodeLog[];
}

export interface Story {
  readonly picture: Picture;
  /** One step per arrow in `picture`, in the same order. */
  readonly steps: readonly Step[];
  /** Number of earlier arrows that did not fit. */
  readonly omitted: number;
}

const arrowsMax = 120;
/**
 * State changes and output within this time after a message are attributed to that message. Long enough for a disk
 * sync.
 */
const reactionNs = 20e6;

export function storyOf(view: HistoryView, trace: SimTrace, found: FoundAnomaly | undefined): Story {
  const { operations, bands } = view;
  const deliveries = deliveriesOf(trace.messages);
  const ends = endsOf(view, found);
  const horizons = horizonsOf(deliveries, ends);
  const isPast = (node: string | undefined, timeNs: number): boolean =>
    timeNs <= (horizons.get(node ?? '') ?? -1);
  const endNs = Math.max(0, ...ends.map(([, timeNs]) => timeNs));
  const requests = operations.filter((one) => isPast(observationOf(one).node, one.startNs));
  const breaksNs = [
    ...requests.map(({ startNs }) => startNs),
    ...bands.flatMap(({ fromNs, toNs }) => [fromNs, toNs]),
  ];
  // Messages before the first request or fault are relevant only to an internal failure, such as a violated
  // invariant.
  const startNs = view.results.internalFailure === undefined ? Math.min(...breaksNs) : 0;
  const sent = deliveries.filter(({ from, sentNs }) => sentNs >= startNs && isPast(from, sentNs));
  const blamed = culpritIn(view, found);
  const all = [
    ...requests
      .flatMap((one) => clientArrows(one, { blamed, subject: undefined, isViolation: true }))
      .filter((arrow) => arrow.startNs <= endNs)
      .map((arrow) => ({ arrow, content: undefined })),
    ...foldRepeats(sent, breaksNs).map((one) => ({ arrow: arrowOf(one), content: one.content })),
  ].sort((a, b) => a.arrow.endNs - b.arrow.endNs);
  const shown = all.slice(-arrowsMax);
  const arrows = shown.map(({ arrow }) => arrow);
  const firstNs = Math.min(...arrows.map((arrow) => arrow.startNs));
  const lanes = lanesOf(arrows, ends);
  const picture: Picture = {
    lanes,
    arrows,
    possessions: [],
    bands: bands.filter(({ fromNs, toNs }) => fromNs <= endNs && toNs >= firstNs),
    notes: [...notesOf(trace.states, firstNs, endNs), ...failureNotes(view)],
  };
  return { picture, steps: stepsOf(shown, lanes, trace), omitted: all.length - shown.length };
}

/**
 * The nodes and times at which the violation was observed. An invariant may compare several nodes, so their names are
 * taken from its explanation.
 */
function endsOf(
  { results }: HistoryView,
  found: FoundAnomaly | undefined,
): readonly (readonly [string, number])[] {
  const failure = results.internalFailure;
  if (failure !== undefined)
    return [failure.node, ...(failure.explanation.match(/\bn\d+\b/g) ?? [])].map((node) => [
      node,
      failure.timeNs,
    ]);
  return (found?.offending ?? []).map((one) => [observationOf(one).node ?? '', one.endNs]);
}

function culpritIn({ operations }: HistoryView, found: FoundAnomaly | undefined): TimedOperation | undefined {
  const [first] = found === undefined ? [] : observationsOf(found.diagnosis.witness);
  return operations.find((one) => one === first?.operation) ?? found?.offending.at(-1);
}

function arrowOf({ from, to, sentNs, timeNs, hasArrived, content, label, repeats }: Delivery): Arrow {
  const text = visible(label ?? labelOf(content));
  return {
    ...{ from, to, startNs: sentNs, endNs: timeNs, kind: 'message', emphasis: undefined },
    isStopped: !hasArrived,
    label: repeats === 0 ? text : `${repeats + 1} × ${text}`,
    title: text,
  };
}

/** A label such as `cas key=1 from=2 to=3`. The fields of an HTTP body are flattened into the message. */
function labelOf(content: Json): string {
  const { type = 'message', body, ...own } = fieldsOf(content);
  const fields = Object.entries({ ...own, ...fieldsOf(body) })
    .filter(
      ([name, value]) => name !== 'request' && !counterFields.test(name) && value !== false && value !== null,
    )
    .sort(([a], [b]) => Number(/^(key|value)$/.test(b)) - Number(/^(key|value)$/.test(a)))
    .map(([name, value]) => `${name}=${typeof value === 'string' ? value : visibleJson(value, 40)}`);
  return [typeof type === 'string' ? type : visibleJson(type), ...fields].join(' ');
}

function lanesOf(arrows: readonly Arrow[], ends: readonly (readonly [string, number])[]): readonly Lane[] {
  const names = new Set([...arrows.flatMap(({ from, to }) => [from, to]), ...ends.map(([node]) => node)]);
  const kinds = ['client', 'node', 'service'] as const;
  return [...names]
    .map((id): Lane => ({ id, kind: id.startsWith('process ') ? 'client' : isNode(id) ? 'node' : 'service' }))
    .sort(
      (a, b) =>
        kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || a.id.localeCompare(b.id, 'en', { numeric: true }),
    );
}

/** Each node's state summary at the start of the diagram, and whenever it changes. */
function notesOf(states: readonly NodeState[], firstNs: number, endNs: number): readonly Note[] {
  const notes: Note[] = [];
  for (const { node, timeNs, summary } of states) {
    const at = notes.findLastIndex((note) => note.node === node);
    if (summary === undefined || timeNs > endNs || notes[at]?.text === summary) continue;
    if (timeNs < firstNs && at >= 0) notes.splice(at, 1);
    notes.push({ node, timeNs: Math.max(timeNs, firstNs - 1), text: summary, isWrong: false });
  }
  return notes;
}

function failureNotes({ results: { internalFailure: failure } }: HistoryView): readonly Note[] {
  return failure
    ? [{ node: failure.node, timeNs: failure.timeNs + 1, text: `✗ ${failure.kind}`, isWrong: true }]
    : [];
}

function stepsOf(
  shown: readonly Omit<Step, 'nodes'>[],
  lanes: readonly Lane[],
  { states, logs }: SimTrace,
): readonly Step[] {
  const nodes = lanes.filter(({ kind }) => kind === 'node').map(({ id }) => id);
  const seenNs = new Map<string, number>();
  return shown.map((step, at) => {
    const { to, endNs } = step.arrow;
    const nextNs = shown.find(({ arrow }, other) => other > at && arrow.to === to)?.arrow.endNs ?? Infinity;
    const atStep = (node: string): NodeAtStep => {
      const sinceNs = seenNs.get(node) ?? -1;
      const reactedNs = node === to ? Math.min(endNs + reactionNs, nextNs - 1) : endNs;
      const untilNs = at === shown.length - 1 ? endNs + reactionNs : Math.max(sinceNs, reactedNs);
      seenNs.set(node, untilNs);
      return {
        node,
        state: states.findLast((one) => one.node === node && one.timeNs <= untilNs),
        logs: logs.filter((one) => one.node === node && one.timeNs > sinceNs && one.timeNs <= untilNs),
      };
    };
    return { ...step, nodes: nodes.map(atStep) };
  });
}
