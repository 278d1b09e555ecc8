/** Turns the statements that ran into a tree of the program's own calls. */
import { groupedBy } from '../../harness/base/groups.ts';
import type { Place, RanStatement, SendSite } from '../../harness/contract/source.ts';
import { isRelayed } from './places.ts';

/** All calls of one function in some interval. */
export interface CallNode {
  /** Those that ran, in the order of their lines. Never empty. */
  readonly places: readonly Place[];
  /** The functions that led to its first call, the outermost first. Only those of the same tree are listed. */
  readonly callers: readonly CallNode[];
}

export function functionOf({ file, name }: Place): string {
  return `${file} ${name}`;
}

/** Each function follows its caller, and otherwise they are in the order in which they ran. `hidden` has the files and functions to skip. */
export function callTreeOf(
  statements: readonly RanStatement[],
  hidden: ReadonlySet<string>,
): readonly CallNode[] {
  const functions = groupedBy(statements, functionOf);
  const placed = new Set<string>();
  const subtree = (own: readonly RanStatement[], callers: readonly CallNode[]): readonly CallNode[] => {
    const first = own[0]!;
    const name = functionOf(first);
    if (placed.has(name)) return [];
    placed.add(name);
    const shown = hidden.has(first.file) || hidden.has(name) ? [] : [{ places: placesOf(own), callers }];
    const below = functions
      .filter(([other]) => callerOf(other!) === name)
      .flatMap((callee) => subtree(callee, [...callers, ...shown]));
    return [...shown, ...below];
  };
  const names = new Set(statements.map(functionOf));
  const roots = functions.filter(([first]) => !names.has(callerOf(first!)));
  // Functions that call each other may have no root.
  return [...roots, ...functions].flatMap((own) => subtree(own, []));
}

/**
 * The functions that read, route and answer every request: all trees have them, and their callers too. Empty unless each tree has
 * more than these, since the requests may otherwise be of one kind.
 */
export function dispatchersIn(trees: readonly (readonly CallNode[])[]): ReadonlySet<string> {
  const isCommon = (call: CallNode): boolean =>
    trees.every((tree) => tree.some((other) => nameOf(other) === nameOf(call)));
  const outer = (trees[0] ?? []).filter((call) => [...call.callers, call].every(isCommon));
  const names = new Set(outer.map(nameOf));
  return trees.every((tree) => !tree.every(isCommon)) ? names : new Set();
}

function nameOf({ places }: CallNode): string {
  return functionOf(places[0]!);
}

function callerOf({ caller }: RanStatement): string {
  return caller === undefined ? '' : functionOf(caller);
}

function placesOf(statements: readonly RanStatement[]): readonly Place[] {
  const { file, name } = statements[0]!;
  const lines = new Set(statements.map(({ line }) => line));
  return [...lines].sort((a, b) => a - b).map((line) => ({ file, line, name }));
}

/** The files that send, from one place, the responses that several functions of other files have made. */
export function frameworksIn(sites: readonly SendSite[]): ReadonlySet<string> {
  const relayed = sites.filter((site) => site.calls.length > 0 && isRelayed(site));
  const shared = groupedBy(relayed, ({ calls }) => JSON.stringify(calls.slice(0, 2))).filter(
    (all) => new Set(all.map(({ before }) => functionOf(before[0]!))).size > 1,
  );
  return new Set(shared.map(([site]) => site!.calls[0]!.file));
}
