/** The progress of a campaign on stderr: one repainted line on a terminal, otherwise a line every ten seconds. */
import { legible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { phraseIn } from '../../contract/messages/index.ts';
import type { SimOptions, SimProgress } from '../../campaign/simulate.ts';
import { canRepaint, printNote, showStatus } from '../terminal.ts';
import { warningLine } from '../words.ts';
import { simWords } from './words.ts';

export function progressPrinter(
  options: SimOptions,
  language: Language,
): Pick<SimOptions, 'onProgress' | 'onSlowSeed' | 'onTestProgress' | 'onShrink' | 'onRetry' | 'onWarning'> {
  const words = simWords[language].progress;
  return {
    ...seedsPrinter(options, language),
    onTestProgress: (done, count) => showStatus(`${done}/${count} ${words.tests}`),
    onShrink: (seed) => showProgress(words.shrinking(seed)),
    onRetry: () => showProgress(words.retrying),
    onWarning: (warning) => printNote(warningLine(legible(phraseIn(warning, language)), language)),
  };
}

function seedsPrinter(
  { profile, bug }: SimOptions,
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
      isNative,
      done,
      failures,
      elapsedMs,
    } = progress;
    counts = words.done(done, count, failures);
    if (done === 0) {
      const range = count === 1 ? seed(first) : words.range(first, first + count - 1);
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
      const leftSeconds = Math.ceil(((count - done) * elapsedMs) / done / 1000);
      showIfDue(`${counts}, ${speed(perMinute)}, ${words.left(leftSeconds)}`);
    }
  };
  return { onProgress, onSlowSeed: (status) => showIfDue(`${counts}; ${phraseIn(status, language)}`) };
}

function showProgress(line: string): void {
  if (canRepaint()) showStatus(line);
  else printNote(line);
}
