/** Pins runs of release 1.1.0. A change that would alter one of them belongs in a later revision (contract/revisions.ts). */
import assert from 'node:assert/strict';
import { simulateInProcess } from './inProcess.ts';

const program = 'test/submissions/eventual-node';
/** Revision 3 skews the clocks of a program with this model in some seeds. */
const skewed = { rules: '{"model": "causal", "options": {"syncInterval": "500ms"}}' };

const pinned = [
  ['61afc63be98c7473', { model: 'raft', profile: 'rounds@3', seeds: 3 }],
  ['fade6da9c9741c8e', { model: 'raft', profile: 'laggards@3', seeds: 1 }],
  ['e3ab15b296270472', { model: 'raft', profile: 'failover@3', seeds: 2, set: ['proxy=on'] }],
  ['f97f93950ba8a667', { model: 'leader-follower', profile: 'crash@3', seeds: 3 }],
  ['88f60a35fd7a548a', { model: 'quorum', profile: 'partition@3', seeds: 3 }],
  ['d7940f54490e4f16', { model: 'crdt', profile: 'swarm@3', seeds: 3, workload: 'set' }],
  ['a6c02fc77c85e0e4', { submission: program, profile: 'partition@3', seeds: 2 }],
  ['d9c23c4281d73ccc', { submission: program, profile: 'partition@3', seeds: 4, ...skewed }],
] as const;

describe('seeds of revision 3', () => {
  for (const [hash, options] of pinned)
    it(`reproduce the same runs of ${Object.values(options).join(' ')}`, async () => {
      const result = await simulateInProcess({ ...options, seed: 1, timeLimit: 2 });
      assert.equal(result.hash, hash);
    }).timeout(60_000);
});
