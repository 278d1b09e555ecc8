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
): Pick<SimOptions, 'onProgress' | 'onTestProgress' | 'onShrink' | 'onRetry' | 'onWarning'> {
  const words = simWords[language].progress;
  return {
    onProgress: seedsPrinter(options, language),
    onTestProgress: (done, count) => showStatus(`${done}/${count} ${words.tests}`),
    onShrink: (seed) => showProgress(words.shrinking(seed)),
    onRetry: () => showProgress(words.retrying),
    onWarning: (warning) => printNote(warningLine(legible(phraseIn(warning, language)), language)),
  };
}

function seedsPrinter({ profile, bug }: SimOptions, language: Language): (progress: SimProgress) => void {
  const { progress: words, seed, speed } = simWords[language];
  let printedMs = 0;
  return ({ model, workload, seeds: { first, count }, isNative, done, failures, elapsedMs }) => {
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
      printedMs = 0;
    } else if (elapsedMs - printedMs >= (canRepaint() ? 100 : 10_000)) {
      printedMs = elapsedMs;
      const perMinute = Math.round((done / elapsedMs) * 60_000);
      const leftSeconds = Math.ceil(((count - done) * elapsedMs) / done / 1000);
      showProgress(`${words.done(done, count, failures)}, ${speed(perMinute)}, ${words.left(leftSeconds)}`);
    }
  };
}

function showProgress(line: string): void {
  if (canRepaint()) showStatus(line);
  else printNote(line);
}
