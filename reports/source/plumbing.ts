/** Recognises the code that only moves messages: a function that sends for others, a dispatcher, and a framework's file. */
import { groupedBy } from '../../harness/base/groups.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { Place, SendSite, Turn } from '../../harness/contract/source.ts';
import { isClient } from '../messages/transit.ts';
import { observationOf } from '../story/observations.ts';
import { isRelayed } from './places.ts';
import { routeOf, type Timeline } from './timeline.ts';

/** One for the head of a message, and one for its body. A function that sends from more lines chooses what to send. */
const sendingLinesMax = 2;
/** Reads and writes alone may well have code in common that decides. */
const kindsMin = 3;
const samplesPerKind = 10;

export function functionOf({ file, name }: Place): string {
  return `${file} ${name}`;
}

export function plumbingOf(timeline: Timeline): (place: Place) => boolean {
  const isRelaying = plumbingIn(timeline.sites);
  const senders = sendersOfAnything(timeline);
  const receiving = receivingAnything(timeline);
  return (place) => isRelaying(place) || senders.has(functionOf(place)) || receiving.has(place);
}

/** The functions that send several kinds of request from one line. */
function sendersOfAnything({ source, sites }: Timeline): ReadonlySet<string> {
  const sent = source.messages.flatMap(({ message, site }) => {
    const [kind, place] = [kindOfRequest(message), sites[site]!.calls[0]];
    return kind === undefined || place === undefined ? [] : [{ kind, place }];
  });
  const varied = groupedBy(sent, ({ place }) => `${place.file}:${place.line}`).filter((all) =>
    all.some(({ kind }) => kind !== all[0]!.kind),
  );
  return new Set(varied.map((all) => functionOf(all[0]!.place)));
}

/** The statements that run for most requests of every kind, in functions with which a turn begins. */
function receivingAnything(timeline: Timeline): ReadonlySet<Place> {
  const { statements, paths } = timeline.turns;
  const fromNodes = timeline.transits.filter(
    ({ from, message, arrivalsNs }) => !isClient(from) && arrivalsNs.length > 0 && kindOfRequest(message),
  );
  const samples = <Item>(all: readonly Item[], turnsOf: (item: Item) => readonly Turn[]): Set<number>[] =>
    all
      .slice(-samplesPerKind)
      .map((one) => new Set(turnsOf(one).flatMap(([, , , path]) => paths[path]!)))
      .filter(({ size }) => size > 0);
  const kinds = [
    ...groupedBy(timeline.run.operations, ({ operation }) => operation.invocation.f).map((all) =>
      samples(all, (one) => timeline.between(one.startNs - 1, one.endNs, observationOf(one).node)),
    ),
    ...groupedBy(fromNodes, ({ message }) => kindOfRequest(message)!).map((all) =>
      samples(all, ({ to, arrivalsNs }) => timeline.at(to, arrivalsNs[0]!)),
    ),
  ].filter((kind) => kind.length > 0);
  if (kinds.length < kindsMin) return new Set();
  const entries = new Set(paths.flatMap((path) => path.slice(0, 1)).map((at) => functionOf(statements[at]!)));
  const isCommon = (index: number): boolean =>
    kinds.every((kind) => kind.filter((ran) => ran.has(index)).length > kind.length / 2);
  return new Set(statements.filter((place, index) => entries.has(functionOf(place)) && isCommon(index)));
}

/** Undefined for a reply, and for an entry such as `connection refused`, which is neither one word nor has a path. */
function kindOfRequest(message: Json): string | undefined {
  const { dest, body, request } = fieldsOf(message);
  const { type, in_reply_to: replyTo = request } = fieldsOf(dest === undefined ? message : body);
  const kind = routeOf(type) ?? '';
  return replyTo === undefined && /^\S+$|\//.test(kind) ? kind : undefined;
}

export function plumbingIn(sites: readonly SendSite[]): (place: Place) => boolean {
  const lines = new Map<string, Set<number>>();
  // By function: those that it sent for, because they called it or had just returned.
  const callers = new Map<string, Set<string>>();
  const makers = new Map<string, Set<string>>();
  // By the line that responded and its caller: the functions of other files that made the responses.
  const relayed = new Map<string, Set<string>>();
  for (const site of sites) {
    const [sender, caller] = site.calls;
    const maker = site.before[0] === undefined ? '' : functionOf(site.before[0]);
    for (const call of site.calls) {
      add(lines, functionOf(call), call.line);
      add(makers, functionOf(call), maker);
    }
    if (sender && caller) add(callers, functionOf(sender), functionOf(caller));
    if (sender && isRelayed(site)) add(relayed, headOf(site), maker);
  }
  const isShared = (users: ReadonlySet<string> | undefined): boolean => (users?.size ?? 0) > 1;
  const frameworks = new Set(
    sites.filter((site) => isShared(relayed.get(headOf(site)))).map(({ calls }) => calls[0]!.file),
  );
  return (place) => {
    const name = functionOf(place);
    const isThin = (lines.get(name)?.size ?? 0) <= sendingLinesMax;
    return (
      frameworks.has(place.file) || (isThin && (isShared(callers.get(name)) || isShared(makers.get(name))))
    );
  };
}

function headOf({ calls }: SendSite): string {
  return JSON.stringify(calls.slice(0, 2));
}

function add<Value>(sets: Map<string, Set<Value>>, key: string, value: Value): void {
  sets.set(key, (sets.get(key) ?? new Set<Value>()).add(value));
}
