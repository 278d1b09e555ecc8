/** `npm run check -- FILE…`: checks recorded histories, one after the other. */
import { Command, Option } from 'commander';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import { roles } from '../../history/formats/columnRoles.ts';
import { historyFormats } from '../../history/formats/index.ts';
import { specs } from '../../specs/index.ts';
import { readCheckInput } from './input.ts';
import type { CheckRow, Judged } from './judge.ts';
import { judgeAnyKeys } from './otherKeys.ts';
import { describeFile, verdictLine } from './report.ts';
import { formatsTable, guaranteesTable, operationsTable, ownHistoriesText } from './tables.ts';
import { namesOf } from '../../contract/choice.ts';
import { seconds } from '../flagValues.ts';
import { exportEdn } from './exportEdn.ts';
import { checkFlagsOf, columnsIn, type CheckFlags, type Flags } from './flags.ts';
import { finished } from './interruptible.ts';
import { Progress } from './progress.ts';
import { unbuffered, type Streams } from './unbuffered.ts';
import { worst } from '../../contract/verdict.ts';

/**
 * Exit 0 when all files are valid, 1 when one is not, 2 when one could not be decided, 3 when one is of a run that had
 * nothing to judge; 130 when Ctrl-C ended it, and then what was judged is printed. Throws UsageError for files that cannot
 * be checked, once the others are.
 */
export function checkCommand(streams: Streams = unbuffered): Command {
  return new Command('check')
    .description('checks recorded histories, or the histories of run folders')
    .argument('<files...>', 'history files or run folders')
    .option('--spec <name>', `${namesOf(specs)} (default: what the operations fit)`)
    .option(
      '--guarantee <level>',
      'the level to check, or strongest (default: the strongest of the spec; of a run what it claimed)',
    )
    .option('--format <name>', `auto, ${namesOf(historyFormats)}`, 'auto')
    .option(
      '--columns <role=name,…>',
      `which column of a table is what, if its name does not say so: ${roles.join(', ')}`,
      columnsIn,
    )
    .addOption(
      new Option(
        '--sort <order>',
        'the order in which events happened: that of the file (default), or of their times',
      )
        .choices(['file', 'time'])
        .default(undefined, 'file'),
    )
    .option(
      '--initial <value>',
      `what everything holds at first, as JSON (default: nothing; ${initialOfEdn})`,
    )
    .addOption(
      new Option(
        '--nil-read <meaning>',
        'a read that answered null: it did not say what it saw, or nothing was there',
      )
        .choices(['unknown', 'value'])
        .default(undefined, 'by format'),
    )
    .addOption(
      new Option(
        '--failed-cas <meaning>',
        'a cas that failed: it tells nothing, or the value was another one',
      )
        .choices(['drop', 'constrain'])
        .default(undefined, 'by format'),
    )
    .addOption(
      new Option('--own-writes <meaning>', 'whether a transaction reads what it wrote before')
        .choices(['seen', 'unseen'])
        .default(undefined, 'seen'),
    )
    .option('--budget <seconds>', 'for each file; undecided when it is used up', seconds(86_400), 60)
    .option('--export-edn <file>', "also write the history as Jepsen's history.edn (of a single file)")
    .option('--brief', 'only say whether each file is valid: nothing is explained, which is faster')
    .option('--json', 'print one JSON array on stdout')
    .addHelpText(
      'after',
      `\n${operationsTable()}\n\n${formatsTable()}\n\n${guaranteesTable()}\n\n${ownHistoriesText()}\n\n${examples}`,
    )
    .action((files: readonly string[], flags: Flags) => run(files, flags, streams));
}

const initialOfEdn = 'of registers in edn files nil, or 0 where that explains more';

const examples = `Examples:
  npm run check -- runs/latest
  npm run check -- history.jsonl --spec cas-register --budget 10
  npm run check -- store/latest/history.edn --guarantee sequential
  npm run check -- logs/*.log --format jepsen-log --spec cas-register --failed-cas constrain --json`;

function run(files: readonly string[], flags: Flags, { stdout, stderr }: Streams): void {
  const checkFlags = checkFlagsOf(flags);
  const rows: CheckRow[] = [];
  /** What cannot be checked keeps nobody from checking the others. */
  const refusals = new Set<string>();
  const checkAll = (): void => {
    for (const file of files) {
      const judged = orRefusal(refusals, () => checkFile(file, { files, flags, checkFlags, stderr }));
      if (judged === undefined) continue;
      rows.push(judged.row);
      if (!flags.json) stdout.write(flags.brief ? verdictLine(judged.row) : describeFile(judged));
    }
  };
  const isFinished = finished(checkAll);
  if (flags.json && (rows.length > 0 || !isFinished)) stdout.write(`${JSON.stringify(rows)}\n`);
  if (!isFinished) {
    for (const refusal of refusals) stderr.write(`error: ${legible(refusal)}\n`);
    stderr.write(`interrupted: ${rows.length} of ${files.length} files were checked\n`);
    process.exitCode = exitCodes.interrupted;
    return;
  }
  if (refusals.size > 0) throw new UsageError([...refusals].join('\n'));
  process.exitCode = exitCodeOf(rows);
}

interface Asked {
  readonly files: readonly string[];
  readonly flags: Flags;
  readonly checkFlags: CheckFlags;
  readonly stderr: Streams['stderr'];
}

/** Throws UsageError if the file cannot be checked. */
function checkFile(file: string, { files, flags, checkFlags, stderr }: Asked): Judged {
  const progress = new Progress(
    file,
    () => performance.now(),
    (line) => stderr.write(line),
  );
  const input = readCheckInput(file, checkFlags, (bytes) =>
    progress.tell(`reading, ${Math.round(bytes / 1e6)} MB`),
  );
  if (flags.exportEdn !== undefined) exportEdn(input.history, files, flags.exportEdn);
  const judged = judgeAnyKeys(input, {
    ...checkFlags,
    budgetSeconds: flags.budget,
    progress,
    isMeasured: flags.json !== true && flags.brief !== true,
    isBrief: flags.brief === true,
  });
  for (const warning of judged.row.warnings) stderr.write(`warning: ${legible(warning)}\n`);
  return judged;
}

function orRefusal<T>(refusals: Set<string>, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    refusals.add(error.message);
    return undefined;
  }
}

/** That a program could not be judged says more than that something is undecided. */
function exitCodeOf(rows: readonly CheckRow[]): number {
  const valid = worst(rows.map((row) => row.valid));
  if (valid === 'unknown')
    return rows.some(({ problem }) => problem !== undefined) ? exitCodes.program : exitCodes.unknown;
  return valid ? exitCodes.valid : exitCodes.invalid;
}
