/** Puts the selected operations and messages in order with the faults and the nodes' states, as a list of steps. */
import type { Language } from '../../harness/contract/language.ts';
import { roundEvents } from '../../harness/contract/round.ts';
import { situationEvents } from '../../harness/contract/situation.ts';
import { forNode } from '../../harness/faults/intervals.ts';
import { messageFault } from '../../harness/faults/triggered.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { orElse } from '../../harness/base/orElse.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import { sameValue } from '../../harness/specs/describe.ts';
import { withoutPlaceholders, type Band } from '../data/bands.ts';
import { describeRequest, labelOf as labelOfOperation, verbOf } from '../data/describe.ts';
import { faultName } from '../data/faultNames.ts';
import { duration } from '../data/format.ts';
import { errorText, isMismatch } from '../data/outcomes.ts';
import { eventClause } from '../data/rounds.ts';
import { processWord, truncated, visibleJson } from '../data/text.ts';
import { nemesisEventsOf, type HistoryView, type TimedOperation } from '../data/view.ts';
import { oneLine } from '../state/fields.tsx';
import { outageAt } from '../behaviour/roles.ts';
import { isRead, observationOf } from '../story/observations.ts';
import { attemptsOf, type Attempt } from './attempts.ts';
import type { Delivery } from './causalPast.ts';
import { labelOf, partAbout } from './contents.ts';
import type { Run, Selection } from './selection.ts';
import type { Trace } from './trace.ts';
import { carries, type TracedValue } from './transit.ts';
import { processName } from '../../harness/checkers/describe.ts';
import { stepWords } from './words.ts';

/** All clients share this lane. No node can have its name. */
export const clients = ' clients';

export interface Step {
  /** `telling` is a message that carries the traced value. An `event` is a fault, and a `failure` ends the story. */
  readonly kind: 'request' | 'answer' | 'message' | 'telling' | 'event' | 'failure';
  /** For a message, when it arrived or was lost. */
  readonly timeNs: number;
  readonly label: string;
  /** Secondary text after the label. */
  readonly aside: string;
  readonly arrow?: {
    readonly from: string;
    readonly to: string;
    readonly sentNs: number;
    readonly isLost: boolean;
  };
  /** For an operation that ended without a result: the node that was asked. */
  readonly asked?: string;
  /** Set on the highlighted operation. */
  readonly emphasis?: 'wrong' | 'slow' | undefined;
  readonly content?: Json | undefined;
}

export interface Story {
  /** From left to right. */
  readonly lanes: readonly string[];
  readonly steps: readonly Step[];
  readonly bands: readonly Band[];
  readonly possessions: Trace['possessions'];
}

type Highlights = Partial<Pick<Trace, 'blamed' | 'subject' | 'isViolation' | 'possessions'>>;

/** More than a cluster can have, with its services. The style sheet has a class for each. */
export const lanesMax = 32;
const eventsMax = 24;
const attemptsMax = 4;
/** A real node runs again a little before the history records the end of its fault. */
const endLagNs = 20e6;

export function storyOf(
  run: Run & Pick<HistoryView, 'history' | 'language' | 'describe'>,
  selection: Selection,
  trace: Highlights,
): Story {
  const { language = 'en' } = run;
  const { operations, deliveries, key, endNs } = selection;
  const failure = run.results.internalFailure;
  const arrows = [
    ...[...operations]
      .flatMap(([one, repeats]) => clientSteps(run, one, repeats, trace, language))
      .filter(({ timeNs }) => timeNs <= endNs),
    ...deliveries.map((one) => messageStep(relabelled(one, run), key, trace, run.bands, language)),
  ];
  const names = new Set([
    ...arrows.flatMap(({ arrow }) => (arrow ? [arrow.from, arrow.to] : [])),
    ...(failure ? [failure.node] : []),
  ]);
  const rankOf = (name: string): number => (name === clients ? 0 : /^n\d+$/.test(name) ? 1 : 2);
  const lanes = [...names]
    .sort((a, b) => rankOf(a) - rankOf(b) || a.localeCompare(b, 'en', { numeric: true }))
    .slice(0, lanesMax);
  const startNs = Math.min(endNs, ...arrows.map(({ arrow, timeNs }) => arrow?.sentNs ?? timeNs));
  const bands = run.bands
    .filter((band) => band.fromNs <= endNs && Math.max(...endsOf(band).keys()) >= startNs)
    .slice(-eventsMax / 2);
  const steps = [...eventSteps(run, bands, startNs, endNs), ...arrows]
    .filter(({ arrow }) => arrow === undefined || (lanes.includes(arrow.from) && lanes.includes(arrow.to)))
    .sort((a, b) => a.timeNs - b.timeNs);
  const last: Step[] = failure
    ? [
        {
          kind: 'failure',
          timeNs: failure.timeNs,
          label: `✗ ${truncated(failure.kind, 60)}`,
          aside: `${stepWords[language].at} ${truncated(failure.node, 30)}`,
        },
      ]
    : [];
  return {
    lanes,
    steps: [...withSendTimes(steps, language), ...last],
    bands,
    possessions: trace.possessions ?? [],
  };
}

/** An arrow is drawn where it arrives. That would suggest a reaction if its sender received something in the meantime. */
function withSendTimes(steps: readonly Step[], language: Language): readonly Step[] {
  return steps.map((step, at) => {
    const { arrow, aside, timeNs } = step;
    if (arrow === undefined || arrow.sentNs === timeNs) return step;
    const overtaking = steps.findIndex(
      (other) =>
        other.timeNs > arrow.sentNs &&
        (other.arrow === undefined || (other.arrow.to === arrow.from && !other.arrow.isLost)),
    );
    if (overtaking < 0 || overtaking >= at) return step;
    return {
      ...step,
      aside: joined(
        aside,
        stepWords[language].sentEarlier(duration(timeNs - arrow.sentNs, language), overtaking + 1),
      ),
    };
  });
}

function joined(...texts: readonly (string | false)[]): string {
  return texts.filter(Boolean).join('; ');
}

function clientSteps(
  run: Run,
  timed: TimedOperation,
  repeats: number,
  trace: Highlights,
  language: Language,
): readonly Step[] {
  const words = stepWords[language];
  const { operation, endNs, outcome } = timed;
  const { node } = observationOf(timed);
  if (node === undefined) return [];
  const { key } = operation.invocation;
  const process = `${processWord[language]} ${processName(operation.invocation)}`;
  const emphasis = timed !== trace.blamed ? undefined : trace.isViolation ? 'wrong' : 'slow';
  const asked = `${describeRequest(operation, language)}${key === undefined ? '' : ` ${words.on} ${truncated(key, 40)}`}`;
  const note = joined(
    process,
    repeats > 0 && words.identical(repeats + 1),
    outcome === 'open' && words.pending,
  );
  const requests = requestSteps(
    attemptsOf(timed, run.find),
    node,
    { label: asked, aside: note, emphasis },
    language,
  );
  if (outcome === 'open') return requests;
  const content = responseBodyOf(run, timed, node);
  const { error } = operation.completion ?? {};
  // An operation without a result may have timed out, or got a response that does not tell. Only its error says which.
  if (outcome !== 'ok') {
    const label = `${asked}: ${words.endings[isMismatch(operation) && operation.invocation.f === 'cas' ? 'mismatch' : outcome]}`;
    const aside = joined(process, error !== undefined && truncated(errorText(error, language), 120));
    return [...requests, { kind: 'event', timeNs: endNs, label, aside, content, emphasis, asked: node }];
  }
  const body =
    key === undefined || content === undefined
      ? undefined
      : partAbout(fieldsOf(content)['body'] ?? null, key);
  return [
    ...requests,
    {
      ...{ kind: 'answer', timeNs: endNs, emphasis, content },
      label: `${emphasis === 'wrong' ? '✗ ' : ''}${isRead(timed) ? `${truncated(verbOf(operation.invocation.f, language), 40)} → ` : ''}${responseText(timed, trace, language)}`,
      aside: joined(process, body !== undefined && oneLine(body, 120)),
      arrow: { from: node, to: clients, sentNs: endNs, isLost: false },
    },
  ];
}

/** An arrow for each attempt, or for the first few and the last. An attempt that was not logged gets none. */
function requestSteps(
  attempts: readonly Attempt[],
  lastNode: string,
  { label, aside, emphasis }: Pick<Step, 'label' | 'aside' | 'emphasis'>,
  language: Language,
): readonly Step[] {
  const words = stepWords[language];
  return attempts.flatMap(({ node, sentNs, isLost }, at): readonly Step[] => {
    const isLast = at === attempts.length - 1;
    if (at >= attemptsMax - 1 && !isLast) return [];
    const notes = joined(
      aside,
      attempts.length > 1 && words.attempt(at + 1, attempts.length),
      isLost && `${words.missed} ${truncated(node, 30)}`,
      isLast && node !== lastNode && `${words.retried} ${truncated(lastNode, 30)}`,
    );
    const arrow = { from: clients, to: node, sentNs, isLost };
    return [{ kind: 'request', timeNs: sentNs, label, aside: notes, emphasis, arrow }];
  });
}

/** The logged response, if it cannot be that of another operation. */
function responseBodyOf(
  { find }: Run,
  { startNs, endNs, operation }: TimedOperation,
  node: string,
): Json | undefined {
  const responses = find(startNs, endNs, (line) => line.includes('"to":"c')).filter(
    ({ from, to }) => from === node && to === `c${operation.invocation.process}`,
  );
  const { message } = responses.at(-1) ?? {};
  return message === undefined || fieldsOf(message)['dest'] !== undefined ? undefined : message;
}

/** For a long list, whether it has the value matters more than its first elements. */
function responseText(timed: TimedOperation, { subject }: Highlights, language: Language): string {
  const words = stepWords[language];
  const { invocation, completion } = timed.operation;
  const { value = null } = completion ?? {};
  if (invocation.f === 'txn') return labelOfOperation(timed.operation, 100);
  if (!isRead(timed)) return sameValue(value, invocation.value) ? 'ok' : visibleJson(value, 60);
  if (!Array.isArray(value) || value.length < 4) return visibleJson(value, 60);
  const elements = `${value.length} ${words.values}`;
  if (subject === undefined) return elements;
  const has = (value as readonly Json[]).includes(subject.value);
  return `${elements}, ${has ? words.including : words.missing} ${visibleJson(subject.value, 20)}`;
}

function relabelled(
  delivery: Delivery,
  { describe, language = 'en' }: Pick<HistoryView, 'describe' | 'language'>,
): Delivery {
  if (language === 'en' || delivery.label === undefined) return delivery;
  // The log may have only a part of a long message.
  const label = orElse(() => describe?.message?.(delivery.message, language), undefined);
  return { ...delivery, label: label ?? delivery.label };
}

function messageStep(
  delivery: Delivery,
  key: string | undefined,
  { subject }: Highlights,
  bands: readonly Band[],
  language: Language,
): Step {
  const words = stepWords[language];
  const { from, to, sentNs, timeNs, hasArrived, content, repeats } = delivery;
  const label = labelOf(delivery, key);
  const outage = outageAt(bands, to, timeNs + endLagNs) && outageAt(bands, to, timeNs);
  const value = subject && isCarrier(delivery, subject) ? visibleJson(subject.value, 20) : undefined;
  return {
    ...{ kind: value === undefined ? 'message' : 'telling', timeNs, content },
    label: repeats === 0 ? label : `${repeats + 1} × ${label}`,
    aside: joined(
      value !== undefined && !label.split(/[\s,:=→[\]{}]+/).includes(value) && `${words.carries} ${value}`,
      !hasArrived && `${words.missed} ${truncated(to, 30)}`,
      outage !== undefined && `${truncated(to, 30)} ${words.outages[outage]}`,
    ),
    arrow: { from, to, sentNs, isLost: !hasArrived },
  };
}

function isCarrier({ from, to, sentNs, message }: Delivery, subject: TracedValue): boolean {
  return carries({ from, to, sentNs, message, arrivalsNs: [], stoppedNs: undefined }, subject);
}

/** The starts and ends of the faults, and what else the nemesis recorded about a node, such as a damaged disk. */
function eventSteps(
  { history, language = 'en' }: Pick<HistoryView, 'history' | 'language'>,
  bands: readonly Band[],
  startNs: number,
  endNs: number,
): readonly Step[] {
  const words = stepWords[language];
  const others = nemesisEventsOf(history)
    .filter(({ timeNs }) => timeNs >= startNs && timeNs <= endNs)
    .filter(({ f }) => !/^(start-|stop-|heal$|unfinished$|node-(exited|stopped|released)$)/.test(f))
    .filter(({ f }) => f !== roundEvents.leader && !Object.values<string>(situationEvents).includes(f))
    .slice(-eventsMax)
    .map((event): Step => {
      const { timeNs, f } = event;
      const value = withReasonIn(event.value, language);
      const { entry: _entry, ...fields } = fieldsOf(value);
      const name = f === roundEvents.start ? `${words.round} ${Number(fields['number'])}` : words.event(f);
      const label = truncated(name, 60);
      return {
        kind: 'event',
        timeNs,
        label,
        aside: eventClause(event, language) ?? oneLine(fields, 160).replaceAll(/^\{|\}$/g, ''),
        content: value,
      };
    });
  const edges = bands.flatMap((band): Step[] => {
    const { fault, label, fromNs, index } = band;
    const name = faultName(fault, language);
    const start: Step = {
      kind: 'event',
      timeNs: fromNs,
      label: fault === messageFault ? words.trapStarts : words.starts(name),
      aside: label.replace(/^one /, ''),
      content: withoutPlaceholders(history.at(index)?.value ?? null),
    };
    const ends = [...endsOf(band)]
      .filter(([timeNs]) => timeNs < endNs)
      .map(([timeNs, aside]): Step => ({
        kind: 'event',
        timeNs,
        label: fault === messageFault ? words.trapEnds : words.ends(name),
        aside,
      }));
    return [start, ...ends];
  });
  return [...edges, ...others];
}

/** By time, the names of the nodes for which a fault ended then. */
function endsOf(band: Band): ReadonlyMap<number, string> {
  if (band.backNs === undefined || band.nodes.length === 0) return new Map([[band.toNs, band.shortLabel]]);
  const ends = new Map<number, string>();
  for (const node of band.nodes) {
    const { toNs } = forNode(band, node);
    ends.set(toNs, ends.has(toNs) ? `${ends.get(toNs)} ${node}` : node);
  }
  return ends;
}

/** What a node recorded, and the step from which it is shown. */
export interface AtStep<Recorded> {
  readonly step: number;
  readonly recorded: Recorded;
}

/**
 * Assigns each record to the last step at or before its time, since a node reacts to a message after it arrives. Records
 * from before the first step get step -1. Both lists are sorted by time.
 */
export function atSteps<Recorded extends Pick<NodeState, 'timeNs'>>(
  records: readonly Recorded[],
  steps: readonly Step[],
): readonly AtStep<Recorded>[] {
  const endNs = steps.at(-1)?.timeNs ?? 0;
  let step = -1;
  return records
    .filter(({ timeNs }) => timeNs <= endNs)
    .map((recorded) => {
      while ((steps[step + 1]?.timeNs ?? Infinity) <= recorded.timeNs) step++;
      return { step, recorded };
    });
}

/** An event may say why something was expected, or why it failed. */
function withReasonIn(value: Json, language: Language): Json {
  const fields = fieldsOf(value);
  const name = ['since', 'why', 'error'].find((each) => typeof fields[each] === 'string');
  return name === undefined ? value : { ...fields, [name]: errorText(fields[name] as string, language) };
}
