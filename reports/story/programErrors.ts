/** What the program itself threw, or why it exited, before a failure. The texts state facts, and never call one a cause. */
import { fieldsOf } from '../../harness/base/json.ts';
import type { Row } from '../../harness/contract/explanation.ts';
import { faultEventsIn } from '../../harness/contract/faultEvent.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { listOf, phraseIn } from '../../harness/contract/messages/index.ts';
import { storedPhrase } from '../../harness/contract/messages/stored.ts';
import { hasStatus, isCrashSymptom } from '../../harness/contract/operationError.ts';
import { exceptionsIn, isNetworkError, type Thrown } from '../../harness/text/uncaught.ts';
import { truncated } from '../data/text.ts';
import { nemesisEventsOf, type TimedOperation } from '../data/view.ts';
import { exceptionAt } from './exception.ts';
import type { FailedRun, Violation } from './failedRun.ts';
import { rolesOf, withOwnNames } from './names.ts';
import { observationsOf, type Observation } from './witness.ts';

/** What an error ended, the gravest first. `nothing`: it was printed, but the program may have caught it. */
const endings = ['process', 'thread', 'callback', 'request', 'nothing'] as const;

export interface ProgramError extends Omit<Thrown, 'ended'> {
  readonly node: string;
  readonly ended: (typeof endings)[number];
  /** It came with the failure of a request that shows the violation. */
  readonly failedRequest?: true;
}

/** An exit is noticed a little after the requests that it made fail. */
const exitLagNs = 1e9;
/** What servers respond with when a handler throws: the status, alone or with its standard page. */
const standardResponse = /^500\W*$|internal server error|<!doctype|<html/i;
const shownMax = 3;
const textLengthMax = 200;

/** The gravest first. Without a failure, those of the whole run. */
export function programErrors(run: FailedRun, violation?: Violation): readonly ProgramError[] {
  const { internalFailure, system } = run.results;
  const untilNs = (violation ? violation.timeNs : internalFailure?.timeNs) ?? Infinity;
  const request = violation && failedRequestOf(violation);
  const nodes = Array.from({ length: run.config?.nodes ?? 0 }, (_, at) => `n${at + 1}`);
  const printed = [...new Set([...nodes, request?.node ?? 'n1'])].flatMap((node) =>
    printedBy(run, node, 0, untilNs),
  );
  const noted = (run.trace?.source?.uncaught ?? [])
    .filter(({ timeNs }) => timeNs <= untilNs)
    .map((one): ProgramError => ({ ...one, ended: 'callback' }));
  // The description of a crash quotes its error already.
  const isCrash = violation === undefined && internalFailure?.kind === 'crash';
  const hasFailedRequest = request !== undefined || violation?.diagnosis.witness.kind === 'outcome';
  const exits = isCrash ? [] : exitsIn(run, untilNs + (hasFailedRequest ? exitLagNs : 0), printed);
  const reported = [...exits, ...printed.filter(({ ended }) => ended !== 'nothing')];
  const uncaught = [...reported, ...notIn(reported, noted)];
  // A database logs many exceptions that it has handled.
  const logged = isCrash || system ? [] : notIn(uncaught, printed).filter(({ place }) => place !== '');
  const all = [...uncaught, ...logged];
  const behind = request ? notIn(exits, errorBehind(request, run, all)) : [];
  return [
    ...all.flatMap((one) => {
      if (behind.some((other) => isSame(one, other))) return [{ ...one, failedRequest: true as const }];
      return isDueToFault(one, all, run) ? [] : [one];
    }),
    ...notIn(all, behind),
  ].sort((one, other) => rankOf(one) - rankOf(other));
}

/** Whether the error says more than a cause that is guessed from the history. */
export function isDecisive(error: ProgramError): boolean {
  if (error.ended === 'process' || error.failedRequest) return true;
  return error.ended !== 'nothing' && !isNetworkError(error);
}

function rankOf(error: ProgramError): number {
  return endings.indexOf(error.ended) + (isDecisive(error) ? 0 : endings.length);
}

/** The output of a real run has no times, so all of it counts. */
function printedBy(run: FailedRun, node: string, fromNs: number, toNs: number): readonly ProgramError[] {
  const logs = run.trace?.logs?.filter(
    (log) => log.node === node && log.timeNs >= fromNs && log.timeNs <= toNs,
  );
  const output = logs?.map(({ text }) => text).join('') ?? run.outputOf?.(node) ?? '';
  return exceptionsIn(output).map((one) => ({ ...one, node, ended: one.ended ?? 'nothing' }));
}

/** Each with the exception that its last words name, which adds the line, or else with those words. */
function exitsIn(run: FailedRun, untilNs: number, printed: readonly ProgramError[]): readonly ProgramError[] {
  return faultEventsIn(nemesisEventsOf(run.history)).flatMap((event): readonly ProgramError[] => {
    if (event.kind !== 'node-exited' || event.timeNs > untilNs) return [];
    const { node, why } = event;
    const candidates = [
      ...printed.filter((one) => one.node === node),
      ...exceptionsIn(event.failures?.get(node)?.output ?? ''),
    ];
    const last = candidates.findLast(
      ({ error, message }) => why.includes(error) && why.includes(message.slice(0, 30)),
    );
    return [{ ...(last ?? { error: '', message: why, place: '' }), node, ended: 'process' }];
  });
}

function failedRequestOf({ diagnosis: { witness } }: Violation): Observation | undefined {
  const hasFailed = ({ operation: { completion } }: TimedOperation): boolean => {
    const { error = '', value } = completion ?? {};
    // A node that responds in its own words has caught what it printed.
    if (hasStatus(error, 500)) return standardResponse.test(error);
    return isCrashSymptom(completion?.error) || fieldsOf(value)['status'] === 500;
  };
  return observationsOf(witness)
    .toSorted((one, other) => one.operation.index - other.operation.index)
    .findLast(({ operation }) => hasFailed(operation));
}

/** The last exception that the request's node printed meanwhile, even without a stack. */
function errorBehind(
  request: Observation,
  run: FailedRun,
  all: readonly ProgramError[],
): readonly ProgramError[] {
  const line = exceptionAt(request, run);
  if (line === undefined) return [];
  const node = request.node!;
  const known = all.findLast(
    (one) => one.node === node && line.includes(one.error) && line.includes(one.message.slice(0, 30)),
  );
  return [
    { ...(known ?? { node, error: '', message: line, place: '', ended: 'nothing' }), failedRequest: true },
  ];
}

/**
 * A failed call to a peer matters only if it cost the node its life or a lasting thread. A node has at most about one of those
 * for each peer, so threads that end more often are started for a single call.
 */
function isDueToFault(error: ProgramError, all: readonly ProgramError[], { config }: FailedRun): boolean {
  if (error.ended === 'process' || !isNetworkError(error)) return false;
  if (error.ended === 'request' || error.ended === 'nothing') return true;
  return all.filter((other) => isSame(error, other)).length > (config?.nodes ?? 0);
}

/** A guest names a file with its folder, and a traceback is read without it. */
function isSame(one: ProgramError, other: ProgramError): boolean {
  const isSamePlace = one.place.split('/').at(-1) === other.place.split('/').at(-1);
  return one.node === other.node && one.error === other.error && isSamePlace;
}

function notIn(known: readonly ProgramError[], errors: readonly ProgramError[]): readonly ProgramError[] {
  return errors.filter((error) => !known.some((other) => isSame(error, other)));
}

type Sentence = (nodes: string, place: string, isPlural: boolean) => string;

interface Words extends Readonly<Record<ProgramError['ended'], Sentence>> {
  readonly label: string;
  readonly at: string;
  times(count: number): string;
  more(count: number): string;
}

const texts: ByLanguage<Words> = {
  en: {
    label: 'Program error',
    at: 'at',
    process: (nodes, place) => `${nodes} exited${place}`,
    thread: (nodes, place) => `an uncaught exception${place} ended a thread of ${nodes}`,
    callback: (nodes, place) => `an uncaught exception${place} ended a task or a callback of ${nodes}`,
    request: (nodes, place) => `an uncaught exception${place} ended a request's handler on ${nodes}`,
    nothing: (nodes, place) => `${nodes} printed an exception${place}`,
    times: (count) => `${count} times`,
    more: (count) => `and ${count} more in the nodes' logs`,
  },
  es: {
    label: 'Error del programa',
    at: 'en',
    process: (nodes, place, isPlural) => `${nodes} ${isPlural ? 'terminaron' : 'terminó'}${place}`,
    thread: (nodes, place) => `una excepción sin capturar${place} terminó un hilo de ${nodes}`,
    callback: (nodes, place) =>
      `una excepción sin capturar${place} terminó una tarea o un callback de ${nodes}`,
    request: (nodes, place) => `una excepción sin capturar${place} interrumpió una solicitud en ${nodes}`,
    nothing: (nodes, place, isPlural) =>
      `${nodes} ${isPlural ? 'escribieron' : 'escribió'} una excepción${place}`,
    times: (count) => `${count} veces`,
    more: (count) => `y ${count} más en los registros de los nodos`,
  },
};

/** A line for each type and place. The program's own words follow its first colon and space. */
export function errorsRow(
  errors: readonly ProgramError[],
  { config }: Pick<FailedRun, 'config'>,
  language: Language,
): Row | undefined {
  const words = texts[language];
  const groups = new Map<string, ProgramError[]>();
  for (const one of errors) {
    const key = `${one.ended} ${one.error || one.node + one.message} ${one.place}`;
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  const lines = [...groups.values()].slice(0, shownMax).map((alike) => {
    const { ended, error, message, place } = alike[0]!;
    const nodes = [...new Set(alike.map(({ node }) => node))].sort();
    const names = withOwnNames(phraseIn(listOf(nodes, 'and'), language), rolesOf(config ?? {}));
    const at = place === '' ? '' : ` ${words.at} ${truncated(place, textLengthMax)}`;
    const times = alike.length > nodes.length ? ` (${words.times(alike.length)})` : '';
    // An exit without an exception has only the runtime's description, such as `exited with code 3`.
    if (ended === 'process' && error === '')
      return `${names} ${truncated(phraseIn(storedPhrase(message), language), textLengthMax)}`;
    const quotation = truncated([error, message].filter((text) => text !== '').join(': '), textLengthMax);
    return `${words[ended](names, at, nodes.length > 1)}${times}: ${quotation}`;
  });
  if (groups.size > shownMax) lines.push(words.more(groups.size - shownMax));
  if (lines.length === 0) return undefined;
  return { label: words.label, text: lines.length === 1 ? lines[0]! : ['', ...lines].join('\n') };
}
