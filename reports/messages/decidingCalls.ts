/**
 * Chooses the few calls between nodes that decided a failure, without knowing the protocol. Each question below has a list of
 * answers, the best first, and the lists take turns until there are enough.
 */
import { groupedBy } from '../../harness/base/groups.ts';
import { fieldsOf, type Json, type JsonObject } from '../../harness/base/json.ts';
import type { MessageRecord, Span } from '../../harness/contract/messageRecord.ts';
import { stallKind, type InternalFailure } from '../../harness/contract/results.ts';
import type { TimedOperation } from '../data/view.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { isRead, observationOf, readNames } from '../story/observations.ts';
import { observationsOf } from '../story/witness.ts';
import { callsIn, distinct, isLost, partsOf, shapeOf, textWithoutIds, typeOf, type Call } from './calls.ts';
import { lostValueIn, writtenBy } from './trace.ts';
import {
  carries,
  finderOf,
  isBetweenNodes,
  mentions,
  type FindMessages,
  type TracedValue,
  type Transit,
} from './transit.ts';

const callsMax = 6;
/** At most about so many lines are parsed at each end of an interval, however long the run. */
const linesMax = 6000;
const secondNs = 1e9;
/** An election this long before a write may have chosen the leader that took it. */
const electionNsMax = 2e9;

/** The names that programs give to the messages of an election, or to their fields. */
const electionWords = /"[^"]*(vot[eao]|(?<!s)elec[tc]|candidat|ballot)[^"]*"/i;
/** The invariants that only an election can break. */
const aboutElections = /vote|elect|one-leader|leader-completeness|safe-entries-survive/;

/** In the order in which they were sent. Without a violation, the failure is a broken invariant, a stall or a crash. */
export function decidingCalls(run: FailedRun, violation: Violation | undefined): readonly Call[] {
  const find = finderOf(run);
  const failure = run.results.internalFailure;
  if (find === undefined) return [];
  if (violation !== undefined)
    return takeTurns(behindViolation(violation, run, find), namedCalls(violation, find));
  if (failure === undefined) return [];
  return takeTurns(
    failure.kind === stallKind ? behindStall(failure.timeNs, run, find) : behindState(failure, find),
  );
}

/** The last call by which a proxy passed the operation on to a node. Undefined without a proxy. */
export function forwardedCall(operation: TimedOperation, run: FailedRun): Call | undefined {
  const find = finderOf(run);
  if (find === undefined || run.config?.submission?.manifest.proxy === undefined) return undefined;
  const key = keyOf(operation, run);
  const isAbout = (sent: Transit): boolean =>
    isRead(operation) ? key === undefined || mentions(sent, key) : carries(sent, valueOf(operation, key));
  return callsDuring(operation, find).findLast(
    ({ sent }) =>
      sent.from === nodeOf(operation) && sent.sentNs >= operation.startNs && !isLost(sent) && isAbout(sent),
  );
}

type Answers = readonly (readonly Call[])[];

/** The `named` ones are chosen however many they are. */
function takeTurns(answers: Answers, named: readonly Call[] = []): readonly Call[] {
  const chosen = new Map(named.map((call) => [textWithoutIds(call), call]));
  for (let turn = 0; turn < callsMax; turn++)
    for (const call of answers.flatMap((calls) => calls[turn] ?? [])) {
      const name = textWithoutIds(call);
      if (chosen.size < callsMax && !chosen.has(name)) chosen.set(name, call);
    }
  return [...chosen.values()].sort((one, other) => one.sent.sentNs - other.sent.sentNs);
}

/** Those that the account's sentence about the value's journey names. Equal ones count as one, which says how many they were. */
function namedCalls({ diagnosis: { finding } }: Violation, find: FindMessages): readonly Call[] {
  const { journey } = finding ?? {};
  if (journey === undefined) return [];
  const calls = callsAtEnds(
    { fromNs: journey.write.operation.startNs, toNs: journey.read.operation.endNs },
    find,
  );
  const named = journey.proof.map(
    (sent): Call =>
      calls.find((call) => partsOf(call).some((part) => isSameMessage(part, sent))) ?? {
        sent,
        isUnanswered: false,
        count: 1,
        lastNs: sent.sentNs,
      },
  );
  const texts = new Set(named.map(textWithoutIds));
  return distinct([...new Set([...calls, ...named])].filter((call) => texts.has(textWithoutIds(call))));
}

function isSameMessage(one: Transit, other: Transit): boolean {
  const isSameSend = one.from === other.from && one.to === other.to && one.sentNs === other.sentNs;
  return isSameSend && JSON.stringify(one.message) === JSON.stringify(other.message);
}

/** What led to a node's change of state or crash: the last that it and its rival heard, and the votes that they gave or got. */
function behindState({ kind, node, timeNs, coded }: InternalFailure, find: FindMessages): Answers {
  const args = argumentsOf(coded as Json | undefined);
  const named = [node, args['node'], args['otherNode'], args['leader']];
  const nodes = [...new Set(named)].filter((each) => typeof each === 'string');
  const span = { fromNs: 0, toNs: timeNs };
  const recent = lastCalls(span, find);
  const heard = nodes.map((each, at) =>
    latest(recent.filter((call) => reaches(call, each))).slice(0, at === 0 ? 3 : 2),
  );
  const votes = electionCalls(span, find).filter(
    (call) => !isLost(call.sent) && nodes.some((each) => involves(call, each)),
  );
  if (votes.length === 0) return heard;
  if (!aboutElections.test(kind)) return nodes.length > 1 ? [...heard, latest(votes).slice(0, 1)] : heard;
  const term = Number(args['ledIn'] ?? args['term']);
  return nodes.map((each) => votesOfTerm(votes, each, term));
}

/** The newest first. They include the late replies to the node's earlier requests, which it may have counted. */
function votesOfTerm(votes: readonly Call[], node: string, term: number): readonly Call[] {
  const own = distinct(votes.filter((call) => involves(call, node)));
  const isOfTerm = ({ sent }: Call): boolean => termIn(sent) === term;
  const asked = own.filter(({ sent }) => sent.from === node);
  const sinceNs = asked.find(isOfTerm)?.sent.sentNs ?? (asked.length > 0 ? endOf(asked.at(-1)!) : Infinity);
  const deciding = own.filter((call) => isOfTerm(call) || (asked.includes(call) && endOf(call) >= sinceNs));
  return (deciding.length > 0 ? deciding : own).toReversed();
}

/** The arguments of a finding, and of those that it wraps. */
function argumentsOf(coded: Json | undefined): JsonObject {
  if (typeof coded !== 'object' || coded === null) return {};
  return Object.assign({}, ...Object.values(coded).map(argumentsOf), fieldsOf(coded)['args']) as JsonObject;
}

function termIn({ message }: Transit): number {
  return Number(/"(?:term|epoch)":"?(\d+)/i.exec(JSON.stringify(message))?.[1]);
}

/** The last votes, and the last distinct calls, since shortly before the last update that succeeded. */
function behindStall(toNs: number, { operations }: FailedRun, find: FindMessages): Answers {
  const progress = operations.findLast((each) => each.outcome === 'ok' && !isRead(each) && each.endNs < toNs);
  const span = { fromNs: progress?.startNs ?? 0, toNs };
  const arrived = lastCalls(span, find).filter(({ sent }) => !isLost(sent));
  return [latest(electionCalls(span, find)).slice(0, 3), latest(arrived)];
}

function behindViolation(violation: Violation, run: FailedRun, find: FindMessages): Answers {
  const { witness } = violation.diagnosis;
  const observed = observationsOf(witness).map(({ operation }) => operation);
  const [culprit] = observed;
  if (culprit === undefined) return [];
  const key = keyOf(culprit, run);
  const isAboutKey = (transit: Transit): boolean => key === undefined || mentions(transit, key);
  const during = callsDuring(culprit, find);
  const asked = latest(
    during.filter((call) => partsOf(call).some(isAboutKey) && call.sent.from === nodeOf(culprit)),
  );
  if (culprit.outcome !== 'ok' || (witness.kind === 'outcome' && witness.expected === 'success'))
    return [asked.slice(0, 3), ...behindStall(culprit.endNs, run, find).map((calls) => calls.slice(0, 3))];

  const writes = writesBehind(violation, run);
  const proof = [...writes, ...observed];
  const span = {
    fromNs: Math.min(...proof.map(({ startNs }) => startNs)),
    toNs: Math.max(...proof.map(({ endNs }) => endNs)),
  };
  const calls = callsAtEnds(span, find);
  // Behind a proxy, the value comes from the node that it asked last.
  const isProxied = run.config?.submission?.manifest.proxy !== undefined;
  const reader = (isProxied ? asked[0]?.sent.to : undefined) ?? nodeOf(culprit);
  const toReader = calls.filter((call) => reaches(call, reader) && call.sent.sentNs < culprit.endNs);
  const readers = [reader, ...observed.filter(isRead).map(nodeOf)];
  const carriers = writes.map((write) => carriersOf(valueOf(write, key), write, readers, calls));
  const sinceElected = { ...span, fromNs: Math.max(1, span.fromNs - electionNsMax) };
  const onKey = toReader.filter((call) =>
    partsOf(call).some((each) => each.to === reader && isAboutKey(each)),
  );
  const hasArrived = carriers[0]?.some((call) => readers.some((node) => reaches(call, node))) === true;
  const isTraced = carriers.some((each) => each.length > 0);
  // Nodes send totals, in which an addition cannot be traced. Two that overwrite each other differ only in their numbers.
  const whileAdding = witness.kind === 'sum' ? callsDuringAny(writes, find) : [];
  return [
    distinct(whileAdding).toReversed().slice(0, 3),
    ...carriers.map((each, at) => each.slice(0, at === 0 ? 4 : readers.length - 1)),
    asked.slice(0, 2),
    latest(electionCalls(sinceElected, find).filter(({ sent }) => !isLost(sent))).slice(0, 3),
    // These should have carried the value.
    latest(onKey.length > 0 || hasArrived ? onKey : toReader).slice(0, isTraced ? 1 : 2),
    isTraced ? [] : latest(callsDuringAny(proof.slice(0, 3), find)).slice(0, 3),
  ];
}

/** The update that the culprit missed or made, and then the one whose value it returned instead. */
export function writesBehind(
  { anomaly, diagnosis: { witness }, offending = [] }: Violation,
  { operations }: FailedRun,
): readonly TimedOperation[] {
  const observed = observationsOf(witness).map(({ operation }) => operation);
  const [culprit] = observed;
  if (culprit === undefined) return [];
  const { key } = culprit.operation.invocation;
  const isUpdate = ({ operation: { invocation } }: TimedOperation): boolean =>
    !readNames.includes(invocation.f) && invocation.key === key;
  const earlier = operations.filter((each) => each.startNs <= culprit.endNs && isUpdate(each));
  const writerOf = (read: TimedOperation): TimedOperation | undefined =>
    earlier.findLast(({ operation }) => writtenBy(operation.invocation.value) === observationOf(read).value);
  const seen = isRead(culprit) && witness.kind !== 'sum' ? writerOf(culprit) : undefined;
  const missed =
    lostValueIn(witness, anomaly.key, operations)?.writer ??
    [...observed, ...offending.toReversed()].find((each) => isUpdate(each) && each !== seen) ??
    earlier.findLast(({ outcome }) => outcome === 'ok');
  const returned = witness.kind === 'sum' ? [] : observed.filter(isRead).map(writerOf);
  return [...new Set([missed, ...returned])].filter((each) => each !== undefined).slice(0, 2);
}

/** The first call of each kind that took the value to each node, or failed to. If it reached a reader, only those to readers. */
function carriersOf(
  value: TracedValue,
  write: TimedOperation,
  readers: readonly string[],
  calls: readonly Call[],
): readonly Call[] {
  const carriers = distinct(calls.filter(({ sent }) => sent.sentNs >= write.startNs)).flatMap((call) => {
    const carrier = partsOf(call).find((each) => each.to !== nodeOf(write) && carries(each, value));
    return carrier === undefined ? [] : [{ call, to: carrier.to, isLost: isLost(carrier) }];
  });
  const firsts = groupedBy(carriers, ({ call, ...way }) => JSON.stringify([way, typeOf(call.sent)])).map(
    ([first]) => first!,
  );
  const toReaders = firsts.filter(({ to }) => readers.includes(to));
  const hasArrived = toReaders.some((each) => !each.isLost);
  return [...new Set(hasArrived ? toReaders : [...toReaders, ...firsts])].map(({ call }) => call);
}

function valueOf({ operation: { invocation } }: TimedOperation, key: string | undefined): TracedValue {
  return { value: writtenBy(invocation.value), key, isElement: ['add', 'append'].includes(invocation.f) };
}

/** Messages about the only counter or set do not name it. */
function keyOf({ operation: { invocation } }: TimedOperation, { operations }: FailedRun): string | undefined {
  const isNamed = operations.some(
    ({ operation: { invocation: other } }) => other.key !== invocation.key || other.f === 'write',
  );
  return isNamed ? invocation.key : undefined;
}

function nodeOf(operation: TimedOperation): string {
  return observationOf(operation).node ?? '';
}

function reaches(call: Call, node: string): boolean {
  return partsOf(call).some((each) => each.to === node && !isLost(each));
}

function involves({ sent }: Call, node: string): boolean {
  return sent.from === node || sent.to === node;
}

/** The distinct calls, the newest first. Of those that differ only in their numbers, only the newest. */
function latest(calls: readonly Call[]): readonly Call[] {
  const byShape = groupedBy(distinct(calls).toReversed(), shapeOf);
  return byShape.map(([newest]) => newest!);
}

/** The calls from or to the operation's node that were under way while its client waited. */
function callsDuring(operation: TimedOperation, find: FindMessages): readonly Call[] {
  const { startNs, endNs } = operation;
  return lastCalls({ fromNs: startNs - 2 * secondNs, toNs: endNs + 2 * secondNs }, find).filter(
    (call) => involves(call, nodeOf(operation)) && call.sent.sentNs <= endNs && endOf(call) >= startNs,
  );
}

/** One that spans several of the operations is listed once, or it would count as repeated. */
function callsDuringAny(operations: readonly TimedOperation[], find: FindMessages): readonly Call[] {
  const calls = operations.flatMap((each) => callsDuring(each, find));
  return groupedBy(calls, ({ sent: { from, to, sentNs, message } }) =>
    JSON.stringify([from, to, sentNs, message]),
  ).map(([first]) => first!);
}

/** When the last thing happened to it or its reply. */
function endOf({ sent, reply = sent }: Call): number {
  return reply.arrivalsNs[0] ?? reply.stoppedNs ?? reply.sentNs;
}

/** The calls of the last elections in the interval. */
function electionCalls({ fromNs, toNs }: Span, find: FindMessages): readonly Call[] {
  const isVote = (text: string): boolean => electionWords.test(text);
  const lastNs = lastLines({ fromNs, toNs }, find, isVote).at(-1)?.timeNs;
  if (lastNs === undefined) return [];
  const calls = lastCalls({ fromNs, toNs: Math.min(toNs, lastNs + secondNs) }, find);
  return calls.filter(({ sent }) => isVote(JSON.stringify(sent.message)));
}

/** All calls of the interval or, if there are too many, its first and its last. */
function callsAtEnds({ fromNs, toNs }: Span, find: FindMessages): readonly Call[] {
  const last = lastLines({ fromNs, toNs }, find);
  if (last.length < linesMax) return callsIn(last);
  let count = 0;
  const first = find(
    fromNs,
    last[0]!.timeNs - 1,
    (line) => count < linesMax && isMessage(line) && ++count > 0,
  );
  return [...callsIn(first), ...callsIn(last)];
}

function lastCalls(span: Span, find: FindMessages): readonly Call[] {
  return callsIn(lastLines(span, find));
}

/** Reads backwards in steps that double. Each counts its lines first, because a search returns only the first of too many. */
function lastLines(
  { fromNs, toNs }: Span,
  find: FindMessages,
  isWanted?: (line: string) => boolean,
): readonly MessageRecord[] {
  let lines: readonly MessageRecord[] = [];
  const isKept = (line: string): boolean => isMessage(line) && isWanted?.(line) !== false;
  const earliestNs = Math.max(0, fromNs);
  for (let endNs = toNs, stepNs = secondNs / 4; endNs >= earliestNs && lines.length < linesMax; stepNs *= 2) {
    const startNs = Math.max(earliestNs, endNs - stepNs);
    let count = 0;
    find(startNs, endNs, (line) => {
      if (isKept(line)) count++;
      return false;
    });
    const room = linesMax - lines.length;
    if (count > 0) lines = [...find(startNs, endNs, (line) => isKept(line) && count-- <= room), ...lines];
    endNs = startNs - 1;
  }
  return lines;
}

/** A filter on raw lines. It leaves out the connections that a fault refused, and messages of which only the size is known. */
function isMessage(line: string): boolean {
  return isBetweenNodes(line) && !/"message":\{"type":"(connection \w+|\d+ bytes)"/.test(line);
}
