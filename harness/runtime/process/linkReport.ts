/** Totals of link traffic, which show whether a run's network faults affected any message. */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { faultsOf } from '../../faults/index.ts';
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

/** Warns if network faults were injected but affected no message. */
export function linkWarnings(
  probes: Readonly<Record<string, number>>,
  injected: (fault: string) => number,
): readonly Phrase[] {
  const faults = faultsOf('partitions', 'poor-links').filter((fault) => injected(fault) > 0);
  const isAffected = Object.entries(probes).some(([name, count]) => name !== 'messages-passed' && count > 0);
  if (faults.length === 0 || isAffected) return [];
  return [message('links-unaffected', { faults: faults.join(', ') })];
}
