/** Says what a replay tried, and how each part ended. */
import type { Language } from '../../contract/language.ts';
import type { Replay, ReplayStage } from '../../campaign/result.ts';
import { simWords } from './words.ts';

/** For a replay with a verdict. */
export function replayHeadline({ tried }: Replay, language: Language): string {
  const words = simWords[language].replay;
  const failing = tried.find(({ failure }) => failure !== null);
  if (failing === undefined) {
    const runs = tried.reduce((sum, stage) => sum + stage.runs, 0);
    return words.passed(runs);
  }
  if (failing.what === 'scenario') return words.scenarioFails;
  return failing.what === 'seed' ? words.seedFails : words.timingFails;
}

export function triedLines({ seed, tried }: Replay, language: Language): readonly string[] {
  return tried.length < 2
    ? []
    : tried.map((stage) => `${subjectOf(stage, seed, language)}: ${outcomeOf(stage, language)}`);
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

function outcomeOf({ runs, failure, unknown, vacuous }: ReplayStage, language: Language): string {
  const words = simWords[language].replay;
  const counts = {
    [words.outcomes.passed]: runs - unknown - vacuous - (failure === null ? 0 : 1),
    [words.outcomes.vacuous]: vacuous,
    [words.outcomes.unknown]: unknown,
    ...(failure !== null && { [`${words.outcomes.failed} (${failure})`]: 1 }),
  };
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([outcome, count]) => (count === runs ? outcome : `${count} ${outcome}`))
    .join(', ');
}
