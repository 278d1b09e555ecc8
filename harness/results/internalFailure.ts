/** Adds warnings or a failure inside the cluster to the verdict on a history, and takes a failure out again. */
import { faultEventsIn } from '../contract/faultEvent.ts';
import { inEnglish, phrase, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { InternalFailure, Results } from '../contract/results.ts';
import { worst } from '../contract/verdict.ts';
import { exitWarning, problemWarning } from '../faults/faultReports.ts';
import { decidingVerdicts } from './standing.ts';

type Judged = Pick<Results, 'valid' | 'reasons' | 'internalFailure'>;

export function withWarnings(results: Results, added: readonly Phrase[]): Results {
  return added.length === 0 ? results : withCoded({ ...results, warnings: [...results.warnings, ...added] });
}

export function withFailure<T extends Judged>(results: T, failure: InternalFailure | null): T {
  if (failure === null) return results;
  const reason = phrase`${failure.kind}: ${phraseOf(failure, failure.explanation)}`;
  const reasons = results.valid === false ? [reason, ...results.reasons] : [reason];
  const judged: Judged = results;
  return { ...results, ...withCoded({ ...judged, valid: false, reasons, internalFailure: failure }) };
}

/** A failure on a node's own files quotes its error, which the warnings about its restarts would repeat at length. */
export function withoutRestartWarnings(results: Results, { failure, history }: Recorded): Results {
  const nodes = failure?.failedOnFiles;
  if (nodes === undefined) return results;
  const repeating = faultEventsIn(history).flatMap((event) => {
    if (event.kind === 'node-exited')
      return nodes.includes(event.node) ? [exitWarning(event.node, event.why)] : [];
    const { notStarted = [], problems } = event;
    const isExplained =
      notStarted.length === problems.length && notStarted.every((node) => nodes.includes(node));
    return isExplained ? problems.map(problemWarning) : [];
  });
  const texts = new Set(repeating.map((warning) => inEnglish(warning)));
  return withCoded({ ...results, warnings: results.warnings.filter((warning) => !texts.has(warning)) });
}

/** The verdict on the history alone. Only a violation keeps its reasons. */
export function withoutFailure({ internalFailure, ...results }: Results): Results {
  if (internalFailure === undefined) return results;
  const verdicts = decidingVerdicts(results).map(([, { valid }]) => valid);
  if (results.gaps.length > 0) verdicts.push('unknown');
  return withCoded({ ...results, valid: worst(verdicts), reasons: results.reasons.slice(1) });
}
