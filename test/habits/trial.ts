/** Tests a combination as its author would, under the default faults of its claim. */
import type { SimResult } from '../../harness/campaign/result.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { shellQuote } from '../../harness/text/shellQuote.ts';
import { runCommand } from '../command.ts';
import { openingTestsInProcess, simulateInProcess } from '../harness/campaign/inProcess.ts';
import type { Combination } from './combination.ts';
import { rulesOf, storeFolder } from './manifest.ts';
import { habits } from './table.ts';

export interface Finding {
  /** `rejected`: the program was not tested at all. */
  readonly verdict: 'pass' | 'unknown' | 'accused' | 'rejected';
  /** Why it is not a pass, and the command that repeats it. */
  readonly account: string;
}

const realRate = 100;

/** Whether it can do without the command, whose start costs more than its seeds. */
export function runsInProcess({ runtime, isSandboxed, habits: names }: Combination): boolean {
  const startsProcesses = habits.some((habit) => habit.startsProcesses && names.includes(habit.name));
  return runtime === 'virtual' && !isSandboxed && !startsProcesses;
}

function commandOf(combination: Combination): readonly string[] {
  const { runtime, isSandboxed, length, workload, seed } = combination;
  const sandbox = runtime === 'real' ? ['--network', 'netns', '--sandbox'] : ['--sandbox'];
  return [
    ...(runtime === 'real'
      ? ['jepsen', storeFolder, '--time-limit', String(length), '--rate', String(realRate)]
      : ['sim', storeFolder, '--seeds', String(length), '--jobs', '1']),
    ...(isSandboxed ? sandbox : []),
    ...['--seed', String(seed), '--workload', workload, '--rules', JSON.stringify(rulesOf(combination))],
  ];
}

function findingOf(combination: Combination, verdict: Finding['verdict'], reason = ''): Finding {
  const [script, ...args] = commandOf(combination);
  return { verdict, account: `${reason}\nnpm run ${script} -- ${args.map(shellQuote).join(' ')}` };
}

function reasonOf({ failures, firstUnknown, gaps }: SimResult): string | undefined {
  return failures[0]?.explanation ?? firstUnknown?.reason ?? gaps[0]?.text;
}

/** The combinations share the directed tests of a default campaign, each taking one in this many. */
const testShares = 8;

/** The seeds of a campaign, and some of its tests. It lacks the seed that forces a failover, so it is more often unknown. */
export async function trySeeds(combination: Combination): Promise<Finding> {
  const { workload, seed, length: seeds } = combination;
  const rules = JSON.stringify(rulesOf(combination));
  try {
    const share = (tests: readonly string[]) =>
      tests.filter((_, at) => at % testShares === seed % testShares);
    const [failure] = (await openingTestsInProcess({ submission: storeFolder, rules }, seed, share)).failures;
    if (failure !== undefined)
      return { verdict: 'accused', account: `${failure.explanation}\n${failure.repro}` };
    const result = await simulateInProcess({ submission: storeFolder, rules, workload, seed, seeds });
    const verdict = result.valid === 'unknown' ? 'unknown' : result.valid ? 'pass' : 'accused';
    return findingOf(combination, verdict, reasonOf(result));
  } catch (error) {
    return findingOf(combination, 'rejected', String(error));
  }
}

const verdictByExitCode = ['pass', 'accused', 'unknown'] as const;

export async function tryCommand(combination: Combination): Promise<Finding> {
  const { code, stdout, stderr } = await withTemporaryFolder('ordeal-habits-', (out) =>
    runCommand([
      ...commandOf(combination),
      ...(combination.runtime === 'real' ? ['--out', out] : ['--no-store']),
    ]),
  );
  const verdict = code === null ? undefined : verdictByExitCode[code];
  if (verdict === undefined || stdout === '')
    return findingOf(combination, 'rejected', `exit ${code}: ${stderr.slice(-400)}${stdout.slice(0, 400)}`);
  return findingOf(combination, verdict, stdout.split('\n', 2).join('\n'));
}
