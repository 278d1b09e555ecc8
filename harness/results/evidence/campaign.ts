/**
 * The evidence that a campaign of simulated runs needs. A single seed may be unlucky: it may have no fault, or no
 * successful write. What a pass requires is therefore required of all seeds together.
 */
import type { RunConfig } from '../../contract/config.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Op } from '../../contract/event.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import { rosterOf } from '../../contract/roster.ts';
import type { System } from '../../contract/system.ts';
import { faultsOf } from '../../faults/index.ts';
import { messageFault } from '../../faults/triggered.ts';
import { injectedFaults } from './faults.ts';

/** The faults of one seed, by name. */
export interface SeedFaults {
  /** Those that the user or the seed's profile asked for. */
  readonly requested: readonly string[];
  /** Those of them that apply to the system. */
  readonly planned: readonly string[];
  /** Those of them that the user named, or that the schedule had room for. */
  readonly due: readonly string[];
  readonly injected: readonly string[];
}

interface SeedPlan {
  readonly model: System;
  readonly config: RunConfig;
  /** The faults of the seed's profile. Absent if the user chose the faults. */
  readonly profileFaults?: readonly string[];
}

/** One seed can miss a fault by chance, for example if no leader exists just then. This many seeds cannot. */
const seedsPerFaultMin = 5;

export function seedFaults({ model, config, profileFaults }: SeedPlan, history: readonly Op[]): SeedFaults {
  const hasLinks = rosterOf(model, config.options, config.nodes).all.length > 1;
  const needLinks = faultsOf('partitions', 'poor-links');
  const planned = config.faults.filter((fault) => hasLinks || !needLinks.includes(fault));
  const isDue = (name: string): boolean =>
    profileFaults === undefined || config.schedule.some(({ fault }) => fault === name);
  return {
    requested: profileFaults ?? config.faults,
    planned,
    // Nodes need not exchange messages: a Maelstrom program may use only the services.
    due: planned.filter((fault) => fault !== messageFault && isDue(fault)),
    injected: [...injectedFaults(faultEventsIn(history))],
  };
}

/** Collects the evidence of seeds, in any order and in constant space. */
export class CampaignEvidence {
  private readonly requested = new Set<string>();
  private readonly planned = new Set<string>();
  /** The number of seeds in which each fault was due. */
  private readonly due = new Map<string, number>();
  private readonly injected = new Set<string>();
  private hasSeed = false;
  /** Whether some seed was not vacuous, and whether one of those had a fault. */
  private hasCheckedSeed = false;
  private hasCheckedFault = false;

  add({ vacuous, faults }: { readonly vacuous: boolean; readonly faults?: SeedFaults }): void {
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
    if (!this.hasSeed) return [withCoded({ code: 'no-end', text: message('no-seed-ended') })];
    return [...this.successGaps, ...this.faultGaps];
  }

  /** Seeds that happened to have no fault cannot make up for the others. */
  private get successGaps(): readonly Gap[] {
    if (this.injected.size > 0 ? this.hasCheckedFault : this.hasCheckedSeed) return [];
    const text = this.hasCheckedSeed ? message('only-calm-seeds') : message('every-seed-vacuous');
    return [withCoded({ code: 'no-success', text })];
  }

  private get faultGaps(): readonly Gap[] {
    const { notInjected, planned, due, injected } = this;
    const missed = notInjected.filter((fault) =>
      injected.size === 0 ? planned.has(fault) : (due.get(fault) ?? 0) >= seedsPerFaultMin,
    );
    if (missed.length > 0) {
      const text = message('no-seed-injected', { faults: missed.join(', ') });
      return [withCoded({ code: 'no-fault', text, faults: missed })];
    }
    if (injected.size > 0 || notInjected.length === 0) return [];
    const text = message('no-fault-claimed', { faults: notInjected.join(', ') });
    return [withCoded({ code: 'no-fault', text, faults: notInjected })];
  }
}
