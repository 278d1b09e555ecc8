/** Totals of link traffic, which show whether a run's network faults affected any message. */
import type { LinkTraffic } from './links/link.ts';

/** Counts over all links, by what happened to messages and connections. */
export function linkProbes(traffic: readonly LinkTraffic[]): Readonly<Record<string, number>> {
  const sum = (of: (link: LinkTraffic) => number): number =>
    traffic.reduce((total, link) => total + of(link), 0);
  return {
    'messages-passed': sum((link) => link.passed),
    'messages-held': sum((link) => link.held),
    'messages-dropped': sum((link) => link.dropped),
    'messages-delayed': sum((link) => link.delayed),
    'messages-duplicated': sum((link) => link.duplicated),
    'connections-reset': sum((link) => link.reset),
  };
}
