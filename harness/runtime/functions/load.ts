/** Finds a test function in its file. */
import { readFileSync } from 'node:fs';
import { UsageError } from '../../contract/exit.ts';
import type { FunctionName, LocatedFunction } from '../../contract/functionName.ts';
import { message } from '../../contract/messages/index.ts';
import type { TestFunction } from '../../contract/testFunction.ts';
import { importUserExports } from '../userModule.ts';

type Holder = Readonly<Record<string, unknown>>;

/** Runs the file in this process. Throws UsageError. */
export async function loadFunction(test: FunctionName): Promise<TestFunction> {
  return functionIn(await importUserExports(test.file), test);
}

/** A function is a named export, or a member of the default export. Throws UsageError. */
export function functionIn(exports: unknown, { file, name }: FunctionName): TestFunction {
  const named = Object(exports) as Holder;
  const byDefault = Object(named['default']) as Holder;
  // A module that was compiled to CommonJS has its default export inside `module.exports`.
  const holders = [named, byDefault, Object(byDefault['default']) as Holder];
  const holder = holders.find((one) => functionsOf(one).includes(name));
  if (holder !== undefined) return (holder[name] as TestFunction).bind(holder);
  const names = [...new Set(holders.flatMap(functionsOf))].join(', ');
  throw new UsageError(message('function.missing', { file, name, names: names || message('none') }));
}

function functionsOf(holder: Holder): readonly string[] {
  return Object.keys(holder).filter((name) => typeof holder[name] === 'function');
}

/** `FILE:LINE` of the declaration, or only the file if none is recognised. It stands in where no stack names a line. */
export function declarationOf({ file, name, path }: LocatedFunction): string {
  const literal = RegExp.escape(name);
  const declaration = new RegExp(`(^|[{,.]|\\b(async|function|const|let) )\\s*['"]?${literal}['"]?\\s*[(:=]`);
  const index = readFileSync(path, 'utf8')
    .split('\n')
    .findIndex((line) => declaration.test(line));
  return index < 0 ? file : `${file}:${index + 1}`;
}
