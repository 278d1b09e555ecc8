/** The functions behind a stored failure, as data for `sim --json`. */
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import { stallKind, type Results } from '../../harness/contract/results.ts';
import type { KeyLine } from '../../harness/contract/source.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { anomaliesOf } from '../data/anomalies.ts';
import { historyDataOf } from '../data/view.ts';
import { functionsBehind } from './behind.ts';

interface TracedRun extends SimTrace {
  readonly history: readonly Op[];
  readonly config: RunConfig;
}

export function keyLinesOf(
  trace: TracedRun,
  results: Results,
  language: Language = 'en',
): readonly KeyLine[] {
  if (trace.source === undefined) return [];
  const { history, config } = trace;
  const failure = results.internalFailure;
  const run = {
    ...historyDataOf(history, undefined, failure?.timeNs, language),
    history,
    config,
    results,
    trace,
  };
  // A crash or a broken invariant ends the run, and is its failure.
  const isEnded = failure !== undefined && failure.kind !== stallKind;
  return functionsBehind(run, isEnded ? undefined : anomaliesOf(run)[0], language);
}
