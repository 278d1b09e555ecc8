/** The progress of a campaign on stderr: one repainted line on a terminal, otherwise a line every ten seconds. */
import { legible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { localized, phraseIn, phraseOf } from '../../contract/messages/index.ts';
import type { SimOptions, SimProgress } from '../../campaign/simulate.ts';
import type { SimFailure, SimTraffic } from '../../campaign/result.ts';
import { commandIn } from '../../text/commandIn.ts';
import { spelled } from '../spelling.ts';
import { canRepaint, printNote, showStatus } from '../terminal.ts';
import { warningLine } from '../words.ts';
import { kindText } from './summary.ts';
import { measuredLines } from './traffic.ts';
import { simWords } from './words.ts';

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
  | 'onNote'
> {
  const words = simWords[language].progress;
  return {
    ...seedsPrinter(options, language),
    onFirstFailure: (failure) => printNote(firstFailureLines(failure, language).map(legible).join('\n')),
    onTraffic: (traffic) => printNote(earlyTrafficLines(traffic, language).map(legible).join('\n')),
    onTestProgress: (done, count) => showStatus(`${done}/${count} ${words.tests}`),
    onShrink: (seed) => showProgress(words.shrinking(seed)),
    onRetry: () => showProgress(words.retrying),
    onWarning: (warning) => printNote(warningLine(legible(phraseIn(warning, language)), language)),
    onNote: (note) => printNote(legible(phraseIn(note, language))),
  };
}

/** The summary has the whole explanation. */
function firstFailureLines(failure: SimFailure, language: Language): readonly string[] {
  const { seed, test, kind, explanation, repro } = failure;
  const words = simWords[language].progress;
  const [headline = ''] = phraseIn(phraseOf(failure, explanation), language).split('\n');
  return [
    `${test === undefined ? words.firstFailure(seed) : words.firstFailedTest(test)}: ${kindText(kind!, language)}`,
    `  ${headline}`,
    `  ${commandIn(spelled(repro), language)}`,
  ];
}

function earlyTrafficLines(traffic: SimTraffic, language: Language): readonly string[] {
  return measuredLines(localized({ ...traffic, repro: spelled(traffic.repro) }, language), [], language);
}

function seedsPrinter(
  { bug }: SimOptions,
  language: Language,
): Pick<SimOptions, 'onProgress' | 'onSlowSeed'> {
  const { progress: words, seed, speed } = simWords[language];
  let printedMs = 0;
  let counts = '';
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
    if (done === 0) {
      const numbered = count === 1 ? seed(first) : words.range(first, first + count - 1);
      const range = budget === undefined ? numbered : words.during(first, budget);
      const profiles = profile === undefined ? words.allProfiles : `${words.profile} ${profile}`;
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
  return { onProgress, onSlowSeed: (status) => showIfDue(`${counts}; ${phraseIn(status, language)}`) };
}

function showProgress(line: string): void {
  if (canRepaint()) showStatus(line);
  else printNote(line);
}
