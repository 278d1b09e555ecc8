/** Says where an item's trials ran, and what was checked in them. */
import type { Row } from '../../harness/contract/explanation.ts';
import {
  decidingTrial,
  textIn,
  type GradedTrial,
  type ItemGrade,
  type Runtime,
} from '../../harness/contract/grading.ts';
import { searchName } from '../../harness/contract/statement.ts';
import { asSentence } from '../data/format.ts';
import { en } from '../story/en.ts';
import { checkLabel } from './invariants.ts';
import type { GradeWords } from './words.ts';

const runtimes: readonly Runtime[] = ['sim', 'process'];

/** Such as `Simulated: stale-read, seeds 1000–1019. Real processes: seed 1. Checked: …`. Empty if nothing ran. */
export function evidenceLine({ trials, points, max }: ItemGrade, { evidence }: GradeWords): string {
  if (trials.length === 0) return '';
  const places = runtimes.flatMap((runtime) => {
    const names = trials
      .filter((trial) => runtimeOf(trial) === runtime && !isUnfinishedSearch(trial))
      .map(({ name }) => evidence.trial(name));
    return names.length === 0 ? [] : [`${evidence[runtime]}: ${names.join(', ')}.`];
  });
  const setAside = trials.filter(({ isSetAside }) => isSetAside === true).map(({ name }) => name);
  if (setAside.length > 0) places.push(`${evidence.setAside}: ${setAside.join(', ')}.`);
  // A search ends once it can no longer change the mark, which is nothing against an item that is earned.
  if (points < max && trials.some(isUnfinishedSearch)) places.push(evidence.notSearched);
  const hasInvariants = trials.some(({ invariants = [] }) => invariants.length > 0);
  return [...places, hasInvariants ? evidence.historyAndState : evidence.history].join(' ');
}

function isUnfinishedSearch({ name, outcome }: GradedTrial): boolean {
  return name === searchName && outcome === 'undecided';
}

type StoredPart = NonNullable<GradedTrial['advice']>[string][number];

/** The row that says what to change or check; without one, the last row of steps. */
export function adviceFor(item: ItemGrade, language: string): Row | undefined {
  const english = rowsFor(item, 'en');
  const fixAt = english.findLastIndex(({ label }) => [en.labels.fix, checkLabel].includes(label));
  const at = fixAt === -1 ? english.findLastIndex(({ kind = 'other' }) => kind === 'other') : fixAt;
  return rowsFor(item, language)[at];
}

/** What the program threw, or why it exited, as sentences. The gravest comes first. */
export function errorsFor(item: ItemGrade, language: string): readonly string[] {
  return rowsFor(item, language)
    .filter(({ kind }) => kind === 'errors')
    .flatMap(({ text }) => text.split('\n').filter((line) => line !== ''))
    .map((line) => `${asSentence(line).replace(/\.$/, '')}.`);
}

/** The item that lost most comes first. */
export function byLoss(items: readonly ItemGrade[]): readonly ItemGrade[] {
  return items.toSorted((one, other) => other.max - other.points - (one.max - one.points));
}

/** The rows that explain an item. Empty for a blocked one, since the item that blocks it gives them. */
export function rowsFor({ status, trials }: ItemGrade, language: string): readonly StoredPart[] {
  if (status === 'blocked') return [];
  const advice = decidingTrial(trials, status === 'withheld')?.advice;
  return advice?.[language] ?? advice?.['en'] ?? [];
}

/** A violation that was seen, but for which no item takes points. */
export interface Uncharged {
  readonly trial: GradedTrial;
  /** The item during which it was seen. */
  readonly item: ItemGrade;
  /** For a broken promise: the greatest loss of the same program, which is probably the same mistake. */
  readonly loss: ItemGrade | undefined;
}

export function unchargedIn(items: readonly ItemGrade[]): readonly Uncharged[] {
  const losses = byLoss(items).filter(({ status, points, max }) => status === 'failed' && points < max);
  return items.flatMap((item) =>
    (item.uncharged ?? []).map((trial) => ({
      trial,
      item,
      loss: trial.brokenPromise && losses.find(({ unit }) => unit?.id === item.unit?.id),
    })),
  );
}

export function unchargedLines(
  items: readonly ItemGrade[],
  { evidence }: GradeWords,
  language: string,
): readonly string[] {
  return unchargedIn(items).map(
    ({ trial: { name, why = '' }, loss }) =>
      `${loss ? evidence.sameMistake : evidence.uncharged} (${name}): ${textIn(why, language)}`,
  );
}

export function runtimeOf({ runtime = 'process' }: GradedTrial): Runtime {
  return runtime;
}

/** Why trials of a program in Python or JavaScript were simulated at its system calls. */
export function whyNative(items: readonly ItemGrade[]): readonly string[] {
  return [...new Set(items.flatMap(({ trials }) => trials.flatMap((trial) => trial.whyNative ?? [])))];
}

/** Why trials ran on real processes although the rubric prefers the simulator. */
export function whyNotSimulated(items: readonly ItemGrade[]): readonly string[] {
  return [...new Set(items.flatMap(({ trials }) => trials.flatMap((trial) => trial.whyNotSimulated ?? [])))];
}
