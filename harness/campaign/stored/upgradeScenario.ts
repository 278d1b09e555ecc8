/** The contents of scenario.json, and how those of any release are read as today's. */
import { basename, dirname } from 'node:path';
import { fieldsOf, isObject, type Json, type JsonObject } from '../../base/json.ts';
import { createPrng } from '../../base/prng.ts';
import { UsageError } from '../../contract/exit.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { searchName } from '../../contract/statement.ts';
import { chooseWorkload } from '../../engine/workloadChoice.ts';
import { isAfterSend } from '../../faults/triggered.ts';
import { decidingVerdicts } from '../../results/standing.ts';
import { quietNetwork } from '../../simulator/network.ts';
import { quietPersonality } from '../../simulator/personality.ts';
import { readResults } from '../../store/runFolder.ts';
import { randomOptions } from '../../targets/modelOptions.ts';
import { simulatedReference } from '../../targets/reference/simulated.ts';
import { selectsProgram, type CampaignOptions } from '../campaign.ts';
import { roundsOfLapses, type Lapse } from '../laggards/lapse.ts';
import type { Scenario, World } from '../trials/scenario.ts';
import type { StoredFailure } from './failures.ts';
import type { Origin } from './origin.ts';
import { burstsOfVersion1, streamOfVersion1, worldOfVersion1 } from './version1Draws.ts';

export interface ScenarioFile {
  readonly version: 2;
  /** The release that stored it, and the hash of its run then. A file from the playground or from an editor need not say. */
  readonly release?: string;
  readonly hash?: string;
  readonly options: CampaignOptions;
  /** Where it was written, if it names a program. */
  readonly origin?: Origin;
  /** The workload of its operations. The options leave that to the program, unless the user chose it. */
  readonly workload?: string;
  readonly failure?: StoredFailure;
  /** It was stored whole to save time, so its replay shrinks it. */
  readonly awaitsShrinking?: true;
  readonly scenario: Scenario;
}

/** The fields of version 1 that mean the same today. Most others chose among simulators, up to 1.2.0. */
const keptFields: readonly (keyof Scenario)[] = [
  ...([
    'seed',
    'profile',
    'timing',
    'nodes',
    'concurrency',
    'timeLimitMs',
    'schedule',
    'operations',
  ] as const),
  ...(['rate', 'hasFinalReads', 'demandsProgress', 'demandsCatchUp', 'asksEdgeCases'] as const),
  ...(['hasFreeOutput', 'slowSyncs', 'threadPauses'] as const),
];

/** `file` is where the contents are from. Throws UsageError if they are malformed. */
export function upgradeScenario(contents: unknown, file: string): ScenarioFile {
  const fields = fieldsOf(contents);
  if (fields['version'] !== 1) return validated(contents);
  const { scenario, options } = fields;
  const reshaped = isObject(scenario) ? withOneScript(scenario, fieldsOf(options)['test']) : scenario;
  const stored = validated({ ...fields, version: 2, scenario: reshaped });
  const failure = stored.failure ?? failureInResults(file);
  return { ...stored, ...(failure && { failure }), scenario: withDraws(stored, fieldsOf(scenario)) };
}

function validated(contents: unknown): ScenarioFile {
  const problems = schemaProblems('scenario', contents);
  if (problems.length > 0) throw new UsageError(problems.join('; '));
  return contents as ScenarioFile;
}

/** Version 1 had a field for each kind of script. What its seed drew is left empty, until the rest has been validated. */
function withOneScript(stored: JsonObject, test: Json | undefined): object {
  const kept = keptFields.filter((name) => name in stored).map((name) => [name, stored[name]] as const);
  const world = { stream: '', ...quietPersonality };
  return { ...Object.fromEntries(kept), world, options: [], faults: [], script: scriptOf(stored, test) };
}

function scriptOf(
  { moves, actions, omittedSteps = [], lapses, rounds }: JsonObject,
  test: Json | undefined,
): object {
  if (moves !== undefined) return { kind: 'session', steps: moves };
  if (test === searchName) return { kind: 'search', steps: actions };
  if (test !== undefined) return { kind: 'test', omittedSteps };
  if (Array.isArray(lapses))
    return { kind: 'rounds', steps: roundsOfLapses(lapses.map(fieldsOf) as Lapse[]) };
  return rounds === undefined ? { kind: 'schedule' } : { kind: 'rounds', steps: rounds };
}

/** Version 1 left the world, the model's options and more to its seed and profile. */
function withDraws({ scenario, options, workload }: ScenarioFile, stored: JsonObject): Scenario {
  const { seed, script } = scenario;
  if (script.kind === 'session') return scenario;
  const profile = drawingProfile(scenario);
  const isProgram = selectsProgram(options);
  const drawn = worldOfVersion1(profile, seed, options);
  const learnsKinds = ['bytes', 'syncs', 'laggards'].includes(profile) || scenario.schedule.some(isAfterSend);
  const network: World['network'] = {
    ...drawn.network,
    ...(stored['hasQuietNetwork'] === true && quietNetwork),
    ...(isProgram && !learnsKinds && { hasOneBinaryKind: true }),
  };
  const complete = { ...scenario, world: { ...drawn, network } };
  if (profile === 'directed' || profile === 'maelstrom') return complete;
  const stream = createPrng(streamOfVersion1(profile, seed));
  const target = isProgram ? undefined : simulatedReference(options);
  const fixed = target && { workload: workload ?? chooseWorkload(target, options).name, set: options.set };
  const varied = {
    ...complete,
    options: fixed ? randomOptions(target.model, fixed, stream.fork('options')) : [],
  };
  if (script.kind === 'rounds') return withRoundsDraws(varied, profile, isProgram);
  const isInBursts = options.isSlow && (options.rate ?? options.challenge) === undefined;
  return isInBursts && scenario.operations === null
    ? { ...varied, bursts: burstsOfVersion1(profile, seed, options.timeLimit) }
    : varied;
}

/** Its script counted for more than the name that it gave. */
function drawingProfile({ script, profile }: Scenario): string {
  if (script.kind === 'schedule') return profile;
  if (script.kind !== 'rounds') return 'directed';
  return profile === 'syncs' || profile === 'laggards' ? profile : 'rounds';
}

/** Its time limit gave the number of rounds, and the seeds of its power losses were drawn again, whatever it had stored. */
function withRoundsDraws(scenario: Scenario, profile: string, isProgram: boolean): Scenario {
  const { world, schedule, timeLimitMs } = scenario;
  const isLaggards = profile === 'laggards';
  const prng = createPrng(world.stream).fork('after-sends');
  const [, , seed] = [prng.next(), prng.next(), prng.next()];
  // The limit only stops a run that hangs. It grew with a program's pace, which is not stored, up to tenfold.
  const roundMs = isProgram ? 600_000 : 60_000;
  return {
    ...scenario,
    faults: isLaggards ? ['partition', 'kill'] : ['partition', 'kill', 'pause'],
    timeLimitMs: roundMs * (isLaggards ? 60 : Math.max(16, Math.ceil(timeLimitMs / 500))),
    schedule: schedule.filter(isAfterSend).map((entry) => ({ ...entry, seed: String(seed) })),
  };
}

/** The scenarios of 0.1.0 do not say how they failed, but the rest of a run folder has the kind. */
function failureInResults(file: string): StoredFailure | undefined {
  const results = basename(file) === 'scenario.json' ? readResults(dirname(file)) : undefined;
  if (results?.valid !== false) return undefined;
  const violated = decidingVerdicts(results).find(([, { valid }]) => valid === false);
  const kind = results.internalFailure?.kind ?? violated?.[0];
  return kind === undefined ? undefined : { kind };
}
