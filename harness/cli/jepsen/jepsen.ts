/** `npm run jepsen -- --model raft`: one run on real processes, from plan to verdict and report. */
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { exitCodes, HarnessError, ProgramError } from '../../contract/exit.ts';
import type { Problem, Results } from '../../contract/results.ts';
import { createRunFolder, type RunFolder } from '../../run/runFolder.ts';
import { conduct, type Misconducted } from '../../engine/execute.ts';
import { databases } from '../../targets/database/index.ts';
import { databaseNetwork } from '../../targets/database/target.ts';
import { addMaelstromFlags } from './maelstromFlags.ts';
import type { IsGiven } from '../../targets/maelstrom/target.ts';
import { doctorCommand } from './doctor.ts';
import { namesOf } from '../../contract/choice.ts';
import { listCommand } from './list.ts';
import { LiveView } from './liveView.ts';
import { addPlanFlags } from './planFlags.ts';
import { suiteOfRun } from '../../../reports/ci/cases.ts';
import { reporterOption, reportTo, type Reporter } from '../reporters.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { summary } from '../summary.ts';
import { needsWorld } from './ownWorld.ts';
import { runInWorld } from '../../runtime/netns/world.ts';
import { en } from '../../../reports/story/en.ts';
import { explainRun } from '../../../reports/story/explanation.ts';
import { resultsOf, writeOut } from '../../engine/results.ts';
import { planOf, withOwnSubmission, type RunFlags } from './whatToRun.ts';

interface JepsenFlags extends RunFlags {
  readonly out?: string;
  readonly json?: boolean;
  readonly reporter: readonly Reporter[];
}

const examples = `
Examples:
  npm run jepsen -- --model raft
  npm run jepsen -- --model raft --workload append --faults kill,partition --time-limit 60
  npm run jepsen -- --model raft --set reads=leader --set checkQuorum=off --guarantee linearizable --faults partition
  npm run jepsen -- --model raft --bug ack-before-commit --seed 42
  npm run jepsen -- --submission test/submissions/eventual-node
  npm run jepsen -- --submission test/submissions/quorum-python --test stale-read
  npm run jepsen -- --system redis
  npm run jepsen -- list            models, options, planted bugs, workloads, directed tests, faults, guarantees
  npm run jepsen -- doctor          what this machine can do

Exit codes: 0 no violation found, 1 violation, 2 undecided, 3 the program of --submission does not start, or does not
answer as it should, 130 interrupted, 254 usage, 255 the harness failed.
Results go to runs/<time>-<model>-<workload>-<seed>/; runs/latest is the newest.`;

export function jepsenCommand(): Command {
  const command = new Command('jepsen').description(
    'runs a cluster of real processes, breaks it, and decides from what clients saw whether its guarantee held',
  );
  return addMaelstromFlags(addPlanFlags(command))
    .option(
      '--submission <dir>',
      'run the program of this folder, which has a submission.json, instead of a model (default: the folder where you are, or one above it, if it has one)',
    )
    .option('--system <name>', `run a real database: ${namesOf(databases)}; or the folder that describes one`)
    .option(
      '--rules <json>',
      'members that replace those of submission.json, for example \'{"durable": true, "model": "quorum"}\'',
    )
    .option(
      '--test <name>',
      'run this directed test, which provokes one particular mistake, instead of random operations and faults',
    )
    .option('--out <dir>', 'where run folders are made (default: runs)')
    .addOption(reporterOption())
    .option('--json', 'print results.json, and the folder, as one JSON value on stdout')
    .addHelpText('after', examples)
    .allowExcessArguments(true)
    .action((flags: JepsenFlags, command: Command) => {
      const isGiven = (flag: string): boolean => {
        const source = command.getOptionValueSource(flag);
        return source !== undefined && source !== 'default';
      };
      return jepsen(flags, command, isGiven);
    })
    .addCommand(listCommand())
    .addCommand(doctorCommand());
}

async function jepsen(typed: JepsenFlags, command: Command, isGiven: IsGiven): Promise<void> {
  const given = command.args.length === 0 ? withOwnSubmission(typed) : typed;
  const network =
    given.system === undefined
      ? given.network
      : databaseNetwork(isGiven('network') ? given.network : undefined);
  const flags = { ...given, network };
  if (needsWorld(flags)) {
    process.exitCode = await runInWorld();
    return;
  }
  const startedMs = performance.now();
  const plan = await planOf(flags, command, isGiven);
  const folder = createRunFolder(plan.config, {
    ...(flags.out && { out: flags.out }),
    startedAt: new Date(),
  });
  folder.writeConfig(plan.config);
  const live = new LiveView(plan.config);
  const stop = stopOnSignals(() =>
    live.note('stopping: healing, then checking what there is; once more to kill'),
  );
  live.start();
  try {
    const conducted = await conduct(plan, folder, live, stop.signal).catch(neverStarted);
    if (!('problem' in conducted)) live.note('checking the history');
    const results = resultsOf(plan, conducted);
    const unreported = await writeOut(plan, folder, conducted, results).then(
      () => undefined,
      (error: Error) => error,
    );
    live.stop();
    const explanation = explainRun(en, conducted.history, results);
    const report = reportLine(folder);
    if (flags.json === true)
      process.stdout.write(`${JSON.stringify({ ...results, folder: folder.paths.folder })}\n`);
    else if (!('problem' in conducted))
      process.stdout.write(`${[summary(results, explanation), ...report].join('\n')}\n`);
    const seconds = (performance.now() - startedMs) / 1000;
    reportTo(flags.reporter, 'ordeal', [suiteOfRun(results, seconds, explanation?.what)]);
    if ('problem' in conducted) throw withReport(conducted.problem, report);
    if (conducted.unwritten !== undefined)
      throw new HarnessError(
        `${conducted.unwritten.message}\nThe run ended there, and was judged as far as it went. Free some space, or choose another place with --out DIR.`,
      );
    if (unreported !== undefined) throw unreported;
    process.exitCode = conducted.interrupted ? exitCodes.interrupted : exitCodeOf(results);
  } finally {
    live.stop();
    stop.release();
  }
}

function neverStarted(error: unknown): Misconducted {
  if (error instanceof ProgramError) return { history: [], problem: error.problem };
  throw error;
}

/** Where the report is; a disk that is full has none. */
function reportLine({ paths }: RunFolder): readonly string[] {
  return existsSync(paths.report) ? [`report  ${pathToFileURL(paths.report).href}`] : [];
}

/** That a program could not be judged is told as the error that it is. */
function withReport(problem: Problem, report: readonly string[]): ProgramError {
  return new ProgramError({ ...problem, explanation: [problem.explanation, ...report].join('\n') });
}

function exitCodeOf({ valid, traffic }: Results): number {
  if (valid === 'unknown') return exitCodes.unknown;
  if (!valid) return exitCodes.invalid;
  return traffic?.missed === undefined ? exitCodes.valid : exitCodes.threshold;
}
