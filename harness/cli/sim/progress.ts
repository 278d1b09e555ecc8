/** The progress of a campaign on stderr: one repainted line on a terminal, otherwise a line every ten seconds. */
import { legible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { localized, phraseIn } from '../../contract/messages/index.ts';
import type { SimOptions, SimProgress } from '../../campaign/simulate.ts';
import type { SimFailure, SimTraffic } from '../../campaign/result.ts';
import { profileNameIn } from '../../campaign/trials/profileName.ts';
import { spelled } from '../spelling.ts';
import { canRepaint, printNote, showStatus } from '../terminal.ts';
import { warningLine } from '../words.ts';
import { failureLine } from './summary.ts';
import { measuredLines } from './traffic.ts';
import { simWords } from './words.ts';

/** A campaign that goes on for longer names its first failure at once, since it may be killed before its summary. */
const longCampaignMs = 30_000;

export function progressPrinter(
  options: SimOptions,
  language: Language,
): Pick<
  SimOptions,
  | 'onProgress'
  | 'onFirstFailure'
  | 'onTraffic'
  | 'onSlowSeed'
  | 'onTestProgress'
  | 'onShrink'
  | 'onRetry'
  | 'onWarning'
> {
  const words = simWords[language].progress;
  return {
    ...seedsPrinter(options, language),
    onTraffic: (traffic) => printNote(earlyTrafficLines(traffic, language).map(legible).join('\n')),
    onTestProgress: (done, count) => showStatus(`${done}/${count} ${words.tests}`),
    onShrink: (seed) => showProgress(words.shrinking(seed)),
    onRetry: () => showProgress(words.retrying),
    onWarning: (warning) => printNote(warningLine(legible(phraseIn(warning, language)), language)),
  };
}

function earlyTrafficLines(traffic: SimTraffic, language: Language): readonly string[] {
  return measuredLines(localized({ ...traffic, repro: spelled(traffic.repro) }, language), [], language);
}

function seedsPrinter(
  { bug }: SimOptions,
  language: Language,
): Pick<SimOptions, 'onProgress' | 'onSlowSeed' | 'onFirstFailure'> {
  const { progress: words, seed, speed } = simWords[language];
  let printedMs = 0;
  let counts = '';
  let untold: SimFailure | undefined;
  const showIfDue = (line: string): void => {
    if (performance.now() - printedMs < (canRepaint() ? 100 : 10_000)) return;
    printedMs = performance.now();
    showProgress(line);
  };
  const onProgress = (progress: SimProgress): void => {
    const {
      model,
      workload,
      seeds: { first, count },
      budget,
      profile,
      isNative,
      done,
      failures,
      elapsedMs,
    } = progress;
    counts = words.done(budget === undefined ? `${done}/${count}` : `${done}`, failures);
    if (untold !== undefined && elapsedMs > longCampaignMs) {
      const failure = localized({ ...untold, repro: spelled(untold.repro) }, language);
      printNote(legible(failureLine(failure, language)));
      untold = undefined;
    }
    if (done === 0) {
      const numbered = count === 1 ? seed(first) : words.range(first, first + count - 1);
      const range = budget === undefined ? numbered : words.during(first, budget);
      const profiles =
        profile === undefined ? words.allProfiles : `${words.profile} ${profileNameIn(profile)}`;
      const details = [
        range,
        profiles,
        ...(bug ? [`${words.bug} ${bug}`] : []),
        ...(isNative ? ['--native'] : []),
      ];
      printNote(legible(`${model}, ${workload}: ${details.join(', ')}`));
      printedMs = performance.now();
    } else {
      const perMinute = Math.round((done / elapsedMs) * 60_000);
      const leftMs = Math.min(((count - done) * elapsedMs) / done, 1000 * (budget ?? Infinity) - elapsedMs);
      const leftSeconds = Math.max(0, Math.ceil(leftMs / 1000));
      showIfDue(`${counts}, ${speed(perMinute)}, ${words.left(leftSeconds)}`);
    }
  };
  return {
    onProgress,
    onFirstFailure: (failure) => (untold = failure),
    onSlowSeed: (status) => showIfDue(`${counts}; ${phraseIn(status, language)}`),
  };
}

function showProgress(line: string): void {
  if (canRepaint()) showStatus(line);
  else printNote(line);
}
