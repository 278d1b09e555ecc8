/** Remembers which tests of `sim --test all` failed, so that they run first after the next edit. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { SimOptions } from '../../campaign/simulate.ts';

/** Beside the runs, where the failures are stored. */
const fileOf = ({ out = 'runs' }: SimOptions): string => resolve(out, '.failed-tests');

/** The file's first line. Each of the others is a test's title. */
function targetOf({ model, bug, submission, manifest, maelstrom, system }: SimOptions): string {
  return JSON.stringify([model, bug, submission && resolve(submission), manifest, maelstrom, system]);
}

export function failedBefore(options: SimOptions): readonly string[] {
  const [target, ...titles] = orElse(() => readFileSync(fileOf(options), 'utf8'), '').split('\n');
  return target === targetOf(options) ? titles : [];
}

/** The file only decides an order, so an error in writing it is ignored. */
export function rememberFailed(options: SimOptions, titles: ReadonlySet<string>): void {
  const file = fileOf(options);
  const text = [targetOf(options), ...titles].join('\n');
  orElse(() => (titles.size === 0 ? rmSync(file, { force: true }) : writeFileSync(file, text)), undefined);
}
