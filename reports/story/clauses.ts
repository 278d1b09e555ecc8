/** Selects the facts about a value's journey that are worth stating. Each is a code with arguments, in no language. */
import type { Band } from '../data/bands.ts';
import { visible } from '../data/text.ts';
import type { Journey } from '../messages/journey.ts';
import type { Diagnosis } from './diagnosis.ts';
import type { Observation } from './witness.ts';

export type Clause = { readonly nodes: readonly string[] } & (
  | { readonly code: 'reached'; readonly write: Observation }
  | { readonly code: 'missed' | 'paused' | 'unsent' | 'late' | 'repeated' | 'after-ack' | 'lagging-service' }
  /** `unsynced` is what the nodes are known to have lost. */
  | { readonly code: 'crashed'; readonly unsynced: 'this-write' | 'writes' | 'none' }
  | { readonly code: 'asked'; readonly answered: readonly string[] }
);

/** In the order of events. Empty unless the log shows where the value went. */
export function clausesOf(diagnosis: Diagnosis): readonly Clause[] {
  const journey = diagnosis.finding?.journey;
  if (journey === undefined || (journey.reached.length === 0 && journey.missed === undefined)) return [];
  const { write, reached, missed = [], paused, asked, answered, laggingService } = journey;
  const facts: readonly Clause[] = [
    { code: 'after-ack', nodes: reachedAfterAck(journey, diagnosis) },
    { code: 'missed', nodes: missed.filter((node) => !paused.includes(node)) },
    { code: 'paused', nodes: paused },
    ...aboutCrashes(diagnosis),
    ...aboutReader(journey),
    laggingService === undefined
      ? { code: 'asked', nodes: asked, answered }
      : { code: 'lagging-service', nodes: [laggingService] },
  ];
  const first: Clause = { code: 'reached', nodes: reached, write };
  // A Maelstrom program chooses the names to which it sends.
  return [first, ...facts.filter(({ nodes }) => nodes.length > 0)].map((fact) => ({
    ...fact,
    nodes: fact.nodes.map((node) => visible(node, 30)),
  }));
}

/** Stated only where the write's arrival would seem to contradict the cause, the fault at the writer, or that at a receiver. */
function reachedAfterAck({ write, receipts }: Journey, { cause, fault }: Diagnosis): readonly string[] {
  const { operation, node: writer } = write;
  const during = fault?.subject.operation === operation && fault.when === 'during' ? fault : undefined;
  const wasCutOff = during?.band.cutOff.includes(writer ?? '') === true;
  const isRelevant = wasCutOff || cause === 'minority-write' || cause === 'lost-in-failover';
  if (operation.outcome !== 'ok') return [];
  const late = receipts.filter(({ timeNs }) => timeNs > operation.endNs).map(({ node }) => node);
  return isRelevant ? late : late.filter((node) => node === during?.node);
}

function aboutReader({
  read: { node = '' },
  write,
  reached,
  missed,
  deliveries,
  isLate,
  wasReachable,
  laggingService,
}: Journey): readonly Clause[] {
  const nodes = [node];
  if (isLate) return [{ code: 'late', nodes }];
  // The writer had the value before any message brought it back.
  if (deliveries > 1 && missed !== undefined && node !== write.node) return [{ code: 'repeated', nodes }];
  const isUnsent =
    wasReachable && missed !== undefined && ![write.node, ...reached, ...missed].includes(node);
  return isUnsent && reached.length > 0 && laggingService === undefined ? [{ code: 'unsent', nodes }] : [];
}

/** The crashes of nodes that had the value, while it disappeared. */
export function crashesOnJourney({ finding, loss }: Diagnosis): Journey['crashed'] {
  return (finding?.journey?.crashed ?? []).filter(({ band }) => loss?.crashes.includes(band));
}

function aboutCrashes(diagnosis: Diagnosis): readonly Clause[] {
  const { cause } = diagnosis;
  const between = crashesOnJourney(diagnosis);
  const nodes = [...new Set(between.map(({ node }) => node))];
  const damaged = nodes.filter((node) =>
    between.some((each) => each.node === node && each.band.unsynced?.includes(node)),
  );
  return [
    { code: 'crashed', nodes: damaged, unsynced: cause === 'unsynced-write' ? 'this-write' : 'writes' },
    { code: 'crashed', nodes: nodes.filter((node) => !damaged.includes(node)), unsynced: 'none' },
  ];
}

/** The name under which a language describes what a fault did to a node. */
export function faultNameOf({ fault, cutOff, peers, unsynced = [] }: Band, node: string): string {
  if (peers !== undefined) return `${fault}-link`;
  if (cutOff.includes(node)) return 'isolated';
  return unsynced.includes(node) ? 'unsynced' : fault;
}
