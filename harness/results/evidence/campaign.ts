/**
 * The evidence that a campaign of simulated runs needs. A single seed may be unlucky: it may have no fault, or no
 * change of leader. Such evidence is therefore required of all seeds together.
 */
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Op } from '../../contract/event.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap, Ledger } from '../../contract/results.ts';
import { possibleAmong } from '../../faults/index.ts';
import { messageFault } from '../../faults/triggered.ts';
import { injectedFaults, tookEffect } from './faults.ts';
import { seenUnless, sumOf, unmet } from './ledger.ts';
import { leftOutFaults } from './links.ts';
import type { RunFacts } from './scene.ts';
import { needOf, observers, witnesses } from './witnesses.ts';

/** The faults of one seed, by name. */
export interface SeedFaults {
  /** Those that the user or the seed's profile asked for. */
  readonly requested: readonly string[];
  /** Those of them that apply to the system. */
  readonly planned: readonly string[];
  /** Those of them that the user named, or that the schedule had room for. */
  readonly due: readonly string[];
  /** Those that took effect. */
  readonly injected: readonly string[];
}

interface SeedPlan extends Pick<RunFacts, 'description' | 'config' | 'defaultFaults'> {
  /** The faults of the seed's profile. Absent if the user chose the faults. */
  readonly profileFaults?: readonly string[] | undefined;
}

/** One seed can miss a fault by chance, for example if no leader exists just then. This many seeds cannot. */
const seedsPerFaultMin = 5;

export function seedFaults(plan: SeedPlan, history: readonly Op[], ledger: Ledger = {}): SeedFaults {
  const { description, config, profileFaults } = plan;
  const processes = description.roster.all.length;
  const leftOut = leftOutFaults(plan, ledger);
  const planned = possibleAmong(processes, config.faults).filter((fault) => !leftOut.includes(fault));
  const isDue = (name: string): boolean =>
    profileFaults === undefined || config.schedule.some(({ fault }) => fault === name);
  return {
    requested: profileFaults ?? config.faults,
    planned,
    // Nodes need not exchange messages: a Maelstrom program may use only the services.
    due: planned.filter((fault) => fault !== messageFault && isDue(fault)),
    injected: [...injectedFaults(faultEventsIn(history))].filter((fault) => tookEffect(fault, ledger)),
  };
}

/** The part of a seed's ledger that its campaign adds up. */
export function pooledIn(ledger: Ledger): Ledger {
  const pooled = witnesses.filter((witness) => observers[witness].isPooled && ledger[witness]?.length);
  return Object.fromEntries(pooled.map((witness) => [witness, ledger[witness]]));
}

/** The gaps of a campaign that was stopped too early for any verdict. */
export function stoppedGaps(text: Phrase): readonly Gap[] {
  return unmet([needOf('end')], { end: seenUnless(withCoded({ code: 'no-end', text })) });
}

/** What any number of seeds asked for, and what they observed. */
export interface CampaignEvidence {
  readonly requested: ReadonlySet<string>;
  readonly planned: ReadonlySet<string>;
  /** The number of seeds in which each fault was due. */
  readonly due: ReadonlyMap<string, number>;
  readonly injected: ReadonlySet<string>;
  readonly ledger: Ledger;
}

export function evidenceOfSeed(faults?: SeedFaults, ledger: Ledger = {}): CampaignEvidence {
  return {
    requested: new Set(faults?.requested),
    planned: new Set(faults?.planned),
    due: new Map(faults?.due.map((fault) => [fault, 1])),
    injected: new Set(faults?.injected),
    ledger,
  };
}

/** Commutative and associative, so seeds may arrive in any order. */
export function sumOfEvidence(one: CampaignEvidence, other: CampaignEvidence): CampaignEvidence {
  const due = new Map(one.due);
  for (const [fault, seeds] of other.due) due.set(fault, (due.get(fault) ?? 0) + seeds);
  return {
    requested: new Set([...one.requested, ...other.requested]),
    planned: new Set([...one.planned, ...other.planned]),
    due,
    injected: new Set([...one.injected, ...other.injected]),
    ledger: sumOf(one.ledger, other.ledger),
  };
}

/** The faults that were asked for and never injected, whether or not a pass requires them. */
export function notInjectedIn({ requested, injected }: CampaignEvidence): readonly string[] {
  return [...requested].filter((fault) => !injected.has(fault)).sort();
}

/** The faults and witnesses that are missing for a pass. */
export function pooledGaps(evidence: CampaignEvidence): readonly Gap[] {
  const pooled = witnesses.filter((witness) => witness in evidence.ledger);
  const needs = (['fault', ...pooled] as const).map(needOf);
  return unmet(needs, { ...evidence.ledger, fault: seenUnless(faultGap(evidence)) });
}

function faultGap(evidence: CampaignEvidence): Gap | undefined {
  const { planned, due, injected } = evidence;
  const notInjected = notInjectedIn(evidence);
  const missed = notInjected.filter((fault) =>
    injected.size === 0 ? planned.has(fault) : (due.get(fault) ?? 0) >= seedsPerFaultMin,
  );
  if (missed.length > 0) {
    const text = message('no-seed-injected', { faults: missed.join(', ') });
    return withCoded({ code: 'no-fault', text, faults: missed });
  }
  if (injected.size > 0 || notInjected.length === 0) return undefined;
  const text = message('no-fault-claimed', { faults: notInjected.join(', ') });
  return withCoded({ code: 'no-fault', text, faults: notInjected });
}
