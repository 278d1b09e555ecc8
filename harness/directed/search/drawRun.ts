/**
 * Draws a run from a statement's conditions. It knows no mistake and expects nothing: checkers/promises judges the history.
 *
 * Most runs are small, and mix many faults. If the conditions state `sizes`, every fourth run varies those instead.
 */
import { createPrng, type Prng } from '../../base/prng.ts';
import type { Statement } from '../../contract/statement.ts';
import type { DirectedTest } from '../directedTest.ts';
import { directedTestNamed } from '../index.ts';
import type { SearchAction } from './actions.ts';
import { BacklogEpisode } from './backlogEpisode.ts';
import type { Layout } from './drawFaults.ts';
import type { Actions } from './drawRequests.ts';
import { drawSizes } from './drawSizes.ts';
import type { Episode } from './episode.ts';
import { FailingRequestEpisode } from './failingRequestEpisode.ts';
import { planFaults } from './faultPlan.ts';
import { LateMessageEpisode } from './lateMessageEpisode.ts';
import { MixedEpisode } from './mixedEpisode.ts';
import { OverlaidEpisode, type Overlay } from './overlaidEpisode.ts';
import { OverlapEpisode } from './overlapEpisode.ts';
import { RaceEpisode } from './raceEpisode.ts';
import { ReadRepairEpisode } from './readRepairEpisode.ts';
import { RepairEpisode } from './repairEpisode.ts';
import { fitsSearch } from './testExcerpt.ts';

const seedsPerSizedRun = 4;
/** For a random script, and for that of a test, which has faults of its own. */
const strikes = { random: 3, test: 1 };

export function drawRun(statement: Statement, layout: Layout, seed: number): readonly SearchAction[] {
  const prng = createPrng(`search/${seed}`);
  const hasSizes = statement.sizes !== undefined;
  if (hasSizes && seed % seedsPerSizedRun === 1) return sizedRun(statement, layout, seed, prng);
  const sizedRunsBefore = hasSizes ? Math.ceil((seed - 1) / seedsPerSizedRun) : 0;
  const turn = seed - sizedRunsBefore;
  const run = smallRun(statement, layout, turn, prng);
  const repairs = [
    new RepairEpisode('f', statement, layout, prng.fork('repair')),
    new ReadRepairEpisode('g', statement, layout, prng.fork('read-repair')),
  ];
  return withinSizes(repairs, statement, run);
}

/** The run for real processes, which no seed could repeat. The statement has no faults. */
export function drawOverlappingRun(statement: Statement, layout: Layout): readonly SearchAction[] {
  return [...new OverlapEpisode('a', statement, layout, createPrng('search/overlap')).actions()];
}

function sizedRun(statement: Statement, layout: Layout, seed: number, prng: Prng): readonly SearchAction[] {
  const sizes = drawSizes(statement.sizes!, Math.floor(seed / seedsPerSizedRun), prng.fork('sizes'));
  return [
    // A large run costs enough to play and to shrink without it.
    ...(sizes.isLarge ? [] : new LateMessageEpisode('a', statement, layout, prng.fork('late')).actions()),
    ...new BacklogEpisode(sizes, statement, layout, prng.fork('backlog')).actions(),
  ];
}

/** `turn` counts the small runs. */
function smallRun(statement: Statement, layout: Layout, turn: number, prng: Prng): readonly SearchAction[] {
  const races = turn % 2 === 1 ? [new RaceEpisode('b', statement, layout, prng.fork('race'))] : [];
  if (layout.proxy === undefined)
    return withinSizes([...overlaidRun(statement, layout, turn, prng), ...races], statement);
  // Many mistakes in elections need a leader that is lost just after a write. These episodes aim at that, so they keep every other run.
  if (races.length > 0) return withinSizes(races, statement, [...mixedRun(statement, layout, prng)]);
  return withinSizes(overlaidRun(statement, layout, turn / 2, prng), statement);
}

/** `turn` counts the runs of this kind. */
function overlaidRun(statement: Statement, layout: Layout, turn: number, prng: Prng): readonly Episode[] {
  const plan = planFaults(statement, layout, turn, strikes.random + strikes.test);
  const { skew, atStartUp } = plan;
  const random: Overlay = { skew, strikes: plan.strikes.slice(0, strikes.random) };
  const ofTest: Overlay = {
    skew,
    strikes: plan.strikes.slice(strikes.random),
    test: testOf(statement, turn),
  };
  const [first, second] = prng.chance(0.75) ? [random, ofTest] : [ofTest, random];
  return [
    new OverlaidEpisode('c', { ...first, atStartUp }, statement, layout, prng.fork('first')),
    new OverlaidEpisode('d', second, statement, layout, prng.fork('second')),
    new MixedEpisode('a', statement, layout, prng.fork('0')),
    new FailingRequestEpisode('e', statement, layout, prng.fork('failing')),
  ];
}

/** The tests take turns. Undefined if there is none. */
function testOf(statement: Statement, turn: number): DirectedTest | undefined {
  const tests = (statement.tests ?? [])
    .flatMap((name) => directedTestNamed(name) ?? [])
    .filter((test) => fitsSearch(test, statement));
  return tests[turn % tests.length];
}

/** Leaves out the episodes that would exceed the stated number of updates or keys. */
function withinSizes(
  episodes: readonly Episode[],
  { sizes }: Statement,
  before: readonly SearchAction[] = [],
): readonly SearchAction[] {
  const { updates: updatesMax = Infinity, keys: keysMax = Infinity } = sizes ?? {};
  let run = before;
  for (const episode of episodes) {
    const longer = [...run, ...episode.actions()];
    const keys = longer.flatMap((action) => ('send' in action && action.send !== 'read' ? [action.key] : []));
    if (keys.length <= updatesMax && new Set(keys).size <= keysMax) run = longer;
  }
  return run;
}

/** It starts once the cluster has accepted a write. */
function* mixedRun(statement: Statement, layout: Layout, prng: Prng): Actions {
  // Until a program has had time to find its peers, it need not serve requests.
  if (prng.chance(0.4)) yield { wait: 1000 * statement.patience };
  yield* new MixedEpisode('a', statement, layout, prng.fork('0')).actions();
}
