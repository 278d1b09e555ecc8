/** The steps of a run that broke a promise, with their times. The run has been shrunk, so only long series of updates are summarized. */
import { fieldsOf } from '../../harness/base/json.ts';
import { describeEnd } from '../../harness/checkers/expectations.ts';
import { recordedFaults, type RecordedFault } from '../../harness/checkers/promises/faultTimeline.ts';
import { requestPhrase, shownValue } from '../../harness/checkers/promises/phrases.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Explanation, Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import { localized, message, phraseIn, type Phrase } from '../../harness/contract/messages/index.ts';
import { brokenPromiseIn, requestsIn, type Request } from '../../harness/checkers/promises/record.ts';
import type { Anomaly } from '../../harness/contract/verdict.ts';
import { capitalised } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { FindMessages, Transit } from '../messages/transit.ts';
import { callsDuring, type Call } from './calls.ts';
import { ownNamesOf, withOwnNames } from './names.ts';
import { requestGroups } from './requestGroups.ts';

interface TimedStep {
  readonly atMs: number;
  /** Of its event in the history. A call between nodes has none. */
  readonly index?: number;
  readonly text: Phrase;
}

/** Shrinking may run out of its budget. The run's own report then has the earlier requests. Faults are always listed. */
const requestsMax = 60;
const callsMax = 8;
const bodyLengthMax = 80;
const lengthMax = 400;

export function explainSearch(
  anomaly: Anomaly,
  history: readonly Op[],
  config: RunConfig,
  language: Language,
  find?: FindMessages,
): Pick<Explanation, 'headline' | 'what' | 'rows'> {
  const what = capitalised(visible(localized(anomaly, language).explanation, 1000));
  const proof = requestsIn(history).filter(({ operation }) =>
    anomaly.ops.includes(operation.invocation.index),
  );
  const calls = find === undefined ? [] : callsDuring(proof, find);
  return {
    headline: phraseIn(message('promise.headline'), language),
    what: withOwnNames(`${what}.`, ownNamesOf(config)),
    rows: searchRows(history, anomaly, calls, config, language),
  };
}

function searchRows(
  history: readonly Op[],
  anomaly: Anomaly,
  calls: readonly Call[],
  config: RunConfig,
  language: Language,
): readonly Row[] {
  const faults = recordedFaults(history).flatMap(faultSteps);
  const groups = requestGroups(
    requestsIn(history),
    faults.map(({ index }) => index),
    anomaly.ops,
  );
  const endIndex = history.findLast(({ process }) => process !== 'nemesis')?.index ?? 0;
  const events = [
    ...groups
      .slice(-requestsMax)
      .map((group) => (group.length === 1 ? requestStep(group[0]!) : seriesStep(group))),
    ...faults,
  ]
    .filter(({ index }) => index <= endIndex)
    .sort((one, other) => one.index - other.index);
  const steps = [...events, ...calls.slice(0, callsMax).map(callStep)].sort(
    (one, other) => one.atMs - other.atMs,
  );
  const culprit = brokenPromiseIn(history)?.op;
  const seconds = new Intl.NumberFormat(language, { minimumFractionDigits: 3, useGrouping: false });
  const rows = steps.map(({ atMs, index, text }): [Phrase, Phrase] => [
    `${seconds.format(atMs / 1000)} s${index !== undefined && index === culprit ? ' ✗' : ''}`,
    text,
  ]);
  if (groups.length > requestsMax)
    rows.unshift([
      '…',
      message('function.more-steps', { count: groups.slice(0, -requestsMax).flat().length }),
    ]);
  if (calls.length > callsMax)
    rows.unshift(['…', message('promise.more-calls', { count: calls.length - callsMax })]);
  const drawn = new Set(config.submission?.manifest.statement?.options?.flatMap((each) => Object.keys(each)));
  const options = [...drawn].map((name) => `${name}=${config.options[name]}`);
  if (options.length > 0) rows.unshift([message('promise.options'), options.join(', ')]);
  return rows.map(([label, text]) => ({
    label: phraseIn(label, language),
    text: withOwnNames(visible(phraseIn(text, language), lengthMax), ownNamesOf(config)),
  }));
}

function requestStep(request: Request): Required<TimedStep> {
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

function seriesStep(updates: readonly Request[]): Required<TimedStep> {
  const text = message('promise.more-updates', {
    count: updates.length,
    keys: new Set(updates.map(({ key }) => key)).size,
    nodes: [...new Set(updates.map(({ node }) => node))].sort().join(', '),
    acknowledged: updates.filter(({ isOk }) => isOk).length,
  });
  return { ...requestStep(updates[0]!), text };
}

function callStep({ sent, response, start, end }: Call): TimedStep {
  const text = message('promise.call', {
    from: sent.from,
    to: sent.to,
    sent: contentOf(sent),
    response: response === undefined ? null : contentOf(response),
    ms: (response ?? sent).arrivalsNs.length > 0 ? Math.round(end - start) : null,
  });
  return { atMs: start, text };
}

/** As in `POST /sync {"n":1}`. */
function contentOf(transit: Transit): string {
  const { type, body } = fieldsOf(transit.message);
  if (typeof type !== 'string') return visibleJson(transit.message, bodyLengthMax);
  const name = visible(type, bodyLengthMax);
  return body === undefined ? name : `${name} ${visibleJson(body, bodyLengthMax)}`;
}

function faultSteps(fault: RecordedFault): readonly Required<TimedStep>[] {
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
