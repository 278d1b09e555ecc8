/** The `grade export` commands: flags and output. */
import { Command } from 'commander';
import { studentPackageName } from '../../build/teacherOnly.ts';
import type { Language } from '../../contract/language.ts';
import { message, phraseIn } from '../../contract/messages/index.ts';
import {
  containerSize,
  exportAutograder,
  exportStudentPackage,
  requireStartingStarter,
  type AutograderOptions,
  type ExportedAutograder,
} from '../../grading/index.ts';
import { secondsWithUnit, timerSecondsMax } from '../flagValues.ts';
import { flag } from '../sharedFlags.ts';
import { printNote } from '../terminal.ts';
import { formatSeconds } from '../workProgress.ts';
import { withProgress } from './progress.ts';
import { noticeWords } from './words.ts';

export function exportCommand(): Command {
  return new Command('export')
    .description("Build an autograder, or the students' package")
    .addCommand(gradescopeCommand())
    .addCommand(studentsCommand())
    .addCommand(checkStarterCommand(), { hidden: true });
}

function gradescopeCommand(): Command {
  return new Command('gradescope')
    .description('Build a Gradescope autograder that contains the rubric and this Ordeal version')
    .addOption(
      flag('rubric', { help: 'rubric to grade by', byDefault: "the one for each submission's model" }),
    )
    .option(
      '--timeout <time>',
      'the timeout that is set in Gradescope (default: 10m)',
      secondsWithUnit(timerSecondsMax),
    )
    .addOption(flag('out', { value: 'file', help: 'output file' }).default('autograder.zip'))
    .action((flags: AutograderOptions & { readonly language: Language }) =>
      withProgress(
        (control) => exportAutograder({ ...flags, ...control }),
        (exported) => printAutograder(exported, flags.language),
        flags.language,
      ),
    );
}

function printAutograder(exported: ExportedAutograder | undefined, language: Language): void {
  if (exported === undefined) return;
  const { file, warnings, excessSeconds } = exported;
  for (const warning of warnings) printNote(phraseIn(warning, language));
  if (excessSeconds !== undefined)
    printNote(noticeWords[language].shortTimeout(formatSeconds(excessSeconds)));
  printNote(phraseIn(message('export.container', { size: containerSize }), language));
  process.stdout.write(`${file}\n`);
}

function studentsCommand(): Command {
  return new Command('students')
    .description('Write a package of Ordeal for students, without solutions or solved examples')
    .addOption(flag('out', { value: 'file', help: 'output file' }).default(studentPackageName()))
    .action(async ({ out, language }: { readonly out: string; readonly language: Language }) => {
      printNote(phraseIn(message('export.packing'), language));
      process.stdout.write(`${await exportStudentPackage(out)}\n`);
    });
}

/** Only an autograder's setup.sh calls it. */
function checkStarterCommand(): Command {
  return new Command('check-starter')
    .description('Build and start the starter of an unpacked autograder')
    .argument('<folder>')
    .action((folder: string, { language }: { readonly language: Language }) =>
      withProgress(
        ({ signal }) => requireStartingStarter(folder, { language, signal }),
        () => undefined,
        language,
      ),
    );
}
