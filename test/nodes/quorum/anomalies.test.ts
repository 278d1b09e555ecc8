/**
 * Unclaimed guarantees really are violated. Checked against a stronger level, runs with these options show their
 * typical anomaly within a few seeds. Checked against their own claim, the same runs pass.
 */
import assert from 'node:assert/strict';
import { campaignOf, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { runTrial, type Trial } from '../../../harness/campaign/trials/trial.ts';

interface Anomaly {
  readonly what: string;
  readonly set: readonly string[];
  readonly guarantee: string;
  readonly profile: string;
  readonly nodes?: number;
  /** The first seed to try, chosen so that the anomaly appears soon. */
  readonly seed?: number;
  readonly explanation: RegExp;
  /** These options claim no guarantees. */
  readonly claimsNothing?: true;
}

const staleRead = /but .* (was acknowledged before the \w+ started|had already seen)/;
const inversion = /the earlier .* had already seen .*\(a new–old inversion\)/;

const anomalies: readonly Anomaly[] = [
  {
    what: 'non-intersecting quorums allow stale reads',
    set: ['r=1', 'w=1'],
    guarantee: 'linearizable',
    profile: 'slow',
    explanation: staleRead,
  },
  {
    what: 'non-intersecting quorums are not even regular',
    set: ['r=1', 'w=1'],
    guarantee: 'regular',
    profile: 'slow',
    explanation: /returned/,
  },
  {
    what: 'without write-back a read sees the new value, and the next one the old',
    set: ['r=1', 'w=3', 'readRepair=off'],
    guarantee: 'linearizable',
    profile: 'slow',
    explanation: inversion,
  },
  {
    what: 'asynchronous read repair allows a new–old inversion',
    set: ['r=1', 'w=3', 'readRepair=async'],
    guarantee: 'linearizable',
    profile: 'slow',
    explanation: inversion,
  },
  {
    what: 'clock skew loses acknowledged writes',
    set: ['timestamps=wall'],
    guarantee: 'linearizable',
    profile: 'swarm',
    explanation: staleRead,
  },
  {
    what: 'reads miss writes that stand-ins hold',
    set: ['n=3', 'sloppy=on'],
    guarantee: 'linearizable',
    profile: 'partition',
    nodes: 5,
    explanation: /returned/,
  },
  {
    what: 'level ONE allows stale reads',
    set: ['level=ONE'],
    guarantee: 'linearizable',
    profile: 'slow',
    explanation: staleRead,
  },
  {
    what: 'without hints and anti-entropy a replica never catches up',
    set: ['r=1', 'w=1', 'readRepair=off', 'handoff=off', 'antiEntropyInterval=0'],
    guarantee: 'convergence',
    profile: 'partition',
    seed: 32,
    explanation: /no node changed its value/,
    claimsNothing: true,
  },
];

const seedsMax = 40;

describe('guarantees that quorum does not claim, in the simulator', () => {
  for (const {
    what,
    set,
    guarantee,
    profile,
    nodes = 3,
    seed: first = 1,
    explanation,
    claimsNothing,
  } of anomalies) {
    const flags: CampaignOptions = { model: 'quorum', set, profile, nodes, timeLimit: 8 };
    const trialOf = (seed: number, level?: string): Trial =>
      runTrial(campaignOf({ ...flags, ...(level !== undefined && { guarantee: level }) }), seed);

    it(`${what} (${set.join(' ')}, checked as ${guarantee})`, () => {
      for (let seed = first; seed < first + seedsMax; seed++) {
        const trial = trialOf(seed, guarantee);
        if (trial.kind === null || !explanation.test(trial.explanation)) continue;
        assert.equal(trial.kind, guarantee);
        if (claimsNothing !== true) assert.equal(trialOf(seed).kind, null, `seed ${seed}`);
        return;
      }
      assert.fail(`none of ${seedsMax} seeds shows it`);
    });
  }
});
