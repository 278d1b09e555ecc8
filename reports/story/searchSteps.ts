/** The steps of a run that broke a promise, with their times. The run has been shrunk, so only long series of updates are summarized. */
import { describeEnd } from '../../harness/checkers/expectations.ts';
import { recordedFaults, type RecordedFault } from '../../harness/checkers/promises/faultTimeline.ts';
import { requestPhrase, shownValue } from '../../harness/checkers/promises/phrases.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Explanation, Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import { joined, localized, message, phraseIn, type Phrase } from '../../harness/contract/messages/index.ts';
import { brokenPromiseIn, requestsIn, type Request } from '../../harness/checkers/promises/record.ts';
import type { Anomaly } from '../../harness/contract/verdict.ts';
import { capitalised } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { ownNamesOf, withOwnNames } from './names.ts';
import { requestGroups } from './requestGroups.ts';

interface TimedStep {
  readonly atMs: number;
  /** Of its event in the history. */
  readonly index: number;
  readonly text: Phrase;
}

/** Shrinking may run out of its budget. The run's own report then has the other steps. */
const stepsMax = 12;
const lengthMax = 400;

export function explainSearch(
  anomaly: Anomaly,
  history: readonly Op[],
  config: RunConfig,
  language: Language,
): Pick<Explanation, 'headline' | 'what' | 'rows'> {
  const what = capitalised(visible(localized(anomaly, language).explanation, 1000));
  return {
    headline: phraseIn(message('promise.headline'), language),
    what: withOwnNames(`${what}.`, ownNamesOf(config)),
    rows: searchRows(history, anomaly, config, language),
  };
}

function searchRows(
  history: readonly Op[],
  anomaly: Anomaly,
  config: RunConfig,
  language: Language,
): readonly Row[] {
  const { steps, omitted } = stepsBehind(history, anomaly);
  const culprit = (anomaly.promise ?? brokenPromiseIn(history))?.op;
  const seconds = new Intl.NumberFormat(language, { minimumFractionDigits: 3, useGrouping: false });
  const rows = steps.map(({ atMs, index, text }): [Phrase, Phrase] => [
    `${seconds.format(atMs / 1000)} s${index === culprit ? ' ✗' : ''}`,
    text,
  ]);
  if (omitted > 0) rows.unshift(['…', message('function.more-steps', { count: omitted })]);
  const drawn = new Set(config.submission?.manifest.statement?.options?.flatMap((each) => Object.keys(each)));
  const options = [...drawn].map((name) => `${name}=${config.options[name]}`);
  if (options.length > 0) rows.unshift([message('promise.options'), options.join(', ')]);
  return rows.map(([label, text]) => ({
    label: phraseIn(label, language),
    text: withOwnNames(visible(phraseIn(text, language), lengthMax), ownNamesOf(config)),
  }));
}

/**
 * The steps up to the last request of the proof. Of too many, it keeps the proof, then the faults since its first request, then
 * the other requests of its key, and then the rest, always the latest.
 */
function stepsBehind(
  history: readonly Op[],
  { ops }: Anomaly,
): { steps: readonly TimedStep[]; omitted: number } {
  const faults = recordedFaults(history).flatMap(faultSteps);
  const requests = requestsIn(history);
  const proves = ({ operation }: Request): boolean => ops.includes(operation.invocation.index);
  const keys = new Set(requests.filter(proves).map(({ key }) => key));
  const [firstIndex, lastIndex] = [
    ops.reduce((a, b) => Math.min(a, b), Infinity),
    ops.reduce((a, b) => Math.max(a, b), 0),
  ];
  const ranked = [
    ...requestGroups(
      requests,
      faults.map(({ index }) => index),
      ops,
    ).map((group) => ({
      ...(group.length === 1 ? requestStep(group[0]!) : seriesStep(group)),
      rank: group.some(proves) ? 3 : Number(group.some(({ key }) => keys.has(key))),
    })),
    ...withSimultaneousJoined(faults, requests).map((step) => ({
      ...step,
      rank: step.index > firstIndex ? 2 : 1,
    })),
  ].filter(({ index }) => index <= lastIndex);
  const kept = ranked.sort((one, other) => one.rank - other.rank || one.index - other.index).slice(-stepsMax);
  return { steps: kept.sort((one, other) => one.index - other.index), omitted: ranked.length - kept.length };
}

/** Faults that change within a few milliseconds, with no request between them, are one step. */
function withSimultaneousJoined(
  faults: readonly TimedStep[],
  requests: readonly Request[],
): readonly TimedStep[] {
  const groups: TimedStep[][] = [];
  for (const step of faults.toSorted((one, other) => one.index - other.index)) {
    const first = groups.at(-1)?.[0];
    const isBetween = ({ operation: { invocation } }: Request): boolean =>
      invocation.index > first!.index && invocation.index < step.index;
    if (first !== undefined && step.atMs - first.atMs < 10 && !requests.some(isBetween))
      groups.at(-1)!.push(step);
    else groups.push([step]);
  }
  return groups.map((group) => ({
    ...group[0]!,
    text: joined(
      group.map(({ text }) => text),
      '; ',
    ),
  }));
}

function requestStep(request: Request): TimedStep {
  const { operation, kind, isOk, start, end } = request;
  const success =
    kind === 'read' ? message('returned', { value: shownValue(request) }) : message('was-acknowledged');
  const text = message('promise.step', {
    client: String(operation.invocation.process),
    request: requestPhrase(request),
    end: isOk ? success : describeEnd(operation),
    ms: Math.round(end - start),
  });
  return { atMs: start, index: operation.invocation.index, text };
}

function seriesStep(updates: readonly Request[]): TimedStep {
  const text = message('promise.more-updates', {
    count: updates.length,
    keys: new Set(updates.map(({ key }) => key)).size,
    nodes: [...new Set(updates.map(({ node }) => node))].sort().join(', '),
    acknowledged: updates.filter(({ isOk }) => isOk).length,
  });
  return { ...requestStep(updates[0]!), text };
}

function faultSteps(fault: RecordedFault): readonly TimedStep[] {
  return [
    { atMs: fault.start, index: fault.startIndex, text: faultText(fault, false) },
    { atMs: fault.end, index: fault.endIndex, text: faultText(fault, true) },
  ];
}

function faultText(fault: RecordedFault, isEnd: boolean): Phrase {
  const { kind, from, to, mode = '', delayMs = 0, jitterMs = 0, offsetMs = 0 } = fault;
  const nodes = fault.nodes?.join(', ') ?? '';
  if (kind === 'kill') return message('promise.kill', { nodes, isEnd });
  if (kind === 'pause') return message('promise.pause', { nodes, isEnd });
  if (kind === 'clock')
    return message('promise.skew', { nodes, seconds: (isEnd ? -offsetMs : offsetMs) / 1000 });
  const links =
    from && to
      ? message('promise.links', { from: from.join(', '), to: to.join(', ') })
      : message('promise.links-of', { nodes });
  if (isEnd) return message('promise.links-restored', { links, isCut: kind === 'partition' });
  if (kind === 'partition') return message('promise.cut', { links, mode });
  return message('promise.slow', {
    links,
    ms: jitterMs > 0 ? `${delayMs}–${delayMs + jitterMs}` : `${delayMs}`,
  });
}
