/** Prints the result of a campaign, as text or as JSON. */
import { caseOfText, type Case } from '../../../reports/ci/cases.ts';
import { testedLevels } from '../../../reports/data/claim.ts';
import { invariantName } from '../../../reports/story/invariantNames.ts';
import { headlineNames } from '../../../reports/story/pass.ts';
import { legible, truncated } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import { guarantees } from '../../contract/guarantee.ts';
import type { Language } from '../../contract/language.ts';
import { localized, phraseIn } from '../../contract/messages/index.ts';
import { shownOfEachKind, type RunOrigin } from '../../campaign/kinds.ts';
import { directedTestNamed } from '../../directed/index.ts';
import {
  withSpelling,
  type PlaygroundReplay,
  type ShrunkFailure,
  type SimFailure,
  type SimResult,
} from '../../campaign/result.ts';
import type { Account } from '../../campaign/trials/account.ts';
import { withoutUntestedWarnings } from '../../results/untested.ts';
import { withoutWarnings } from '../../results/withoutWarnings.ts';
import { strongest } from '../../verdict/levels.ts';
import { runPaths } from '../../store/runFolder.ts';
import { commandIn } from '../../text/commandIn.ts';
import { failoverLines } from '../../../reports/data/failover.ts';
import { exitCodeOf } from '../exitCode.ts';
import { reportTo, type OutputFlags } from '../reporters.ts';
import { spelled } from '../spelling.ts';
import { explanationLines, heldLine, marked, paragraph } from '../summary.ts';
import { print } from '../terminal.ts';
import { commandLine, eventsLine, reportLine, sharedWords, warningLine, withCommand } from '../words.ts';
import { unstyled } from '../wrap.ts';
import { behavedLines, notInjectedLines, testedLines, untestedLines } from './account.ts';
import { measuredLines } from './traffic.ts';
import { replayHeadline, triedLines } from './tried.ts';
import { neverRanLines } from './sourceLines.ts';
import { simWords } from './words.ts';

const crashLengthMax = 120;

/** Also sets the exit code. */
export function printCampaign(
  result: SimResult,
  { json, language, reporter }: OutputFlags,
  isStopped = false,
): void {
  const text = campaignSummary(withSpelling(result, spelled), language, isStopped);
  if (json) process.stdout.write(`${campaignJson(result)}\n`);
  else print(text);
  const code = exitCodeOf(result);
  const valid = code === exitCodes.threshold ? false : result.valid;
  const whole = [unstyled(text), ...seedCommandLines(result, language)].join('');
  reportCases(reporter, [caseOfText('verdict', valid, secondsOf(result), whole)]);
  process.exitCode = isStopped ? exitCodes.interrupted : code;
}

/** For CI, which may not keep the folder that `--replay` needs. */
export function seedCommandLines(
  { failures: [first], replay }: SimResult,
  language: Language,
): readonly string[] {
  return first?.folder === undefined || replay
    ? []
    : [legible(commandLine('repeat', spelled(first.repro), language))];
}

export function reportCases(reporters: OutputFlags['reporter'], cases: readonly Case[]): void {
  reportTo(reporters, 'ordeal', [{ name: 'sim', cases }]);
}

/** The real time that the seeds took. */
export function secondsOf({ seeds, seedsPerMinute }: SimResult): number {
  return seedsPerMinute > 0 ? (60 * seeds) / seedsPerMinute : 0;
}

export function campaignJson(result: SimResult): string {
  return JSON.stringify(campaignFields(result));
}

export function campaignFields(result: SimResult): object {
  return {
    ...withSpelling(result, spelled),
    valid: undefined,
    firstUnknown: undefined,
    unknownRepro: undefined,
  };
}

/** The verdict, then the account of a pass, or else the first failure in full, a line for some others, and the totals. */
export function campaignSummary(given: SimResult, language: Language = 'en', isStopped = false): string {
  const result = localized(withoutIdleCaveats(given), language);
  if (isStopped && result.valid !== false) return stoppedSummary(result, language);
  if (result.playground) return playgroundSummary(result, result.playground, language);
  const { account, failures, hash } = result;
  const details = account ? accountLines(result, account, language) : findingLines(result, language);
  const measured = result.traffic ? measuredLines(result.traffic, failures, language) : [];
  const lines = [...details, ...measured, `hash ${hash}`, ''];
  const stopped = isStopped ? ` (${sharedWords[language].interrupted})` : '';
  // Explanations quote the program, which may print terminal escapes.
  return `${headline(result, language)}${stopped}\n${legible(lines.join('\n'))}`;
}

/** Leaves out what the account says too. A few seeds with nothing to check are usual, and are only counted. */
function withoutIdleCaveats(result: SimResult): SimResult {
  const { caveats, coded = [], account, valid, seeds, vacuous } = result;
  const shown = withoutUntestedWarnings({ warnings: caveats, coded, untested: account?.untested ?? [] });
  const areFewVacuous = valid !== 'unknown' && 2 * vacuous < seeds;
  return { ...result, caveats: withoutWarnings(shown, areFewVacuous ? ['seed-vacuous'] : []).warnings };
}

/** All that such a campaign lacks is explained by its early end. Says where it was, if a seed was slow. */
function stoppedSummary({ seeds, covered, coded = [] }: SimResult, language: Language): string {
  const words = simWords[language].campaign;
  const slow = coded.filter(({ code }) => code === 'seed-interrupted').map((one) => phraseIn(one, language));
  const range =
    covered === undefined ? [] : [words.covered(covered.first, covered.first + covered.count - 1)];
  return `${paragraph('unknown', sharedWords[language].stoppedAfter(words.seeds(seeds)), [...slow, ...range])}\n`;
}

function accountLines(result: SimResult, account: Account, language: Language): readonly string[] {
  return [
    ...testedLines(result, account, language),
    ...heldLines(result, language),
    ...behavedLines(result, account, language),
    ...untestedLines(account, language),
    ...closingLines(result, language),
  ];
}

/** For a result without an account: a failure, an unknown verdict, a replay, or shards that hold none. */
function findingLines(result: SimResult, language: Language): readonly string[] {
  const words = simWords[language];
  const { valid, replay, seeds, failures, unknown, vacuous, operations, seedsPerMinute, notInjected } =
    result;
  const counts = [
    words.campaign.seeds(seeds),
    sharedWords[language].operations(operations),
    words.speed(seedsPerMinute),
    ...(unknown > 0 ? [words.unknown(unknown)] : []),
    ...(vacuous > 0 ? [words.campaign.vacuous(vacuous)] : []),
  ];
  return [
    ...(replay ? triedLines(replay, language).map((line) => `  ${line}`) : []),
    ...failures.flatMap((failure) => storedLines(failure, result, language)),
    ...failureLines(result, language).map((line) => `  ${line}`),
    ...whyUnknown(result, language)
      .slice(valid === 'unknown' ? 1 : 0)
      .map((why) => `  ${why}`),
    ...heldLines(result, language),
    ...(failures.length === 0 ? notInjectedLines(notInjected, language) : []),
    ...(replay ? [] : failoverLines(result, language)),
    ...(result.invariants && valid !== false
      ? [`  ${sharedWords[language].invariants}: ${result.invariants.join(', ')}`]
      : []),
    ...closingLines(result, language),
    ...(replay ? [] : [`  ${counts.join(', ')}`]),
  ];
}

/** The checks that passed, unless the headline says it all. */
function heldLines(result: SimResult, language: Language): readonly string[] {
  const { valid, checked, replay } = result;
  if (valid !== true || checked === undefined) return [];
  const areAllNamed = passedNames(result, language).length === testedLevels(checked.checks).length;
  const isInHeadline = !replay && areAllNamed && checked.inPart.length === 0;
  return isInHeadline ? [] : [heldLine(checked, language)];
}

function closingLines(
  { valid, replay, tests, covered, neverRan = [], caveats }: SimResult,
  language: Language,
): readonly string[] {
  const unreached = valid === true && !replay ? neverRanLines(neverRan, language) : [];
  const words = simWords[language].campaign;
  const undecided = valid === true ? (tests?.unknown ?? []) : [];
  const lines = [
    ...(undecided.length > 0 ? [words.testsUnknown(undecided.join(', '))] : []),
    ...unreached,
    ...caveats.map((caveat) => warningLine(caveat, language)),
  ];
  if (covered !== undefined) {
    const { first, count, repro } = covered;
    lines.push(words.covered(first, first + count - 1), commandLine('repeat', repro, language));
  }
  return lines.map((line) => `  ${line}`);
}

/** By kind, apart from the failure that is stored. If none is, the first is told in full. */
function failureLines({ failures, kinds = [] }: SimResult, language: Language): readonly string[] {
  const stored = failures.find(({ folder }) => folder !== undefined);
  const shownEach = shownOfEachKind(kinds.length);
  return kinds.flatMap((group) => {
    const first = { ...group, seed: group.seeds[0]! };
    const seeds = new Set(group.seeds);
    const same = failures.filter(({ kind, seed }) => kind === group.kind && seeds.has(seed));
    const shown = (same[0]?.repro === first.repro ? same : [first, ...same]).slice(0, shownEach);
    const more = group.seeds.length - shown.length;
    const lines = shown.flatMap((failure, at) => {
      const title = failureTitle(failure, language, group.isSeenByClients);
      if (failure.repro === stored?.repro) return failure.kind === stored.kind ? [] : [title];
      if (stored !== undefined || group !== kinds[0] || at > 0)
        return [failureLine(failure, language, group.isSeenByClients)];
      const details = [...failure.explanation.split('\n'), commandIn(failure.repro, language)];
      return [title, ...details.map((line) => `  ${line}`)];
    });
    return more > 0 ? [...lines, simWords[language].campaign.more(more)] : lines;
  });
}

function failureTitle(failure: SimFailure, language: Language, isSeenByClients: boolean): string {
  const kind = failure.kind!;
  // Alone, the name of a guarantee or an invariant reads as if it had held.
  const isRule = guarantees.some((level) => level === kind) || invariantName(kind, 'en') !== kind;
  const what = isSeenByClients || isRule ? simWords[language].campaign.violates(kind) : kind;
  return `${originText(failure, language)}: ${what}`;
}

/** With its command. Crashes differ only in their messages. */
export function failureLine(failure: SimFailure, language: Language, isSeenByClients = false): string {
  const { kind, explanation, repro } = failure;
  const cause = kind === 'crash' ? `: ${truncated(explanation.split('\n')[0]!, crashLengthMax)}` : '';
  return withCommand(failureTitle(failure, language, isSeenByClients) + cause, repro, language);
}

function originText({ seed, profile, test, otherSize }: RunOrigin, language: Language): string {
  const { campaign, seed: seedText } = simWords[language];
  if (test !== undefined) return campaign.test(test);
  const details = [
    campaign.inProfile(profile),
    ...(otherSize === undefined ? [] : [campaign.onSize(otherSize)]),
  ];
  return `${seedText(seed)} (${details.join(', ')})`;
}

/** What a directed test was written to catch, for a failure without an account. */
export function mistakeLines(test: string | undefined, language: Language): readonly string[] {
  const mistake = test === undefined ? undefined : directedTestNamed(test)?.mistake;
  return mistake === undefined ? [] : [simWords[language].campaign.catches(phraseIn(mistake, language))];
}

function playgroundSummary(
  { operations, hash }: SimResult,
  replay: PlaygroundReplay,
  language: Language,
): string {
  const words = simWords[language];
  const { valid, reasons, diagnosis, warnings, moves, folder, repro } = replay;
  const [first = '', ...explanation] = diagnosis ? diagnosisLines(diagnosis) : (reasons[0] ?? '').split('\n');
  const verdict =
    valid === 'unknown' ? `${words.campaign.unknown}: ${first}` : valid ? words.campaign.noViolation : first;
  const details = [
    ...explanation,
    ...warnings.map((warning) => warningLine(warning, language)),
    `${words.campaign.moves(moves)}, ${sharedWords[language].operations(operations)}`,
    reportLine(runPaths(folder).report, language),
    commandLine('replay', repro, language),
  ];
  const lines = [...details.map((line) => `  ${line}`), `hash ${hash}`, ''];
  return `${marked(valid, legible(verdict))}\n${legible(lines.join('\n'))}`;
}

function storedLines(failure: SimFailure, { replay }: SimResult, language: Language): readonly string[] {
  const words = simWords[language];
  const { seed, test, folder, shrunk, unshrunk } = failure;
  const stored = shrunk ?? unshrunk;
  if (folder === undefined || stored === undefined) return [];
  const { diagnosis, repro } = stored;
  const rounds = shrunk?.roundSteps?.map((sentence, index) => `${index + 1}. ${sentence}`) ?? [];
  const details = diagnosis === undefined ? stored.explanation.split('\n') : diagnosisLines(diagnosis);
  const ofSeed = shrunk ? words.stored.shrunk(seed) : words.stored.unshrunk(seed);
  const ofRun = test === undefined ? ofSeed : words.stored.test(test);
  return [
    '',
    `${replay ? words.stored.replayed : ofRun} ${sizeText(stored, language)}:`,
    ...[
      ...rounds,
      ...(stored.steps ?? []),
      ...details,
      ...(diagnosis === undefined ? mistakeLines(test, language) : []),
      eventsLine(runPaths(folder).events, language),
      reportLine(runPaths(folder).report, language),
      commandLine('replay', repro, language),
    ].map((line) => `  ${line}`),
    '',
  ];
}

function sizeText(
  { faults, rounds, operations, finalOperations = 0, nodes }: ShrunkFailure,
  language: Language,
): string {
  const words = simWords[language];
  const steps = rounds === undefined ? words.stored.faults(faults) : words.stored.rounds(rounds);
  const size = words.stored.size(
    steps,
    sharedWords[language].operations(operations - finalOperations),
    nodes,
  );
  return finalOperations === 0 ? size : `${size}, ${words.stored.finalReads}`;
}

/** Values come from the system under test, and may contain terminal escapes. */
export function diagnosisLines(diagnosis: NonNullable<ShrunkFailure['diagnosis']>): readonly string[] {
  return [diagnosis.headline, ...explanationLines(diagnosis).map((line) => line.slice(2))].map(legible);
}

/** The reasons why the campaign is not a pass, apart from its failures. */
export function whyUnknown(
  { firstUnknown, unknownRepro, gaps, failures }: SimResult,
  language: Language,
): readonly string[] {
  return [
    ...(firstUnknown === null ? [] : [noVerdictLine(firstUnknown, language)]),
    ...(unknownRepro === undefined ? [] : [commandLine('repeat', spelled(unknownRepro), language)]),
    ...(firstUnknown?.folder === undefined
      ? []
      : [
          eventsLine(runPaths(firstUnknown.folder).events, language),
          reportLine(runPaths(firstUnknown.folder).report, language),
        ]),
    ...(failures.length > 0 ? [] : gaps.map(({ text }) => text)),
  ].map(legible);
}

function noVerdictLine(
  { seed, test, reason }: NonNullable<SimResult['firstUnknown']>,
  language: Language,
): string {
  const words = simWords[language].campaign;
  const run = test === undefined ? words.noVerdict(seed) : words.testUnknown(test);
  return `${run}: ${reason.replaceAll('\n', '\n    ')}`;
}

function failedText({ failures, seeds }: SimResult, language: Language): string {
  const words = simWords[language].campaign;
  const tests = failures.flatMap(({ test }) => (test === undefined ? [] : [words.testFailed(test)]));
  const count = failures.length - tests.length;
  return [...tests, ...(count > 0 || tests.length === 0 ? [words.failed(count, seeds)] : [])].join('; ');
}

function headline(result: SimResult, language: Language): string {
  const words = simWords[language];
  const { valid, passed } = result;
  if (valid === 'unknown')
    return marked(valid, `${words.campaign.unknown}: ${whyUnknown(result, language)[0]}`);
  if (result.replay) return marked(valid, replayHeadline(result.replay, language));
  return valid
    ? marked(valid, words.campaign.passed(passed, passedNames(result, language)))
    : marked(valid, failedText(result, language));
}

/** Leaves out the guarantees that follow from another. */
function passedNames({ checked }: SimResult, language: Language): readonly string[] {
  const checks = testedLevels(checked?.checks ?? []);
  const levels = guarantees.filter((level) => checks.includes(level));
  return headlineNames(levels.length > 0 ? strongest(levels) : checks, language);
}
