/** Draws combinations from the table of habits. Each depends only on its number. */
import { createPrng, type Prng } from '../../harness/base/prng.ts';
import { habits, models, type Claim, type Habit } from './table.ts';

export interface Setting {
  readonly runtime: 'virtual' | 'real';
  readonly isSandboxed: boolean;
  /** How many seeds are simulated, or how many seconds a real run lasts. */
  readonly length: number;
}

export interface Combination extends Setting {
  readonly habits: readonly string[];
  readonly claim: Claim;
  readonly workload: string;
  /** The first seed of its runs. */
  readonly seed: number;
}

/** The chance of each further habit that fits. */
const habitChance = 0.2;

function drawClaim(prng: Prng): Claim {
  return {
    ...prng.pick(models),
    survives: prng.pick(['nothing', 'kills', 'kills', 'power loss'] as const),
    survivesClockSkew: prng.chance(0.4),
    declaresRefusals: prng.chance(0.5),
  };
}

function fits(habit: Habit, claim: Claim): boolean {
  return habit.fits?.(claim) ?? true;
}

/** Whether one program can have all these habits. */
function goTogether(chosen: readonly Habit[]): boolean {
  const groups = chosen.flatMap(({ group }) => group ?? []);
  return new Set(groups).size === groups.length;
}

/** Consecutive numbers take the table's habits in turn, and add others by chance. */
export function drawCombination(number: number, setting: Setting): Combination {
  const prng = createPrng(`habits/${number}`);
  const first = habits[number % habits.length]!;
  let claim = drawClaim(prng);
  while (!fits(first, claim)) claim = drawClaim(prng);
  const chosen = [first];
  for (const habit of prng.shuffle(habits)) {
    const isSlow = habit.startsProcesses === true && setting.runtime === 'virtual';
    const isDrawn = prng.chance(habitChance) && habit !== first && !isSlow;
    if (isDrawn && fits(habit, claim) && goTogether([...chosen, habit])) chosen.push(habit);
  }
  return {
    ...setting,
    habits: chosen.map(({ name }) => name),
    claim,
    workload: prng.pick(claim.workloads),
    seed: prng.int(1, 100_000),
  };
}

export function titleOf({ habits: names, claim, workload, runtime, isSandboxed }: Combination): string {
  const options = Object.entries(claim.options ?? {}).map(([name, value]) => ` ${name}=${value}`);
  const setting = `${runtime}${isSandboxed ? ', sandboxed' : ''}`;
  return `${claim.model}${options.join('')}, ${workload}, ${setting}: ${names.join(', ')}`;
}
