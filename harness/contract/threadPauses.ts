/** Pauses of single threads, at places that a simulated program offers (guests/pausePoints.ts). */
import type { NodeId } from '../base/ids.ts';
import type { Op } from './event.ts';
import { roundEvents } from './round.ts';

/** Which pauses a run has. The seed decides what is left open. */
export interface ThreadPauses {
  /** Only these places pause, and they do so often. */
  readonly places?: readonly string[];
  /** Of the pauses that are drawn, only those with these ids happen. */
  readonly only?: readonly string[];
}

/** The value of a pause's event in a history. */
export interface ThreadPause {
  readonly node: NodeId;
  /** `FILE:LINE` */
  readonly at: string;
  readonly ms: number;
  /** The program's name for the place, which outlasts edits. */
  readonly place: string;
  /** Which of the node's processes, and which of its visits to the place. Both count from 1. */
  readonly life: number;
  readonly visit: number;
}

export function idOfPause({ node, life, place, visit }: ThreadPause): string {
  return `${node}/${life}/${place}/${visit}`;
}

/** For a history that the simulator has just recorded. */
export function pausesIn(history: readonly Op[]): readonly (ThreadPause & Pick<Op, 'timeNs'>)[] {
  return history
    .filter(isThreadPause)
    .map(({ value, timeNs }) => ({ ...(value as unknown as ThreadPause), timeNs }));
}

export function isThreadPause({ process, f }: Op): boolean {
  return process === 'nemesis' && f === roundEvents.threadPause;
}
