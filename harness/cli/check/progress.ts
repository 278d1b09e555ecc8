/** Progress lines for files that take more than two seconds. */
import type { CheckProgress } from '../../engine/check/options.ts';

const firstAfterMs = 2_000;
const everyMs = 5_000;

/** A throttled `onProgress` callback for one file. */
export function progressPrinter(
  file: string,
  write: (line: string) => unknown,
  nowMs: () => number = () => performance.now(),
): (progress: CheckProgress) => void {
  const startedMs = nowMs();
  let nextMs = startedMs + firstAfterMs;
  return (progress) => {
    const atMs = nowMs();
    if (atMs < nextMs) return;
    nextMs = atMs + everyMs;
    const activity =
      progress.phase === 'reading'
        ? `reading, ${Math.round(progress.bytes / 1e6)} MB`
        : `checking ${progress.operations} operations`;
    write(`${file}: ${activity}, ${Math.round((atMs - startedMs) / 1000)} s so far\n`);
  };
}
