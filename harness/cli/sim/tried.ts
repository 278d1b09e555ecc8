/** Says what a replay tried, and how each part ended. */
import type { Language } from '../../contract/language.ts';
import type { Replay, ReplayStage } from '../../campaign/result.ts';
import { simWords } from './words.ts';

/** For a replay with a verdict. */
export function replayHeadline({ tried }: Replay, language: Language): string {
  const words = simWords[language].replay;
  const failing =
    tried.find(({ showsStoredFailure }) => showsStoredFailure) ??
    tried.find(({ failure }) => failure !== null);
  if (failing === undefined) {
    const runs = tried.reduce((sum, stage) => sum + stage.runs, 0);
    return words.passed(runs);
  }
  if (failing.what === 'scenario') return words.scenarioFails;
  if (tried[0]!.failure !== null) return failing.what === 'seed' ? words.foundInSeed : words.foundInTiming;
  return failing.what === 'seed' ? words.seedFails : words.timingFails;
}

/** What has become of the stored failure, and the runs that say so. */
export function triedLines(
  { seed, tried, program, expected, outcome }: Replay,
  language: Language,
): readonly string[] {
  const words = simWords[language].replay;
  const lines: string[] = [];
  // One timing is too little to say that it is gone.
  const told = outcome === 'gone' && tried.length === 1 ? 'missed' : outcome;
  if (expected !== undefined && told !== undefined) lines.push(words[told](expected));
  if (program !== undefined) lines.push(words.program(program));
  if (tried.length > 1)
    lines.push(...tried.map((stage) => `${subjectOf(stage, seed, language)}: ${outcomeOf(stage, language)}`));
  return lines;
}

function subjectOf({ what, runs }: ReplayStage, seed: number, language: Language): string {
  const words = simWords[language].replay;
  return {
    scenario: words.triedScenario,
    timings: words.triedTimings(runs),
    seed: words.triedSeed(seed),
    'seed-timings': words.triedSeedTimings(runs),
  }[what];
}

function outcomeOf(stage: ReplayStage, language: Language): string {
  const { runs, failure, unknown, vacuous, otherFailures = [] } = stage;
  const found = (stage.showsStoredFailure ?? failure !== null) ? 1 : 0;
  const otherKinds = [...new Set(otherFailures)].join(', ');
  const words = simWords[language].replay;
  const counts = {
    [words.outcomes.passed]: runs - unknown - vacuous - otherFailures.length - found,
    [words.outcomes.vacuous]: vacuous,
    [words.outcomes.unknown]: unknown,
    [`${words.outcomes.failedOtherwise} (${otherKinds})`]: otherFailures.length,
    [`${words.outcomes.failed} (${failure})`]: found,
  };
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([outcome, count]) => (count === runs ? outcome : `${count} ${outcome}`))
    .join(', ');
}
