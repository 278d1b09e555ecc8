/**
 * The conventions of Maelstrom's and Jepsen's workloads: response shapes, initial state and default guarantee. A workload
 * is recognised by its operations where they are distinctive, and otherwise by its store folder.
 *
 * Sources: maelstrom.workload.*, maelstrom.core, jepsen.checker.
 */
import { guarantees } from '../../contract/guarantee.ts';
import { fieldsOf, type Json } from '../../base/json.ts';
import { elementsIn } from '../../specs/set.ts';
import { registerValueIn } from '../../specs/txn.ts';
import { nemesisProcess, okType, type Events } from '../columns/events.ts';
import { History } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import type { HistoryRead } from './format.ts';
import { storeOf, withPollResults, type Store } from './jepsenStore.ts';
import { isTransaction } from './transactions.ts';

/** Maelstrom's eventually consistent workloads. */
const eventual: ReadonlySet<string> = new Set(['broadcast', 'g-set', 'g-counter', 'pn-counter']);

/** Applies the conventions of the workload that recorded a Jepsen history. O(events). */
export function withWorkloadConventions(file: string, given: HistoryRead): HistoryRead {
  const read = withPollResults(file, given);
  const store = storeOf(file);
  let { events } = read.history;
  const has = (f: string): boolean => events.fNames.find(f) !== noName;
  if (has('echo')) events = withResults(events, 'echo', echoIn);
  if (has('broadcast') || store?.workload === 'g-set') events = withResults(events, 'read', elementsIn);
  if (store?.workload === 'txn-rw-register') events = withResults(events, 'txn', registersIn);
  const isEventual =
    has('broadcast') ||
    (has('add') && (events.finalReads !== undefined || eventual.has(store?.workload ?? '')));
  if (isEventual && events.finalReads === undefined) events = withFinalReadsMarked(events);
  const claim = isEventual ? eventualClaim : store && claimOf(store);
  return {
    ...read,
    history: events === read.history.events ? read.history : new History(events, read.history.reading),
    startsEmpty: store?.workload === 'lin-kv' || hasMaelstromKvErrors(events),
    isForKnossos: store?.isForKnossos === true,
    ...(claim && { claim }),
  };
}

const eventualClaim: HistoryRead['claim'] = {
  levels: ['no-lost-writes'],
  reason:
    'this workload is eventually consistent, so only the final reads must be up to date, as in Maelstrom; ' +
    'pass --guarantee linearizable to forbid all stale reads',
};

function claimOf({ models, modelsFlag }: Store): HistoryRead['claim'] {
  if (models.length === 0) return undefined;
  const names = models.map((model) => (model === 'strong-serializable' ? 'strict-serializable' : model));
  const levels = guarantees.filter((level) => names.includes(level));
  const option = `the run was started with ${modelsFlag} ${models.join(',')}`;
  return levels.length === new Set(names).size
    ? { levels, reason: `${option}, so Ordeal checks the same guarantees by default` }
    : { levels: [], reason: `${option}, which Ordeal cannot check; choose a guarantee with --guarantee` };
}

/** Replaces the results of an operation, except those that `read` cannot read. */
function withResults(events: Events, name: string, read: (result: Json) => Json | undefined): Events {
  const { type, f, values, fNames } = events;
  const wanted = fNames.find(name);
  const value = events.value.map((id, event) => {
    const result = type[event] === okType && f[event] === wanted ? read(values.get(id)) : undefined;
    return result === undefined ? id : values.idOf(result);
  });
  return { ...events, value };
}

/** Maelstrom records the whole `echo_ok` message, whose `echo` field is the response. */
function echoIn(result: Json): Json | undefined {
  const { type, echo = null } = fieldsOf(result);
  return type === 'echo_ok' ? echo : undefined;
}

const registersIn = (txn: Json): Json =>
  isTransaction(txn) ? txn.map(([f, key, value]) => [f, key, registerValueIn(f, value)]) : txn;

/** Maelstrom waits ten seconds before its final reads. */
const recoveryNs = 9.9e9;

/**
 * The g-set workload and older releases do not mark final reads, but the pause before them shows in the timestamps.
 */
function withFinalReadsMarked(events: Events): Events {
  const { length, process, f, timeNs } = events;
  const read = events.fNames.find('read');
  const finalReads = new Set<number>();
  for (let event = length - 1; event > 0 && f[event] === read && process[event] !== nemesisProcess; event--) {
    finalReads.add(event);
    if ((timeNs[event] ?? 0) - (timeNs[event - 1] ?? 0) >= recoveryNs) return { ...events, finalReads };
  }
  return events;
}

/** Whether errors have the form of Maelstrom's errors 20 and 22. Only its lin-kv workload has registers. */
function hasMaelstromKvErrors({ errors: { texts } }: Events): boolean {
  for (let id = 0; id < texts.size; id++)
    if (/^\["(?:key-does-not-exist|precondition-failed)",/.test(texts.get(id))) return true;
  return false;
}
