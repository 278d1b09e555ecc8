import assert from 'node:assert/strict';
import { withTotals } from '../../harness/bench/plan/measured.ts';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';
import type { BenchResults } from '../../../harness/contract/bench.ts';
import { withAnswers } from '../../../harness/bench/recommendations.ts';
import { dotsOf, unbeaten, type Dot } from '../../../reports/bench/decision/availabilityChart.tsx';
import { decisionOf } from '../../../reports/bench/decision/data.ts';
import { answerOf } from '../../../reports/bench/decision/answer.ts';
import { describeRelaxations } from '../../../reports/bench/decision/relaxations.ts';
import { profileOf, type Profile } from '../../../harness/decision/profile.ts';
import { ranked, relaxations, worthChoosing } from '../../../harness/decision/ranking.ts';
import { needs, unmetNeeds, type Need, type Requirements } from '../../../harness/decision/requirements.ts';
import { describeRisks } from '../../../reports/bench/decision/tradeOffs.ts';
import { viewOf } from '../../../reports/bench/view.ts';
import { bothGrids } from './bothGrids.ts';
import { abd, anything, toleranceOf } from './profiles.ts';
import { modelsBench, quorumBench } from './syntheticBench.ts';

const [loose, three, five, seven] = [
  abd(3, 1, 1, 1, 1),
  abd(3, 2, 2, 10, 20),
  abd(5, 3, 3, 12, 30),
  abd(7, 4, 4, 14, 40),
];
const all = [seven, five, three, loose];
const strict = { ...anything, staleness: 'linearizable' } as const;

function notesOf(results: BenchResults): string[] {
  return withAnswers(results).answers.map(({ tradeOffs = [], details }) =>
    [...tradeOffs, ...details].join(' '),
  );
}

function randomProfiles(prng: Prng): Profile[] {
  return Array.from({ length: prng.int(1, 9) }, (_, at) => {
    const n = prng.int(1, 8);
    const ms = 2 ** prng.int(0, 5);
    return { ...abd(n, prng.int(1, n + 1), prng.int(1, n + 1), ms, ms), name: `c${at}` };
  });
}

describe('choosing a configuration', () => {
  const best = (wanted: Partial<Requirements>, profiles = all) =>
    ranked(profiles, { ...strict, ...wanted }, 1)[0]?.name;

  it('takes the fastest that is available enough, at the given failure probability', () => {
    assert.deepEqual(
      [3, 4, 5, 6, 7].map((nines) => best({ nines })),
      [three.name, five.name, five.name, seven.name, undefined],
    );
    assert.equal(best({ nines: 5, failureProbability: 0.001 }), three.name);
    assert.equal(best({ nines: 3, failureProbability: 0.05 }), seven.name);
    assert.equal(best({ nines: 6, staleness: 'any' }), loose.name, 'exactly six nines');
  });

  it('takes the fastest that is durable enough', () =>
    assert.deepEqual(
      [0, 1, 2, 3].map((lostDisks) => best({ staleness: 'any', lostDisks })),
      [loose.name, three.name, five.name, seven.name],
    ));

  it('does not credit an unknown protocol with availability or durability', () => {
    const unknown = [{ ...three, tolerance: null }];
    assert.equal(best({ failures: 1 }, unknown), three.name);
    for (const wanted of [{ nines: 2 }, { lostDisks: 1 }, { lostRegions: 1 }])
      assert.equal(best(wanted, unknown), undefined);
  });

  it('requires that reads, writes and data survive the loss of every region', () => {
    const safe = { region: 'pune', read: true, write: true, keepsWrites: true };
    const withRegion = (change: object) => ({
      ...three,
      tolerance: {
        ...toleranceOf(3, 2, 2, 2),
        regions: [safe, { ...safe, region: 'london', ...change }],
        lostRegions: Object.keys(change).length === 0 ? 1 : 0,
      },
    });
    assert.equal(best({ lostRegions: 1 }, [withRegion({})]), three.name);
    const textOf = (change: object) =>
      describeRisks(withRegion(change), anything, 'en').join().split('a year. ').slice(1);
    assert.deepEqual(textOf({}), ['It survives the loss of any region.']);
    assert.deepEqual(textOf({ write: false }), ['Losing london stops its reads or writes.']);
    assert.deepEqual(textOf({ keepsWrites: false }), ['Losing london can lose acknowledged writes.']);
    for (const lost of ['read', 'write', 'keepsWrites'])
      assert.equal(best({ lostRegions: 1 }, [withRegion({ [lost]: false })]), undefined);
  });

  it('believes a measured outage rather than the protocol', () => {
    const results = bothGrids().subjects.find(({ subject }) => subject.name === 'quorum r=2 w=2');
    assert.ok(results?.sim);
    assert.equal(profileOf('', results, results.sim)?.failures, 1);
    const available = { read: 1, write: 0, all: 0.5 };
    const failures = [withTotals({ failure: 'node-down', goodput: 0.5, available, recoveredMs: null })];
    const refuted = profileOf('', results, { ...results.sim, failures });
    assert.deepEqual([refuted?.failures, refuted?.tolerance], [0, null]);
    const subjects = [{ ...results, sim: { ...results.sim, failures } }];
    const [shown] = viewOf({ ...bothGrids(), subjects }, {}).subjects;
    assert.deepEqual([shown?.down, shown?.tolerance], [null, null]);
  });

  it('starts with the configuration, and the name, of the first recommendation', () => {
    for (const results of [bothGrids(), quorumBench(2, [3, 5]), modelsBench(4)]) {
      const decision = decisionOf(viewOf(results, {}));
      const [first] = ranked(decision.profiles, decision.initial, 1);
      assert.equal(results.answers[0]?.sentence.split(' is the best')[0], first?.name);
    }
  });
});

describe('the trade-offs of a choice', () => {
  it('warn that wall clocks lose writes, however many disks hold them', () => {
    const warns = bothGrids().answers.map(({ tradeOffs }) =>
      /can let a write overwrite a later one.* run the benchmark again with --guarantee/.test(
        String(tradeOffs),
      ),
    );
    assert.deepEqual(warns, [false, true]);
  });

  it('state the requirements, its risks, and what the next faster choice gives up', () => {
    const initial = { ...strict, failures: 2, lostDisks: 'as-failures' } as const;
    assert.deepEqual(answerOf({ profiles: all, initial }, 'en').notes, [
      'Required: be linearizable and survive 2 node failures (keep serving, and keep a copy of each write).',
      'It survives 2 node failures; 3 can stop it. It takes 3 lost disks to lose an acknowledged write. ' +
        'If each node is down 1 % of the time, it is available 99.99901 % of the time: down 5.2 min a year.',
      'The next faster, n=3 r=2 w=2, would save 6 ms, but stop with 2 nodes down, lose writes with 2 lost disks and be down 2.6 h a year.',
    ]);
  });

  it('warn that w=1, or a write that is not synced, can be lost, and do not call that surviving', () => {
    assert.match(
      describeRisks(loose, anything, 'en')[0]!,
      /^It keeps serving with 2 nodes down\. One lost disk can lose/,
    );
    const unsynced = { ...loose, tolerance: { ...toleranceOf(3, 1, 1, 1), crashLosesWrites: true } } as const;
    assert.match(describeRisks(unsynced, anything, 'en')[0]!, /A crash can lose/);
  });

  it('ignore a difference in latency within 5 %', () => {
    const twin = { ...loose, name: 'twin', readMs: 9.6, writeMs: 20 };
    assert.doesNotMatch(answerOf({ profiles: [three, twin], initial: strict }, 'en').notes.join(), /twin/);
  });

  it('mention a failover, and freshness that was only measured', () => {
    assert.deepEqual(
      describeRisks({ ...loose, interruptionMs: 1200, freshAtOnce: 0.5 }, anything, 'en').slice(1),
      [
        'A node failure interrupted it for 1.2 s.',
        'Reads may be stale: r + w ≤ n. Without faults, 50 % saw a write at once.',
      ],
    );
    assert.deepEqual(describeRisks(three, anything, 'en').slice(1), []);
  });

  it('warn that the seed decides the region of a leader', () => {
    const results = bothGrids();
    const times = { count: 1, meanMs: 1, at: { p50: 1, p90: 1, p99: 1 } };
    const withRegion = (more: object): string => {
      const regions = [{ region: 'pune', nodes: ['n1'], read: times, write: times, ...more }];
      const subjects = results.subjects.map(({ sim, ...rest }) => ({
        ...rest,
        ...(sim && { sim: { ...sim, loads: sim.loads.map((load) => ({ ...load, regions })) } }),
      }));
      return notesOf({ ...results, subjects })[0] ?? '';
    };
    assert.match(withRegion({ hasLeader: true }), /seed picks the leader’s region/);
    assert.doesNotMatch(withRegion({}), /leader/);
  });

  it('come with both recommendations, for the failure probability of the benchmark', () => {
    const results = { ...bothGrids(), failureProbability: 0.1 };
    assert.equal(results.answers[0]?.subject, 'quorum r=2 w=2');
    assert.match(results.answers[0].sentence, /^ABD r=2 w=2 is the best/);
    const [linearizable = '', fresh = ''] = notesOf(results);
    for (const notes of [linearizable, fresh]) assert.match(notes, /down 10 % .* 97\.2 % /);
    assert.equal(results.answers[1]?.subject, 'quorum one-round r=2 w=2');
  });
});

describe('if no configuration qualifies', () => {
  const advice = (wanted: Partial<Requirements>, profiles = all) =>
    describeRelaxations(profiles, { ...strict, ...wanted }, 'en');

  it('names each requirement that could be relaxed, by as little as possible', () => {
    assert.deepEqual(advice({ nines: 6 }, [five, three, loose]), [
      'If you accept an availability of 99.99901 %, choose n=5 r=3 w=3.',
    ]);
    assert.deepEqual(advice({ failures: 4, lostDisks: 4 }), [
      'If you accept that 4 node failures stop it and that 4 lost disks can lose a write, choose n=7 r=4 w=4.',
    ]);
    assert.deepEqual(advice({}), []);
  });

  it('says so in the recommendation too', () => {
    const oneRound = bothGrids().subjects.filter(({ subject }) => subject.name.includes('one-round'));
    assert.equal(
      notesOf({ ...bothGrids(), subjects: oneRound })[0],
      'To accept weaker consistency, run the benchmark again with another --guarantee, or none.',
    );
  });

  it('never relaxes more requirements than some configuration needs', () => {
    const prng = createPrng('relax');
    let checked = 0;
    for (let round = 0; round < 300; round++) {
      const profiles = randomProfiles(prng);
      const wanted = {
        ...strict,
        nines: prng.int(0, 7),
        failures: prng.int(0, 4),
        lostDisks: prng.int(0, 4),
      };
      if (ranked(profiles, wanted, 1).length > 0) continue;
      const works = (names: readonly Need['name'][]) =>
        ranked(profiles, { ...wanted, ...Object.fromEntries(names.map((name) => [name, anything[name]])) }, 1)
          .length > 0;
      const subsets = Array.from({ length: 2 ** needs.length }, (_, bits) =>
        needs.filter((_need, at) => bits & (1 << at)).map(({ name }) => name),
      ).filter((names) => !names.includes('staleness') && works(names));
      const fewest = Math.min(...subsets.map(({ length }) => length));
      const found = relaxations(profiles, wanted);
      assert.deepEqual(
        new Set(found.map((one) => one.needs.map(({ name }) => name).join())),
        new Set(subsets.filter(({ length }) => length === fewest).map(String)),
      );
      for (const one of found) assert.deepEqual(unmetNeeds(one.profile, wanted), one.needs);
      checked++;
    }
    assert.ok(checked > 100);
  });
});

describe('the chart of availability against latency', () => {
  it('marks exactly the competing configurations that no other beats', () => {
    const prng = createPrng('unbeaten');
    for (let round = 0; round < 300; round++) {
      const dots = dotsOf(randomProfiles(prng), { ...strict, nines: 5 });
      const competing = dots.filter(({ competes }) => competes);
      const isBeaten = ({ meanMs, down }: Dot) =>
        competing.some(
          (other) =>
            other.meanMs <= meanMs && other.down <= down && (other.meanMs < meanMs || other.down < down),
        );
      assert.deepEqual(new Set(unbeaten(dots)), new Set(competing.filter((dot) => !isBeaten(dot))));
    }
  });

  it('lets a configuration compete if it only lacks availability', () =>
    assert.deepEqual(
      unbeaten(dotsOf(all, { ...strict, nines: 5 })).map(({ name }) => name),
      [three.name, five.name, seven.name],
    ));
});

describe('the configurations that are worth choosing', () => {
  const namesOf = (...more: readonly Profile[]): string[] =>
    worthChoosing([...all, ...more], strict).map(({ name }) => name);
  const each = [loose, three, five, seven].map(({ name }) => name);

  it('include those that miss the requirements, if nothing as fast offers as much', () =>
    assert.deepEqual(namesOf(), each));

  it('leave out one that is slower and offers no more, or is hardly faster and offers less', () => {
    assert.deepEqual(namesOf(abd(3, 3, 2, 15, 20)), each);
    assert.deepEqual(namesOf(abd(3, 2, 1, 10, 19.5)), each);
  });
});
