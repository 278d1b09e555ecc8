/** Warns before a benchmark loads a cluster that Ordeal did not start, and that others may be using. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { message, type Phrase } from '../contract/messages/index.ts';

const graceSeconds = 10;

/** Resolves once the user has had time to interrupt, or has done so. */
export async function warnOfLoad(
  { runsAt, model }: SystemUnderTest,
  warn: (text: Phrase) => void,
  signal: AbortSignal,
): Promise<void> {
  if (runsAt === undefined) return;
  const { customFaults = [] } = model;
  const faults =
    customFaults.length > 0 ? message('bench-own-faults', { customFaults: customFaults.join(', ') }) : '';
  warn(message('bench-load-warning', { graceSeconds, runsAt: runsAt.join(', '), faults }));
  await sleep(graceSeconds * 1000, undefined, { signal }).catch(() => undefined);
}
