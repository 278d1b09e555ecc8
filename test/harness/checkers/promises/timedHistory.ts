/** Builds the history of a search from requests and faults with their times, in seconds. */
import type { Json } from '../../../../harness/base/json.ts';
import { searchEvents, type RequestDetails } from '../../../../harness/checkers/promises/record.ts';
import type { Op } from '../../../../harness/contract/event.ts';

export const members = ['n1', 'n2', 'n3'];

/** The events of one request or fault, given a number of its own. */
export type Part = (number: number) => readonly Event[];

interface Event extends Omit<Op, 'index' | 'node'> {
  readonly node?: string;
  readonly details?: RequestDetails;
}

interface Options extends RequestDetails {
  readonly lasts?: number;
  readonly fails?: true;
  readonly client?: number;
  readonly key?: string;
}

const ns = (seconds: number): number => Math.round(seconds * 1e9);

function request(f: string) {
  return (
    at: number,
    node: string,
    value: Json,
    { lasts = 0.1, fails, client, key = 'k', ...details }: Options = {},
  ): Part =>
    (number) => {
      const common = { f, key, node, process: client ?? 100 + number };
      const outcome = fails ? ({ type: 'info', error: '503' } as const) : ({ type: 'ok' } as const);
      return [
        { ...common, type: 'invoke', timeNs: ns(at), value: f === 'read' ? null : value, details },
        { ...common, ...outcome, timeNs: ns(at + lasts), value },
      ];
    };
}

export const read = request('read');
export const write = request('write');
export const add = request('add');

function nemesis(timeNs: number, f: string, value: Json): Event {
  return { process: 'nemesis', type: 'info', timeNs, f, value };
}

export function fault(kind: string, start: number, end: number, fields: Record<string, Json>): Part {
  return (entry) => [
    nemesis(ns(start), `start-${kind}`, { entry, ...fields }),
    nemesis(ns(end), searchEvents.ending, {}),
    nemesis(ns(end), `stop-${kind}`, { entry }),
  ];
}

export const fromStartUp: Part = () => [nemesis(0, searchEvents.startUp, {})];

export function historyOf(parts: readonly Part[]): readonly Op[] {
  const history: Event[] = [];
  const events = parts.flatMap((part, number) => part(number)).sort((a, b) => a.timeNs - b.timeNs);
  for (const { details, ...event } of events) {
    const op = history.length;
    history.push(event);
    if (details !== undefined) history.push(nemesis(event.timeNs, searchEvents.request, { op, ...details }));
  }
  return history.map((event, index) => ({ ...event, index }) as Op);
}
