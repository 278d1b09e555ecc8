/** Verdicts in English. */
import type { Json } from '../../harness/base/json.ts';
import type { Band } from '../data/bands.ts';
import { describeOperation, describeRequest, valueInWords } from '../data/describe.ts';
import { capitalised, listed, plural } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { LostUpdate } from '../messages/lostUpdate.ts';
import { causesEn } from './causesEn.ts';
import type { Clause } from './clauses.ts';
import { awaitedBy, levelOf, reasonOf } from './expectation.ts';
import { isLongList, isRead, observationOf } from './observations.ts';
import type { Described, FaultSentence, Sentences } from './sentences.ts';
import { stepList } from './stepList.ts';
import type { TestStep } from './steps.ts';
import type { Divergence, Observation, StaleRead, WrongOutcome, WrongSum } from './witness.ts';

/** Guarantees whose name is an adjective, and so reads well after "Not". */
const adjective = /(serializable|linearizable|regular|sequential)$/;

const nodeOf = ({ node }: Observation): string => node ?? 'a node';
const requestOf = (request: Observation): string =>
  describeRequest(request.operation.operation) + levelOf(request, 'en');
const returned = (read: Observation): string =>
  `${nodeOf(read)} returned ${valueInWords(read.value)}${levelOf(read, 'en')}`;

function staleRead({ read, newer, isElement, order }: StaleRead): string {
  const result = isElement ? `${nodeOf(read)} did not return ${valueInWords(newer.value)}` : returned(read);
  const node = newer.node !== undefined && newer.node === read.node ? 'it' : nodeOf(newer);
  const known = isRead(newer.operation)
    ? `${node} had returned the newer value ${valueInWords(newer.value)}`
    : `${node} had acknowledged ${requestOf(newer)}`;
  switch (order) {
    case 'real-time':
      return `${result} after ${known}`;
    case 'session':
      return `${result} after ${known} to the same client`;
    case 'causal':
      return `${result} after ${known}, which causally precedes the read`;
    case 'final':
      return `${result} in the final read, although ${known}`;
  }
}

function wrongSum({ read, side, bound, earlier, isLocal, isFinal }: WrongSum): string {
  const result = `${returned(read)}${isFinal ? ' in the final read' : ''}`;
  if (earlier)
    return `${result} after it had returned ${valueInWords(earlier.value)}, and the counter only grows`;
  if (side === 'more') return `${result}, but the updates so far allow at most ${bound}`;
  return `${result}, but the updates ${isLocal ? 'it had acknowledged' : 'acknowledged by then'} require at least ${bound}`;
}

function someOf(values: readonly Json[]): string {
  const shown = values.slice(0, values.length > 4 ? 3 : 4).map(valueInWords);
  return listed(shown.length < values.length ? [...shown, `${values.length - 3} more`] : shown);
}

function divergence({ read, other, missing, extra, difference, away }: Divergence): string {
  const values = difference?.parts ?? [read.value, other.value];
  const [own, others] = values.map((value) => (value === undefined ? 'nothing' : valueInWords(value)));
  const place =
    difference === undefined ? '' : ` at ${visible(difference.path, 80)}, where the values first differ`;
  if (away !== undefined)
    return `In the final reads, ${nodeOf(read)} returned ${others}${place}, but ${own} while ${visible(away, 80)} was cut off. The copy that it falls back to differs`;
  if (read.node === other.node)
    return missing.length > 0 && isLongList(other.value)
      ? `In the final reads, ${nodeOf(read)} kept alternating between lists with and without ${someOf(missing)}`
      : `In the final reads, ${nodeOf(read)} kept alternating between ${own} and ${others}${place}`;
  if (missing.length === 0)
    return `In the final reads, ${nodeOf(read)} returned ${own} and ${nodeOf(other)} returned ${others}${place}`;
  const reverse = extra.length === 0 ? '' : `. ${nodeOf(other)} was missing ${someOf(extra)}`;
  return `In the final reads, ${nodeOf(read)} was missing ${someOf(missing)}, which ${nodeOf(other)} returned${reverse}`;
}

function duration(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

function wrongOutcome({ expected, request, seconds }: WrongOutcome): string {
  const node = nodeOf(request);
  if (seconds !== undefined)
    return `${node} was too slow to complete ${requestOf(request)}: it took ${seconds.took} s, limit ${seconds.limit} s`;
  if (expected === 'success')
    return `${node} did not complete ${requestOf(request)}${reasonOf(request, ', although', 'en')}`;
  const reason = reasonOf(request, ':', 'en');
  if (isRead(request.operation)) return `${returned(request)}, but should have rejected the read${reason}`;
  return `${node} acknowledged ${requestOf(request)}, which it should have rejected${reason}`;
}

function notRepaired(outcome: WrongOutcome): string {
  const { request, update, failsWhenRepeated, isErased, peer = 'A node' } = outcome;
  const awaited = awaitedBy(request);
  const instead = awaited === undefined ? '' : ` instead of ${valueInWords(awaited)}`;
  const reason = reasonOf(request, ', although', 'en');
  if (isErased)
    return `${peer} still did not have ${update ? requestOf(update) : 'the write'}${reason}. With no other copy left to read, ${returned(request)}`;
  const result = `${returned(request)}${instead}${reason}`;
  if (update === undefined) return result;
  const delay = duration((request.operation.startNs - update.operation.endNs) / 1e6);
  const repeated = failsWhenRepeated ? ', and failed when it was repeated' : '';
  return `${result}. The read was sent ${delay} after ${nodeOf(update)} had acknowledged ${requestOf(update)}${repeated}`;
}

function witness(described: Described): string {
  switch (described.kind) {
    case 'stale':
      return staleRead(described);
    case 'sum':
      return wrongSum(described);
    case 'diverged':
      return divergence(described);
    case 'garbage':
      if (described.siblings)
        return `${nodeOf(described.read)} returned the siblings ${someOf(described.siblings)}. Each was written, but this guarantee allows only one value`;
      if (described.rejected)
        return `${returned(described.read)}, although ${nodeOf(described.rejected)} reported that ${requestOf(described.rejected)} had failed`;
      if (described.probeKey !== undefined)
        return `${returned(described.read)}, which belongs to another key: Ordeal wrote it to ${described.probeKey}, to check progress`;
      return described.written === undefined
        ? `${returned(described.read)}, which was never written`
        : `${returned(described.read)}, but the value written was ${valueInWords(described.written)}`;
    case 'outcome':
      return described.expected === 'repair' ? notRepaired(described) : wrongOutcome(described);
  }
}

function fault({
  node,
  templates: [state, start, restart],
  when,
  gapMs,
  subject,
  isBlamed,
}: FaultSentence): string {
  const result = isLongList(subject.value) ? `${subject.value.length} elements` : valueInWords(subject.value);
  const read = isBlamed ? 'the read' : `the read of ${result}`;
  const operation = isRead(subject.operation) ? read : requestOf(subject);
  const gap = duration(Math.max(1, gapMs));
  if (when === 'after') return `${node} ${start} ${gap} after ${operation}`;
  if (when === 'before') return `${node} ${restart ?? `${state} until`} ${gap} before ${operation}`;
  return isBlamed ? `${node} ${state}` : `${node} ${state} during ${operation}`;
}

function clause(fact: Clause): string {
  const nodes = listed(fact.nodes);
  switch (fact.code) {
    case 'reached':
      return `${requestOf(fact.write)} at ${nodeOf(fact.write)} reached ${fact.nodes.length === 0 ? 'no other node before the read began' : nodes}`;
    case 'missed':
      return `it was sent to ${nodes}, but did not arrive before the read`;
    case 'paused':
      return `${nodes} ${fact.nodes.length > 1 ? 'were' : 'was'} paused, and did not handle it before the read`;
    case 'unsent':
      return `no node sent it to ${nodes} before the read`;
    case 'late':
      return `${nodes} received it only during the read`;
    case 'after-ack':
      return `${nodes} received it only after it was acknowledged`;
    case 'repeated':
      return `${nodes} received it more than once`;
    case 'crashed':
      return `${nodes} ${{ 'this-write': 'lost power before syncing it', writes: 'then lost power, and with it unsynced data', none: 'then went down' }[fact.unsynced]}`;
    case 'asked':
      return `the read asked ${nodes}${fact.answered.length === fact.nodes.length ? '' : `, and heard from ${listed(fact.answered) || 'no node'}`}`;
    case 'lagging-service':
      return `the read got an earlier state from ${nodes}, which is allowed, because it is not linearizable`;
  }
}

function lostUpdate({ key, lost, by }: LostUpdate): string {
  const [one, other] = [lost, by].map((operation) => nodeOf(observationOf(operation)));
  const name = typeof key === 'string' ? visible(key, 40) : visibleJson(key, 40);
  return `${other} read ${name}, then ${one} updated it, then ${other} overwrote that update. The addition at ${one} was lost`;
}

function step(each: TestStep): string {
  if (each.kind === 'other-keys') return `${each.count} updates of other keys`;
  if (each.kind === 'omitted') return plural(each.count, 'more step');
  if (each.kind === 'wait') return `wait ${duration(each.ms)}`;
  if (each.kind === 'operation') {
    const { operation, outcome } = each.observation.operation;
    const text = outcome === 'ok' ? describeOperation(operation, 40) : describeRequest(operation);
    const key = each.otherKey === undefined ? '' : ` on key ${each.otherKey}`;
    return `${text}${levelOf(each.observation, 'en')}${key} at ${nodeOf(each.observation)}${outcome === 'ok' ? '' : outcome === 'fail' ? ' (failed)' : ' (outcome unknown)'}`;
  }
  const { fault: name, cutOff, nodes, peers, erases } = each.band;
  if (name === 'exited') return each.kind === 'start' ? `${listed(nodes)} exits` : `restart ${listed(nodes)}`;
  if (erases && each.kind === 'stop') return `restart ${listed(nodes)} with no data`;
  if (name === 'partition' && peers !== undefined)
    return `${each.kind === 'start' ? 'cut' : 'restore'} links from ${listed(nodes)} to ${listed(peers)}`;
  const [start, stop] = faultSteps[cutOff.length > 0 ? 'isolated' : name] ?? [
    `start ${name} at`,
    `end ${name} at`,
  ];
  return `${each.kind === 'start' ? start : stop} ${listed(cutOff.length > 0 ? cutOff : nodes) || 'all nodes'}`;
}

function timedFault({ fault: name, cutOff, nodes, peers, fromNs, toNs }: Band): string {
  const targets = listed(cutOff.length > 0 ? cutOff : nodes);
  const [from, to] = [fromNs, toNs].map((timeNs) => (timeNs / 1e9).toFixed(3));
  const towards = peers === undefined ? '' : ` towards ${listed(peers)}`;
  return `${name}${targets && ` at ${targets}`}${towards}, ${from}–${to} s`;
}

const faultSteps: Readonly<Record<string, readonly [start: string, stop: string]>> = {
  isolated: ['cut off', 'reconnect'],
  partition: ['cut links of', 'restore links of'],
  kill: ['kill', 'restart'],
  pause: ['pause', 'resume'],
  clock: ['skew the clock of', 'reset the clock of'],
  slow: ['slow the links of', 'restore links of'],
};

const killed = ['was down', 'was killed', 'was killed and restarted'] as const;

export const en: Sentences = {
  language: 'en',
  anomalyName: (name) => name,
  other: (_, explanation) => explanation,
  headline: {
    clean: (operations, guarantees) =>
      `${guarantees.length === 0 ? '' : `${capitalised(listed(guarantees))}: `}no violation found in ${plural(operations, 'operation')}`,
    unknown: (why) => (why === undefined ? 'verdict unknown' : `verdict unknown: ${why}`),
    unchecked: () => 'could not be tested',
    violated: () => 'violation found',
    violation: (guarantee, anomaly, key) =>
      `${adjective.test(guarantee) ? 'Not' : 'Violates'} ${guarantee}${anomaly === undefined ? '' : `: ${anomaly}`}${key === undefined ? '' : ` on "${key}"`}`,
    afterPowerLoss: (headline, nodes) => `${headline}, after ${listed(nodes)} lost power`,
  },
  witness,
  response: (error) => `Its response was "${error}"`,
  fault,
  overlapping: (faults, omitted) =>
    [...faults.map(timedFault), ...(omitted > 0 ? [`and ${omitted} more`] : [])].join('; '),
  clause,
  lostUpdate,
  test: (name, steps, mistake) =>
    `${name}${mistake === undefined ? '' : ` looks for a program that ${mistake}`}${steps.length === 0 ? '' : `. ${en.labels.steps}:${stepList(steps, step, ['sent', 'got', 'times'])}`}`,
  breakpoint: ({ f, node, peer, direction, count, name, isResponse }) =>
    `The test counts the messages that ${node} ${direction === 'sent' ? 'sends to' : 'receives from'} other nodes during the ${f}, and starts the fault after one of them. The ${f} was interrupted after ${node} had ${direction} message number ${count} (${isResponse ? 'the response to ' : ''}${name}, ${direction === 'sent' ? 'to' : 'from'} ${peer})`,
  faults: {
    isolated: ['was partitioned from the majority', 'was partitioned from the majority'],
    partition: ['had lost links to its peers', 'lost links to its peers'],
    kill: killed,
    'restart-all': killed,
    stop: ['was down', 'was stopped', 'was stopped and restarted'],
    disk: ['was down', 'lost power', 'lost power and restarted'],
    unsynced: [
      'lost power and its unsynced data',
      'lost power and its unsynced data',
      'lost power and its unsynced data, and restarted',
    ],
    'rejoin-empty': ['was down', 'was killed and its disk erased', 'restarted with an empty disk'],
    exited: ['was down', 'exited unexpectedly', 'exited unexpectedly and was restarted'],
    'held down': [
      'was down',
      "was taken down by the test's own fault",
      "was restarted by the test's own fault",
    ],
    'partition-link': ['could not reach {peers}', 'lost its link to {peers}'],
    'slow-link': ['had a slow link to {peers}', 'had its link to {peers} slowed'],
    'flaky-link': ['had an unreliable link to {peers}', 'had its link to {peers} made unreliable'],
    pause: ['was paused', 'was paused'],
    membership: ['was joining or leaving the cluster', 'started to join or leave the cluster'],
    slow: ['had slow links', 'had its links slowed'],
    flaky: ['had unreliable links', 'had its links made unreliable'],
    clock: ['had a skewed clock', 'had its clock skewed'],
  },
  causes: causesEn,
  promised: (isPromised, because) =>
    isPromised
      ? `yes (${because}). Before reporting a bug, repeat the run to confirm the violation`
      : `no (${because})`,
  labels: {
    test: 'Test',
    steps: 'Its steps',
    cause: 'Likely cause',
    fix: 'Fix',
    faults: 'Active faults',
    guarantee: 'Guarantee',
    promised: 'Promised by the database',
  },
  guarantees: {
    'strict-serializable': 'transactions appear to run one at a time, in real-time order',
    'strong-session-serializable': "transactions appear to run one at a time, in each client's order",
    serializable: 'transactions appear to run one at a time',
    'strong-snapshot-isolation': 'a transaction sees everything committed before it started',
    'strong-session-snapshot-isolation': 'a transaction sees everything that its client committed earlier',
    'snapshot-isolation': 'a transaction reads from one snapshot, and no update is lost',
    'transactional-causal':
      "a transaction sees another transaction's writes atomically, along with everything those writes depend on",
    'read-atomic': "a transaction sees all of another's writes or none of them",
    'read-committed': 'a transaction sees only committed writes',
    'read-uncommitted': 'the writes of two transactions are never interleaved',
    linearizable: 'every operation takes effect atomically between its request and its response',
    regular: 'a read returns the last acknowledged write or a concurrent one',
    sequential: "all clients see one order of operations, consistent with each client's own order",
    ccv: 'no client sees a write without its causes, and all clients order writes the same way',
    cm: 'no client sees a write without its causes, and each client sees concurrent writes in one fixed order',
    cc: 'no client sees a write without its causes',
    pram: "each client's writes are seen in the order in which it made them",
    'read-your-writes': 'a client sees its own writes',
    'monotonic-reads': 'a client that has seen a value never sees an older one',
    'monotonic-writes': "a client's writes take effect in the order in which it made them",
    'writes-follow-reads': 'a client that sees a write also sees what its writer had read',
    convergence: 'once writes stop, all nodes return the same value',
    'no-lost-writes':
      'every acknowledged write is reflected in the final state, unless it was overwritten or lost a conflict in a leaderless store',
    'never-oversold': 'sales never exceed the stock',
    'mutual-exclusion': 'a lock has at most one holder at a time',
  },
};
