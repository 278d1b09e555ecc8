/** Every lint rule works: each has a sample mistake here that it must catch. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';

const longFunction = `export function long(): void {${'\n  Math.random();'.repeat(71)}\n}`;

const mistakes: Readonly<Record<string, string>> = {
  eqeqeq: 'export const same = (one: number, other: number): boolean => one == other;',
  'max-lines-per-function': longFunction,
  'no-array-constructor': 'export const list: number[] = new Array(0, 1, 2);',
  'no-console': "console.log('here');",
  'no-unused-expressions': 'export function idle(count: number): void {\n  count + 1;\n}',
  'no-unused-vars': 'const unused = 1;',
  'no-var': 'export var old = 1;',
  'prefer-const': 'let fixed = 1;\nexport const twice = fixed * 2;',
  'prefer-rest-params': 'export function all(): unknown {\n  return arguments;\n}',
  'prefer-spread': 'export const most = (all: number[]): number => Math.max.apply(Math, all);',
  'typescript/await-thenable': 'export const one = await 1;',
  'typescript/ban-ts-comment': '// @ts-nocheck\nexport const count = 1;',
  'typescript/consistent-type-imports': "import { Stats } from 'node:fs';\nexport type Named = Stats;",
  'typescript/explicit-module-boundary-types': 'export function untold() {\n  return 1;\n}',
  'typescript/no-array-delete': 'export const drop = (all: number[]): boolean => delete all[0];',
  'typescript/no-base-to-string': 'export const text = String({});',
  'typescript/no-duplicate-enum-values': 'export enum Same {\n  One = 1,\n  Other = 1,\n}',
  'typescript/no-duplicate-type-constituents': "export type Twice = 'a' | 'a';",
  'typescript/no-empty-object-type': 'export type Anything = {};',
  'typescript/no-explicit-any': 'export type Whatever = any;',
  'typescript/no-extra-non-null-assertion': 'export const sure = (value?: number): number => value!!;',
  'typescript/no-floating-promises': 'Promise.resolve(1);',
  'typescript/no-for-in-array':
    'export function walk(all: number[]): void {\n  for (const at in all) String(at);\n}',
  'typescript/no-implied-eval': "setTimeout('1 + 1', 1);",
  'typescript/no-misused-new': 'export interface Made {\n  new (): Made;\n}',
  'typescript/no-misused-promises':
    'export const each = (all: number[]): void => all.forEach(async () => await null);',
  'typescript/no-namespace': 'export namespace Old {\n  export const one = 1;\n}',
  'typescript/no-non-null-asserted-optional-chain':
    'export const sure = (of?: { it?: number }): number => of?.it!;',
  'typescript/no-non-null-assertion': 'export const sure = (value?: number): number => value!;',
  'typescript/no-redundant-type-constituents': 'export type All = unknown | string;',
  'typescript/no-require-imports': "export const fs: unknown = require('node:fs');",
  'typescript/no-this-alias':
    'export function me(this: object): object {\n  const self = this;\n  return self;\n}',
  'typescript/no-unnecessary-type-assertion': 'export const same = (one: number): number => one as number;',
  'typescript/no-unnecessary-type-constraint': 'export const same = <T extends unknown>(one: T): T => one;',
  'typescript/no-unsafe-argument': "export const count = Math.abs(JSON.parse('1'));",
  'typescript/no-unsafe-assignment': "export const read = JSON.parse('1');",
  'typescript/no-unsafe-call': "JSON.parse('1')();",
  'typescript/no-unsafe-declaration-merging':
    'export interface Both {\n  one: number;\n}\nexport class Both {}',
  'typescript/no-unsafe-enum-comparison':
    'enum Kind {\n  One,\n}\nexport const isOne = (kind: Kind): boolean => kind === 0;',
  'typescript/no-unsafe-function-type': 'export type Callable = Function;',
  'typescript/no-unsafe-member-access': "export const own: unknown = JSON.parse('1').own;",
  'typescript/no-unsafe-return': 'export const read = (text: string): number => JSON.parse(text);',
  'typescript/no-unsafe-unary-minus': "export const below = -('1' as unknown as object);",
  'typescript/no-wrapper-object-types': 'export type Text = String;',
  'typescript/only-throw-error': "export function fail(): void {\n  throw 'failed';\n}",
  'typescript/prefer-as-const': "export const one = 'one' as 'one';",
  'typescript/prefer-namespace-keyword': 'export declare module Old {\n  const one: number;\n}',
  'typescript/prefer-promise-reject-errors': "export const failed = Promise.reject('failed');",
  'typescript/require-await': 'export const now = async (): Promise<number> => 1;',
  'typescript/restrict-plus-operands': 'export const sum = (one: number): unknown => one + {};',
  'typescript/restrict-template-expressions': 'export const text = (one: object): string => `${one}`;',
  'typescript/switch-exhaustiveness-check':
    "export function say(kind: 'a' | 'b'): void {\n  switch (kind) {\n    case 'a':\n  }\n}",
  'typescript/triple-slash-reference': '/// <reference path="./other.d.ts" />\nexport const one = 1;',
  'typescript/unbound-method': 'const { toString } = new Date();\nexport const text = toString;',
};

interface LintOutput {
  readonly diagnostics: readonly { readonly code: string; readonly filename: string }[];
}

/** For each rule, the rules that flagged its sample mistake. */
function found(): ReadonlyMap<string, readonly string[]> {
  const rules = Object.keys(mistakes);
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-lint-'));
  try {
    const types = { typeRoots: [resolve('node_modules/@types')] };
    const config = { extends: resolve('tsconfig.json'), compilerOptions: types, include: ['*.mts'] };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    rules.forEach((rule, at) => writeFileSync(join(folder, `${at}.mts`), `${mistakes[rule]}\n`));
    const args = ['node_modules/oxlint/bin/oxlint', '--config', '.oxlintrc.json', '--format', 'json', folder];
    const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    const { diagnostics } = JSON.parse(stdout) as LintOutput;
    // `typescript(no-namespace)`, `eslint(no-var)`
    const ruleOf = (code: string): string =>
      code.replace(/^eslint\((.*)\)$/, '$1').replace(/\((.*)\)$/, '/$1');
    const inFile = (at: number): string[] =>
      diagnostics
        .filter(({ filename }) => basename(filename) === `${at}.mts`)
        .map(({ code }) => ruleOf(code));
    return new Map(rules.map((rule, at) => [rule, inFile(at)]));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe('npm run lint', () => {
  it('catches a sample mistake with each of its rules', () => {
    const stated = [...readFileSync('.oxlintrc.json', 'utf8').matchAll(/^ {4}"([\w/-]+)": (?:"error"|\[)/gm)];
    assert.deepEqual(
      stated.map(([, rule]) => rule),
      Object.keys(mistakes),
    );
    const missed = [...found()].filter(([rule, by]) => !by.includes(rule));
    assert.deepEqual(missed, []);
  });
});
