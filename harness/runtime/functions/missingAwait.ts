/**
 * Finds a missing `await` in the source of a test. While the test runs, a forgotten request looks like one that is left open on
 * purpose. In the source it differs: its promise is thrown away, or is taken for its result. The promise is followed from the call
 * outwards, through the functions that await or return it. Whatever else the test does with it, including `void`, is on purpose.
 */
import { readFileSync } from 'node:fs';
import { parse } from '@babel/parser';
import { orElse } from '../../base/orElse.ts';
import type { UserFrame } from '../watch/userPlace.ts';

export interface MissingAwait {
  readonly frame: UserFrame;
  /** Of the function that is called there. */
  readonly name: string;
}

/** What is needed of Babel's nodes. Columns count from 0. */
interface Syntax {
  readonly type: string;
  readonly loc: { readonly start: { readonly line: number; readonly column: number } };
  readonly end: number;
  readonly name?: string;
  readonly id?: Syntax;
  readonly left?: Syntax;
  readonly test?: Syntax;
  readonly operator?: string;
  readonly async?: boolean;
  readonly arguments?: readonly Syntax[];
  readonly callee?: Syntax;
  readonly object?: Syntax;
  readonly property?: Syntax;
}

/** The parent of each node of a tree. */
type Parents = ReadonlyMap<Syntax, Syntax>;

/** `handed-on`: the caller of the surrounding function has to wait in its turn. */
type Use = 'forgotten' | 'handed-on' | 'kept';

/** Given an async callback, they return a list of promises. */
const listMakers = ['map', 'flatMap', 'from'];
/** They take the promise of an async callback for `true`. */
const predicateMethods = ['filter', 'find', 'findIndex', 'some', 'every'];
const assertionsOfPromises = ['rejects', 'doesNotReject'];

/** `stacks` has the frames of each call that the test has made, innermost first. */
export function missingAwaitIn(stacks: Iterable<readonly UserFrame[]>): MissingAwait | undefined {
  const trees = new Map<string, Parents>();
  for (const frames of stacks) {
    let isList = false;
    for (const frame of frames) {
      const parents = trees.get(frame.path) ?? treeOf(frame.path);
      trees.set(frame.path, parents);
      const call = [...parents.keys()].find((node) => isCallAt(node, frame));
      if (call === undefined) break;
      // A function further out may have joined the list into one promise, which only makes fewer uses count as forgotten.
      isList ||= makesList(call);
      const use = callsPredicate(call) ? 'forgotten' : useOf(call, parents, isList);
      if (use === 'forgotten') return { frame, name: calledName(call)!.name! };
      if (use === 'kept') break;
    }
  }
  return undefined;
}

/** What the code around `value` does with it. The value is a promise, or else a list of promises. */
function useOf(value: Syntax, parents: Parents, isList: boolean): Use {
  const parent = parents.get(value)!;
  switch (parent.type) {
    case 'ExpressionStatement':
    case 'IfStatement':
    case 'WhileStatement':
    case 'BinaryExpression':
    case 'TemplateLiteral':
      return 'forgotten';
    case 'UnaryExpression':
      return parent.operator === '!' ? 'forgotten' : 'kept';
    case 'ConditionalExpression':
      return value === parent.test ? 'forgotten' : useOf(parent, parents, isList);
    case 'LogicalExpression':
    case 'TSAsExpression':
      return useOf(parent, parents, isList);
    case 'AwaitExpression':
      return makesList(value) ? 'forgotten' : 'handed-on';
    case 'ReturnStatement':
    case 'ArrowFunctionExpression':
      return 'handed-on';
    case 'MemberExpression':
    case 'OptionalMemberExpression':
      return isList ? 'kept' : useOfMember(parent, parents);
    case 'ArrayExpression':
      return parents.get(parent)?.type === 'CallExpression' ? useOf(parent, parents, true) : 'kept';
    case 'CallExpression':
      if (parent.callee?.object?.name === 'Promise') return useOf(parent, parents, false);
      return isAssertionOfValues(parent) ? 'forgotten' : 'kept';
    case 'VariableDeclarator':
    case 'AssignmentExpression':
      return useOfVariable(parent, parents, isList);
    default:
      return 'kept';
  }
}

/** `then` makes another promise to follow. A chain that stands alone, or that catches its errors, is meant to run aside. */
function useOfMember(member: Syntax, parents: Parents): Use {
  const name = member.property?.name;
  if (name === 'catch') return 'kept';
  if (name !== 'then' && name !== 'finally') return 'forgotten';
  const chain = parents.get(member)!;
  return parents.get(chain)?.type === 'ExpressionStatement' ? 'kept' : useOf(chain, parents, false);
}

/** `write` is a declarator or an assignment. Its value is followed to the next write of that name in the source. */
function useOfVariable(write: Syntax, parents: Parents, isList: boolean): Use {
  const target = targetOf(write)!;
  if (target.type !== 'Identifier') return target.type.endsWith('Pattern') && !isList ? 'forgotten' : 'kept';
  let scope = write;
  while (!/Function|Method|Program/.test(scope.type)) scope = parents.get(scope)!;
  const mentions = [...parentsIn(scope).keys()].filter(
    (node) => node.name === target.name && node !== target && parents.get(node)!.property !== node,
  );
  // A variable that is only assigned here may be awaited by another function.
  if (mentions.length === 0) return write.type === 'VariableDeclarator' ? 'forgotten' : 'kept';
  const later = mentions.filter(({ end }) => end > write.end).sort((one, other) => one.end - other.end);
  const nextWrite = later.findIndex((node) => targetOf(parents.get(node)!) === node);
  const reads = nextWrite < 0 ? later : later.slice(0, nextWrite);
  const isMisread = reads.length > 0 && reads.every((read) => useOf(read, parents, isList) === 'forgotten');
  return isMisread ? 'forgotten' : 'kept';
}

function targetOf({ type, id, left }: Syntax): Syntax | undefined {
  return type === 'AssignmentExpression' ? left : id;
}

function isAssertionOfValues(call: Syntax): boolean {
  const receiver = call.callee?.object ?? call.callee;
  return receiver?.name === 'assert' && !assertionsOfPromises.includes(calledName(call)?.name ?? '');
}

/** A client of the test's own may have a method of such a name too, but is not given a function. */
function callsPredicate({ callee, arguments: given }: Syntax): boolean {
  return predicateMethods.includes(callee?.property?.name ?? '') && given?.[0]?.async === true;
}

function makesList({ callee }: Syntax): boolean {
  return listMakers.includes(callee?.property?.name ?? '') && callee?.object?.name !== 'Promise';
}

/** V8 places a call at the name that is called. A function that is called where it is written has none, and is meant to run aside. */
function isCallAt(node: Syntax, { line, column }: UserFrame): boolean {
  const start = calledName(node)?.loc.start;
  return start?.line === line && start.column === column - 1;
}

function calledName({ type, callee }: Syntax): Syntax | undefined {
  if (!type.endsWith('CallExpression')) return undefined;
  const called = callee?.property ?? callee;
  return called?.type === 'Identifier' ? called : undefined;
}

/** Empty if the file cannot be parsed. */
function treeOf(path: string): Parents {
  return orElse(() => {
    const { program } = parse(readFileSync(path, 'utf8'), {
      sourceType: 'unambiguous',
      plugins: /\.[cm]?ts$/.test(path) ? ['typescript'] : [],
      errorRecovery: true,
      attachComment: false,
    });
    return parentsIn(program as unknown as Syntax);
  }, new Map());
}

function parentsIn(root: Syntax): Parents {
  const parents = new Map<Syntax, Syntax>();
  const unvisited = [root];
  for (const node of unvisited)
    for (const child of Object.values(node).flat().filter(isSyntax)) {
      parents.set(child, node);
      unvisited.push(child);
    }
  return parents;
}

function isSyntax(value: unknown): value is Syntax {
  return typeof value === 'object' && value !== null && 'type' in value && 'loc' in value;
}
