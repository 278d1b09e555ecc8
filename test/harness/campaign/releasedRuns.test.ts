/**
 * Pins hashes that release 1.0.0 printed. A seed with a named profile keeps its run, so none of them may change: a change to
 * runs needs an entry in contract/revisions.ts.
 */
import assert from 'node:assert/strict';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { needs } from '../../programs.ts';
import { missingPython } from '../guests/python/running.ts';
import { simulateInProcess } from './inProcess.ts';

const twoSeeds = { seed: 1, seeds: 2, timeLimit: 2 };

const ofModels = [
  ['raft', 'register', 'swarm', 'e8ca53d791bab9da'],
  ['raft', 'register', 'swarm@2', 'e8ca53d791bab9da'],
  ['raft', 'lock', 'swarm@2', '89f602d9c8ff6795'],
  ['raft', 'bank', 'swarm@2', 'c646c3cb374b0d8c'],
  ['raft', 'queue', 'swarm@2', 'bf23e762e6ecc391'],
  ['raft', 'inventory', 'swarm@2', '9fe54c3711b492ad'],
  ['raft', 'list-append', 'swarm@2', 'd92d19570ede8672'],
  ['leader-follower', 'register', 'swarm@2', '970826f6ad136d22'],
  ['eventual', 'register', 'swarm@2', '742c72f5f1633bcd'],
  ['crdt', 'set', 'swarm', '96724522f671b5e9'],
] as const;

const ofPrograms = [
  ['eventual-node', 'swarm@2', '849ad4964494c53f'],
  ['quorum-python', 'rounds', 'fcd8a71724dfe097'],
  ['quorum-python', 'rounds@2', '6bd63eed15610167'],
  ['quorum-python', 'swarm@2', '27cc2cadcecea8fc'],
] as const;

describe('revisions 1 and 2', () => {
  for (const [model, workload, profile, hash] of ofModels)
    it(`keep the runs of ${model} with ${workload} under ${profile}`, async () => {
      assert.equal((await simulateInProcess({ ...twoSeeds, model, workload, profile })).hash, hash);
    }).timeout(60_000);

  for (const [name, profile, hash] of ofPrograms)
    it(`keep the runs of ${name} under ${profile}`, async function () {
      if (name.endsWith('python')) needs(this, missingPython());
      const submission = `test/submissions/${name}`;
      assert.equal((await simulate({ ...twoSeeds, submission, profile, jobs: 1 })).hash, hash);
    }).timeout(120_000);
});
