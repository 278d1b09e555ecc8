/** Runs `npm run check` inside the test process, and provides sample histories. */
import assert from 'node:assert/strict';
import { statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkCommand } from '../../../../harness/cli/check/check.ts';
import { withLanguage } from '../../../../harness/cli/language.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { checkFile } from '../../../../harness/check/checkFile.ts';
import * as library from '../../../../harness/check/library.ts';
import type { CheckRow } from '../../../../harness/check/evaluate.ts';
import { parseDrawing } from '../../checkers/notation.ts';

export interface Checked {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the command in this process and captures its output. */
export async function check(...args: string[]): Promise<Checked> {
  const written = { stdout: '', stderr: '' };
  const exitCodeBefore = process.exitCode;
  const streams = {
    stdout: { write: (text: string) => (written.stdout += text) },
    stderr: { write: (text: string) => (written.stderr += text) },
  };
  try {
    await withLanguage(checkCommand(streams)).exitOverride().parseAsync(args, { from: 'user' });
    return { exitCode: Number(process.exitCode), ...written };
  } finally {
    process.exitCode = exitCodeBefore;
  }
}

/** The fields of a `--json` row that tests use. */
export interface Row {
  readonly file: string;
  readonly valid: unknown;
  readonly spec: string;
  readonly operations: number;
  readonly guarantee: { readonly held: readonly string[]; readonly violated: readonly string[] };
  readonly warnings: readonly string[];
  readonly reasons: readonly string[];
  readonly table?: CheckRow['table'];
}

/** Runs the command with `--json`, and returns the row of the first file. */
export async function rowOf(...args: string[]): Promise<Row> {
  const [row] = JSON.parse((await check(...args, '--json')).stdout) as Row[];
  assert(row);
  if (args.length === 1) assertLibraryAgrees(row);
  return row;
}

/** Every file that a test checks without flags is also given to the library, which always needs a spec. */
function assertLibraryAgrees({ file, spec, warnings }: Row): void {
  if (!statSync(file).isFile() || warnings.some((warning) => warning.includes('has no invocation times')))
    return;
  const { valid } = library.check(library.readHistory(file), { spec });
  assert.equal(valid, checkFile(file, { spec }).row.valid, 'the library and the command disagree');
}

/** Asserts that a file gets no verdict, and that the reason names this choice. */
export async function assertAmbiguous(choice: RegExp, ...args: string[]): Promise<void> {
  const { valid, reasons } = await rowOf(...args);
  assert.equal(valid, 'unknown');
  assert.match(reasons.join('\n'), choice);
}

/** A history as JSON lines. */
export const lines = (history: readonly Op[]): string =>
  history.map((op) => `${JSON.stringify(op)}\n`).join('');

export const valid = parseDrawing('p0  |- x: write 1 -|  |- x: read -> 1 -|').history;
export const stale = parseDrawing('p0  |- x: write 1 -|  |- x: write 2 -|  |- x: read -> 1 -|').history;

/** Writes an input file and returns its path. */
export function fileIn(folder: string, name: string, content: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, content);
  return path;
}
