/** Recognises the code that only moves messages: a function that sends for others, a dispatcher, and a framework's file. */
import type { Place, SendSite } from '../../harness/contract/source.ts';
import { isRelayed } from './places.ts';

/** One for the head of a message, and one for its body. A function that sends from more lines chooses what to send. */
const sendingLinesMax = 2;

export function functionOf({ file, name }: Place): string {
  return `${file} ${name}`;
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
    if (sender && isRelayed(site)) add(relayed, routeOf(site), maker);
  }
  const isShared = (users: ReadonlySet<string> | undefined): boolean => (users?.size ?? 0) > 1;
  const frameworks = new Set(
    sites.filter((site) => isShared(relayed.get(routeOf(site)))).map(({ calls }) => calls[0]!.file),
  );
  return (place) => {
    const name = functionOf(place);
    const isThin = (lines.get(name)?.size ?? 0) <= sendingLinesMax;
    return (
      frameworks.has(place.file) || (isThin && (isShared(callers.get(name)) || isShared(makers.get(name))))
    );
  };
}

function routeOf({ calls }: SendSite): string {
  return JSON.stringify(calls.slice(0, 2));
}

function add<Value>(sets: Map<string, Set<Value>>, key: string, value: Value): void {
  sets.set(key, (sets.get(key) ?? new Set<Value>()).add(value));
}
