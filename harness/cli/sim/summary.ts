/** Prints the result of a campaign, as text or as JSON. */
import { plural } from '../../../reports/data/format.ts';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes } from '../../contract/exit.ts';
import { stallKind } from '../../contract/results.ts';
import type { Validity } from '../../contract/verdict.ts';
import type { PlaygroundReplay, ShrunkFailure, SimFailure, SimResult } from '../../engine/sim/result.ts';
import { runPaths } from '../../store/runFolder.ts';
import { spelled } from '../spelling.ts';
import { explanationLines, marked } from '../summary.ts';
import { replayHeadline, triedLines } from './tried.ts';
import { neverRanLines, sourceLines } from './sourceLines.ts';

/** `--json` lists all failures. */
const failuresShown = 5;

/** Also sets the exit code. */
export function printCampaign(result: SimResult, isJson: boolean): void {
  process.stdout.write(isJson ? `${campaignJson(result)}\n` : campaignSummary(withSpelling(result)));
  process.exitCode = exitCodeOf(result.valid);
}

export function exitCodeOf(valid: Validity): number {
  return valid === 'unknown' ? exitCodes.unknown : valid ? exitCodes.valid : exitCodes.invalid;
}

export function campaignJson(result: SimResult): string {
  return JSON.stringify(campaignFields(result));
}

export function campaignFields(result: SimResult): object {
  return { ...withSpelling(result), valid: undefined, firstUnknown: undefined, unknownRepro: undefined };
}

function withSpelling(result: SimResult): SimResult {
  const failures = result.failures.map(({ shrunk, unshrunk, ...failure }) => ({
    ...failure,
    repro: spelled(failure.repro),
    ...(shrunk && { shrunk: { ...shrunk, repro: spelled(shrunk.repro) } }),
    ...(unshrunk && { unshrunk: { ...unshrunk, repro: spelled(unshrunk.repro) } }),
  }));
  return { ...result, failures };
}

/** The verdict, the first failures, then the totals. */
export function campaignSummary(result: SimResult): string {
  if (result.playground) return playgroundSummary(result, result.playground);
  const { seeds, failures, unknown, vacuous, operations, seedsPerMinute, hash, notInjected, caveats } =
    result;
  const details = [
    ...(result.replay ? triedLines(result.replay).map((line) => `  ${line}`) : []),
    ...failures
      .slice(0, failuresShown)
      .flatMap((failure) => [
        `  seed ${failure.seed} (${failure.profile}): ${failure.kind}`,
        ...briefLines(failure, result).map((line) => `    ${line}`),
        `    ${failure.repro}`,
      ]),
    ...(failures.length > failuresShown ? [`  … and ${failures.length - failuresShown} more`] : []),
    ...whyUnknown(result)
      .slice(result.valid === 'unknown' ? 1 : 0)
      .map((why) => `  ${why}`),
    ...(notInjected.length > 0 && failures.length === 0 ? [`  not injected: ${notInjected.join(', ')}`] : []),
    ...(result.invariants ? [`  invariants checked: ${result.invariants.join(', ')}`] : []),
    ...(result.valid === true && !result.replay ? neverRanLines(result.neverRan) : []).map(
      (line) => `  ${line}`,
    ),
    ...caveats.map((caveat) => `  warning: ${caveat}`),
  ];
  const counts = [
    plural(seeds, 'seed'),
    plural(operations, 'operation'),
    `${seedsPerMinute} seeds/min`,
    ...(unknown > 0 ? [`${unknown} unknown`] : []),
    ...(vacuous > 0 ? [`${vacuous} with nothing to check`] : []),
  ];
  const totals = result.replay ? [] : [`  ${counts.join(', ')}`];
  const stored = failures.flatMap((failure) => storedLines(failure, result));
  const lines = [...details, ...totals, ...stored, `hash ${hash}`, ''];
  // Explanations quote the program, which may print terminal escapes.
  return `${headline(result)}\n${legible(lines.join('\n'))}`;
}

/** A stall lists every node, which is done once, for the run that is stored. */
function briefLines({ kind, explanation }: SimFailure, { failures: [first] }: SimResult): readonly string[] {
  const isShownBelow = kind === stallKind && first?.kind === stallKind && first.folder !== undefined;
  return explanation.split('\n', isShownBelow ? 1 : undefined);
}

function playgroundSummary({ operations, hash }: SimResult, replay: PlaygroundReplay): string {
  const { valid, reasons, diagnosis, warnings, moves, folder, repro } = replay;
  const [first = '', ...explanation] = diagnosis ? diagnosisLines(diagnosis) : (reasons[0] ?? '').split('\n');
  const verdict = valid === 'unknown' ? `verdict unknown: ${first}` : valid ? 'no violation found' : first;
  const details = [
    ...explanation,
    ...warnings.map((warning) => `warning: ${warning}`),
    `${plural(moves, 'move')} from the playground, ${plural(operations, 'operation')}`,
    `report  ${runPaths(folder).report}`,
    `replay  ${repro}`,
  ];
  const lines = [...details.map((line) => `  ${line}`), `hash ${hash}`, ''];
  return `${marked(valid, legible(verdict))}\n${legible(lines.join('\n'))}`;
}

function storedLines(failure: SimFailure, { replay }: SimResult): readonly string[] {
  const { seed, folder, shrunk, unshrunk, explanation } = failure;
  const stored = shrunk ?? unshrunk;
  if (folder === undefined || stored === undefined) return [];
  const { diagnosis, repro } = stored;
  const rounds = shrunk?.roundSteps?.map((sentence, index) => `${index + 1}. ${sentence}`) ?? [];
  const isShownAbove = stored.explanation === explanation && failure.kind !== stallKind;
  const proof = isShownAbove ? [] : stored.explanation.split('\n');
  const details = diagnosis === undefined ? proof : diagnosisLines(diagnosis);
  const ofSeed = `Seed ${seed}, ${shrunk ? 'shrunk to' : 'not shrunk, has'}`;
  return [
    '',
    `${replay ? 'The failing run has' : ofSeed} ${sizeText(stored)}:`,
    ...[
      ...rounds,
      ...details,
      ...sourceLines(stored.lines),
      `report  ${runPaths(folder).report}`,
      `replay  ${repro}`,
    ].map((line) => `  ${line}`),
    '',
  ];
}

function sizeText({ faults, rounds, operations, finalOperations = 0, nodes }: ShrunkFailure): string {
  const steps = rounds === undefined ? plural(faults, 'fault') : plural(rounds, 'round');
  const size = `${steps} and ${plural(operations - finalOperations, 'operation')} on ${plural(nodes, 'node')}`;
  return finalOperations === 0 ? size : `${size}, followed by the final reads`;
}

/** Values come from the system under test, and may contain terminal escapes. */
export function diagnosisLines(diagnosis: NonNullable<ShrunkFailure['diagnosis']>): readonly string[] {
  return [diagnosis.headline, ...explanationLines(diagnosis).map((line) => line.slice(2))].map(legible);
}

/** The reasons why the campaign is not a pass, apart from its failures. */
export function whyUnknown({ firstUnknown, unknownRepro, gaps, failures }: SimResult): readonly string[] {
  return [
    ...(firstUnknown === null
      ? []
      : [`seed ${firstUnknown.seed} has no verdict: ${firstUnknown.reason.replaceAll('\n', '\n    ')}`]),
    ...(unknownRepro === undefined ? [] : [`repeat  ${spelled(unknownRepro)}`]),
    ...(firstUnknown?.folder === undefined ? [] : [`report  ${runPaths(firstUnknown.folder).report}`]),
    ...(failures.length > 0 ? [] : gaps.map(({ text }) => text)),
  ].map(legible);
}

function headline(result: SimResult): string {
  const { valid, failures, seeds, vacuous } = result;
  if (valid === 'unknown') return marked(valid, `verdict unknown: ${whyUnknown(result)[0]}`);
  if (result.replay) return marked(valid, replayHeadline(result.replay));
  return valid
    ? marked(valid, `no violation found in ${plural(seeds - vacuous, 'seed')}`)
    : marked(valid, `${failures.length} of ${plural(seeds, 'seed')} failed`);
}
