/** The `check` command: flags, output and exit code. The work is done in harness/check. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { caseOfText, type Case } from '../../../reports/ci/cases.ts';
import type { Json } from '../../base/json.ts';
import { legible } from '../../../reports/data/text.ts';
import { exitCodes, messageOf, UsageError } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { message, phraseIn, phraseOfError, phrasesOf, type Phrase } from '../../contract/messages/index.ts';
import { worst } from '../../contract/verdict.ts';
import { checkFile } from '../../check/checkFile.ts';
import type { CheckedFile, CheckRow } from '../../check/evaluate.ts';
import { defaultBudgetSeconds, type CheckFileOptions } from '../../check/options.ts';
import { validMapping, type Mapping } from '../../history/tables/mapping.ts';
import { roleNamed, roles, type Columns } from '../../history/tables/roles.ts';
import { shellQuote } from '../../text/shellQuote.ts';
import { outputFile } from '../flagValues.ts';
import { reporterFlag, reportTo, type OutputFlags } from '../reporters.ts';
import { commonFlags, flag } from '../sharedFlags.ts';
import { reportLine, warningLine } from '../words.ts';
import { unstyled } from '../wrap.ts';
import { formatsTable, guaranteesTable, operationsTable, sampleHistoriesText } from './catalogues.ts';
import { runInterruptibly } from './interruptible.ts';
import { Printer } from './printer.ts';
import { progressPrinter } from './progress.ts';
import { describeFile, evidenceOf, headlineOf, verdictLine } from './report.ts';
import { createReportWriter } from './reportFlag.ts';
import { unbuffered, type Streams } from './unbuffered.ts';
import { checkWords } from './words.ts';
import { purposes } from '../purposes.ts';

interface Flags extends Omit<CheckFileOptions, 'initial'>, OutputFlags {
  readonly initial?: string;
  readonly list?: boolean;
  readonly merge?: boolean;
  readonly report?: string;
}

/** After Ctrl-C, the results so far are printed. Rejected files throw one UsageError once the others are checked. */
export function checkCommand(streams: Streams = unbuffered): Command {
  return new Command('check')
    .description(purposes.check)
    .usage('[options] <files...>')
    .argument('[files...]', 'history files, run folders, or - for stdin')
    .optionsGroup(commonFlags)
    .option(
      '--spec <name>',
      'the kind of object, such as queue, or a file with your own spec or test (default: inferred)',
    )
    .addOption(
      flag('guarantee', {
        help: "the guarantee to check, or 'strongest' to list the strongest that hold",
        byDefault: "the run's claim, or else the spec's strictest guarantee",
      }),
    )
    .addOption(
      flag('budget', { help: 'time limit per file' }).default(
        defaultBudgetSeconds,
        `${defaultBudgetSeconds}s`,
      ),
    )
    .option('--brief', 'print only the verdicts, which is faster')
    .option('--report <file>', 'also write an HTML report', outputFile)
    .optionsGroup('How to read the files:')
    .option(
      '--initial <value>',
      'initial value of every key, as JSON (default: empty; for EDN registers, tries both nil and 0)',
    )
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
    .addOption(flag('json', { help: 'print the results as a JSON array' }))
    .addOption(reporterFlag())
    .option('--export-edn <file>', "also write the history in Jepsen's EDN format", outputFile)
    .option('--list', 'list the specs, formats and guarantees')
    .helpOption('-h, --help', 'show this help')
    .addHelpText('after', `\n${sampleHistoriesText()}\n\n${epilogue}`)
    .action((files: readonly string[], flags: Flags, command: Command) => {
      if (files.length === 0 && !flags.list) command.error("error: missing required argument 'files'");
      return check(files, flags, streams);
    });
}

async function check(
  files: readonly string[],
  { list, report, ...flags }: Flags,
  streams: Streams,
): Promise<void> {
  const printer = new Printer(streams);
  if (list && files.length > 0) throw new UsageError(`--list checks nothing: omit it to check ${files[0]}`);
  if (list) return printer.result(`${operationsTable()}\n\n${formatsTable()}\n\n${guaranteesTable()}\n`);
  // As in other commands, the path of a test means that test. Here it supplies the spec and the checkers.
  const test = files.length > 1 && flags.spec === undefined ? files.find(isTestFile) : undefined;
  const histories = files.filter((file) => file !== test);
  const settings = await withSpecFile(test === undefined ? flags : { ...flags, spec: test });
  const count = flags.merge ? 1 : histories.length;
  const writeReport =
    report === undefined ? undefined : await createReportWriter(report, count, flags.language);
  run(histories, settings, printer, writeReport);
}

function isTestFile(path: string): boolean {
  return /\.ordeal\.[cm]?[jt]s$/.test(path);
}

/** Why a file was rejected. A program gets the command that tests it. */
function rejectionOf(path: string, error: UsageError): Phrase {
  if (!isTestFile(path) && !existsSync(join(path, 'submission.json'))) return phraseOfError(error);
  return message('cli.not-a-history', { path, command: `npm run jepsen -- ${shellQuote(path)}` });
}

/** The names of built-in specs have no dot or slash. */
async function withSpecFile(flags: Flags): Promise<Flags> {
  const { spec = '', ...others } = flags;
  if (!/[./]/.test(spec)) return flags;
  const { loadSpecFile } = await import('../../check/specFile.ts');
  return { ...others, ownChecks: await loadSpecFile(spec, flags.budget) };
}

/** An option whose placeholder shows its choices, which keeps its line in the help short. */
function oneOf(name: string, choices: readonly string[], description: string): Option {
  return new Option(`${name} <${choices.join('|')}>`, description).argParser((value) => {
    if (choices.includes(value)) return value;
    throw new InvalidArgumentError(`Allowed choices are ${choices.join(', ')}.`);
  });
}

const epilogue = `Examples:
  npm run check -- runs/latest
  npm run check -- history.jsonl --spec cas-register --budget 10s
  npm run check -- store/latest/history.edn --guarantee sequential

Exit codes: 0 valid, 1 violation, 2 unknown, 3 the run's program could not be
tested, 130 interrupted, 254 usage error or rejected file, 255 harness error.`;

function run(
  files: readonly string[],
  { initial, json, merge, language, reporter, ...flags }: Flags,
  printer: Printer,
  writeReport?: (checked: CheckedFile) => string,
): void {
  const histories = merge ? [files] : files;
  if (flags.exportEdn !== undefined && histories.length !== 1)
    throw new UsageError(message('cli.one-file', { flag: '--export-edn', files: files.length }));
  const options: CheckFileOptions = {
    ...flags,
    ...(initial !== undefined && { initial: parseValue(initial) }),
    measure: !json && !flags.brief && (writeReport !== undefined || 'summary'),
  };
  const rows: CheckRow[] = [];
  // A rejected file does not stop the others from being checked.
  const errors = new Set<string>();
  const cases: Case[] = [];
  const checkOne = (file: string | readonly string[]): void => {
    const name = [file].flat().join(' + ');
    try {
      const onProgress = progressPrinter(name, (line) => printer.progress(legible(line)), language);
      const checked = checkFile(file, { ...options, onProgress, explainsLater: true });
      const { row } = checked;
      for (const warning of phrasesOf(row, row.warnings))
        printer.note(warningLine(legible(phraseIn(warning, language)), language));
      // Copying a row explains its anomalies, which cannot wait for the other files.
      rows.push(json ? { ...row } : row);
      if (!json) printer.result(flags.brief ? verdictLine(row) : headlineOf(checked, language));
      if (!json && !flags.brief) printer.result(evidenceOf(checked, language, printer.columns));
      if (reporter.length > 0) cases.push(caseOf(checked, language));
      const report = writeReport?.(checked);
      if (report !== undefined && !json && !flags.brief) printer.result(`${reportLine(report, language)}\n`);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      const why = phraseIn(rejectionOf(name, error), language);
      errors.add(why);
      cases.push({ name, outcome: 'error', seconds: 0, message: why });
    }
  };
  const isFinished = runInterruptibly(() => histories.forEach(checkOne));
  printer.clearProgress();
  if (json && (rows.length > 0 || !isFinished)) printer.json(rows);
  reportTo(reporter, 'ordeal', [{ name: 'check', cases }]);
  if (!isFinished) {
    for (const why of errors) printer.note(`error: ${legible(why)}`);
    printer.note(checkWords[language].interrupted(rows.length, histories.length));
    process.exitCode = exitCodes.interrupted;
    return;
  }
  if (errors.size > 0) throw new UsageError([...errors].join('\n'));
  process.exitCode = exitCodeOf(rows);
}

function caseOf(checked: CheckedFile, language: Language): Case {
  const { file, valid, milliseconds, problem } = checked.row;
  const found = caseOfText(file, valid, milliseconds / 1000, unstyled(describeFile(checked, language)));
  return problem === undefined ? found : { ...found, outcome: 'error' };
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
