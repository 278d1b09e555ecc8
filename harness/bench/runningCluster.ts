/** Warns before a benchmark loads a cluster that Ordeal did not start, and that others may be using. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';

const graceSeconds = 10;

/** Resolves once the user has had time to interrupt, or has done so. */
export async function warnOfLoad(
  { runsAt, model }: SystemUnderTest,
  warn: (text: string) => void,
  signal: AbortSignal,
): Promise<void> {
  if (runsAt === undefined) return;
  const { customFaults = [] } = model;
  const faults =
    customFaults.length > 0 ? `, and then inject the test's own faults (${customFaults.join(', ')})` : '';
  warn(
    `in ${graceSeconds} s, bench will drive the running cluster at ${runsAt.join(', ')} at full load${faults}. Press Ctrl-C to cancel`,
  );
  await sleep(graceSeconds * 1000, undefined, { signal }).catch(() => undefined);
}
