/** The parts of a run whose calls an account shows: the operations of its counterexample, and the messages that it quotes. */
import { wrongStatusIn } from '../../harness/checkers/expectations.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Place, RanStatement, SourceTrace, Turn } from '../../harness/contract/source.ts';
import { describeOperation, describeRequest } from '../data/describe.ts';
import { atSeconds } from '../data/format.ts';
import { truncated } from '../data/text.ts';
import type { TimedOperation } from '../data/view.ts';
import { typeOf, type Call } from '../messages/calls.ts';
import { decidingCalls, forwardedCall, writesBehind } from '../messages/decidingCalls.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { observationOf } from '../story/observations.ts';
import { observationsOf } from '../story/witness.ts';
import { errorLine, interruptionLine } from './stepLines.ts';
import { Timeline } from './timeline.ts';
import { sourceWords } from './words.ts';

export interface Occasion {
  readonly timeNs: number;
  /** The node and what it was doing, such as `n1, during write 7`. */
  readonly what: string;
  readonly statements: readonly RanStatement[];
  /** If the node served something: an operation of the counterexample, or another node's request. */
  readonly role?: 'operation' | 'request';
}

/** The nearest to the failure first. Without a violation, that is `run.results.internalFailure`. */
export function occasionsOf(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): readonly Occasion[] {
  const source = run.trace?.source;
  if (source?.turns === undefined) return [];
  const timeline = new Timeline(source, source.turns);
  const words = sourceWords[language].occasions;
  const occasion = (what: string, timeNs: number, turns: readonly Turn[]): Occasion => ({
    what,
    timeNs,
    statements: timeline.statementsIn(turns),
  });

  const operations = violation === undefined ? [] : operationsOf(violation, run);
  const failure = violation === undefined ? run.results.internalFailure : undefined;
  const startNs = operations.length === 0 ? 0 : Math.min(...operations.map((one) => one.startNs));
  const stop =
    failure ??
    (operations.length === 0 ? [...run.history].find((op) => wrongStatusIn(op).length > 0) : undefined);
  const endNs = stop?.timeNs ?? Math.max(0, ...operations.map((one) => one.endNs));
  const received = (call: Call): Occasion => {
    const { from, to, sentNs, arrivalsNs } = call.sent;
    const what = words.receiving(to, nameOf(call), from);
    return { ...occasion(what, arrivalsNs[0] ?? sentNs, timeline.receiving(call)), role: 'request' };
  };
  const served = operations.flatMap((one): readonly Occasion[] => {
    const what = words.during(nodeOf(one), operationText(one, language));
    const own = occasion(what, one.startNs, timeline.serving(nodeOf(one), one.startNs, one.endNs));
    const forwarded = forwardedCall(one, run);
    return [own, ...(forwarded ? [received(forwarded)] : [])].map((each) => ({ ...each, role: 'operation' }));
  });
  const restarted = (run.trace?.restarts ?? [])
    .filter(({ timeNs }) => startNs < timeNs && timeNs <= endNs)
    .toReversed()
    .map(({ node, timeNs }) =>
      occasion(words.restarting(node), timeNs, timeline.between(node, timeNs, endNs).slice(0, 1)),
    );
  const exchanged = decidingCalls(run, violation)
    .toSorted((one, other) => Number(one.sent.sentNs < startNs) - Number(other.sent.sentNs < startNs))
    .flatMap((call) => {
      const { from, to, sentNs } = call.sent;
      return [
        occasion(words.sending(from, nameOf(call), to), sentNs, timeline.sending(call)),
        received(call),
      ];
    });
  // A value that never left its node has no message to show for it.
  const waited = operations.slice(0, 1).map((one) => {
    const busy = run.operations.filter((other) => nodeOf(other) === nodeOf(one) && other.startNs <= endNs);
    const turns = timeline
      .between(nodeOf(one), one.endNs, endNs)
      .filter(([, timeNs]) => !busy.some((other) => other.startNs <= timeNs && timeNs < other.endNs));
    return occasion(words.after(nodeOf(one), operationText(one, language)), one.endNs, turns);
  });
  const lastTurns = failure
    ? timeline.between(failure.node, 0, endNs).slice(-1)
    : timeline.lastResponse(endNs);
  const last =
    operations.length > 0
      ? []
      : lastTurns.slice(0, 1).map(([node, timeNs]) => occasion(words.last(node), timeNs, lastTurns));
  return [
    ...stopsIn(source, failure, endNs, language),
    ...last,
    ...served,
    ...restarted,
    ...exchanged,
    ...waited,
  ].map((one) => ({ ...one, what: `${atSeconds(one.timeNs, language)}  ${one.what}` }));
}

/** The update that the offending operation missed, then that operation, and then the rest of the proof. */
function operationsOf(violation: Violation, run: FailedRun): readonly TimedOperation[] {
  const observed = observationsOf(violation.diagnosis.witness).map(({ operation }) => operation);
  const proof = observed.length > 0 ? observed : (violation.offending ?? []).toReversed();
  const writes = writesBehind(violation, run);
  return [...new Set([...writes.slice(0, 1), ...proof, ...writes])];
}

/** Where the node crashed, and where a thread was interrupted while another ran the same assignment. */
function stopsIn(
  { errors, interruptions = [] }: SourceTrace,
  failure: FailedRun['results']['internalFailure'],
  endNs: number,
  language: Language,
): readonly Occasion[] {
  const words = sourceWords[language];
  const crash = errors.findLast(
    ({ kind, node }) => kind === 'crashed' && failure?.kind === 'crash' && node === failure.node,
  );
  const race = interruptions.findLast((one) => one.meanwhile === 'same-assignment' && one.timeNs <= endNs);
  const stop = crash ?? race;
  if (stop === undefined) return [];
  const { what } = 'error' in stop ? errorLine(stop, words) : interruptionLine(stop, words);
  return [{ what, timeNs: stop.timeNs, statements: fromStack(stop.places) }];
}

/** The stack has the innermost call first. A frame without a name may be a callback or the top level, which starts everything. */
function fromStack(stack: readonly Place[]): readonly RanStatement[] {
  const calls = stack
    .filter(({ name }, at) => at === 0 || name !== '')
    .map((place) => ({ ...place, name: place.name || `<${place.line}>` }));
  return calls.map((place, at) => ({ ...place, caller: calls[at + 1] })).reverse();
}

function nodeOf(operation: TimedOperation): string {
  return observationOf(operation).node ?? '';
}

function operationText({ operation, outcome }: TimedOperation, language: Language): string {
  return outcome === 'ok' ? describeOperation(operation, 40, language) : describeRequest(operation, language);
}

function nameOf({ sent }: Call): string | undefined {
  const type = typeOf(sent);
  return typeof type === 'string' ? truncated(type, 60) : undefined;
}
