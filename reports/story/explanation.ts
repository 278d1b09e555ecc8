/** Builds the account of a failure: the program's errors, what happened, the deciding messages, and the lines behind it. */
import type { RunConfig } from '../../harness/contract/config.ts';
import { brokenPromiseKind } from '../../harness/checkers/promises/record.ts';
import { isAssertion } from '../../harness/contract/functionEvents.ts';
import { guarantees, type Guarantee } from '../../harness/contract/guarantee.ts';
import { nameOfAnomaly } from '../../harness/contract/anomalyNames.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Explanation, Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import { listOf, localized, message, phraseIn } from '../../harness/contract/messages/index.ts';
import { decodeError } from '../../harness/contract/operationError.ts';
import { stallKind, type InternalFailure, type Results } from '../../harness/contract/results.ts';
import { implies } from '../../harness/verdict/levels.ts';
import { dependsOnSessions, hasMovedAgainst } from '../../harness/verdict/sessions.ts';
import { anomaliesOf } from '../data/anomalies.ts';
import type { Band } from '../data/bands.ts';
import { capitalised } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { historyDataOf, nemesisEventsOf } from '../data/view.ts';
import { decidingMessages } from '../messages/deciding.ts';
import { linesBehind } from '../source/behind.ts';
import { absentNodes } from './absentNodes.ts';
import { stepRows } from './assertion.ts';
import type { Cause } from './causeNames.ts';
import { checkName } from './checkNames.ts';
import { brokenInvariantOf, describeInvariant, situationAt, situationOfWitness } from './circumstances.ts';
import { clausesOf, crashesOnJourney, faultNameOf } from './clauses.ts';
import type { Checked } from './context.ts';
import type { Diagnosis } from './diagnosis.ts';
import { diskRow } from './diskFailures.ts';
import type { FailedRun, Recorded, Violation } from './failedRun.ts';
import { failureHeadline } from './failure.ts';
import { languages } from './languages.ts';
import { ownNamesOf, rolesOf, withOwnNames } from './names.ts';
import { errorsRow, isDecisive, programErrors } from './programErrors.ts';
import { isCrash } from './relevantFault.ts';
import { explainSearch } from './searchSteps.ts';
import type { ByArchitecture, Described, DescribedFault, Sentences, WitnessName } from './sentences.ts';
import { stepsTo } from './steps.ts';
import { observationsOf } from './witness.ts';

/** Explains the failure of a run, or its most informative violation; undefined if the run has neither. */
export function explainRun(
  sentences: Sentences,
  history: readonly Op[],
  results: Checked & Pick<Results, 'valid' | 'internalFailure' | 'invariants'>,
  recorded: Recorded = {},
): Explanation | undefined {
  if (results.valid !== false) return undefined;
  const run = {
    ...historyDataOf(history, undefined, results.internalFailure?.timeNs, sentences.language),
    ...recorded,
    results,
    history,
    brokenInvariant: recorded.brokenInvariant ?? brokenInvariantOf(results),
  };
  return explainFirst(sentences, results, anomaliesOf(run), run);
}

type Surroundings = Omit<FailedRun, 'results' | 'history'> & Partial<Pick<FailedRun, 'history'>>;

/** Like `explainRun`, for violations that are already diagnosed and ranked. */
export function explainFirst(
  sentences: Sentences,
  results: FailedRun['results'],
  violations: readonly Violation[],
  surroundings: Surroundings = { operations: [], bands: [] },
): Explanation | undefined {
  const { language } = sentences;
  const run: FailedRun = { history: [], ...surroundings, results };
  const { internalFailure } = results;
  // A simulated run ends at a crash or a broken invariant, so that is its failure, whatever clients had seen by then.
  const isEnded =
    run.trace !== undefined && internalFailure !== undefined && internalFailure.kind !== stallKind;
  const violation = isEnded ? undefined : violations[0];
  if (violation === undefined && internalFailure === undefined) return undefined;
  const thrown = programErrors(run, violation);
  // A database's exits and exceptions seldom bear on a guarantee.
  const hasThrown = results.system === undefined && thrown.some(isDecisive);
  // The usual causes assume a sound disk.
  const disk = diskRow(nemesisEventsOf(run.history), language);
  const seen = violation
    ? explainViolation(
        sentences,
        results,
        hasThrown || disk ? unguessed(violation) : violation,
        violations.length - 1,
        run,
      )
    : explainFailure(internalFailure!, run, language);
  const errors = errorsRow(thrown, run, language);
  const messages = decidingMessages(run, violation, language);
  const source = linesBehind(run, violation, language);
  const account = {
    ...seen,
    ...(disk && { rows: [disk, ...seen.rows] }),
    ...(errors && { errors }),
    ...(messages && { messages }),
    ...(source && { source }),
  };
  const absent = hasThrown ? [] : absentNodesOf(run, violation);
  return absent.length === 0 ? account : withAbsentNodes(sentences, account, absent);
}

/** For a run without a verdict, which has no account. */
export function errorsOfRun(run: FailedRun, language: Language): Row | undefined {
  return errorsRow(programErrors(run), run, language);
}

/** Without the guessed cause, and without a fault to blame, unless that took the node's memory. */
function unguessed({ diagnosis, ...violation }: Violation): Violation {
  const { fault } = diagnosis;
  const isKept = fault !== undefined && isCrash(fault.band) && fault.band.fault !== 'exited';
  return { ...violation, diagnosis: { ...diagnosis, cause: undefined, fault: isKept ? fault : undefined } };
}

/** The nodes that never took part, if that explains the failure. */
function absentNodesOf(run: FailedRun, violation: Violation | undefined): readonly string[] {
  const { internalFailure } = run.results;
  const stall = internalFailure?.kind === stallKind ? internalFailure : undefined;
  if (violation === undefined && stall === undefined) return [];
  if (causesBeforeJoining.some((cause) => cause === violation?.diagnosis.cause)) return [];
  return absentNodes(run, stall?.timeNs ?? run.operations.at(-1)?.endNs ?? 0);
}

/** These causes hold whether or not a cluster has formed, and say more about why a node seems to take no part. */
const causesBeforeJoining: readonly Cause[] = ['type-changed', 'reads-find-nothing', 'no-messages'];

/** A crash, a stall or a broken invariant, which the history need not show. */
function explainFailure(failure: InternalFailure, { history }: FailedRun, language: Language): Explanation {
  const { explanation, timeNs, earlier = [] } = localized(failure, language);
  const invariants = earlier.map((one) => `${failureHeadline(one, language)}. ${one.explanation}`);
  const situation = situationAt(nemesisEventsOf(history), timeNs, language);
  return {
    headline: failureHeadline(failure, language),
    checkers: [],
    others: 0,
    what: explanation.replace(/[.:]?$/mu, (end) => end || '.').replace(/^(?!n\d)\p{L}+ /u, capitalised),
    ...(invariants.length > 0 && { invariant: invariants.join('\n') }),
    rows: [],
    ...(situation && { situation }),
  };
}

/** Keeps what was seen, and drops every cause that was derived from it. */
function withAbsentNodes(
  { labels, language }: Sentences,
  failure: Explanation,
  absent: readonly string[],
): Explanation {
  const { lostWrite: _, faults: __, ...seen } = failure;
  const absence = phraseIn(message('absent-nodes', { nodes: listOf(absent, 'and') }), language);
  return {
    ...seen,
    headline: phraseIn(message('cluster-never-formed'), language),
    what: `${absence} ${failure.headline}. ${failure.what}`,
    rows: [
      ...failure.rows.filter(({ label }) => label !== labels.cause && label !== labels.fix),
      { label: labels.fix, text: phraseIn(message('absent-nodes-fix'), language) },
    ],
  };
}

/** Whether a database claims the level only for clients that stay on one node, and those of this run moved. */
function isExcused(level: Guarantee, config: RunConfig | undefined): boolean {
  if (config?.system === undefined || config.nodes === 1) return false;
  return dependsOnSessions(level) && hasMovedAgainst(config.system.claim, config.guarantee);
}

function explainViolation(
  sentences: Sentences,
  { guarantee, system }: Pick<Checked, 'guarantee' | 'system'>,
  violation: Violation,
  others: number,
  run: Surroundings,
): Explanation {
  const { anomaly, checkers, diagnosis } = violation;
  const { labels, headline, language } = sentences;
  const test = run.config?.test;
  if (test !== undefined && isAssertion(anomaly))
    return {
      headline: phraseIn(message('function.failed', { test }), language),
      checkers,
      others: 0,
      what: `${visible(localized(anomaly, language).explanation, 3000).replace(/^\p{L}+ /u, capitalised)}.`,
      rows: stepRows(run.history ?? [], language),
    };
  if (run.config !== undefined && anomaly.kind === brokenPromiseKind)
    return {
      ...explainSearch(anomaly, [...(run.history ?? [])], run.config, language),
      checkers,
      others: 0,
    };
  const [level] = checkers.flatMap((name) => guarantees.filter((each) => each === name));
  const advice = adviceOf(sentences, diagnosis);
  const rows: Row[] = [];
  if (test !== undefined)
    rows.push({
      label: labels.test,
      text: sentences.test(
        test,
        stepsTo(diagnosis.witness, run, run.trace),
        run.mistake && phraseIn(run.mistake, language),
      ),
    });
  if (advice) rows.push({ label: labels.cause, text: advice.cause });
  // A database's user cannot fix the database, but needs to know whether it promises this guarantee.
  if (system !== undefined && system.promise !== '') {
    const isPromised =
      level !== undefined &&
      guarantee.claimed.some((claimed) => implies(claimed, level)) &&
      !isExcused(level, run.config);
    rows.push({
      label: labels.promised,
      text: sentences.promised(isPromised, localized(system, language).promise),
    });
  } else if (advice) rows.push({ label: labels.fix, text: advice.fix + wayPast(diagnosis, run, language) });
  const name = anomalyName(violation, language);
  const check = level ?? checkers[0] ?? '';
  const isRedundant =
    diagnosis.witness.kind === 'other' && [check, `non-${check}`, 'non-linearizable'].includes(anomaly.kind);
  const title = headline.violation(checkName(check, language), isRedundant ? undefined : name, anomaly.key);
  const names = ownNamesOf(run.config ?? {});
  const damaged = powerLossIn(diagnosis).map((node) => withOwnNames(node, rolesOf(run.config ?? {})));
  const faults = test === undefined ? describeOverlap(sentences, diagnosis) : undefined;
  const lostWrite = describeLostWrite(sentences, violation);
  return {
    headline: damaged.length === 0 ? title : headline.afterPowerLoss(title, damaged),
    checkers,
    others,
    what: withOwnNames(describeViolation(sentences, violation), names),
    rows,
    ...circumstancesOf(diagnosis, run, language),
    ...(faults && { faults: { ...faults, text: withOwnNames(faults.text, names) } }),
    ...(lostWrite && { lostWrite: { ...lostWrite, text: withOwnNames(lostWrite.text, names) } }),
    ...(level && {
      definition: { label: labels.guarantee, text: `${level}: ${sentences.guarantees[level]}` },
    }),
  };
}

/** The field that keeps a known limit from hiding other bugs. Only a default is offered for change, and no stated demand. */
function wayPast({ cause }: Diagnosis, { config }: Surroundings, language: Sentences['language']): string {
  if (cause !== 'volatile-state' || config?.submission === undefined || config.test !== undefined) return '';
  const { manifest, rules } = config.submission;
  const isDemanded =
    (manifest.durable ?? manifest.survivesPowerLoss ?? manifest.random?.faults ?? rules) !== undefined;
  return isDemanded ? '' : `. ${phraseIn(message('memory-by-design'), language)}`;
}

/** What was observed and what to check, in the terms of the system's architecture. */
function adviceOf(
  sentences: Sentences,
  { cause, file, architecture }: Diagnosis,
): { readonly cause: string; readonly fix: string } | undefined {
  if (cause === undefined) return undefined;
  const textOf = (text: ByArchitecture): string =>
    typeof text === 'string' ? text : (text[architecture] ?? text.any);
  const advice = sentences.causes[cause];
  const suffix = file === undefined ? '' : `: ${visible(file, 80)}`;
  return { cause: textOf(advice.cause) + suffix, fix: textOf(advice.fix) };
}

/** The lost write beside a stale read, with its cause unless the two share it. */
function describeLostWrite(sentences: Sentences, { lostWrite, diagnosis }: Violation): Row | undefined {
  if (lostWrite === undefined) return undefined;
  const { labels, language } = sentences;
  // The account does not quote its messages, and so says nothing about them.
  const untraced = { ...lostWrite, diagnosis: { ...lostWrite.diagnosis, finding: undefined } };
  const parts = [describeViolation(sentences, untraced).replace(/\.$/, '')];
  const advice = adviceOf(sentences, lostWrite.diagnosis);
  if (advice !== undefined && lostWrite.diagnosis.cause !== diagnosis.cause) {
    parts.push(`${labels.cause}: ${advice.cause}`);
    if (diagnosis.architecture !== 'database') parts.push(`${labels.fix}: ${advice.fix}`);
  }
  const name = capitalised(anomalyName(lostWrite, language));
  const { key } = lostWrite.anomaly;
  return { label: key === undefined ? name : `${name} (${visible(key, 30)})`, text: parts.join('. ') };
}

function circumstancesOf(
  { witness }: Diagnosis,
  { history = [], brokenInvariant }: Surroundings,
  language: Language,
): Pick<Explanation, 'invariant' | 'situation'> {
  const events = nemesisEventsOf(history);
  const situation = situationOfWitness(events, witness, language);
  return {
    ...(brokenInvariant && { invariant: describeInvariant(events, brokenInvariant, witness, language) }),
    ...(situation && { situation }),
  };
}

const faultsShownMax = 4;

/** The faults that the description of a violation names, the relevant one first and then in order of time. */
export function mentionedFaults(diagnosis: Diagnosis): readonly Band[] {
  const { fault, overlapping = [] } = diagnosis;
  const relevant = fault === undefined ? [] : [fault.band];
  const crashes = crashesOnJourney(diagnosis).map(({ band }) => band);
  const others = [...crashes, ...overlapping.slice(0, faultsShownMax)];
  others.sort((one, other) => one.fromNs - other.fromNs);
  return [...new Set([...relevant, ...others])];
}

/** Undefined if no fault overlapped the witness. */
export function describeOverlap(sentences: Sentences, { overlapping = [] }: Diagnosis): Row | undefined {
  if (overlapping.length === 0) return undefined;
  const shown = overlapping.slice(0, faultsShownMax);
  return {
    label: sentences.labels.faults,
    text: sentences.overlapping(shown, overlapping.length - shown.length),
  };
}

/** The nodes that lost unsynced data while the value disappeared. If messages show which of them had it, only those. */
function powerLossIn({ fault, finding }: Diagnosis): readonly string[] {
  const damaged = fault?.band.unsynced ?? [];
  const holders = damaged.filter((node) => finding?.journey?.crashed.some((each) => each.node === node));
  return holders.length > 0 ? holders : damaged.filter((node) => node === fault?.node);
}

/** The standard name of the anomaly that the witness shows. */
export function anomalyName(
  { anomaly, diagnosis: { witness } }: Omit<Violation, 'checkers'>,
  language: Language = 'en',
): string {
  if (witness.kind !== 'other') return languages[language].anomalyName(witnessName(witness));
  // Names from the literature, such as G-single, keep their hyphen.
  return nameOfAnomaly(anomaly.kind, language).replace(/^(?!non-)[a-z-]+$/, (name) =>
    name.replaceAll('-', ' '),
  );
}

function witnessName(witness: Described): WitnessName {
  switch (witness.kind) {
    case 'stale':
      return witness.order === 'final' ? 'lost write' : 'stale read';
    case 'sum':
      return witness.side === 'less' ? 'counter too low' : 'counter too high';
    case 'diverged':
      return 'replicas diverged';
    case 'outcome':
      if (witness.seconds !== undefined) return 'request too slow';
      if (witness.expected === 'repair') return 'replica not repaired';
      return witness.expected === 'success' ? 'request failed' : 'request not rejected';
    case 'garbage':
      if (witness.siblings) return 'read of siblings';
      return witness.rejected ? 'aborted read' : 'garbage read';
  }
}

/** One sentence for the witness, plus one each for the relevant fault, a sweep's breakpoint and the messages, if any. */
export function describeViolation(
  sentences: Sentences,
  { anomaly, diagnosis }: Omit<Violation, 'checkers'>,
): string {
  const { witness, breakpoint } = diagnosis;
  const told = (witness.kind === 'other' && witness.wrongValue) || witness;
  const what =
    told.kind === 'other'
      ? capitalised(
          sentences.other(told, localized(anomaly, sentences.language).explanation.replace(/\.$/, '')),
        )
      : sentences.witness(told);
  const boundary = breakpoint === undefined ? [] : [sentences.breakpoint(breakpoint)];
  return [
    what,
    ...quoteFailure(sentences, diagnosis),
    ...describeFault(sentences, diagnosis),
    ...boundary,
    ...describeFinding(sentences, diagnosis),
    ...(diagnosis.fact === undefined ? [] : [phraseIn(diagnosis.fact, sentences.language)]),
  ]
    .map((text) => `${text}.`)
    .join(' ');
}

const quotedLengthMax = 120;

/** The program's own words about a request that it should have completed. */
function quoteFailure({ response }: Sentences, { witness }: Diagnosis): readonly string[] {
  if (witness.kind !== 'outcome' || witness.expected !== 'success') return [];
  const { operation } = witness.request;
  const { error = '' } = operation.operation.completion ?? {};
  return decodeError(error).code === 'status' ? [response(visible(error, quotedLengthMax))] : [];
}

function describeFinding(sentences: Sentences, diagnosis: Diagnosis): readonly string[] {
  const lostUpdate = diagnosis.finding?.lostUpdate;
  if (lostUpdate !== undefined) return [sentences.lostUpdate(lostUpdate)];
  const clauses = clausesOf(diagnosis).map(sentences.clause);
  // A node's name keeps its case.
  return clauses.length === 0 ? [] : [clauses.join('; ').replace(/^(?!n\d).+/s, capitalised)];
}

function describeFault({ faults, fault: sentence }: Sentences, diagnosis: Diagnosis): readonly string[] {
  const { witness, fault } = diagnosis;
  if (fault?.node === undefined) return [];
  // The sentence about the messages says more about the same crash.
  const crashed = clausesOf(diagnosis).flatMap((clause) => (clause.code === 'crashed' ? clause.nodes : []));
  if (isCrash(fault.band) && crashed.includes(fault.node)) return [];
  const { band, node, when, gapNs, subject } = fault;
  const name = faultNameOf(band, node);
  // An imported history may contain faults that have no description here.
  if (!Object.hasOwn(faults, name)) return [];
  const isBlamed = witness.kind !== 'other' && subject.operation === observationsOf(witness)[0]?.operation;
  // The reason for which the request had to be rejected says the same.
  const isToBeRejected = witness.kind === 'outcome' && witness.expected === 'rejection';
  if (isToBeRejected && isBlamed && name === 'isolated' && subject.operation.expected?.since) return [];
  const text = sentence({
    node,
    templates: faults[name as DescribedFault],
    when,
    gapMs: gapNs / 1e6,
    subject,
    isBlamed,
  });
  return [text.replace('{peers}', () => (band.peers ?? []).join(', '))];
}
