/**
 * Known failures, which tests replay instead of finding and shrinking them again. Only the scenario is committed. The
 * program and its options come from the test, so they may be in any folder.
 */
import assert from 'node:assert/strict';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { originalSchedulePath, readScenario } from '../../harness/campaign/stored/scenarioFile.ts';
import { scenarioPath } from '../../harness/store/runFolder.ts';
import type { SimResult } from '../../harness/campaign/result.ts';
import { simulate, type SimOptions } from '../../harness/campaign/simulate.ts';
import type { Scenario } from '../../harness/campaign/trials/scenario.ts';
import { openCampaign } from '../../harness/campaign/workers.ts';
import { isBeingRegenerated, pathOf, searchVariable } from './names.ts';

/** A campaign that fails. `out` receives the run folder. `shrink: false` keeps the whole seed. */
export type Search = SimOptions & Required<Pick<SimOptions, 'seed' | 'out'>>;

interface StoredFailure {
  /** That of the format of `scenario`. */
  readonly version: number;
  readonly kind: string | null;
  readonly scenario: Scenario;
}

/**
 * A result whose first failure is the one that `search` finds, shrunk and with its run folder. Only a further unit of the
 * long run really searches, so do not assert on the number of seeds, other failures or `failure.repro`.
 *
 * `name` must be a string literal in the test file: that is how `npm run test:failures -- NAME` finds the search.
 */
export async function storedFailure(name: string, search: Search): Promise<SimResult> {
  const options = { jobs: 1, shrink: true, ...search, store: true };
  const searches = process.env[searchVariable] !== undefined || isBeingRegenerated(name);
  if (!searches) return replayStored(name, options);
  const result = await simulate(options);
  const [failure] = result.failures;
  assert(failure?.folder, `the search for ${name} stored no failure`);
  assert(failure.shrunk ?? !options.shrink, `the failure ${name} was not shrunk`);
  if (isBeingRegenerated(name)) {
    const { version, scenario } = readScenario(failure.folder);
    const stored: StoredFailure = { version, kind: failure.kind, scenario };
    writeFileSync(pathOf(name), JSON.stringify(stored));
  }
  return result;
}

/**
 * The replay is not exact. Another version of a runtime may shift the timing that the scenario was fitted to, so a failure is
 * stale only if other timings and its original seed do not show it either.
 */
export async function replayStored(name: string, search: Search): Promise<SimResult> {
  const remedy = `npm run test:failures -- ${name}`;
  assert(existsSync(pathOf(name)), `the failure ${name} is not stored yet. Run: ${remedy}`);
  const { kind, ...stored } = JSON.parse(readFileSync(pathOf(name), 'utf8')) as StoredFailure;
  const stale = (why: string): string =>
    `the stored failure ${name} ${why}. If the simulator or the program changed on purpose, run: ${remedy}`;
  const result = await replay(stored, search).catch((cause: unknown) => {
    throw new Error(stale('cannot be replayed'), { cause });
  });
  const [failure] = result.failures;
  const isAsStored = failure?.kind === kind && (failure.shrunk !== undefined || search.shrink === false);
  assert(isAsStored, stale(`no longer fails with ${kind}`));
  return result;
}

async function replay(stored: Omit<StoredFailure, 'kind'>, search: Search): Promise<SimResult> {
  const { schedule, ...options } = (await openCampaign(search)).options;
  const file = { ...stored, options };
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-stored-'));
  try {
    writeFileSync(scenarioPath(folder), JSON.stringify(file));
    if (schedule !== undefined) copyFileSync(schedule, originalSchedulePath(folder));
    // Without that field, the result is summarised like that of a search.
    const { replay: _, ...result } = await simulate({ ...search, replay: folder });
    return result;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
