/**
 * The evidence that a campaign of simulated runs needs. A single seed may be unlucky: it may have no fault, or no
 * successful write. What a pass requires is therefore required of all seeds together.
 */
import type { RunConfig } from '../../contract/config.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Op } from '../../contract/event.ts';
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap, Ledger, Sighting } from '../../contract/results.ts';
import { rosterOf } from '../../contract/roster.ts';
import type { System } from '../../contract/system.ts';
import { possibleAmong } from '../../faults/index.ts';
import { messageFault } from '../../faults/triggered.ts';
import { injectedFaults, tookEffect } from './faults.ts';
import { seenUnless, sumOf, unmet } from './ledger.ts';
import { leftOutFaults } from './links.ts';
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

interface SeedPlan {
  readonly model: System;
  readonly config: RunConfig;
  /** The faults of the seed's profile. Absent if the user chose the faults. */
  readonly profileFaults?: readonly string[];
  readonly defaultFaults?: readonly string[] | undefined;
}

/** One seed can miss a fault by chance, for example if no leader exists just then. This many seeds cannot. */
const seedsPerFaultMin = 5;

export function seedFaults(plan: SeedPlan, history: readonly Op[], ledger: Ledger = {}): SeedFaults {
  const { model, config, profileFaults } = plan;
  const processes = rosterOf(model, config.options, config.nodes).all.length;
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

/** The stored seeds of earlier releases have `view-changed`, the part of `update-seen` that they knew. */
function withCurrentNames(stored: Ledger & { readonly 'view-changed'?: readonly Sighting[] }): Ledger {
  const { 'view-changed': views, ...ledger } = stored;
  return views === undefined ? ledger : { ...ledger, 'update-seen': views };
}

interface SeedEvidence {
  readonly vacuous: boolean;
  readonly faults?: SeedFaults;
  readonly ledger?: Ledger;
}

/** Collects the evidence of seeds, in any order and in constant space. */
export class CampaignEvidence {
  private readonly requested = new Set<string>();
  private readonly planned = new Set<string>();
  /** The number of seeds in which each fault was due. */
  private readonly due = new Map<string, number>();
  private readonly injected = new Set<string>();
  private pooled: Ledger = {};
  private hasSeed = false;
  /** Whether some seed was not vacuous, and whether one of those had a fault. */
  private hasCheckedSeed = false;
  private hasCheckedFault = false;

  add({ vacuous, faults, ledger = {} }: SeedEvidence): void {
    this.pooled = sumOf(this.pooled, withCurrentNames(ledger));
    this.hasSeed = true;
    if (!vacuous) this.hasCheckedSeed = true;
    if (!vacuous && faults?.injected.length !== 0) this.hasCheckedFault = true;
    for (const fault of faults?.requested ?? []) this.requested.add(fault);
    for (const fault of faults?.planned ?? []) this.planned.add(fault);
    for (const fault of faults?.due ?? []) this.due.set(fault, (this.due.get(fault) ?? 0) + 1);
    for (const fault of faults?.injected ?? []) this.injected.add(fault);
  }

  /** The faults that were asked for and never injected, whether or not a pass requires them. */
  get notInjected(): readonly string[] {
    return [...this.requested].filter((fault) => !this.injected.has(fault)).sort();
  }

  /** What is missing for a pass. */
  get gaps(): readonly Gap[] {
    if (!this.hasSeed) return stoppedGaps(message('no-seed-ended'));
    const pooled = witnesses.filter((witness) => witness in this.pooled);
    const needs = (['success', 'fault', ...pooled] as const).map(needOf);
    return unmet(needs, {
      ...this.pooled,
      success: seenUnless(this.successGap),
      fault: seenUnless(this.faultGap),
    });
  }

  /** Seeds that happened to have no fault cannot make up for the others. */
  private get successGap(): Gap | undefined {
    if (this.injected.size > 0 ? this.hasCheckedFault : this.hasCheckedSeed) return undefined;
    const text = this.hasCheckedSeed ? message('only-calm-seeds') : message('every-seed-vacuous');
    return withCoded({ code: 'no-success', text });
  }

  private get faultGap(): Gap | undefined {
    const { notInjected, planned, due, injected } = this;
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
}
