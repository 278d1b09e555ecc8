/** Finds the handler and the lines of a program that made the offending response or change of state. */
import { groupedBy } from '../../harness/base/groups.ts';
import type { Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { KeyLine, Place } from '../../harness/contract/source.ts';
import { visible } from '../data/text.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { rolesOf, withOwnNames } from '../story/names.ts';
import { programErrors } from '../story/programErrors.ts';
import { occasionsOf } from './occasions.ts';
import { functionOf } from './plumbing.ts';
import { rankFunctions } from './ranking.ts';
import { eventOf, reasonOf } from './reasons.ts';
import { errorLine, interruptionLine } from './stepLines.ts';
import { Timeline } from './timeline.ts';
import { sourceWords } from './words.ts';

const functionsMax = 3;

/** Functions, each with its places in the order of their lines, and the one thing that is said about them. */
interface Finding {
  readonly what: string;
  readonly functions: readonly (readonly Place[])[];
}

interface CertainLine {
  readonly what: string;
  readonly place: Place;
}

/** Without a violation, the failure is `run.results.internalFailure`: a broken invariant, a stall or a crash. */
export function linesBehind(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): Row | undefined {
  const words = sourceWords[language];
  const textOf = (places: readonly Place[]): string => {
    const { file, name } = places[0]!;
    const where = `${visible(file, 80)}:${rangesOf(places)}`;
    return name.startsWith('<') ? where : `${name === '' ? words.topLevel : visible(name, 40)} (${where})`;
  };
  const lines = findingsOf(run, violation, language, true).map(
    ({ what, functions }) => `${functions.map(textOf).join(', ')}: ${visible(what, 300)}`,
  );
  if (lines.length === 0) return undefined;
  return { label: words.label, text: lines.length === 1 ? lines[0]! : ['', ...lines].join('\n') };
}

/** For each function, the best first: its last decisive statement as `calls`, and the others as `before`. */
export function functionsBehind(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): readonly KeyLine[] {
  return findingsOf(run, violation, language, false).map(({ what, functions: [places = []] }) => ({
    what,
    calls: places.slice(-1),
    before: places.slice(0, -1).toReversed(),
  }));
}

/** With `isJoined`, functions of the same node, moment and message share a finding. */
function findingsOf(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
  isJoined: boolean,
): readonly Finding[] {
  const source = run.trace?.source;
  if (source?.turns === undefined) return [];
  const timeline = new Timeline(run, source, source.turns);
  const certain = groupedBy(
    [...certainLines(timeline, violation, language), ...thrownLines(timeline, violation, language)],
    ({ place }) => functionOf(place),
  )
    .slice(0, functionsMax)
    .map((all) => all[0]!);
  const named = new Set(certain.map(({ place }) => functionOf(place)));
  const ranked = rankFunctions(timeline, occasionsOf(timeline, violation), named, functionsMax - named.size);
  const others = groupedBy(ranked, (one) =>
    isJoined ? eventOf(one, timeline, language) : functionOf(one.places[0]!),
  ).map((group) => ({
    what: reasonOf(group, timeline, language),
    functions: group.map(({ places }) => places),
  }));
  const roles = rolesOf(run.config ?? {});
  return [...certain.map(({ what, place }) => ({ what, functions: [[place]] })), ...others].map((one) => ({
    ...one,
    what: withOwnNames(one.what, roles),
  }));
}

/** The line of a crash, or else one that two threads ran at once. */
function certainLines(
  timeline: Timeline,
  violation: Violation | undefined,
  language: Language,
): readonly CertainLine[] {
  const words = sourceWords[language];
  const { internalFailure } = timeline.run.results;
  const { errors, interruptions = [] } = timeline.source;
  const untilNs = (violation ? violation.timeNs : internalFailure?.timeNs) ?? Infinity;
  const crash =
    violation === undefined && internalFailure?.kind === 'crash'
      ? errors.findLast(({ kind, node }) => kind === 'crashed' && node === internalFailure.node)
      : undefined;
  const race = interruptions.findLast((one) => one.meanwhile === 'same-assignment' && one.timeNs <= untilNs);
  const line = crash ? errorLine(crash, words) : race && interruptionLine(race, words);
  const place = line?.calls[0];
  return line && place ? [{ what: line.what, place: timeline.named(place) }] : [];
}

/** The account has these errors in full, with their lines, so their functions count among the three. */
function thrownLines(
  timeline: Timeline,
  violation: Violation | undefined,
  language: Language,
): readonly CertainLine[] {
  const { run, source, turns } = timeline;
  const known = [...turns.statements, ...source.errors.flatMap(({ places }) => places)];
  return programErrors(run, violation).flatMap(({ node, place: text }) => {
    // A traceback is read without the folders of its files.
    const [place, ...others] = known.filter(({ file, line }) => `/${file}:${line}`.endsWith(`/${text}`));
    if (place === undefined || others.some(({ file }) => file !== place.file)) return [];
    return [{ what: sourceWords[language].reasons.threw(node), place: timeline.named(place) }];
  });
}

/** `108–110, 112` */
function rangesOf(places: readonly Place[]): string {
  const lines = new Set(places.map(({ line }) => line));
  return [...lines]
    .filter((line) => !lines.has(line - 1))
    .map((first) => {
      let last = first;
      while (lines.has(last + 1)) last++;
      return last === first ? String(first) : `${first}–${last}`;
    })
    .join(', ');
}
