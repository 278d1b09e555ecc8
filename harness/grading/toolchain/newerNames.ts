/**
 * Looks up the names that a program failed to find among those that later releases of its language added.
 * additions.json is generated from real toolchains (test/recipes/README.md), so a misspelt name is not in it.
 */
import type { ToolName, ToolVersion } from '../../contract/grading.ts';
import type { FailedProgram } from '../blame/failedProgram.ts';
import additions from './additions.json' with { type: 'json' };
import { isNewer } from './tools.ts';

export interface Feature {
  /** A name, or a sample of syntax. */
  readonly name: string;
  /** A release that has it. Absent if it is only known to be newer. */
  readonly version?: string;
}

/** How each language reports an unknown name, and how additions.json spells that name. */
const reports: Readonly<Record<ToolName, readonly (readonly [RegExp, string])[]>> = {
  python: [
    [/No module named '([\w.]+)'/g, '$1'],
    [/cannot import name '(\w+)' from '([\w.]+)'/g, '$2.$1'],
    [/module '([\w.]+)' has no attribute '(\w+)'/g, '$1.$2'],
    [/[.'](\w+)'(?: object)? has no attribute '(\w+)'/g, '$1.$2'],
    [/name '(\w+)' is not defined/g, 'builtins.$1'],
    [/\b(\w+)(?:\.__init__)?\(\) got an unexpected keyword argument '(\w+)'/g, '$1().$2'],
    [/'(\w+)' is an invalid keyword argument for (\w+)\(\)/g, '$2().$1'],
  ],
  node: [
    [/(?:No such built-in module: |Cannot find module ')(node:[\w/]+)/g, '$1'],
    [/module '(?:node:)?([\w/]+)' does not provide an export named '(\w+)'/g, '$1.$2'],
    [/\b(\w+) is not defined/g, 'globalThis.$1'],
    [/\b(\w+\.\w+) is not a (?:function|constructor)/g, '$1'],
    [/\b(\w+)\)? is not a function/g, '.$1'],
    [/\.(?:keys|values|entries|matchAll)\(\.\.\.\)\.(\w+) is not a function/g, 'Iterator.$1'],
  ],
  go: [
    [/package ([\w/]+) is not in (?:GOROOT|std)/g, '$1'],
    [/undefined: (\w+\.\w+)/g, '$1'],
    [/\.(\w+) has no field or method (\w+)/g, '$1.$2'],
    [/unknown field '?(\w+)'? in struct literal of type [\w"/]+\.(\w+)/g, '$2.$1'],
  ],
  java: [
    [/symbol: +(?:class|variable) (\w+)/g, '$1'],
    [
      /symbol: +\w+ (\w+)\b.{0,200}\n.{0,20}location: (?:class|interface|variable \w+ of type) (?:\w+\.)*(\w+)/g,
      '$2.$1',
    ],
  ],
  rust: [],
};

/** By language and release, lines of names. */
const added: Readonly<Partial<Record<ToolName, Readonly<Record<string, readonly string[]>>>>> = additions;

export function newerNameIn(output: string, tool: ToolVersion, program: FailedProgram): Feature | undefined {
  const missing = new Set(
    reports[tool.name].flatMap(([pattern, spelling]) =>
      (output.match(pattern) ?? []).map((report) => report.replace(pattern, spelling)),
    ),
  );
  for (const [version, lines] of Object.entries(added[tool.name] ?? {}).toReversed()) {
    if (!isNewer(version, tool.version)) continue;
    const name = lines
      .flatMap((line) => line.split(' '))
      .find((one) => missing.has(one) && isTakenFromLibrary(one, program));
    if (name !== undefined) return { name, version };
  }
  return undefined;
}

/** Whether the program uses the name, and does not mean a class of its own by it. */
function isTakenFromLibrary(name: string, program: FailedProgram): boolean {
  const parts = name.split('.');
  const isOwnClass = (part: string): boolean =>
    /^[A-Z]/.test(part) && [':', ' {'].some((next) => program.spells(`class ${part}${next}`));
  return program.spells(parts.at(-1)!) && !parts.some(isOwnClass);
}
