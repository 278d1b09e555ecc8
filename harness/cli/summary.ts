/** The verdict of a run as printed in the terminal. It explains one violation; the report and `--json` have the rest. */
import { lostConflictsIn } from '../checkers/objects/writeConflicts.ts';
import { styleText } from 'node:util';
import { guarantees } from '../contract/guarantee.ts';
import { summarizeStaleness } from '../checkers/staleness/staleness.ts';
import type { Explanation } from '../contract/explanation.ts';
import type { Results } from '../contract/results.ts';
import { challengeOutcome } from '../../reports/data/challenge.ts';
import { count, plural, undoneText } from '../../reports/data/format.ts';
import { legible, visible } from '../../reports/data/text.ts';
import { en } from '../../reports/story/en.ts';
import { withRoleNames } from '../../reports/story/names.ts';
import type { Validity } from '../contract/verdict.ts';
import { unreadNote } from '../../reports/data/unjudged.ts';

/** Several lines, without a final newline. `explanation` describes the run's first violation, if any. */
export function summary(given: Results, explanation?: Explanation): string {
  const results = withRoleNames(given, given);
  const lines = [
    ...(results.valid === false ? violationLines(results, explanation) : measurementLines(results)),
    ...trafficLines(results),
    ...results.warnings.map((warning) => `  ! ${warning}`),
    ...uncheckedLines(results),
    `repeat  ${results.repro}`,
  ];
  // Values, errors and log lines come from the system under test, and may contain terminal escapes.
  return `${marked(results.valid, legible(headline(results, explanation)))}\n${legible(lines.join('\n'))}`;
}

function headline({ valid, operations, gaps = [] }: Results, explanation?: Explanation): string {
  const { ok, fail, info } = operations;
  if (valid === true) return en.headline.clean(ok + fail + info);
  return valid === false
    ? (explanation?.headline ?? en.headline.violated())
    : en.headline.unknown(gaps[0]?.text);
}

/** Prefixes the symbol of a verdict, and colours the line. */
export function marked(valid: Validity, text: string): string {
  if (valid === true) return styleText('green', `✓ ${text}`);
  return valid === false ? styleText('red', `✗ ${text}`) : styleText('yellow', `? ${text}`);
}

/** What happened, the likely cause and the fix if they are known, and the faults at that time. */
export function explanationLines({
  what,
  rows,
  faults,
}: Pick<Explanation, 'what' | 'rows' | 'faults'>): string[] {
  const all = faults === undefined ? rows : [...rows, faults];
  return [...what.split('\n'), ...all.map(({ label, text }) => `${label}: ${text}.`)].map(
    (line) => `  ${line}`,
  );
}

function violationLines(results: Results, explanation: Explanation | undefined): string[] {
  const { reasons, figures, guarantee } = results;
  const { checkers = [], others = 0 } = explanation ?? {};
  const also = decidingChecks(results, false).filter((name) => !checkers.includes(name));
  const lost = figures?.lost ?? 0;
  const undoneBytes = results.faults['disk']?.undoneBytes;
  return [
    ...(explanation ? explanationLines(explanation) : reasons.map((reason) => `  ${reason}`)),
    '',
    ...(others > 0 ? [`  ${plural(others, 'more violation')} in the report`] : []),
    ...(explanation && also.length > 0 ? [`  also violated: ${also.join(', ')}`] : []),
    ...unknownLines(results),
    ...(lost > 0 ? [lostLine(results, lost)] : []),
    ...(undoneBytes === undefined ? [] : [`  ${undoneText(undoneBytes)}`]),
    // The steps of a directed test already name its faults.
    ...('expectations' in results.checkers ? [] : faultLines(results)),
    ...(guarantee.strongestHeld.length > 0
      ? [`  strongest that held: ${guarantee.strongestHeld.join(', ')}`]
      : []),
  ];
}

/** Without a violation, the summary shows how much was tested. */
function measurementLines(results: Results): string[] {
  const { valid, reasons, workload, operations } = results;
  const gaps = (results.gaps ?? []).map(({ text }) => text);
  // The first gap is in the headline.
  const unknown =
    valid === true ? [] : [...gaps.slice(1).map((text) => `  ${text}`), ...unknownLines(results, gaps)];
  const outcomes = (['ok', 'fail', 'info'] as const).map((name) => `${count(operations[name])} ${name}`);
  return [
    ...(unknown.length + gaps.length > 0 || valid === true
      ? unknown
      : reasons.map((reason) => `  ${reason}`)),
    `  ${systemName(results)}, ${workload}: ${outcomes.join(', ')}`,
    ...heldLines(results),
    ...metricLines(results),
    ...faultLines(results),
  ];
}

/** The checks with this result, apart from measurements and guarantees that the run does not require. */
function decidingChecks({ checkers, guarantee: { judged } }: Results, valid: Validity): string[] {
  const optional = ['staleness', ...guarantees.filter((level) => !judged.includes(level))];
  return Object.keys(checkers).filter((name) => checkers[name]?.valid === valid && !optional.includes(name));
}

/** One line per reason: a single problem often leaves several checks without a verdict. */
function unknownLines(results: Results, alreadyShown: readonly string[] = []): string[] {
  const byReason = new Map<string, string[]>();
  for (const name of decidingChecks(results, 'unknown')) {
    const reason = results.checkers[name]?.reason ?? 'no reason given';
    if (!alreadyShown.includes(reason)) byReason.set(reason, [...(byReason.get(reason) ?? []), name]);
  }
  return [...byReason].map(([reason, names]) => `  no verdict on ${names.join(', ')}: ${reason}`);
}

/** `team-7 (quorum)`, `raft`, `redis 7.0.15`. */
function systemName({ submission, model, system }: Results): string {
  if (system !== undefined) return [model, system.version ?? ''].join(' ').trim();
  return submission === undefined ? model : `${visible(submission)} (${model})`;
}

/** The checks that passed, the guarantees that they stand in for, and the strongest guarantee if it differs. */
function heldLines(results: Results): string[] {
  const { valid, guarantee } = results;
  const { judged, instead = {}, strongestHeld } = guarantee;
  const held = new Set<string>([...judged, ...Object.values(instead).flat()]);
  // A user's test may have checkers and no guarantee.
  if (held.size === 0) for (const name of decidingChecks(results, true)) if (name !== 'stats') held.add(name);
  const partial = Object.entries(instead).flatMap(([level, checks]) => (checks.length > 0 ? [level] : []));
  const scope = partial.length === 0 ? '' : ` (this workload can check ${partial.join(', ')} only in part)`;
  const isStronger = strongestHeld.some((level) => !judged.includes(level));
  return [
    ...(valid === true ? [`  held: ${[...held].join(', ')}${scope}`] : []),
    ...(valid === true && results.invariants
      ? [`  invariants checked: ${results.invariants.join(', ')}`]
      : []),
    ...(isStronger ? [`  strongest that held: ${strongestHeld.join(', ')}`] : []),
  ];
}

/** Convergence time, lost writes and stale reads, if the run measured them. */
function metricLines(results: Results): string[] {
  const { figures } = results;
  const { staleness } = results.checkers;
  if (figures === undefined) return [];
  const { convergedMs, lost, staleReads } = figures;
  return [
    ...(convergedMs === null
      ? []
      : [`  replicas converged ${count(convergedMs)} ms after the last fault was healed`]),
    ...(lost === null ? [] : [lostLine(results, lost)]),
    ...(staleReads === null || staleness === undefined ? [] : [`  ${summarizeStaleness(staleness)}`]),
  ];
}

function lostLine({ figures, checkers }: Results, lost: number): string {
  const what = figures?.isLostOrRepeated
    ? 'final totals with lost or repeated updates'
    : 'acknowledged writes lost';
  const conflicts = lostConflictsIn(checkers['no-lost-writes']);
  const conflictNote = conflicts === 0 ? '' : `; ${count(conflicts)} lost a conflict to an older write`;
  return `  ${what}: ${lost === 0 ? 'none' : count(lost)}${unreadNote(checkers)}${conflictNote}`;
}

/** The metrics of Maelstrom runs, and whether a challenge is solved. */
function trafficLines({ traffic }: Results): string[] {
  if (traffic === undefined) return [];
  const { messagesPerOperation: messages, spreadMs, availability, missed = [], challenge } = traffic;
  const metrics = [
    ...(messages === null ? [] : [`${messages.toFixed(1)} messages per operation`]),
    ...(spreadMs === null
      ? []
      : [
          `propagation time: every node had a value after ${count(spreadMs.median)} ms (median), ${count(spreadMs.max)} ms (max)`,
        ]),
    ...(availability === null ? [] : [`${(100 * availability).toFixed(1)} % of operations succeeded`]),
  ];
  return [
    ...(metrics.length > 0 ? [`  ${metrics.join('; ')}`] : []),
    ...missed.map((miss) => `  missed: ${miss}`),
    ...(challenge === undefined
      ? []
      : [`  challenge ${challenge.name}, ${challenge.title}: ${challengeOutcome(challenge)}`]),
  ];
}

function faultLines({ faults, valid }: Results): string[] {
  const counts = Object.entries(faults).map(([name, report]) => {
    const { injected, leaderHit, leaderUnknown, undoneBytes, writes } = report;
    const notes = [
      ...(leaderHit > 0 ? [`leader hit ${leaderHit}×`] : []),
      ...(leaderUnknown === undefined ? [] : [`leader unknown ${leaderUnknown}×`]),
      // A violation has a line of its own for this.
      ...(undoneBytes === undefined || valid === false ? [] : [undoneText(undoneBytes, writes)]),
    ];
    return `${name} ${injected}×${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`;
  });
  return counts.length > 0 ? [`  faults: ${counts.join(', ')}`] : [];
}

/** The limits of the verdict: a claim that failed although the selected guarantee held, and what was not checked. */
function uncheckedLines({
  guarantee: { claimed, claimHeld, violated, instead = {} },
  valid,
}: Results): string[] {
  const unchecked = Object.entries(instead).flatMap(([level, checks]) =>
    checks.length === 0 ? [level] : [],
  );
  return [
    ...(claimHeld === false && valid === true
      ? [
          `  the system's own claim is violated: ${claimed.filter((level) => violated.includes(level)).join(', ')}`,
        ]
      : []),
    ...(unchecked.length > 0 ? [`  this workload cannot check: ${unchecked.join(', ')}`] : []),
  ];
}
