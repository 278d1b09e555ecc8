/** Progress lines for files that take more than two seconds. */
import type { Language } from '../../contract/language.ts';
import type { CheckProgress } from '../../check/options.ts';
import { checkWords } from './words.ts';

const firstAfterMs = 2_000;
const everyMs = 5_000;

/** A throttled `onProgress` callback for one file. */
export function progressPrinter(
  file: string,
  write: (line: string) => unknown,
  language: Language,
  nowMs: () => number = () => performance.now(),
): (progress: CheckProgress) => void {
  const words = checkWords[language];
  const startedMs = nowMs();
  let nextMs = startedMs + firstAfterMs;
  return (progress) => {
    const atMs = nowMs();
    if (atMs < nextMs) return;
    nextMs = atMs + everyMs;
    const activity =
      progress.phase === 'reading'
        ? `${words.reading}, ${Math.round(progress.bytes / 1e6)} MB`
        : words.checking(progress.operations);
    write(`${file}: ${activity}, ${Math.round((atMs - startedMs) / 1000)} s ${words.soFar}\n`);
  };
}
