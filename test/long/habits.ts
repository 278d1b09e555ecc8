/** Tests 300 drawn combinations from the table of habits. None may be accused or rejected, and at most a tenth unknown. */
import { inEnglish } from '../../harness/contract/messages/message.ts';
import { missingForNative } from '../../harness/guests/native/installation.ts';
import { whyNoSandbox } from '../../harness/runtime/netns/machine.ts';
import { missingForPowerLoss } from '../../harness/runtime/power/unplug.ts';
import { drawCombination, titleOf, type Combination } from '../habits/combination.ts';
import { runsInProcess, tryCommand, trySeeds, type Finding } from '../habits/trial.ts';
import { seedRange } from './runs.ts';
import { further, pooled, type Outcome, type Unit } from './unit.ts';

const combinationsPerUnit = 30;
const passShareMin = 0.9;

/** A tenth are real. Half of those are sandboxed, and a ninth of the others. */
export function combinationAt(number: number): Combination {
  return number % 10 === 0
    ? drawCombination(number, { runtime: 'real', isSandboxed: number % 20 === 0, length: 8 })
    : drawCombination(number, { runtime: 'virtual', isSandboxed: number % 10 === 5, length: 3 });
}

/** Without a failover, seeds may leave open what the whole command decides. */
export async function findingFor(combination: Combination): Promise<Finding> {
  const finding = runsInProcess(combination) ? await trySeeds(combination) : undefined;
  return finding === undefined || finding.verdict === 'unknown' ? tryCommand(combination) : finding;
}

async function tryAll(numbers: readonly number[]): Promise<Outcome> {
  const counts = { pass: 0, unknown: 0, accused: 0, rejected: 0 };
  const accounts: string[] = [];
  for (const number of numbers) {
    const combination = combinationAt(number);
    const { verdict, account } = await findingFor(combination);
    counts[verdict]++;
    if (verdict !== 'pass') accounts.push(`${number} is ${verdict} (${titleOf(combination)}): ${account}`);
  }
  const totals = Object.entries(counts).map(([verdict, count]) => `${count} ${verdict}`);
  return {
    passed: counts.accused + counts.rejected === 0,
    figure: [totals.join(', '), ...accounts].join('\n'),
    count: { hits: counts.pass, tries: numbers.length },
  };
}

function lacking(): readonly string[] {
  const missing = [whyNoSandbox(), missingForNative(), ...missingForPowerLoss()];
  return missing.flatMap((what) => (what ? [inEnglish(what)] : []));
}

function unitsFor(first: number, last: number): readonly Unit[] {
  const starts = seedRange(first, last).filter((number) => number % combinationsPerUnit === 1);
  const units = starts.map((start): Unit => {
    const end = start + combinationsPerUnit - 1;
    const name = `habits: combinations ${start} to ${end}`;
    return { name, seconds: 150, cores: 1, lacking, run: () => tryAll(seedRange(start, end)) };
  });
  return pooled(`correct programs pass, in combinations ${first} to ${last}`, passShareMin, units);
}

export const habitUnits: readonly Unit[] = [...unitsFor(1, 60), ...unitsFor(61, 300).map(further)];
