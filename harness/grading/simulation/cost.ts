/**
 * Tells when simulating a program at its system calls is much slower than running it. Calls are counted and nothing is timed, so
 * the choice of runtime does not depend on the machine's load. A core simulates roughly 10,000 calls a second.
 */
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { CallLimit } from '../../simulator/simulation.ts';
import type { SimFinding } from './tasks.ts';

/** Four times the duration of a real run, which takes about five seconds more than a simulated one takes virtual time. */
export const callLimit: CallLimit = { atStart: 200_000, perSecond: 40_000 };

/** A list of seeds stands for a single real run, so each of them must be much cheaper than that. */
const callsPerSeedMax = 50_000;
/** Only the first seeds are weighed. Giving up later would save little. */
const weighedSeeds = 5;

type Cost = Pick<SimFinding, 'systemCalls' | 'isOverCallLimit'>;

/** Why a trial of `planned` runs should be given up after these, if it should. */
export function whyTooSlow(runs: readonly Cost[], planned: number): Phrase | undefined {
  if (runs.some(({ isOverCallLimit }) => isOverCallLimit))
    return message('run-too-costly', { limit: callLimit.perSecond });
  if (runs.length !== weighedSeeds || planned < 2 * weighedSeeds) return undefined;
  const calls = Math.round(runs.reduce((sum, { systemCalls }) => sum + systemCalls, 0) / runs.length);
  return calls > callsPerSeedMax ? message('seeds-too-costly', { calls, limit: callsPerSeedMax }) : undefined;
}
