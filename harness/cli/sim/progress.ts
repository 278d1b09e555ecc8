/** The progress of a campaign on stderr: one repainted line on a terminal, otherwise a line every ten seconds. */
import { plural } from '../../../reports/data/format.ts';
import { legible } from '../../../reports/data/text.ts';
import type { SimOptions, SimProgress } from '../../engine/sim/simulate.ts';

const clearLine = '\r\x1b[K';

export function progressPrinter(
  options: SimOptions,
): Pick<SimOptions, 'onProgress' | 'onTestProgress' | 'onShrink' | 'onRetry' | 'onWarning'> {
  const print = (line: string): void => {
    clearProgress();
    process.stderr.write(`${line}\n`);
  };
  return {
    onProgress: seedsPrinter(options),
    onTestProgress: (done, count) => {
      if (process.stderr.isTTY) process.stderr.write(`${clearLine}${done}/${count} tests`);
    },
    onShrink: (seed) => print(`shrinking seed ${seed} (Ctrl-C skips this)`),
    onRetry: () => print('the stored scenario did not fail; trying other timings (--exact skips this)'),
    onWarning: (warning) => print(`warning: ${legible(warning)}`),
  };
}

function seedsPrinter({ profile, bug }: SimOptions): (progress: SimProgress) => void {
  const { isTTY } = process.stderr;
  let printedMs = 0;
  return ({ model, workload, seeds: { first, count }, done, failures, elapsedMs }) => {
    if (done === 0) {
      const range = count === 1 ? `seed ${first}` : `seeds ${first} to ${first + count - 1}`;
      const profiles = profile === undefined ? 'all profiles' : `profile ${profile}`;
      process.stderr.write(`${model}, ${workload}: ${range}, ${profiles}${bug ? `, bug ${bug}` : ''}\n`);
    } else if (elapsedMs - printedMs >= (isTTY ? 100 : 10_000)) {
      printedMs = elapsedMs;
      const perMinute = Math.round((done / elapsedMs) * 60_000);
      const leftSeconds = Math.ceil(((count - done) * elapsedMs) / done / 1000);
      const line = `${done}/${count} seeds, ${plural(failures, 'failure')}, ${perMinute} seeds/min, ${leftSeconds} s left`;
      process.stderr.write(isTTY ? `${clearLine}${line}` : `${line}\n`);
    }
  };
}

export function clearProgress(): void {
  if (process.stderr.isTTY) process.stderr.write(clearLine);
}
