/** Fits the profiles to a target that lists its faults, and so gets no others. */
import { createPrng, type Prng } from '../../base/prng.ts';
import { describedFaults } from '../../engine/faultChoice.ts';
import { possibleAmong } from '../../faults/index.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import { splitFaults } from '../../faults/briefFaults.ts';
import { isCoveredBy } from '../../faults/triggered.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { Plan } from '../../engine/plan.ts';
import { randomSubset, scriptedProfiles, swarm } from './profiles.ts';
import type { SimProfile } from './simProfile.ts';

/** Enough for a profile that picks its faults at random to have picked each. */
const profileDraws = 100;

/** Every fault that some seed of the profile asks for. */
export function faultsOfProfile(profile: SimProfile): readonly string[] {
  const prng = createPrng('faults');
  const draws = Array.from(
    { length: profileDraws },
    (_, at) => profile.generate(prng.fork(String(at))).faults,
  );
  return [...new Set(draws.flat())];
}

/** A single process has no links, so it gets only the other faults that it claims to survive. */
export function withPossibleFaults<Target extends SystemUnderTest>(
  target: Target,
  { description }: Pick<Plan, 'description'>,
): Target {
  if (description.roster.all.length > 1) return target;
  const faults = target.onlyFaults ?? describedFaults(target, description, simRuntime);
  return { ...target, onlyFaults: possibleAmong(1, faults) };
}

/** The faults of a seed whose profile has `drawn` these. A fault that the test aims is in every seed. */
export function faultsOfSeed(
  { onlyFaults, model }: SystemUnderTest,
  profile: SimProfile,
  drawn: readonly string[],
  prng: Prng,
): readonly string[] {
  if (onlyFaults === undefined) return drawn;
  const { plain, aimed } = splitFaults(onlyFaults, model.declaredFaults);
  const allowed = drawn.filter((fault) => isCoveredBy(plain, fault));
  // Some faults are rare in every profile, or in none.
  const drawsAgain = plain.length > 0 && (profile === swarm || allowed.length === 0);
  const chosen = drawsAgain ? randomSubset(prng, plain) : allowed;
  return [...new Set([...chosen, ...aimed.map(({ fault }) => fault)])];
}

/** Whether the profile has something to inject. True for a target that does not list its faults. */
export function suits(
  profile: SimProfile,
  { target, model, config, workload }: Omit<Plan, 'profile'>,
): boolean {
  if (target.onlyFaults === undefined || profile === swarm) return true;
  const { plain, aimed } = splitFaults(target.onlyFaults, model.declaredFaults);
  // Rounds treat all nodes alike, and choose among the operations by what they mean.
  const isUniform = aimed.length === 0 && config.system?.roles === undefined && workload.custom === undefined;
  if (profile.changesMembers || (scriptedProfiles.includes(profile) && !isUniform)) return false;
  return faultsOfProfile(profile).some((fault) => isCoveredBy(plain, fault));
}
