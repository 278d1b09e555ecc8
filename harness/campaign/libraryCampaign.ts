/** The campaign behind the library's `simulate`. It runs in a worker, which keeps the test file out of the caller's process. */
import { randomInt } from 'node:crypto';
import { ProgramError, UsageError } from '../contract/exit.ts';
import { inEnglish } from '../contract/messages/index.ts';
import type { SimulateSettings, SimulationResult } from '../contract/simulation.ts';
import { spellFor } from '../engine/spelling.ts';
import { simDefaults, simReproLine } from './campaign.ts';
import { withSpelling } from './result.ts';
import { simulate } from './simulate.ts';

/** `launcher` is the script that the user ran. Throws UsageError. */
export async function libraryCampaign(
  settings: SimulateSettings,
  launcher: string,
  signal: AbortSignal,
): Promise<SimulationResult> {
  const { seed = randomInt(1_000_000), seeds = simDefaults.seeds, shrink = true, profile } = settings;
  const spell = (command: string): string => spellFor(launcher, command);
  const repro = spell(simReproLine(settings, { seed, seeds, profile }));
  const warnings: string[] = [];
  try {
    const result = await simulate({
      ...settings,
      seed,
      shrink,
      signal,
      spell,
      store: true,
      stopsAtFailure: true,
      onWarning: (warning) => warnings.push(inEnglish(warning)),
    });
    const { valid, operations, hash, failures, firstUnknown, gaps, caveats, notInjected } = withSpelling(
      result,
      spell,
    );
    const reasons = valid === 'unknown' ? gaps.map(({ text }) => text) : [];
    if (firstUnknown !== null) reasons.unshift(`seed ${firstUnknown.seed}: ${firstUnknown.reason}`);
    if (valid === true && notInjected.length > 0) warnings.push(`not injected: ${notInjected.join(', ')}`);
    // The library always stops there, so that deserves no warning.
    const stop = result.coded?.find(({ code }) => code === 'stopped-at-failure');
    warnings.push(...caveats.filter((caveat) => caveat !== stop?.text));
    return { valid, seeds: result.seeds, operations, hash, failures, reasons, warnings, repro };
  } catch (error) {
    if (!(error instanceof ProgramError))
      throw error instanceof UsageError ? new UsageError(spell(error.message)) : error;
    const reasons = [error.problem.explanation];
    return { valid: 'unknown', seeds: 0, operations: 0, hash: '', failures: [], reasons, warnings, repro };
  }
}
