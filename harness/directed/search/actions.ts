/**
 * The actions of a generated run. Scenarios store them. Any list of them is a valid run, so shrinking may remove any.
 *
 * Nodes go by number, and a proxy comes after them. Behind a proxy, node 1 is the last known leader.
 */
import type { RequestDetails } from '../../checkers/promises/record.ts';
import { tickMs } from '../../checkers/promises/writeOrder.ts';
import type { Boundary } from '../../contract/breakpoint.ts';
import type { Start } from '../directedTest.ts';

export type SearchAction = (Send | Series | SetFaults | Pause) & {
  /** It is skipped if, before the last such wait, the reads had shown every update at every node. */
  readonly ifOutdated?: true;
};

/** Sends a request, and goes on without its response. It is skipped if its node is down or frozen. */
export interface Send extends Omit<RequestDetails, 'clock' | 'logs' | 'returned'> {
  readonly send: 'read' | 'write' | 'add';
  readonly key: string;
  readonly value?: number;
  readonly at: number;
  /** The node whose client sends it, with the clock that this client has received. Default: `at`. */
  readonly by?: number;
  /** It is awaited, and repeated until it succeeds. A write then also shows who leads. */
  readonly retries?: true;
  /** It is sent just after the next message reaches its node, or else after this time. */
  readonly awaitsMessageMs?: number;
  /** The faults change at this message of its node. */
  readonly interrupt?: Pick<SetFaults, 'faults'> & { readonly after: Boundary };
}

/** Many requests, which shrinking can remove as one. They go in groups of `overlap`, each once the one before has ended. */
export interface Series {
  readonly series: readonly Send[];
  readonly overlap: number;
}

/** Replaces the faults. The new ones start before the old ones end, so that nothing is repaired in between. */
export interface SetFaults {
  readonly faults: readonly DrawnFault[];
  /** In the first action: the run starts as soon as the nodes listen, and not once they have accepted a write. */
  readonly atStartUp?: true;
  /** Until the next change, the simulator often holds threads, so that those of overlapping requests and messages interleave. */
  readonly holdsThreads?: true;
  /** They change at this message of a node, whatever causes it, or else after `withinMs`. */
  readonly atMessage?: { readonly node: number; readonly after: Boundary; readonly withinMs: number };
}

export interface DrawnFault extends Pick<Start, 'mode' | 'offsetMs' | 'delayMs' | 'jitterMs'> {
  readonly start: 'partition' | 'pause' | 'kill' | 'clock' | 'slow';
  readonly nodes?: readonly number[];
  readonly from?: readonly number[];
  readonly to?: readonly number[];
}

/** For milliseconds, or until every request has ended. */
export interface Pause {
  readonly wait: number | 'answers';
}

/** Drawn values are below this, except in a series. Each retry of a write adds it, so that no value is written twice. */
export const valueLimit = 1000;

/** Makes a key long. Keys differ without it too. */
export const keyPadding = 'X';

export function beginsAtStartUp([first]: readonly SearchAction[]): boolean {
  return first !== undefined && 'atStartUp' in first;
}

/** A steady stream of requests could starve one of them at a lock, which groups cannot. */
export function actionsOfSeries({ series, overlap }: Series): readonly (Send | Pause)[] {
  return series.flatMap((request, at): (Send | Pause)[] => {
    const endsGroup = (at + 1) % overlap === 0 || at === series.length - 1;
    return endsGroup ? [request, { wait: 'answers' }, { wait: tickMs + 1 }] : [request];
  });
}
