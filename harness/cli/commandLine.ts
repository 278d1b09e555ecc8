/**
 * Behaviour shared by all commands: results go to stdout, progress and errors go to stderr, and exit codes follow
 * harness/contract/exit.ts.
 */
import type { Command } from 'commander';
import { CommanderError } from 'commander';
import { legible } from '../../reports/data/text.ts';
import { exitCodes, HarnessError, Interrupted, ProgramError, UsageError, stackOf } from '../contract/exit.ts';
import { noticeRepeats } from './droppedFlags.ts';
import { correctedLine } from './forgottenDashes.ts';
import { release } from '../build/release.ts';
import { hasWatchedHooks } from '../runtime/watch/processWatch.ts';
import { spelled } from './spelling.ts';

/**
 * Prints an error and returns its exit code. Only bugs in the harness get a stack trace. Messages are sanitised,
 * because they may contain output of the program under test.
 */
function report(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.valid : exitCodes.usage;
  if (error instanceof UsageError || error instanceof HarnessError) {
    process.stderr.write(`error: ${legible(spelled(error.message))}\n`);
    if (error instanceof UsageError) return exitCodes.usage;
    if (error instanceof ProgramError) return exitCodes.program;
    return error instanceof Interrupted ? exitCodes.interrupted : exitCodes.harness;
  }
  if (isSystemError(error)) {
    process.stderr.write(`error: system call failed: ${legible(error.message)}\n`);
    return exitCodes.harness;
  }
  process.stderr.write(`error: this is a bug in Ordeal; please report it:\n${legible(stackOf(error))}\n`);
  return exitCodes.harness;
}

/** Errors caused by the environment, not the harness: a full disk, missing permissions, no temporary folder. */
function isSystemError(error: unknown): error is Error {
  const codes = ['ENOSPC', 'EDQUOT', 'EFBIG', 'EROFS', 'EACCES', 'EPERM', 'EMFILE', 'ENFILE', 'EIO'];
  if (!(error instanceof Error)) return false;
  const { code = '', syscall }: NodeJS.ErrnoException = error;
  return codes.includes(code) || syscall === 'mkdtemp';
}

function prepare(command: Command): void {
  command
    .exitOverride()
    .showSuggestionAfterError(true)
    .configureOutput({
      writeOut: (text) => process.stdout.write(spelled(text)),
      outputError: (text, write) => write(spelled(withDashes(withExcess(text, command), command))),
    })
    .showHelpAfterError('(--help shows all options, with examples)');
  noticeRepeats(command);
  // Rewrite descriptions before commander wraps them.
  for (const option of command.options) option.description = spelled(option.description);
  for (const child of command.commands) prepare(child);
}

/** Names the excess arguments, which commander only counts. */
function withExcess(text: string, { args, registeredArguments }: Command): string {
  const excess = args.slice(registeredArguments.length).join(' ');
  return text.replace(
    /too many arguments\..*/,
    () =>
      `too many arguments: '${excess}' is not the value of any flag. Write lists without spaces, as in a,b`,
  );
}

/** Suggests `--model` for `-model`, since some other tools accept a single dash. */
function withDashes(text: string, { options }: Command): string {
  const [, name = ''] = /unknown option '-(\w[\w-]+)/.exec(text) ?? [];
  const intended = options.find(({ long }) => long === `--${name}`);
  return intended === undefined ? text : `${text.trimEnd()}\n(Did you mean --${name}?)\n`;
}

/** The commands of an entry point. */
export interface Commands {
  /** Throws UsageError for an unknown name. */
  readonly commandNamed: (name: string) => Promise<Command>;
  /** The output of `--help` without a command. */
  readonly overview: () => Promise<string>;
}

async function run(
  { commandNamed, overview }: Commands,
  name: string | undefined,
  args: readonly string[],
): Promise<void> {
  const [topic] = args;
  if (name === 'help' && topic !== undefined) return run({ commandNamed, overview }, topic, ['--help']);
  if (['--version', '-V', '-v'].includes(name ?? '')) return void process.stdout.write(`${release()}\n`);
  if (['--help', '-h', 'help'].includes(name ?? ''))
    return void process.stdout.write(spelled(await overview()));
  if (name === undefined) {
    process.stderr.write(spelled(await overview()));
    process.exitCode = exitCodes.usage;
    return;
  }
  if (name.startsWith('-')) throw new UsageError(`a command is missing.\n\n${await overview()}`);
  const command = await commandNamed(name);
  prepare(command);
  const script = command.name();
  const corrected = correctedLine(script, command.options, args, process.env);
  command.name(spelled(`npm run ${script} --`));
  if (corrected !== null)
    throw new UsageError(`npm did not pass the flags on, because '--' is missing. Run:\n  ${corrected}`);
  await command.parseAsync(args, { from: 'user' });
}

/** Runs the command in this process's arguments. */
export function runCommandLine(commands: Commands): void {
  // By default Node would exit with 1, which means that a violation was found.
  process.on('uncaughtException', (error: NodeJS.ErrnoException) => {
    // The reader closed the pipe, as `head` does, so there is no point in printing an error.
    process.exit(error.code === 'EPIPE' ? exitCodes.harness : report(error));
  });
  const [, , name, ...args] = process.argv;
  void run(commands, name, args)
    .catch((error: unknown) => {
      process.exitCode = report(error);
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
