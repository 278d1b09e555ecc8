/** Writes test files and simulates them. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SimResult } from '../../../../../harness/campaign/result.ts';
import { simulate as runCampaign, type SimOptions } from '../../../../../harness/campaign/simulate.ts';
import {
  simulate,
  SimulationError,
  type SimulateOptions,
  type SimulationResult,
} from '../../../../../harness/index.ts';

export function written(folder: string, name: string, text: string): string {
  const file = join(folder, name);
  writeFileSync(file, text);
  return file;
}

/** A short campaign, which stores its failure beside the file. */
export function simulated(file: string, options: SimulateOptions = {}): Promise<SimulationResult> {
  return simulate(file, { seed: 1, seeds: 10, jobs: 1, timeLimit: 3, out: dirname(file), ...options });
}

/** For a test that needs only the verdict. It saves the library's worker, and the replay and report of a failure. */
export function searched(system: string, options: SimOptions = {}): Promise<SimResult> {
  return runCampaign({ system, seed: 1, seeds: 10, jobs: 1, timeLimit: 3, stopsAtFailure: true, ...options });
}

export async function errorOf(campaign: Promise<SimulationResult>): Promise<SimulationError> {
  const error: unknown = await campaign.then(() => 'it passed').catch((thrown: unknown) => thrown);
  assert.ok(error instanceof SimulationError, String(error));
  return error;
}
