/** Finds where the code of one of the program's files, as esbuild printed it, gets calls that say what runs. */
import { parse } from '@babel/parser';

/** The globals that the added code uses. tracer.ts defines them. */
export const hooks = {
  ran: '__ordealRan',
  caught: '__ordealCaught',
  handler: '__ordealHandler',
  result: '__ordealResult',
  returned: '__ordealReturned',
  rpc: '__ordealRpc',
} as const;

/** In the bundle. Lines count from 1, and columns from 0. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export interface Insertion extends Position {
  readonly text: string;
}

/** The function around a probe. */
export interface Scope {
  readonly name: string;
  /** Where it starts in the bundle; 0 for the top level. */
  readonly line: number;
  readonly isAsync: boolean;
}

/** Numbers a probe. Undefined if the program's author did not write the code there. */
export type Register = (
  kind: 'statement' | 'handler' | 'result',
  at: Position,
  scope: Scope,
) => number | undefined;

/** What is needed of Babel's nodes. */
interface Syntax {
  readonly type: string;
  readonly loc: { readonly start: Position; readonly end: Position };
  readonly name?: string;
  readonly async?: boolean;
  readonly value?: unknown;
  readonly id?: Syntax | null;
  readonly key?: Syntax;
  readonly param?: Syntax | null;
  readonly params?: readonly Syntax[];
  readonly body?: unknown;
  readonly callee?: Syntax;
  readonly property?: Syntax;
  readonly arguments?: readonly Syntax[];
  readonly expression?: Syntax;
  readonly declarations?: readonly { readonly init: Syntax | null }[];
}

const statementFields = new Set(['body', 'consequent', 'alternate']);
const bundlerHelper = /^(__(name|commonJS|esm|export|reExport|toESM|publicField)$|(init|require)_)/;

/** In the order of their positions. Throws SyntaxError. */
export function probesIn(code: string, startLine: number, register: Register): readonly Insertion[] {
  const start = { startLine, startColumn: 0, startIndex: 0 };
  const { program } = parse(code, { ...start, allowAwaitOutsideFunction: true, attachComment: false });
  const finder = new Finder(register);
  finder.visit(program as unknown as Syntax, { name: '', line: 0, isAsync: false });
  return finder.insertions.sort((a, b) => a.line - b.line || a.column - b.column);
}

class Finder {
  readonly insertions: Insertion[] = [];
  private readonly register: Register;

  constructor(register: Register) {
    this.register = register;
  }

  visit(node: Syntax, scope: Scope): void {
    if (node.type === 'CatchClause') this.markCatch(node, scope);
    for (const [field, value] of Object.entries(node)) {
      const children: readonly unknown[] = Array.isArray(value) ? value : [value];
      for (const child of children.filter(isSyntax)) {
        // A label has to stay next to its loop.
        const isStatement =
          statementFields.has(field) && node.type !== 'LabeledStatement' && isExecutable(child);
        let closing = '';
        if (isStatement) closing = this.markStatement(child, Array.isArray(value), scope);
        else if (field === 'arguments' && handlesErrors(node, child))
          closing = this.markHandler(child, scope);
        else if (scope.isAsync && isResult(node, field, child)) closing = this.markResult(child, scope);
        this.visit(child, child.params ? scopeOf(child, node, scope) : scope);
        if (closing !== '') this.insert(child.loc.end, closing);
      }
    }
  }

  /** Returns the text that has to follow the statement. */
  private markStatement({ loc }: Syntax, isInBlock: boolean, scope: Scope): string {
    const id = this.register('statement', loc.start, scope);
    if (id === undefined) return '';
    this.insert(loc.start, `${isInBlock ? '' : '{'}${hooks.ran}[${id}]=1;`);
    return isInBlock ? '' : '}';
  }

  private markHandler({ loc }: Syntax, scope: Scope): string {
    const id = this.register('handler', loc.start, scope);
    if (id === undefined) return '';
    this.insert(loc.start, `${hooks.handler}(${id},(`);
    return '))';
  }

  /** The expression stays first, or V8 would give an error in it another column. */
  private markResult({ loc }: Syntax, scope: Scope): string {
    const id = this.register('result', loc.start, scope);
    if (id === undefined) return '';
    this.insert(loc.start, `(${hooks.result}=(`);
    return `),${hooks.returned}(${id}))`;
  }

  private markCatch({ loc, param, body }: Syntax, scope: Scope): void {
    const id = this.register('handler', loc.start, scope);
    if (id === undefined) return;
    const { line, column } = (body as Syntax).loc.start;
    const error = param?.name ?? '__ordealError';
    const call = `${hooks.caught}(${id},${error});`;
    if (param && param.name === undefined) {
      // `catch ({ code }) {…}` gets the error from a clause around it.
      this.insert(loc.start, `catch(${error}){${call}try{throw ${error}}`);
      this.insert(loc.end, '}');
      return;
    }
    if (!param) this.insert({ line, column }, `(${error})`);
    this.insert({ line, column: column + 1 }, call);
  }

  private insert({ line, column }: Position, text: string): void {
    this.insertions.push({ line, column, text });
  }
}

function isSyntax(value: unknown): value is Syntax {
  return typeof value === 'object' && value !== null && 'type' in value;
}

function isExecutable({ type, expression, declarations }: Syntax): boolean {
  // `__name` also wraps the program's own functions where they are assigned.
  if (declarations)
    return declarations.some(({ init }) => init && (init.callee?.name === '__name' || !isHelperCall(init)));
  return /(?<!Block|Empty)Statement$/.test(type) && !isHelperCall(expression);
}

/** A function or class is left alone, because an assignment would name it. */
function isResult(parent: Syntax, field: string, { type }: Syntax): boolean {
  const isReturned =
    parent.type === 'ReturnStatement' || (parent.type === 'ArrowFunctionExpression' && field === 'body');
  return isReturned && !/Block|Function|Class|Literal/.test(type);
}

function isHelperCall(expression: Syntax | undefined): boolean {
  return bundlerHelper.test(expression?.callee?.name ?? '');
}

/** A listener that has a name is left alone, because the program may remove it by its identity. */
function handlesErrors({ callee, arguments: all = [] }: Syntax, argument: Syntax): boolean {
  const method = callee?.property?.name;
  if (argument.type === 'SpreadElement' || callee?.name === '__name') return false;
  if (method === 'catch' || (method === 'then' && argument === all[1])) return true;
  if (argument.params === undefined || argument.id) return false;
  return all[0]?.value === 'error' || /^(e|err|error)\d*$/.test(argument.params[0]?.name ?? '');
}

/** A callback goes by the name of the function around it, or else by a number, as in `<12>`. */
function scopeOf({ id, key, loc, async }: Syntax, parent: Syntax, outer: Scope): Scope {
  const isFileWrapper = outer.line === 0 && typeof key?.value === 'string' && /\.\w+$/.test(key.value);
  if (isFileWrapper) return outer;
  const kept = parent.callee?.name === '__name' ? parent.arguments?.[1]?.value : undefined;
  const name = typeof kept === 'string' ? kept : (id?.name ?? key?.name ?? outer.name);
  return { name: name || `<${loc.start.line}>`, line: loc.start.line, isAsync: async === true };
}
