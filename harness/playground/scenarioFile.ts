/** A session as the scenario.json that `sim --replay` reads. */
import type { ScenarioFile } from '../campaign/stored/scenarioFile.ts';
import type { Playground } from './playground.ts';

export function scenarioFileOf({ session, run: { plan } }: Playground): ScenarioFile {
  const { seed, ...options } = session.setup;
  const { nodes, concurrency, workload } = plan.config;
  return {
    version: 1,
    options: { ...options, workload, timeLimit: Math.ceil(session.endUs / 1e6) },
    scenario: {
      ...{ seed, profile: plan.simProfile.name, timing: 0, nodes, concurrency },
      timeLimitMs: session.endUs / 1000,
      ...{ schedule: [], operations: [], rate: null, hasFinalReads: true, hasQuietNetwork: true },
      moves: session.moves,
    },
  };
}
