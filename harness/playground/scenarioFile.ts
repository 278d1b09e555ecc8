/** A session as the scenario.json that `sim --replay` reads. */
import { seedOf } from '../base/prng.ts';
import type { ScenarioFile } from '../campaign/stored/scenarioFile.ts';
import type { Playground } from './playground.ts';

export function scenarioFileOf({ session, run: { plan } }: Playground): ScenarioFile {
  const { seed, ...options } = session.setup;
  const { nodes, concurrency, workload } = plan.config;
  return {
    version: 2,
    options: { ...options, workload, timeLimit: Math.ceil(session.endUs / 1e6) },
    scenario: {
      seed,
      profile: plan.simProfile.name,
      timing: 0,
      options: [],
      nodes,
      concurrency,
      world: { stream: seedOf(plan.prng), ...plan.personality },
      timeLimitMs: session.endUs / 1000,
      script: { kind: 'session', steps: session.moves },
      faults: [],
      schedule: [],
      operations: null,
      rate: null,
      hasFinalReads: true,
    },
  };
}
