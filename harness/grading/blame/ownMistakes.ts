/** Finds evidence, in the ending and output of a failed build or start, that the fault is inside the submission. */
import { basename } from 'node:path';
import type { FailedProgram } from './failedProgram.ts';
import type { StagedFailure } from './failure.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';

const certainMistakes: readonly RegExp[] = [
  /\b(?:Indentation|Tab)Error\b|invalid syntax|missing separator|\bEJSONPARSE\b/,
  /Non-parseable POM (?!.*\/\.m2\/)|undefined reference to|multiple definition of/,
];

/** A file or a target that is named is not in the submission. */
const absences: readonly RegExp[] = [
  /can't open file '|Cannot find module '[./]|attempted relative import/,
  /No rule to make target|no makefile found|Missing script|go\.mod file not found|could not find `Cargo\.toml`/,
  /Could not read package\.json|Could not open requirements file|file not found: |Could not find or load main class/,
  /there is no POM in this directory/,
  /(?:^|[\s:'])(?!\/)[\w.-]*[./][\w./-]+'?: (?:No such file|not found)|\bspawn \.\S+ (?:ENOENT|EACCES)|cannot (?:open|stat) '?[\w.]/,
];

/** Whether the submission would fail like this on any machine. */
export function isCertainMistake(failure: StagedFailure, program: FailedProgram): boolean {
  const { ending, output } = failure;
  // The limits of the sandbox are the same on every machine.
  if (ending.kind === 'limit' || ending.kind === 'not-compiled') return true;
  const isSyntaxError = /\bSyntaxError\b/.test(output) && pointsToOwnLine(output, program);
  const fatal = fatalOutput(failure);
  return isSyntaxError || [...certainMistakes, ...absences].some((pattern) => pattern.test(fatal));
}

const absentFolder = /\bcd: (?:can't cd to |.*: No such file)/;

/** Whether it failed for want of a file, a folder or a target. */
export function missesFile(failure: StagedFailure): boolean {
  const fatal = fatalOutput(failure);
  return [...absences, absentFolder].some((pattern) => pattern.test(fatal));
}

/** A node outlived what it logged before its traceback, such as a file that it has yet to write. */
function fatalOutput({ stage, output }: StagedFailure): string {
  return stage === 'build' ? output : output.split('Traceback (most recent call last):').at(-1)!;
}

/** Whether a failed build blames a line of the submission, or says nothing but what the submission told it to. */
export function explainsBuild({ ending, output }: ProcessFailure, program: FailedProgram): boolean {
  const printed = output
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !makeSummary.test(line));
  const isOwnExit = ending.kind === 'exit' && printed.every((line) => program.spells(line));
  return isOwnExit || pointsToOwnLine(output, program);
}

/** Make names a line of the Makefile whatever the command on it failed for. */
const makeSummary = /^ *make(?:\[\d+\])?: \*\*\* \[/;
/** `node.c:12`, `node.ts(12,3)`, `Node.java:[12,3]` or `"node.py", line 12`. */
const sourceLine = /([\w.-]{1,200}\.\w{1,10})(?::\[?|\(|", line )\d/g;
/** `build.sh: line 12: ...`. Like make, a shell names the line whatever happened to the command on it. */
const scriptLine = /([\w.-]{1,200}\.\w{1,10}): (?:line )?\d/g;
const scriptMistake =
  /syntax error|unexpected EOF|bad substitution|unbound variable|parameter not set|not found|(?:invalid|illegal) option|\bcd: (?:can't cd to )?[\w.]|: \.\S+: Permission denied/i;
/** The stack of a build script leads to the command that it ran, whatever that failed for. */
const failedCommand = /\bCalledProcessError\b|\bError: Command failed\b/;
const stackFrame = /^\s*(?:at |File ")/;
/** A compiler's remark names a line that does compile. Rust has that place on the next line. */
const remark = /^(?:warning|note|help)\b.*\n *--> .*|^.*:\d+: note: .*/gm;
/** Maven prints its own stack, whose files may have the name of a student's, such as Launcher.java. */
const toolFrame = /^\s*at (?:java|jdk|org\.(?:apache|codehaus|eclipse))\./;

function pointsToOwnLine(output: string, program: FailedProgram): boolean {
  const names = new Set(program.files.map((file) => basename(file)));
  const namesOwnFile = (line: string, pattern: RegExp): boolean =>
    [...line.matchAll(pattern)].some(([, name = '']) => names.has(name));
  const ranCommand = failedCommand.test(output);
  return output
    .replaceAll(remark, '')
    .split('\n')
    .filter((line) => !makeSummary.test(line) && !/\bwarning\b|node_modules\/|-packages\//i.test(line))
    .filter((line) => !toolFrame.test(line) && !(ranCommand && stackFrame.test(line)))
    .some(
      (line) =>
        namesOwnFile(line, sourceLine) || (scriptMistake.test(line) && namesOwnFile(line, scriptLine)),
    );
}
