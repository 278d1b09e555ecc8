/** `npm run bench`: how large quorums should be, and what that costs; or any models and options beside each other. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { pathToFileURL } from 'node:url';
import { Command, Option } from 'commander';
import { models } from '../../../nodes/index.ts';
import { parseThresholds } from '../../bench/plan/threshold.ts';
import { exitCodes, ProgramError } from '../../contract/exit.ts';
import { networkForms } from '../../latency/networks.ts';
import { baselineFor } from './baseline.ts';
import { BenchFolder } from './folder.ts';
import { measure } from './measure.ts';
import { keyChoices, mixes, planBench, usualNetwork, type BenchPlan } from './plan.ts';
import { benchLine, resumed, resumeLine, type BenchQuestion } from './question.ts';
import { asJson, resultsOf, writeResults } from './results.ts';
import { benchSummary } from './summary.ts';
import { verdictsOn } from './verdict.ts';
import { wholeNumber } from '../flagValues.ts';
import { stopOnSignals } from '../stopOnSignals.ts';

interface BenchFlags extends Omit<BenchQuestion, 'seed'> {
  readonly seed?: number;
  readonly failIf: readonly string[];
  readonly baseline?: string;
  readonly resume?: boolean;
  readonly jobs: number;
  readonly out?: string;
  readonly json?: boolean;
}

const namesOf = (items: readonly { readonly name: string }[]): string =>
  items.map(({ name }) => name).join(', ');
const collect = (value: string, earlier: readonly string[]): readonly string[] => [...earlier, value];
const repeatable = (flags: string, meaning: string): Option =>
  new Option(flags, meaning).argParser(collect).default([], 'none');

const examples = `
Examples:
  npm run bench                                                  the whole plane r × w of three replicas
  npm run bench -- --sim --sweep n=3,5 --sweep r=1..n --sweep w=1..n
  npm run bench -- --model raft --sweep reads=read-index,lease,leader --latency wan
  npm run bench -- --compare raft,leader-follower,quorum,eventual
  npm run bench -- --sim --fail-if 'p99>50ms' --fail-if 'fresh@10ms<99.9%'
  npm run bench -- --submission test/submissions/eventual-node --model eventual
  npm run bench -- --resume                                      goes on with the newest one

Exit codes: 0 measured, 1 one breaks what it claims, 2 a threshold was not measured, 3 the program of --submission cannot be
measured, 99 a threshold was missed or something got worse, 130 interrupted, 254 usage, 255 the harness failed.
Results go to runs/<time>-bench-<model>-<seed>/; runs/latest-bench is the newest.`;

export function benchCommand(): Command {
  return new Command('bench')
    .description(
      'compares quorum sizes, options and models: latency, throughput, staleness, failures, verdict',
    )
    .option('--model <name>', `what to measure: ${namesOf(models)} (default: quorum)`)
    .option('--compare <names>', 'several models beside each other, comma-separated')
    .option(
      '--submission <dir>',
      'measure the program of this folder, which has a submission.json; --model or --compare put others beside it',
    )
    .option('--nodes <n>', "size of the cluster (default: the model's)", wholeNumber(1, 25))
    .addOption(
      repeatable('--set <option=value>', 'an option of the model, repeatable (see: npm run jepsen -- list)'),
    )
    .addOption(
      repeatable(
        '--sweep <option=values>',
        'all values of an option in turn: a,b or a..b; with others every combination',
      ),
    )
    .option('--sim', 'in virtual time alone: a minute, and the same seed gives the same results')
    .option('--real', 'on real processes alone')
    .option('--latency <network>', `${networkForms} (default: ${usualNetwork})`)
    .option('--mix <name>', `reads and writes: ${namesOf(mixes)} (default: half)`)
    .option('--keys <name>', `which keys are asked for: ${namesOf(keyChoices)} (default: uniform)`)
    .option('--full', 'all mixes and keys, and twelve rounds on real processes instead of eight')
    .addOption(
      repeatable('--fail-if <expression>', "exit 99 if a subject does this, as 'p99>50ms'; repeatable"),
    )
    .option('--baseline <file>', 'exit 99 if something got worse since this bench.json')
    .option('--resume', 'go on with the newest benchmark, or with that of --out')
    .option('--seed <n>', 'repeats an earlier one (default: random, printed)', wholeNumber(0, 999_999_999))
    .addOption(
      new Option('--jobs <n>', 'processes for virtual time')
        .argParser(wholeNumber(1, 256))
        .default(availableParallelism(), 'one a core'),
    )
    .option('--out <dir>', 'where folders of results are made (default: runs)')
    .option('--json', 'print bench.json on stdout')
    .addHelpText('after', examples)
    .action(bench);
}

/** For the name of a folder. */
function measuredModels({ subjects }: BenchPlan): string {
  const [first = '', ...others] = new Set(subjects.map(({ model }) => model));
  return others.length === 0 ? first.replace(/[^\w.-]+/g, '-') : 'models';
}

async function bench({ failIf, baseline, resume, jobs, out, json, ...asked }: BenchFlags): Promise<void> {
  const thresholds = failIf.flatMap(parseThresholds);
  const former = resume ? BenchFolder.resume(out) : null;
  const question =
    former === null
      ? { ...asked, seed: asked.seed ?? randomInt(1_000_000) }
      : resumed(former.question, asked, former.path);
  const plan = planBench(question);
  const earlier = baseline === undefined ? null : baselineFor(plan, baseline);
  const folder = former ?? BenchFolder.create(measuredModels(plan), question, out);
  const begun = [benchLine(question), ...plan.leftOut.map(({ name, why }) => `left out: ${name}: ${why}`)];
  process.stderr.write(`${begun.join('\n')}\n`);
  const stop = stopOnSignals(() =>
    process.stderr.write('\nstopping: what was measured is kept; once more to kill\n'),
  );
  const measured = await measure(plan, { folder, jobs, signal: stop.signal }).finally(() => stop.release());
  const results = resultsOf(plan, measured);
  await writeResults(folder, results);
  const verdicts = verdictsOn(results, thresholds, earlier);
  // Told as the error that it is; there is nothing to go on with.
  if (measured.failure instanceof ProgramError) {
    if (json) process.stdout.write(asJson(results));
    throw measured.failure;
  }
  process.stdout.write(json ? asJson(results) : `${benchSummary(results)}\n`);
  const ending = [
    ...verdicts.lines,
    ...(measured.isPartial ? [`go on   ${resumeLine(folder.path)}`] : []),
    `repeat  ${results.repro}`,
    `report  ${pathToFileURL(folder.file('bench.html')).href}`,
  ];
  (json ? process.stderr : process.stdout).write(`${ending.join('\n')}\n`);
  if (measured.failure !== null) {
    throw measured.failure;
  }
  process.exitCode = stop.signal.aborted ? exitCodes.interrupted : verdicts.exitCode;
}
