/**
 * Maelstrom demands some things that no guarantee does: well-formed messages, a response to every echo, and fresh final
 * reads. Under `--challenge` a run that breaks such a rule fails, and otherwise it gets a warning. A wrong page of a log
 * that the history does not hold always fails. Pure.
 */
import type { RunConfig } from '../../contract/config.ts';
import { nsPerMs, type Op } from '../../contract/event.ts';
import { maelstromQuietMs, type MaelstromRuleKind } from '../../contract/maelstromRules.ts';
import { message, phraseOf, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { isUnanswered, withoutStatus } from '../../contract/operationError.ts';
import type { Recorded } from '../../contract/recorded.ts';
import type { InternalFailure, Results } from '../../contract/results.ts';
import { exactText } from '../../text/exactJson.ts';
import { withFailure, withWarnings } from '../internalFailure.ts';
import { unshownCommitWarnings } from './commits.ts';
import { finalReadsIn, type FinalReads } from './finalReads.ts';
import { untriedWarnings } from './untried.ts';

/** In the challenges of these workloads every operation must succeed, so Maelstrom can spare no response. */
const alwaysAvailable = new Set(['echo', 'unique-ids', 'rw-register']);

export function withMaelstromRules(checked: Results, config: RunConfig, recorded: Recorded): Results {
  if (config.maelstrom === undefined) return checked;
  const { history, disturbances } = recorded;
  const finalReads = finalReadsIn(history, config);
  const results = withoutConvergenceTime(checked, finalReads);
  const malformed = malformedMessage(config, recorded);
  const withUntried = (failed: Results): Results =>
    withWarnings(failed, malformed ? [] : untriedWarnings(failed, { config, history, finalReads }));
  if (results.valid === false) return withUntried(results);
  const warned = withWarnings(results, config.workload === 'kafka' ? unshownCommitWarnings(history) : []);
  const echo = failedEcho(config, recorded);
  // A disturbance may have cost a node its logs.
  const wrongPoll =
    disturbances === undefined ? failureFrom(recorded, 'wrong-poll', ['maelstrom.wrong-poll']) : undefined;
  if (config.maelstrom.challenge === undefined && wrongPoll === undefined)
    return withWarnings(warned, echo === undefined ? [] : [phraseOf(echo, echo.explanation)]);
  // A disturbance may have taken the nodes' time to converge.
  const stale = disturbances === undefined ? staleFinalRead(finalReads) : undefined;
  const failure = wrongPoll ?? malformed ?? echo ?? stale;
  if (failure === undefined) return warned;
  const warnings = warned.warnings.filter((warning) => warning !== failure.explanation);
  return withUntried(withFailure(withCoded({ ...warned, warnings }), failure));
}

/** Replicas that first agree after the wait may have done so at any time during it. */
function withoutConvergenceTime(results: Results, finalReads: FinalReads | undefined): Results {
  if (results.figures === undefined || finalReads === undefined) return results;
  const { convergedAtMs = 0, convergedSince: _, ...figures } = results.figures;
  if (convergedAtMs < Math.floor(finalReads.startNs / nsPerMs)) return results;
  const reason = message('maelstrom.unread-wait');
  const whyNot = { ...figures.whyNot, convergedMs: reason.text };
  const coded = [...(figures.coded ?? []), reason];
  return { ...results, figures: { ...figures, convergedMs: null, whyNot, coded } };
}

function failureOf(
  kind: MaelstromRuleKind,
  { node = '', timeNs }: { readonly node?: string; readonly timeNs: number },
  explanation: Phrase,
): InternalFailure {
  return withCoded({ kind, node, timeNs, explanation });
}

function malformedMessage(config: RunConfig, recorded: Recorded): InternalFailure | undefined {
  const discards = alwaysAvailable.has(config.workload) ? ['maelstrom.discards'] : [];
  return failureFrom(recorded, 'malformed-message', ['maelstrom.rejects', ...discards]);
}

/** From the first warning with one of these codes. It is about the whole run, so the failure is dated at its end. */
function failureFrom(
  { history, warnings = [] }: Recorded,
  kind: MaelstromRuleKind,
  codes: readonly string[],
): InternalFailure | undefined {
  for (const warning of warnings) {
    if (typeof warning === 'string' || !codes.includes(warning.code)) continue;
    const place = { node: warning.args['node'] as string, timeNs: history.at(-1)?.timeNs ?? 0 };
    return failureOf(kind, place, warning);
  }
  return undefined;
}

/** Maelstrom's checker has no notion of failure: an error or a timeout is a wrong echo. */
function failedEcho(config: RunConfig, recorded: Recorded): InternalFailure | undefined {
  if (config.workload !== 'echo') return undefined;
  const { history, interrupted = false, disturbances } = recorded;
  // Partitions do not cut off clients.
  const hasNodeFaults = config.schedule.some(({ fault }) => fault !== 'partition');
  const isSilenceExcused = hasNodeFaults || interrupted || disturbances !== undefined;
  const ended = history.filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  const isFailed = ({ type, error }: Op): boolean =>
    type !== 'ok' && !(isSilenceExcused && isUnanswered(error));
  const failed = ended.filter(isFailed);
  const [first] = failed;
  if (first === undefined) return undefined;
  const { node = '', value, error = '' } = first;
  const counts = { count: failed.length, all: ended.length };
  const quoted = { node, value: exactText(value), error: withoutStatus(error) };
  return failureOf('failed-echo', first, message('maelstrom.failed-echo', { ...counts, ...quoted }));
}

function staleFinalRead(finalReads: FinalReads | undefined): InternalFailure | undefined {
  if (finalReads?.wrong === undefined) return undefined;
  const { read, problem } = finalReads.wrong;
  const explanation = message('maelstrom.final-read', { seconds: maelstromQuietMs / 1000, problem });
  return failureOf('stale-final-read', read, explanation);
}
