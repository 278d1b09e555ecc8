/** Looks up the turns of a program's threads by time, message and operation. */
import type { Json } from '../../harness/base/json.ts';
import type { Place, SendSite, SourceTrace, Turn, Turns } from '../../harness/contract/source.ts';
import type { TimedOperation } from '../data/view.ts';
import { transitsOf, type Transit } from '../messages/transit.ts';
import type { FailedRun } from '../story/failedRun.ts';
import { observationOf } from '../story/observations.ts';

/** What a request sets off may go on for a moment after its response. */
const aftermathNs = 20e6;

/** `GET /read` of `GET /read/x`, since the rest may be a key. */
export function routeOf(request: Json | undefined): string | undefined {
  return typeof request === 'string' ? request.replace(/^([^/]*\/[^/?]*).*/s, '$1') : undefined;
}

export class Timeline {
  readonly run: FailedRun;
  readonly source: SourceTrace;
  readonly turns: Turns;
  readonly transits: readonly Transit[];
  /** Those of `source`, with the names that the turns have for their functions. */
  readonly sites: readonly SendSite[];
  private readonly byLine: ReadonlyMap<string, Place>;
  /** By node and time. */
  private readonly byInstant = new Map<string, Turn[]>();

  constructor(run: FailedRun, source: SourceTrace, turns: Turns) {
    this.run = run;
    this.source = source;
    this.turns = turns;
    this.transits = transitsOf(run.trace?.messages ?? []);
    this.byLine = new Map(turns.statements.map((place) => [`${place.file}:${place.line}`, place]));
    this.sites = source.sites.map(({ calls, before }) => ({
      calls: calls.map((place) => this.named(place)),
      before: before.map((place) => this.named(place)),
    }));
    for (const turn of turns.all) {
      const key = `${turn[0]} ${turn[1]}`;
      if (!this.byInstant.has(key)) this.byInstant.set(key, []);
      this.byInstant.get(key)!.push(turn);
    }
  }

  /** In a stack, a frame without a name need not be at the top level. */
  named(place: Place): Place {
    if (place.name !== '') return place;
    return this.byLine.get(`${place.file}:${place.line}`) ?? { ...place, name: `<${place.line}>` };
  }

  /** The whole start-up has the time 0, which therefore singles out nothing. */
  at(node: string, timeNs: number): readonly Turn[] {
    return timeNs === 0 ? [] : (this.byInstant.get(`${node} ${timeNs}`) ?? []);
  }

  /** Without the first instant, and with the last. */
  between(fromNs: number, toNs: number, only?: string): readonly Turn[] {
    return this.turns.all.filter(
      ([node, timeNs]) => timeNs > fromNs && timeNs <= toNs && (only === undefined || node === only),
    );
  }

  /** The first turn at each arrival. Later ones of that instant are threads that it woke. */
  receiving({ to, arrivalsNs }: Transit, untilNs: number): readonly Turn[] {
    return arrivalsNs.flatMap((timeNs) => (timeNs <= untilNs ? this.at(to, timeNs).slice(0, 1) : []));
  }

  /** The turns that sent what arrived in these. */
  sendersTo(turns: readonly Turn[]): readonly Turn[] {
    const instants = new Set(turns.map(([node, timeNs]) => `${node} ${timeNs}`));
    return this.transits
      .filter(({ to, arrivalsNs }) => arrivalsNs.some((timeNs) => instants.has(`${to} ${timeNs}`)))
      .flatMap(({ from, sentNs }) => this.at(from, sentNs));
  }

  /** The turns of the thread that responded to a client; none if that is not known. */
  responding(operation: TimedOperation): readonly Turn[] {
    const { startNs, endNs } = operation;
    const { node } = observationOf(operation);
    const response = this.source.responses.findLast(
      (one) => one.node === node && one.timeNs > startNs && one.timeNs <= endNs,
    );
    const site = response && this.source.sites[response.site];
    const last = site?.before[0] ?? site?.calls[0];
    const { statements, paths } = this.turns;
    const index = statements.findIndex(({ file, line }) => file === last?.file && line === last.line);
    const turns = this.between(startNs, endNs, node);
    const [, , thread] = turns.findLast(([, , , path]) => paths[path]!.includes(index)) ?? [];
    return turns.filter((turn) => turn[2] === thread);
  }

  /** The first turn of each process that was started again in this time. */
  restarts(fromNs: number, toNs: number): readonly Turn[] {
    return (this.run.trace?.restarts ?? [])
      .filter(({ timeNs }) => timeNs > fromNs && timeNs <= toNs)
      .flatMap(({ node, timeNs }) => this.between(timeNs - 1, toNs, node).slice(0, 1));
  }

  /** Those of the events, which are sorted by time, that happened while no operation was in progress. */
  unprompted<Event>(events: readonly Event[], timeOf: (event: Event) => number): readonly Event[] {
    const { operations } = this.run;
    let next = 0;
    let busyUntilNs = -1;
    return events.filter((event) => {
      const timeNs = timeOf(event);
      for (; next < operations.length && operations[next]!.startNs <= timeNs; next++)
        busyUntilNs = Math.max(busyUntilNs, operations[next]!.endNs + aftermathNs);
      return timeNs > busyUntilNs;
    });
  }
}
