/** `npm run check -- FILE…`: checks recorded histories, one after the other. */
import { Command, Option } from 'commander';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { legible } from '../../../reports/data/text.ts';
import { namesOf } from '../../contract/choice.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import { worst } from '../../contract/verdict.ts';
import { checkFile } from '../../engine/check/checkFile.ts';
import type { CheckRow } from '../../engine/check/evaluate.ts';
import { defaultBudgetSeconds, type CheckFileOptions } from '../../engine/check/options.ts';
import { roleNamed, roles, type Columns } from '../../history/formats/columnRoles.ts';
import { historyFormats } from '../../history/formats/index.ts';
import { specs } from '../../specs/index.ts';
import { seconds } from '../flagValues.ts';
import { formatsTable, guaranteesTable, operationsTable, ownHistoriesText } from './catalogues.ts';
import { finished } from './interruptible.ts';
import { progressPrinter } from './progress.ts';
import { describeFile, verdictLine } from './report.ts';
import { unbuffered, type Streams } from './unbuffered.ts';

interface Flags extends Omit<CheckFileOptions, 'initial'> {
  readonly initial?: string;
  readonly json?: boolean;
}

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
      parseColumns,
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
    .option(
      '--budget <seconds>',
      'for each file; undecided when it is used up',
      seconds(86_400),
      defaultBudgetSeconds,
    )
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

function run(
  files: readonly string[],
  { initial, json, ...flags }: Flags,
  { stdout, stderr }: Streams,
): void {
  if (flags.exportEdn !== undefined && files.length !== 1)
    throw new UsageError(`--export-edn writes the history of one file, not of ${files.length}`);
  const options: CheckFileOptions = {
    ...flags,
    ...(initial !== undefined && { initial: parseValue(initial) }),
    measure: !json && !flags.brief,
  };
  const rows: CheckRow[] = [];
  // A rejected file does not stop the others from being checked.
  const errors = new Set<string>();
  const checkOne = (file: string): void => {
    try {
      const onProgress = progressPrinter(file, (line) => stderr.write(line));
      const checked = checkFile(file, { ...options, onProgress });
      for (const warning of checked.row.warnings) stderr.write(`warning: ${legible(warning)}\n`);
      rows.push(checked.row);
      if (!json) stdout.write(flags.brief ? verdictLine(checked.row) : describeFile(checked));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      errors.add(error.message);
    }
  };
  const isFinished = finished(() => files.forEach(checkOne));
  if (json && (rows.length > 0 || !isFinished)) stdout.write(`${JSON.stringify(rows)}\n`);
  if (!isFinished) {
    for (const message of errors) stderr.write(`error: ${legible(message)}\n`);
    stderr.write(`interrupted: ${rows.length} of ${files.length} files were checked\n`);
    process.exitCode = exitCodes.interrupted;
    return;
  }
  if (errors.size > 0) throw new UsageError([...errors].join('\n'));
  process.exitCode = exitCodeOf(rows);
}

/** Parses `process=client,start=t0`. */
function parseColumns(text: string): Columns {
  const pairs = text.split(',').map((pair) => {
    const [, role = '', name = ''] = /^\s*([^=]*?)\s*=\s*(.*?)\s*$/.exec(pair) ?? [];
    const known = roleNamed(role);
    if (known === undefined || name === '')
      throw new UsageError(
        `--columns expects ROLE=NAME, with commas between them, found '${pair}'; the roles are ${roles.join(', ')}`,
      );
    return [known, name] as const;
  });
  return Object.fromEntries(pairs);
}

/** Parses JSON or EDN's `nil`; anything else is a string. */
function parseValue(text: string): Json {
  if (text === 'nil') return null;
  try {
    return JSON.parse(text) as Json;
  } catch {
    return text;
  }
}

/** That a program could not be judged says more than that something is undecided. */
function exitCodeOf(rows: readonly CheckRow[]): number {
  const valid = worst(rows.map((row) => row.valid));
  if (valid === 'unknown')
    return rows.some(({ problem }) => problem !== undefined) ? exitCodes.program : exitCodes.unknown;
  return valid ? exitCodes.valid : exitCodes.invalid;
}
