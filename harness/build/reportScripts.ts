/**
 * The scripts that reports embed. This file runs only under a TypeScript loader. In compiled code, `embedReportScripts`
 * replaces it with the finished text, so rendering needs neither a compiler nor a file, even in a user's own bundle.
 */
import * as esbuild from 'esbuild';
import { bundleBenchScript, bundleListScript, bundleRunScript } from './browserBundle.js';

let run: string | undefined;
let bench: string | undefined;
let list: string | undefined;

/** The script of the report on a run or a history. */
export function runScript(): string {
  run ??= bundleRunScript(esbuild);
  return run;
}

/** The script of a benchmark's report. */
export function benchScript(): string {
  bench ??= bundleBenchScript(esbuild);
  return bench;
}

/** The script of the pages of a grading, and of the list of runs. */
export function listScript(): string {
  list ??= bundleListScript(esbuild);
  return list;
}
