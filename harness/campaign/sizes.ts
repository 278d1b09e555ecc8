/**
 * Gives some seeds of a program four or five nodes. Among three, any one peer completes a majority, so "one vote" and "a majority"
 * are the same condition. Only an even size has ties.
 */
import { UsageError } from '../contract/exit.ts';
import {
  message,
  phraseOf,
  phraseOfError,
  phrasesOf,
  withCoded,
  type Phrase,
} from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { Refusal } from '../engine/refusal.ts';
import { quietPersonality } from '../simulator/personality.ts';
import type { SimSubject } from './subject.ts';
import { timedProfiles } from './trials/profiles.ts';
import { judgeTrial, trialOf, type Trial } from './trials/trial.ts';
import { excessMessagesMax } from './trials/planScenario.ts';
import { hurried, planTrial, type Campaign } from './trials/trialPlan.ts';

/** A subject at the size of one seed. */
export interface Sized {
  readonly subject: SimSubject;
  /** Adds to the seed's trial what there is to say about its size. */
  readonly annotated: (trial: Trial) => Trial;
}

/** By seed, in turn. The others keep the program's usual size, which costs half as much as five nodes. */
const otherSizes = [undefined, undefined, 5, undefined, 4] as const;

/** It also has to end with a write, and with every node caught up, if other seeds have to. */
const calmRun = { rate: 10, timeLimit: 3, entries: [] } as const;

/** Why each size that a worker has tried is skipped, or null if it works. */
const tried = new WeakMap<Campaign<System>, Map<number, Phrase | null>>();

/** Undefined if it is the turn of the usual size. */
export function otherSizeOf({ variesSize, test }: Campaign<System>, seed: number): number | undefined {
  const varies = variesSize === true && test === undefined;
  return varies ? otherSizes[seed % otherSizes.length] : undefined;
}

/** A seed keeps the usual size if the program does not work on its own even without faults. */
export async function sizedFor(subject: SimSubject, seed: number): Promise<Sized> {
  const { campaign } = subject;
  const nodes = otherSizeOf(campaign, seed);
  if (nodes === undefined) return { subject, annotated: (trial) => trial };
  const resized = { ...subject, campaign: { ...campaign, settings: { ...campaign.settings, nodes } } };
  const reasons = tried.get(campaign) ?? new Map<number, Phrase | null>();
  tried.set(campaign, reasons);
  if (!reasons.has(nodes)) reasons.set(nodes, await whyNotWorking(resized));
  const why = reasons.get(nodes)!;
  if (why === null) return { subject: resized, annotated: (trial) => onOtherSize(trial, nodes) };
  return { subject, annotated: (trial) => withCaveat(trial, message('size-skipped', { nodes, why })) };
}

/** The program may be right for the size that its author had in mind, so a failure says how to state that. */
export function onOtherSize(trial: Trial, nodes: number): Trial {
  const sized = { ...trial, otherSize: nodes };
  return trial.outcome === 'passed' || trial.vacuous ? sized : withCaveat(sized, message('size-unstated'));
}

function withCaveat(trial: Trial, caveat: Phrase): Trial {
  return withCoded({ ...trial, caveats: [...phrasesOf(trial, trial.caveats ?? []), caveat] });
}

/** Null if a run without faults shows nothing wrong. It is the same run for every seed, so that all workers agree. */
async function whyNotWorking(subject: SimSubject): Promise<Phrase | null> {
  const { campaign } = subject;
  const profiles = [...campaign.profiles, ...timedProfiles].filter((one) => timedProfiles.includes(one));
  const settings = { ...campaign.settings, ...calmRun };
  try {
    const planned = planTrial({ target: campaign.target, profiles, settings }, 0);
    const plan = {
      ...hurried(planned),
      personality: quietPersonality,
      asksEdgeCases: false,
      excessMessagesMax,
    };
    const simulated = await subject.simulate(plan);
    const results = judgeTrial(plan, simulated);
    const trial = trialOf(plan, simulated, results);
    // A doubt does not show that the size is wrong, and the seed's own run will raise it.
    if (results.valid !== false && results.gaps.some(({ code }) => code === 'unsettled')) return null;
    // By chance, all of a few writes may have gone to followers.
    const hasServed = simulated.history.some(({ type, process }) => type === 'ok' && process !== 'nemesis');
    if (trial.outcome === 'passed' || (trial.vacuous && hasServed)) return null;
    const why = trial.unknown ?? trial.whyVacuous ?? trial.explanation;
    return message('first-sentence', { text: phraseOf(trial, why) });
  } catch (error) {
    // The program's options may not suit this size.
    if (error instanceof UsageError && !(error instanceof Refusal)) return phraseOfError(error);
    throw error;
  }
}
