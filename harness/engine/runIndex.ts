/** Lists the runs stored in a folder, and writes their index page. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { modelNamed } from '../../nodes/index.ts';
import { isRunIndex, renderRunIndex, type RunSummary } from '../../reports/runIndex.tsx';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { orElse } from '../base/orElse.ts';
import type { Language } from '../contract/language.ts';
import { localized } from '../contract/messages/index.ts';
import { describeTarget } from '../contract/target.ts';
import { givenUpBy } from '../results/givenUp.ts';
import { changedOptions } from '../results/repro.ts';
import { readConfig, readResults, runPaths, startTimeOf, writeAtomically } from '../store/runFolder.ts';

/** Newest first. Links such as `latest`, and folders without a valid config.json, are left out. */
export function listRuns(out: string): readonly RunSummary[] {
  if (statSync(out, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  return readdirSync(out, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? (summaryOf(out, entry.name) ?? []) : []))
    .sort((one, other) => other.time.localeCompare(one.time) || other.name.localeCompare(one.name));
}

function summaryOf(out: string, name: string): RunSummary | undefined {
  const paths = runPaths(join(out, name));
  const config = orElse(() => readConfig(paths.folder), undefined);
  if (config === undefined) return undefined;
  const results = readResults(paths.folder);
  return {
    name,
    time: (startTimeOf(name) ?? statSync(paths.config).mtime).toISOString(),
    valid: results?.valid ?? null,
    reason: results?.reasons[0] ?? null,
    target: describeTarget(config).name,
    options: optionsOf(config, results?.repro ?? ''),
    givenUp: givenUpBy(config, modelNamed(config.model)) ?? null,
    bug: config.bug,
    runtime: existsSync(join(paths.folder, 'scenario.json')) ? 'sim' : 'process',
    workload: config.workload,
    test: config.test ?? null,
    faults: config.faults,
    seed: config.seed,
    hasReport: existsSync(paths.report),
  };
}

/** Only a built-in model's defaults are known here. For other targets, the repro command names what was set. */
function optionsOf(config: RunConfig, repro: string): readonly string[] {
  const model =
    (config.submission ?? config.system ?? config.maelstrom) ? undefined : modelNamed(config.model);
  return changedOptions(config, model).filter((option) => model !== undefined || repro.includes(option));
}

/** Returns the path of the page. Throws UsageError rather than overwrite a page that is not an index of runs. */
export function writeRunIndex(out: string, runs: readonly RunSummary[], language: Language = 'en'): string {
  const file = join(out, 'index.html');
  if (existsSync(file) && !isRunIndex(readFileSync(file, 'utf8')))
    throw new UsageError(
      `${file} is not an index of runs and would be overwritten: move it, or move the runs to another folder`,
    );
  writeAtomically(
    file,
    renderRunIndex(
      runs.map((run) => withReasonIn(language, out, run)),
      language,
    ),
  );
  return file;
}

/** A summary is also printed as JSON, so it has only the English of its reason. */
function withReasonIn(language: Language, out: string, run: RunSummary): RunSummary {
  if (language === 'en' || run.reason === null) return run;
  const results = readResults(join(out, run.name));
  return { ...run, reason: localized(results, language)?.reasons[0] ?? run.reason };
}
