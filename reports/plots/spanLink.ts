/** The link to a part of the timeline, with a little of its surroundings. browser/timeline.ts reads it. */
import type { Span } from '../../harness/faults/intervals.ts';

export function linkToSpan({ fromNs, toNs }: Span): string {
  const marginNs = Math.max(1e7, (toNs - fromNs) / 10);
  const seconds = (ns: number): number => Math.max(0, Math.round(ns / 1e6) / 1e3);
  return `?from=${seconds(fromNs - marginNs)}&to=${seconds(toNs + marginNs)}#overview`;
}
