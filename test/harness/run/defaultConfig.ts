/** The configuration of an ordinary run. */
import type { RunConfig } from '../../../harness/contract/config.ts';

export const defaultConfig: RunConfig = {
  version: 1,
  model: 'raft',
  workload: 'register',
  nodes: 5,
  concurrency: 10,
  rate: 500,
  timeLimitSeconds: 30,
  faults: ['partition', 'kill', 'pause'],
  faultIntervalSeconds: 5,
  seed: 42,
  network: 'links',
  options: { reads: 'read-index' },
  guarantee: null,
  bug: null,
  schedule: [],
};
