/**
 * Tells when simulating a program is much slower than running it, in any language. Calls are counted and nothing is timed, so
 * the choice of runtime does not depend on the machine's load. A core simulates roughly 10,000 calls a second.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { CallLimit } from '../../simulator/simulation.ts';
import type { Trial } from '../../campaign/trials/trial.ts';
import type { SimFinding } from './tasks.ts';

/** Four times the duration of a real run, which takes about five seconds more than a simulated one takes virtual time. */
const runLimit: CallLimit = { atStart: 200_000, perSecond: 40_000 };

/** A list of seeds stands for a single real run, so each of them must be much cheaper than that. */
const callsPerSeedMax = 50_000;
/** One of them may cost as much as that run. Virtual time earns it nothing, since a wait for a stall is longer than any real one. */
export const seedLimit: CallLimit = { atStart: 400_000, perSecond: 0 };
/** Only the first seeds are weighed. Giving up later would save little. */
const weighedSeeds = 5;

/** What the runs of a search may cost on average. A Go counter that synchronizes every 0.4 s needs 39,000. */
export const searchCallsPerRun = 50_000;

/** A storm may need the faults of one run, so other tests and runs are still tried. But each storm is dear. */
export const stormsMax = 3;

type Cost = Pick<SimFinding, 'calls' | 'isOverCallLimit'> & { readonly trial?: Pick<Trial, 'otherSize'> };

/** For each run of a trial that has this many. A second opinion counts only if it passes, so its waits earn it nothing either. */
export function callLimitFor(planned: number, isSecondOpinion = false): CallLimit {
  return planned > 1 || isSecondOpinion ? seedLimit : runLimit;
}

/** Why a trial of `planned` runs should be given up after these, if it should. */
export function whyTooSlow(runs: readonly Cost[], planned: number): Phrase | undefined {
  if (runs.some(({ isOverCallLimit }) => isOverCallLimit))
    return planned > 1
      ? message('seed-too-costly', { limit: seedLimit.atStart })
      : message('run-too-costly', { limit: runLimit.perSecond });
  if (runs.length !== weighedSeeds || planned < 2 * weighedSeeds) return undefined;
  // The real run would have the usual size.
  const usual = runs.filter(({ trial }) => trial?.otherSize === undefined);
  const calls = Math.round(usual.reduce((sum, run) => sum + run.calls, 0) / usual.length);
  return calls > callsPerSeedMax ? message('seeds-too-costly', { calls, limit: callsPerSeedMax }) : undefined;
}
