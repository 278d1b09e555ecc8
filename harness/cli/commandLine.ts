/**
 * Behaviour shared by all commands: results go to stdout, progress and errors go to stderr, and exit codes follow
 * harness/contract/exit.ts.
 */
import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { CommanderError } from 'commander';
import { legible } from '../../reports/data/text.ts';
import { exitCodes, HarnessError, Interrupted, ProgramError, UsageError, stackOf } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import { errorIn, message } from '../contract/messages/index.ts';
import { noticeRepeats } from './droppedFlags.ts';
import { correctedLine } from './forgottenDashes.ts';
import { release } from '../build/release.ts';
import { hasWatchedHooks } from '../runtime/watch/processWatch.ts';
import { rewriteHelp, translated, translatedPage } from './help/translate.ts';
import { commandFirst, languageIn } from './language.ts';
import { spelled } from './spelling.ts';
import { print, printNote } from './terminal.ts';
import { sharedWords } from './words.ts';

/**
 * Prints an error and returns its exit code. Only bugs in the harness get a stack trace. Messages are sanitised,
 * because they may contain output of the program under test.
 */
function report(error: unknown, language: Language): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.valid : exitCodes.usage;
  if (error instanceof UsageError || error instanceof HarnessError) {
    printNote(`error: ${legible(spelled(errorIn(error, language)))}`);
    if (error instanceof UsageError) return exitCodes.usage;
    if (error instanceof ProgramError) return exitCodes.program;
    return error instanceof Interrupted ? exitCodes.interrupted : exitCodes.harness;
  }
  if (isSystemError(error)) {
    printNote(`error: ${sharedWords[language].systemCall}: ${legible(error.message)}`);
    return exitCodes.harness;
  }
  printNote(`error: ${sharedWords[language].ownBug}:\n${legible(stackOf(error))}`);
  return exitCodes.harness;
}

/** Errors caused by the environment, not the harness: a full disk, missing permissions, no temporary folder. */
function isSystemError(error: unknown): error is Error {
  const codes = ['ENOSPC', 'EDQUOT', 'EFBIG', 'EROFS', 'EACCES', 'EPERM', 'EMFILE', 'ENFILE', 'EIO'];
  if (!(error instanceof Error)) return false;
  const { code = '', syscall }: NodeJS.ErrnoException = error;
  return codes.includes(code) || syscall === 'mkdtemp';
}

function prepare(command: Command, commands: Commands, language: Language): void {
  const shown = (page: string): string => spelled(translatedPage(page, language));
  command
    .exitOverride()
    .showSuggestionAfterError(true)
    .configureOutput({
      writeOut: (text) => print(shown(text)),
      outputError: (text) =>
        printNote(legible(shown(withHint(withExcess(text, command), command, commands)))),
    })
    .showHelpAfterError(shown('(--help shows all options, with examples)'));
  noticeRepeats(command, language);
  rewriteHelp(command, (text) => spelled(translated(text, language)));
  for (const child of command.commands) prepare(child, commands, language);
}

/** Names the excess arguments, which commander only counts. */
function withExcess(text: string, { args, registeredArguments }: Command): string {
  const excess = args.slice(registeredArguments.length).join(' ');
  const isPath = registeredArguments.length === 0 && existsSync(excess);
  const advice = isPath
    ? 'This command takes no path; jepsen, sim, bench and grade run your program'
    : 'Write lists without spaces, as in a,b';
  return text.replace(
    /too many arguments\..*\S/s,
    () => `too many arguments: '${excess}' is not the value of any flag. ${advice}`,
  );
}

/** Replaces commander's suggestion, which goes by spelling alone. Some other tools accept a single dash, as in `-model`. */
function withHint(text: string, command: Command, { intendedFlag }: Commands): string {
  const [complaint, typed] = /^error: unknown option '(.*)'/.exec(text) ?? [];
  if (typed === undefined) return text;
  const withTwoDashes = command.options.find(({ long }) => long === `-${typed.split('=')[0]}`);
  const intended = withTwoDashes?.long ?? intendedFlag?.(typed, command);
  return intended === undefined ? text : `${complaint}\n(Did you mean ${intended}?)\n`;
}

/** The commands of an entry point. */
export interface Commands {
  /** Throws UsageError for an unknown name. */
  readonly commandNamed: (name: string, args: readonly string[]) => Promise<Command>;
  /** The output of `--help` without a command. */
  readonly overview: () => string;
  /** What the user probably meant by an unknown flag. */
  readonly intendedFlag?: (typed: string, command: Command) => string | undefined;
}

async function run(commands: Commands, words: readonly string[], language: Language): Promise<void> {
  const [name, ...args] = commandFirst(words);
  const overview = (): string => translatedPage(commands.overview(), language);
  const [topic] = commandFirst(args);
  if (name === 'help' && topic !== undefined) return run(commands, [topic, '--help'], language);
  if (['--version', '-V', '-v'].includes(name ?? '')) return void process.stdout.write(`${release()}\n`);
  if (['--help', '-h', 'help'].includes(name ?? '')) return print(spelled(overview()));
  if (name === undefined) {
    printNote(spelled(overview()));
    process.exitCode = exitCodes.usage;
    return;
  }
  if (name.startsWith('-'))
    throw new UsageError(`${translated('a command is missing.', language)}\n\n${overview()}`);
  const command = await commands.commandNamed(name, args);
  prepare(command, commands, language);
  const script = command.name();
  const corrected = correctedLine(script, command.options, args, process.env);
  command.name(spelled(`npm run ${script} --`));
  if (corrected !== null) throw new UsageError(message('cli.forgotten-dashes', { command: corrected }));
  await command.parseAsync(args, { from: 'user' });
}

/** Runs the command in this process's arguments. */
export function runCommandLine(commands: Commands): void {
  const words = process.argv.slice(2);
  const language = languageIn(words);
  // By default Node would exit with 1, which means that a violation was found.
  process.on('uncaughtException', (error: NodeJS.ErrnoException) => {
    // The reader closed the pipe, as `head` does, so there is no point in printing an error.
    process.exit(error.code === 'EPIPE' ? exitCodes.harness : report(error, language));
  });
  void run(commands, words, language)
    .catch((error: unknown) => {
      process.exitCode = report(error, language);
    })
    .then(() => hasWatchedHooks() && exitWhenFlushed());
}

/** A user's file may hold timers or sockets, which would keep a finished command alive. */
function exitWhenFlushed(): void {
  const flushed = [process.stdout, process.stderr]
    .filter((stream) => stream.writableLength > 0)
    .map((stream) => new Promise((resolve) => stream.write('', resolve)));
  void Promise.all(flushed).then(() => setTimeout(() => process.exit()).unref());
}
