/** Finds the handler and the lines of a program that made the offending response or change of state. */
import type { Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { KeyLine, Place, SourceTrace } from '../../harness/contract/source.ts';
import { visible } from '../data/text.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { rolesOf, withOwnNames } from '../story/names.ts';
import { programErrors } from '../story/programErrors.ts';
import { occasionsOf } from './occasions.ts';
import { functionOf } from './plumbing.ts';
import { rankFunctions } from './ranking.ts';
import { reasonOf } from './reasons.ts';
import { errorLine, interruptionLine } from './stepLines.ts';
import { Timeline } from './timeline.ts';
import { sourceWords } from './words.ts';

const functionsMax = 3;

/** Without a violation, the failure is `run.results.internalFailure`: a broken invariant, a stall or a crash. */
export function linesBehind(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): Row | undefined {
  const words = sourceWords[language];
  const lines = functionsBehind(run, violation, language).map(({ what, calls, before }) => {
    const places = [...before.toReversed(), ...calls];
    const { file, name } = places[0]!;
    const where = `${visible(file, 80)}:${rangesOf(places)}`;
    const called = name === '' ? words.topLevel : visible(name, 40);
    return `${name.startsWith('<') ? where : `${called} (${where})`}: ${visible(what, 300)}`;
  });
  if (lines.length === 0) return undefined;
  return { label: words.label, text: lines.length === 1 ? lines[0]! : ['', ...lines].join('\n') };
}

/** For each function, the best first: its last decisive statement as `calls`, and the others as `before`. */
export function functionsBehind(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): readonly KeyLine[] {
  const source = run.trace?.source;
  if (source?.turns === undefined) return [];
  const timeline = new Timeline(run, source, source.turns);
  const certain = [
    ...certainLines(run, source, violation, language),
    ...thrownLines(run, source, violation, language),
  ]
    .filter(({ calls }, at, all) => all.findIndex((one) => isSame(one.calls[0]!, calls[0]!)) === at)
    .slice(0, functionsMax);
  const named = new Set(certain.map(({ calls }) => functionOf(calls[0]!)));
  const ranked = rankFunctions(timeline, occasionsOf(timeline, violation), named, functionsMax - named.size);
  const others = ranked.map((one) => ({
    what: reasonOf(one, timeline, language),
    calls: one.places.slice(-1),
    before: one.places.slice(0, -1).toReversed(),
  }));
  const roles = rolesOf(run.config ?? {});
  return [...certain, ...others].map((line) => ({ ...line, what: withOwnNames(line.what, roles) }));
}

/** The line of a crash, or else one that two threads ran at once. */
function certainLines(
  { results: { internalFailure } }: FailedRun,
  { errors, interruptions = [], turns }: SourceTrace,
  violation: Violation | undefined,
  language: Language,
): readonly KeyLine[] {
  const words = sourceWords[language];
  const untilNs = (violation ? violation.timeNs : internalFailure?.timeNs) ?? Infinity;
  const crash =
    violation === undefined && internalFailure?.kind === 'crash'
      ? errors.findLast(({ kind, node }) => kind === 'crashed' && node === internalFailure.node)
      : undefined;
  const race = interruptions.findLast((one) => one.meanwhile === 'same-assignment' && one.timeNs <= untilNs);
  const line = crash ? errorLine(crash, words) : race && interruptionLine(race, words);
  const place = line?.calls[0];
  if (line === undefined || place === undefined) return [];
  // The stack of a JavaScript exception is recorded without the names of its functions.
  const ran = turns?.statements.find((one) => one.file === place.file && one.line === place.line);
  return [{ what: line.what, calls: [place.name === '' ? (ran ?? place) : place], before: [] }];
}

/** The account has these errors in full, with their lines, so their functions count among the three. */
function thrownLines(
  run: FailedRun,
  { turns, errors }: SourceTrace,
  violation: Violation | undefined,
  language: Language,
): readonly KeyLine[] {
  const known = [...(turns?.statements ?? []), ...errors.flatMap(({ places }) => places)];
  return programErrors(run, violation).flatMap(({ node, place: text }) => {
    // A traceback is read without the folders of its files.
    const place = known.find(({ file, line }) => `/${file}:${line}`.endsWith(`/${text}`));
    const what = sourceWords[language].reasons.threw(node);
    return place === undefined ? [] : [{ what, calls: [place], before: [] }];
  });
}

function isSame(one: Place, other: Place): boolean {
  return functionOf(one) === functionOf(other);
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
