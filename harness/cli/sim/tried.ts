/** Says what a replay tried, and how each part ended. */
import { plural } from '../../../reports/data/format.ts';
import type { Replay, ReplayStage } from '../../engine/sim/result.ts';

/** For a replay with a verdict. */
export function replayHeadline({ tried }: Replay): string {
  const failing = tried.find(({ failure }) => failure !== null);
  if (failing === undefined) {
    const runs = tried.reduce((sum, stage) => sum + stage.runs, 0);
    return `no violation found in ${runs === 1 ? 'this one timing' : plural(runs, 'run')}`;
  }
  if (failing.what === 'scenario') return 'the stored scenario fails';
  return `the stored scenario no longer fails, but ${failing.what === 'seed' ? 'its original seed' : 'another timing'} does`;
}

export function triedLines({ seed, tried }: Replay): readonly string[] {
  return tried.length < 2 ? [] : tried.map((stage) => `tried ${subjectOf(stage, seed)}: ${outcomeOf(stage)}`);
}

function subjectOf({ what, runs }: ReplayStage, seed: number): string {
  const timings = plural(runs, 'other timing');
  return {
    scenario: 'the stored scenario',
    timings: `${timings} of it`,
    seed: `the original seed ${seed}`,
    'seed-timings': `${timings} of that seed`,
  }[what];
}

function outcomeOf({ runs, failure, unknown, vacuous }: ReplayStage): string {
  const counts = {
    passed: runs - unknown - vacuous - (failure === null ? 0 : 1),
    'had nothing to check': vacuous,
    'had no verdict': unknown,
    ...(failure !== null && { [`failed (${failure})`]: 1 }),
  };
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([outcome, count]) => (count === runs ? outcome : `${count} ${outcome}`))
    .join(', ');
}
