/** The `check` command: flags, output and exit code. The work is done by engine/check. */
import { readFileSync } from 'node:fs';
import { Command, InvalidArgumentError, Option } from 'commander';
import type { Json } from '../../base/json.ts';
import { jsonLine, legible } from '../../../reports/data/text.ts';
import { exitCodes, messageOf, UsageError } from '../../contract/exit.ts';
import { worst } from '../../contract/verdict.ts';
import { checkFile } from '../../engine/check/checkFile.ts';
import type { CheckedFile, CheckRow } from '../../engine/check/evaluate.ts';
import { defaultBudgetSeconds, type CheckFileOptions } from '../../engine/check/options.ts';
import { validMapping, type Mapping } from '../../history/tables/mapping.ts';
import { roleNamed, roles, type Columns } from '../../history/tables/roles.ts';
import { seconds } from '../flagValues.ts';
import { formatsTable, guaranteesTable, operationsTable, sampleHistoriesText } from './catalogues.ts';
import { runInterruptibly } from './interruptible.ts';
import { progressPrinter } from './progress.ts';
import { describeFile, verdictLine } from './report.ts';
import { createReportWriter } from './reportFlag.ts';
import { unbuffered, type Streams } from './unbuffered.ts';

interface Flags extends Omit<CheckFileOptions, 'initial'> {
  readonly initial?: string;
  readonly json?: boolean;
  readonly list?: boolean;
  readonly merge?: boolean;
  readonly report?: string;
}

/** After Ctrl-C, the results so far are printed. Rejected files throw one UsageError once the others are checked. */
export function checkCommand(streams: Streams = unbuffered): Command {
  return new Command('check')
    .description('Check recorded histories for consistency violations')
    .usage('[options] <files...>')
    .argument('[files...]', 'history files, run folders, or - for standard input')
    .optionsGroup('What to check:')
    .option(
      '--spec <name>',
      'the kind of object, such as queue, or a file with your own spec or test (default: inferred)',
    )
    .option(
      '--guarantee <level>',
      "the guarantee to check, or 'strongest' to list the strongest that hold (default: the run's claim, or else the spec's strictest guarantee)",
    )
    .option(
      '--initial <value>',
      'initial value of every key, as JSON (default: empty; for EDN registers, tries both nil and 0)',
    )
    .option('--budget <seconds>', 'time limit per file', seconds(86_400), defaultBudgetSeconds)
    .optionsGroup('How to read the files:')
    .option('--format <name>', 'file format, such as jsonl, csv or edn', 'auto')
    .option(
      '--mapping <file>',
      'how to read the columns and values of a table (a JSON file or inline JSON)',
      parseMapping,
    )
    .option('--columns <role=name,…>', 'which column has which role, such as start=t0,end=t1', parseColumns)
    .option('--merge', 'check per-client files as one history, in order of time')
    .addOption(oneOf('--sort', ['file', 'time'], 'order events as in the file (default) or by timestamp'))
    .addOption(
      oneOf(
        '--nil-read',
        ['unknown', 'value'],
        'ignore null reads, or treat null as a value (default: depends on the format)',
      ),
    )
    .addOption(
      oneOf(
        '--failed-cas',
        ['drop', 'constrain'],
        'ignore a failed cas (default), or infer that the key did not hold the expected value',
      ),
    )
    .addOption(
      oneOf('--own-writes', ['seen', 'unseen'], 'whether a transaction sees its own writes (default: seen)'),
    )
    .optionsGroup('Output:')
    .option('--brief', 'print only the verdicts, which is faster')
    .option('--json', 'print the results as a JSON array')
    .option('--report <file>', 'also write an HTML report with a history explorer')
    .option('--export-edn <file>', "also write the history in Jepsen's EDN format")
    .option('--list', 'list the specs, formats and guarantees, and exit')
    .addHelpText('after', `\n${sampleHistoriesText()}\n\n${epilogue}`)
    .action(async (files: readonly string[], { list, report, ...flags }: Flags, command: Command) => {
      if (list && files.length > 0)
        throw new UsageError(`--list checks nothing: omit it to check ${files[0]}`);
      if (list) streams.stdout.write(`${operationsTable()}\n\n${formatsTable()}\n\n${guaranteesTable()}\n`);
      else if (files.length === 0) command.error("error: missing required argument 'files'");
      else
        run(
          files,
          await withSpecFile(flags),
          streams,
          report === undefined ? undefined : await createReportWriter(report, flags.merge ? 1 : files.length),
        );
    });
}

/** The names of built-in specs have no dot or slash. */
async function withSpecFile(flags: Flags): Promise<Flags> {
  const { spec = '', ...others } = flags;
  if (!/[./]/.test(spec)) return flags;
  const { loadSpecFile } = await import('../../engine/check/specFile.ts');
  return { ...others, ownChecks: await loadSpecFile(spec, flags.budget) };
}

/** An option whose placeholder shows its choices, which keeps its line in the help short. */
function oneOf(flag: string, choices: readonly string[], description: string): Option {
  return new Option(`${flag} <${choices.join('|')}>`, description).argParser((value) => {
    if (choices.includes(value)) return value;
    throw new InvalidArgumentError(`Allowed choices are ${choices.join(', ')}.`);
  });
}

const epilogue = `Examples:
  npm run check -- runs/latest
  npm run check -- history.jsonl --spec cas-register --budget 10
  npm run check -- store/latest/history.edn --guarantee sequential

Exit codes: 0 valid, 1 violation, 2 unknown, 3 the run's program could not be
tested, 130 interrupted, 254 usage error or rejected file, 255 harness error.`;

function run(
  files: readonly string[],
  { initial, json, merge, ...flags }: Flags,
  { stdout, stderr }: Streams,
  writeReport?: (checked: CheckedFile) => void,
): void {
  const histories = merge ? [files] : files;
  if (flags.exportEdn !== undefined && histories.length !== 1)
    throw new UsageError(`--export-edn takes one input file, not ${files.length}`);
  const options: CheckFileOptions = {
    ...flags,
    ...(initial !== undefined && { initial: parseValue(initial) }),
    measure: !json && !flags.brief && (writeReport !== undefined || 'summary'),
  };
  const rows: CheckRow[] = [];
  // A rejected file does not stop the others from being checked.
  const errors = new Set<string>();
  const checkOne = (file: string | readonly string[]): void => {
    try {
      const onProgress = progressPrinter([file].flat().join(' + '), (line) => stderr.write(line));
      const checked = checkFile(file, { ...options, onProgress });
      for (const warning of checked.row.warnings) stderr.write(`warning: ${legible(warning)}\n`);
      rows.push(checked.row);
      if (!json) stdout.write(flags.brief ? verdictLine(checked.row) : describeFile(checked));
      writeReport?.(checked);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      errors.add(error.message);
    }
  };
  const isFinished = runInterruptibly(() => histories.forEach(checkOne));
  if (json && (rows.length > 0 || !isFinished)) stdout.write(jsonLine(rows));
  if (!isFinished) {
    for (const message of errors) stderr.write(`error: ${legible(message)}\n`);
    stderr.write(`interrupted: ${rows.length} of ${histories.length} files were checked\n`);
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
        `--columns expects comma-separated ROLE=NAME pairs, found '${pair}'; roles: ${roles.join(', ')}`,
      );
    return [known, name] as const;
  });
  return Object.fromEntries(pairs);
}

function parseMapping(text: string): Mapping {
  try {
    // Editors on Windows start a file with a byte order mark, which `trim` removes.
    return validMapping(JSON.parse(text.startsWith('{') ? text : readFileSync(text, 'utf8').trim()));
  } catch (error) {
    throw new UsageError(`--mapping ${text}: ${messageOf(error)}`);
  }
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

/** An untestable program is more specific than an unknown verdict. */
function exitCodeOf(rows: readonly CheckRow[]): number {
  const valid = worst(rows.map((row) => row.valid));
  if (valid === 'unknown')
    return rows.some(({ problem }) => problem !== undefined) ? exitCodes.program : exitCodes.unknown;
  return valid ? exitCodes.valid : exitCodes.invalid;
}
