/** Shows the program's own calls behind a failure, as a short tree for each occasion. It says what ran, and not what is wrong. */
import type { Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { KeyLine, Place } from '../../harness/contract/source.ts';
import { visible } from '../data/text.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { rolesOf, withOwnNames } from '../story/names.ts';
import { callTreeOf, dispatchersIn, frameworksIn, functionOf, type CallNode } from './callTree.ts';
import { occasionsOf, type Occasion } from './occasions.ts';
import { sourceWords } from './words.ts';

/** So many fit on the first screen, with the rest of the account. */
const callsMax = 8;
const rangesMax = 6;

interface Tree extends Omit<Occasion, 'statements'> {
  readonly calls: readonly CallNode[];
}

/** Without a violation, the failure is `run.results.internalFailure`: a broken invariant, a stall or a crash. */
export function linesBehind(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): Row | undefined {
  const words = sourceWords[language];
  const textOf = ({ places, callers }: CallNode): string => {
    const { file, name } = places[0]!;
    const where = `${visible(file, 80)}:${rangesOf(places)}`;
    const label = name === '' ? words.topLevel : visible(name, 40);
    return '  '.repeat(callers.length + 1) + (name.startsWith('<') ? where : `${label} (${where})`);
  };
  const lines = treesOf(run, violation, language).flatMap(({ what, calls }) => [what, ...calls.map(textOf)]);
  return lines.length === 0 ? undefined : { label: words.label, text: ['', ...lines].join('\n') };
}

/** The same calls as data. Each has the last of its lines as `calls`, and the others as `before`. */
export function functionsBehind(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): readonly KeyLine[] {
  return treesOf(run, violation, language).flatMap(({ what, calls }) =>
    calls.map(({ places }) => ({ what, calls: places.slice(-1), before: places.slice(0, -1).toReversed() })),
  );
}

/** In the order of time. */
function treesOf(run: FailedRun, violation: Violation | undefined, language: Language): readonly Tree[] {
  const frameworks = frameworksIn(run.trace?.source?.sites ?? []);
  const roles = rolesOf(run.config ?? {});
  const occasions = occasionsOf(run, violation, language);
  const requests = occasions
    .filter(({ role }) => role !== undefined)
    .map(({ statements }) => callTreeOf(statements, frameworks))
    .filter((calls) => calls.length > 0);
  const hidden = frameworks.union(dispatchersIn(requests));
  // One whose lines depend on the request may do the work itself, so the first tree keeps it.
  const working = (requests[0] ?? []).filter(
    (call) => !requests.every((tree) => tree.some((other) => isSame(call, other))),
  );
  const hiddenAtFirst = hidden.difference(new Set(working.map(({ places }) => functionOf(places[0]!))));
  const trees = occasions.map(({ what, statements, ...rest }, at) => ({
    ...rest,
    what: visible(withOwnNames(what, roles), 300),
    calls: callTreeOf(statements, at === 0 ? hiddenAtFirst : hidden),
  }));
  const shown = chosenFrom(trees);
  return trees
    .map((tree) => ({ ...tree, calls: tree.calls.filter((call) => shown.has(call)) }))
    .filter(({ calls }) => calls.length > 0)
    .sort((one, other) => one.timeNs - other.timeNs);
}

/** Outer calls come before inner ones, and long before short. Lines that an earlier tree has are repeated only as callers. */
function chosenFrom(trees: readonly Tree[]): ReadonlySet<CallNode> {
  const all = trees.flatMap(({ calls }) => calls);
  const fresh = all.filter((call) => all.find((other) => overlap(call, other)) === call);
  fresh.sort((a, b) => a.callers.length - b.callers.length || b.places.length - a.places.length);
  // If there is room, each operation has at least its handler.
  const handlers = trees.flatMap(({ calls, role }) => (role === 'operation' ? calls.slice(0, 1) : []));
  let chosen = new Set<CallNode>();
  for (const call of [...fresh, ...handlers]) {
    const more = chosen.union(new Set([...call.callers, call]));
    if (more.size <= callsMax) chosen = more;
  }
  return chosen;
}

function isSame(one: CallNode, other: CallNode): boolean {
  return JSON.stringify(one.places) === JSON.stringify(other.places);
}

function overlap(one: CallNode, other: CallNode): boolean {
  return one.places.some((a) => other.places.some((b) => a.line === b.line && a.file === b.file));
}

/** `108–110, 112`. Of many ranges, the middle ones are left out. */
function rangesOf(places: readonly Place[]): string {
  const lines = new Set(places.map(({ line }) => line));
  const ranges = [...lines]
    .filter((line) => !lines.has(line - 1))
    .map((first) => {
      let last = first;
      while (lines.has(last + 1)) last++;
      return last === first ? String(first) : `${first}–${last}`;
    });
  return (ranges.length > rangesMax ? ranges.toSpliced(1, ranges.length - rangesMax + 1, '…') : ranges).join(
    ', ',
  );
}
