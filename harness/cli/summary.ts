/** The verdict of a run as printed in the terminal. It explains one violation; the report and `--json` have the rest. */
import { lostConflictsIn } from '../checkers/objects/writeConflicts.ts';
import { styleText } from 'node:util';
import { guarantees } from '../contract/guarantee.ts';
import {
  linesOfPart,
  partsOf,
  type Explanation,
  type Row,
  type StoredExplanation,
} from '../contract/explanation.ts';
import type { Language } from '../contract/language.ts';
import { localized } from '../contract/messages/index.ts';
import type { Results } from '../contract/results.ts';
import { withoutInvariantWarning } from '../results/invariantWarning.ts';
import { challengeOutcome } from '../../reports/data/challenge.ts';
import { testedLevels } from '../../reports/data/claim.ts';
import { convergedText } from '../../reports/data/converged.ts';
import { undoneText } from '../../reports/data/format.ts';
import { legible, visible } from '../../reports/data/text.ts';
import { checkName } from '../../reports/story/checkNames.ts';
import { failureHeadline } from '../../reports/story/failure.ts';
import { invariantName } from '../../reports/story/invariantNames.ts';
import { languages } from '../../reports/story/languages.ts';
import { withRoleNames } from '../../reports/story/names.ts';
import { passHeadline } from '../../reports/story/pass.ts';
import type { Validity } from '../contract/verdict.ts';
import { checkedIn, type Checked } from '../results/checked.ts';
import { lostWritesText } from '../../reports/data/lostWrites.ts';
import { unjudgedReadsNote, unreadNote } from '../../reports/data/unjudged.ts';
import { failoverLines } from '../../reports/data/failover.ts';
import { needsOtherObjects, withoutUntestedWarnings } from '../results/untested.ts';
import { withoutWarnings } from '../results/withoutWarnings.ts';
import { behaviourLines } from './behaviourLines.ts';
import { summaryWords } from './summaryWords.ts';
import { commandLine } from './words.ts';

/**
 * Several lines, without a final newline. `explanation` describes the run's first violation, if any, and
 * `situation` says when its `internalFailure` was seen.
 */
export function summary(
  given: Results,
  explanation?: Explanation,
  language: Language = 'en',
  situation?: Row,
): string {
  // The report has the warnings about a claim that the user has replaced with --guarantee.
  const told =
    given.valid === false
      ? withoutWarnings(given, ['claim-excused', 'claim-not-checked'])
      : withoutWarnings(withoutUntestedWarnings(given), ['claim-excused']);
  const shown = explanation?.invariant === undefined ? told : withoutInvariantWarning(told);
  const results = withRoleNames(localized(shown, language), given);
  const lines = [
    ...(results.valid === false
      ? violationLines(results, explanation, situation, language)
      : measurementLines(results, language)),
    ...trafficLines(results, language),
    ...results.warnings.map((warning) => `  ! ${warning}`),
    ...uncheckedLines(results, language),
    commandLine('repeat', results.repro, language),
  ];
  // Values, errors and log lines come from the system under test, and may contain terminal escapes.
  return `${marked(results.valid, legible(headline(results, explanation, language)))}\n${legible(lines.join('\n'))}`;
}

/** The results must have been translated. */
export function headline(results: Results, explanation: Explanation | undefined, language: Language): string {
  const sentences = languages[language];
  const { valid, internalFailure, gaps } = results;
  if (valid === true) return passHeadline(results, language);
  if (valid === 'unknown') return sentences.headline.unknown(gaps[0]?.text);
  if (explanation) return explanation.headline;
  return internalFailure ? failureHeadline(internalFailure, language) : sentences.headline.violated();
}

/** Prefixes the symbol of a verdict, and colours the line. */
export function marked(valid: Validity, text: string): string {
  if (valid === true) return styleText('green', `✓ ${text}`);
  return valid === false ? styleText('red', `✗ ${text}`) : styleText('yellow', `? ${text}`);
}

/** A marked title, and its details indented. Both may quote the program, which may print terminal escapes. */
export function paragraph(valid: Validity, title: string, details: readonly string[]): string {
  const lines = details.flatMap((text) => legible(text).split('\n'));
  return [marked(valid, legible(title)), ...lines.map((line) => `  ${line}`)].join('\n');
}

/** The account of a failure, below its headline. */
export function explanationLines(explanation: Omit<StoredExplanation, 'headline'>): string[] {
  return partsOf(explanation).flatMap(rowLines);
}

function rowLines(row: Row): readonly string[] {
  return linesOfPart(row).map((line) => `  ${line}`);
}

function violationLines(
  results: Results,
  explanation: Explanation | undefined,
  situation: Row | undefined,
  language: Language,
): string[] {
  const words = summaryWords[language];
  const { reasons, figures } = results;
  const { checkers = [], others = 0 } = explanation ?? {};
  const also = decidingChecks(results, false).filter((name) => !checkers.includes(name));
  const lost = figures?.lost ?? 0;
  const undoneBytes = results.faults['disk']?.undoneBytes;
  return [
    ...(explanation ? explanationLines(explanation) : reasons.map((reason) => `  ${reason}`)),
    ...(explanation === undefined && situation !== undefined ? rowLines(situation) : []),
    '',
    ...(others > 0 ? [`  ${words.moreViolations(others)}`] : []),
    ...(explanation && also.length > 0
      ? [`  ${words.alsoViolated}: ${also.map((name) => explained(name, language)).join(', ')}`]
      : []),
    ...unknownLines(results, language),
    ...(lost > 0 ? [lostLine(results, lost, language)] : []),
    ...(undoneBytes === undefined ? [] : [`  ${undoneText(undoneBytes, undefined, language)}`]),
    // The steps of a directed test already name its faults.
    ...('expectations' in results.checkers ? [] : faultLines(results, language)),
    ...failoverLines(results, language),
  ];
}

/** A check's name, as flags and JSON have it, and in words if those differ. */
function explained(check: string, language: Language): string {
  const name = checkName(check, language);
  return name === check.replaceAll('-', ' ') || name === check ? check : `${check} (${name})`;
}

/** Without a violation, the summary says what was tested and how the system behaved. */
function measurementLines(results: Results, language: Language): string[] {
  const { valid, reasons, untested = [] } = results;
  const gaps = results.gaps.map(({ text }) => text);
  // The first gap is in the headline.
  const unknown =
    valid === true
      ? []
      : [...gaps.slice(1).map((text) => `  ${text}`), ...unknownLines(results, language, gaps)];
  return [
    ...(unknown.length + gaps.length > 0 || valid === true
      ? unknown
      : reasons.map((reason) => `  ${reason}`)),
    testedLine(results, language),
    ...heldLines(results, language),
    ...faultLines(results, language),
    ...behaviourLines(results, language),
    ...metricLines(results, language),
    ...(untested.some(({ code }) => code === 'failover') ? [] : failoverLines(results, language)),
  ];
}

/** The report names the situations and the invariants. */
function testedLine(results: Results, language: Language): string {
  const words = summaryWords[language];
  const { valid, workload, situations = {}, invariants = [] } = results;
  const arisen = Object.values(situations).filter(({ arose }) => arose > 0).length;
  const parts = [
    words.subject(systemName(results), workload),
    ...(arisen > 0 ? [words.situations(arisen)] : []),
    ...(valid === true && invariants.length > 0
      ? [words.invariants(invariants.length, invariantName(invariants[0]!, language))]
      : []),
  ];
  return `  ${words.tested}: ${parts.join('; ')}`;
}

/** The checks with this result, apart from measurements and guarantees that the run does not require. */
function decidingChecks({ checkers, guarantee: { judged } }: Results, valid: Validity): string[] {
  const optional = ['staleness', ...guarantees.filter((level) => !judged.includes(level))];
  return Object.keys(checkers).filter((name) => checkers[name]?.valid === valid && !optional.includes(name));
}

/** One line per reason: a single problem often leaves several checks without a verdict. */
function unknownLines(results: Results, language: Language, alreadyShown: readonly string[] = []): string[] {
  const words = summaryWords[language];
  const byReason = new Map<string, string[]>();
  for (const name of decidingChecks(results, 'unknown')) {
    const reason = results.checkers[name]?.reason ?? words.noReason;
    if (!alreadyShown.includes(reason)) byReason.set(reason, [...(byReason.get(reason) ?? []), name]);
  }
  return [...byReason].map(
    ([reason, names]) => `  ${words.noVerdictOn} ${names.join(', ')}: ${reason.replaceAll('\n', '\n    ')}`,
  );
}

/** `team-7 (quorum)`, `raft`, `redis 7.0.15`. */
export function systemName({
  submission,
  model,
  system,
}: Pick<Results, 'submission' | 'model' | 'system'>): string {
  if (system !== undefined) return [model, system.version ?? ''].join(' ').trim();
  return submission === undefined ? model : `${visible(submission)} (${model})`;
}

/** The checks that passed, unless the headline says it all, and the guarantees that they stand in for. */
function heldLines(results: Results, language: Language): string[] {
  const { valid, guarantee } = results;
  const checked = checkedIn(results);
  const isInHeadline = testedLevels(guarantee.judged).length === 1 && checked.inPart.length === 0;
  return valid === true && !isInHeadline ? [heldLine(checked, language)] : [];
}

export function heldLine({ checks, inPart }: Checked, language: Language): string {
  const words = summaryWords[language];
  const scope = inPart.length === 0 ? '' : ` (${words.onlyInPart(testedLevels(inPart).join(', '))})`;
  return `  ${words.held}: ${testedLevels(checks).join(', ')}${scope}`;
}

/** Convergence time, lost writes and stale reads, if the run measured them and the verdict does not already tell. */
function metricLines(results: Results, language: Language): string[] {
  const words = summaryWords[language];
  const { figures, checkers, valid, guarantee } = results;
  // The replies that could not be read may hide the very reads and writes that these lines count.
  if (figures === undefined || results.gaps.some(({ code }) => code === 'unread-replies')) return [];
  const { convergedMs, lost, staleReads } = figures;
  const { stale = 0, reads = 0 } = staleReads ?? {};
  const isLossRuledOut = lost === 0 && valid === true && guarantee.judged.includes('linearizable');
  const staleText = `${words.staleReads(stale, reads)}${unjudgedReadsNote(checkers, language)}`;
  return [
    ...(convergedMs === null ? [] : [`  ${convergedText(convergedMs, figures.convergedSince, language)}`]),
    ...(lost === null || isLossRuledOut ? [] : [lostLine(results, lost, language)]),
    ...(stale === 0 ? [] : [`  ${valid === true ? words.allowed(staleText) : staleText}`]),
  ];
}

function lostLine({ figures, checkers, valid }: Results, lost: number, language: Language): string {
  const words = summaryWords[language];
  const what = figures?.isLostOrRepeated ? words.wrongTotals : words.lostWrites;
  const conflicts = lostConflictsIn(checkers['no-lost-writes']);
  const line = `  ${what}: ${lostWritesText(lost, figures?.writes, language)}${unreadNote(checkers, language)}`;
  return conflicts > 0 && valid === true
    ? `${line}\n  ${words.allowed(words.lostConflicts(conflicts))}`
    : line;
}

/** The metrics of Maelstrom runs, and whether a challenge is solved. */
export function trafficLines({ traffic }: Pick<Results, 'traffic'>, language: Language): string[] {
  const words = summaryWords[language];
  if (traffic === undefined) return [];
  const { messagesPerOperation: messages, spreadMs, availability, missed = [], challenge } = traffic;
  const metrics = [
    ...(messages === null ? [] : [`${messages.toFixed(1)} ${words.messagesPerOperation}`]),
    ...(spreadMs === null
      ? []
      : [words.propagation(words.count(spreadMs.median), words.count(spreadMs.max))]),
    ...(availability === null ? [] : [`${(100 * availability).toFixed(1)} % ${words.succeeded}`]),
  ];
  return [
    ...(metrics.length > 0 ? [`  ${metrics.join('; ')}`] : []),
    ...missed.map((miss) => `  ${words.missed}: ${miss}`),
    ...(challenge === undefined
      ? []
      : [
          `  ${words.challenge} ${challenge.name}, ${challenge.title}: ${challengeOutcome(challenge, language)}`,
        ]),
  ];
}

function faultLines({ faults, valid, failover }: Results, language: Language): string[] {
  const words = summaryWords[language];
  const kinds = Object.entries(faults).map(([name, { injected, undoneBytes, writes }]) => {
    // A violation has a line of its own for this.
    const hasNote = undoneBytes !== undefined && valid !== false;
    return `${name} ${injected}×${hasNote ? ` (${undoneText(undoneBytes, writes, language)})` : ''}`;
  });
  const aims = (['leaderHit', 'leaderUnknown'] as const).flatMap((aim) => {
    const total = Object.values(faults).reduce((sum, report) => sum + (report[aim] ?? 0), 0);
    return total > 0 && failover?.isSingleNode !== true ? [words[aim](total)] : [];
  });
  return kinds.length > 0 ? [`  ${words.faults}: ${[kinds.join(', '), ...aims].join('; ')}`] : [];
}

/** The limits of the verdict: a claim that failed although the selected guarantee held, and what was not tested. */
function uncheckedLines(
  { guarantee: { claimed, claimHeld, violated, instead = {} }, valid, untested = [] }: Results,
  language: Language,
): string[] {
  const words = summaryWords[language];
  const unchecked = Object.entries(instead).flatMap(([level, checks]) =>
    checks.length === 0 && !needsOtherObjects(level) ? [level] : [],
  );
  return [
    ...(claimHeld === false && valid === true
      ? [`  ${words.claimViolated}: ${claimed.filter((level) => violated.includes(level)).join(', ')}`]
      : []),
    ...(valid === false ? [] : untested.map(({ what, how }) => `  ${words.untested(what, how)}`)),
    ...(valid !== false && unchecked.length > 0
      ? [`  ${words.untested(unchecked.join(', '), words.otherWorkload)}`]
      : []),
  ];
}
