/** Grades what students are given, as if one of them had handed it in untouched. It must not earn every item. */
import { mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { UsageError } from '../contract/exit.ts';
import type { Cause } from '../contract/cause.ts';
import { textIn, type Rubric } from '../contract/grading.ts';
import { localized, message, phraseOfError, type Phrase } from '../contract/messages/index.ts';
import { whyNoSandbox } from '../runtime/netns/machine.ts';
import { requirePosix } from '../runtime/platform.ts';
import { machineHiding } from '../runtime/sandbox/bubblewrap.ts';
import { keepingSecret } from '../runtime/sandbox/secretPaths.ts';
import { packagesAbove, type Machine } from '../runtime/sandbox/toolFolders.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { isFile, manifestName } from '../targets/submission/manifestFile.ts';
import { layOver, readCopy, type FileCopies } from '../targets/submission/overlay.ts';
import { gradeAll } from './gradeAll.ts';
import { overlayInHandout } from './handout/handout.ts';
import type { JobOptions } from './jobs.ts';
import { readRubricFiles, readStarter } from './rubrics/rubricFiles.ts';
import { stageTeacherFiles, type TeacherFiles } from './rubrics/teacherFiles.ts';
import { solutionOutput } from './solution.ts';
import { overlayInPlace } from './submissions/overlaid.ts';
import { ownFilesIn } from './submissions/ownFiles.ts';
import { prepareSubmission } from './submissions/prepare.ts';
import { filesOf } from './submissions/replacedWork.ts';
import { buildFiles, isSource } from './submissions/sourceFiles.ts';
import { Toolchain, type EquippedSubmission } from './toolchain/toolchain.ts';
import type { TrialContext } from './trials/runTrial.ts';
import { networkOf, type TrialOptions } from './trials/trialOptions.ts';
import { isUnit } from './units/index.ts';

type Options = JobOptions & { readonly language?: string };

/** The grading that the check is part of. */
interface Grading extends Pick<TrialContext, 'out' | 'deadline'> {
  readonly teacher: TeacherFiles;
  readonly toolchain: Toolchain;
  readonly machine: Machine | undefined;
  readonly isolation: TrialOptions;
}

/** Why items are withheld from a program that lacks the student's part. Other causes leave the question open. */
const signsOfMissingWork: readonly Cause['kind'][] = ['import', 'build', 'path', 'function', 'unserved'];

/**
 * Whether the rubric is that of a hand-out or an autograder. It was checked when that was written, it may lack the
 * hidden items, and whoever runs it cannot correct it.
 */
export function isDistributed({ overlay, solution }: Rubric, forGradescope = false): boolean {
  return solution === undefined && (forGradescope || overlay === overlayInHandout);
}

/** Warns if this machine cannot tell. Throws UsageError if the overlay and the starter earn every item. */
export async function requireWorkLeft(rubric: Rubric, grading: Grading, options: Options): Promise<void> {
  const { teacher, toolchain, machine, isolation, deadline } = grading;
  const { jobs, signal, language = 'en', onProgress } = options;
  // Its runs show the hidden functions' requests, so they are kept where no submission can read them.
  const out = join(solutionOutput(grading.out), 'handout');
  const source = { name: 'handout', path: join(out, 'files'), isArchive: false };
  rmSync(source.path, { recursive: true, force: true });
  layOver(source.path, untouchedFiles(rubric, teacher));
  const prepared = await prepareSubmission(source, rubric, out, networkOf(isolation), [], teacher);
  const untouched = toolchain.equip({ ...prepared, rubric, teacher }, machine);
  if (lacksScript(untouched)) return;
  onProgress?.({ kind: 'rubric', note: message('rubric.checking-handout') });
  const [graded] = await keepingSecret(teacher.secrets, () =>
    gradeAll([untouched], { out, deadline }, isolation, { jobs, signal, language, untilLoss: true }),
  );
  if (graded === undefined) return;
  const unpassed = graded.items.filter(({ status }) => status !== 'passed');
  if (unpassed.length === 0) {
    const folders = [rubric.overlay, rubric.starter].filter((one) => one !== undefined).join(', ');
    throw new UsageError(message('rubric.no-work-left', { folders }));
  }
  const lacksWork = unpassed.some(
    ({ status, cause }) => status !== 'withheld' || (cause && signsOfMissingWork.includes(cause.kind)),
  );
  if (!lacksWork) warnUnchecked(textIn(localized(unpassed[0]!, language).why ?? '', language), options);
}

/** The same check before a hand-out or an export is written. `folder` holds the rubric. Throws UsageError. */
export async function checkHandedOut(rubric: Rubric, folder: string, options: Options): Promise<void> {
  if ((rubric.overlay ?? rubric.starter) === undefined) return;
  // A mistake in these files is an error, also on a machine that cannot grade.
  readRubricFiles(rubric, folder);
  await withTemporaryFolder('ordeal-handout-', async (scratch) => {
    let grading: Grading;
    try {
      grading = await gradingIn(scratch, rubric, folder);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      return warnUnchecked(phraseOfError(error), options);
    }
    await requireWorkLeft(rubric, grading, options);
    await requireSolutionKept(rubric, grading);
  });
}

/** Only the teacher's own code runs, so it can do without a sandbox. Throws UsageError if this machine cannot grade. */
async function gradingIn(scratch: string, rubric: Rubric, folder: string): Promise<Grading> {
  requirePosix(message('machine.grading'));
  const isSandboxed = whyNoSandbox() === null;
  const toolchain = new Toolchain(rubric, isSandboxed);
  toolchain.requireStated();
  const [packages] = packagesAbove(resolve(folder, 'rubric.yaml'));
  if (packages !== undefined) symlinkSync(packages, join(scratch, 'node_modules'));
  const out = join(scratch, 'grades');
  mkdirSync(out);
  return {
    out,
    toolchain,
    teacher: await stageTeacherFiles(rubric, folder, out),
    machine: isSandboxed ? machineHiding([out]) : undefined,
    isolation: isSandboxed ? { network: 'netns', sandbox: true } : {},
  };
}

/** Before there is a class, the solution shows what the overlay will do to it. */
async function requireSolutionKept(rubric: Rubric, { teacher, out }: Grading): Promise<void> {
  if (teacher.solution === undefined) return;
  const source = { name: 'solution', path: teacher.solution, isArchive: false };
  const { replacements = [] } = await prepareSubmission(source, rubric, out, 'links', [], teacher);
  const lost = replacements.find((one) => one.source === 'replaced');
  if (lost !== undefined) throw new UsageError(message('rubric.replaces-solution', { files: filesOf(lost) }));
}

/** Whether an interpreter would be given a script that students have yet to write. No run is needed to see that fail. */
function lacksScript({ programs }: EquippedSubmission): boolean {
  return [...programs.values()].some(({ program: { folder, commands } }) => {
    const [interpreter = '', script = ''] = commands.run;
    const runsScript =
      /^(?:python[\d.]*|node)$/.test(interpreter) && /^\w[\w./-]*$/.test(script) && isSource(script);
    return runsScript && commands.build === undefined && !isFile(join(folder, script));
  });
}

function warnUnchecked(why: Phrase, { onProgress }: Options): void {
  onProgress?.({ kind: 'rubric', note: message('rubric.handout-unchecked', { why }) });
}

function untouchedFiles(rubric: Rubric, teacher: TeacherFiles): FileCopies {
  const overlay = overlayInPlace(teacher.overlay, rubric);
  const starter = rubric.starter === undefined ? changedStarter(teacher.source, overlay) : teacher.starter;
  return new Map([...launchFiles(teacher.solution), ...starter, ...overlay]);
}

/** A unit's starter, if the overlay changes it. What it earns as it stands is a matter for `grade calibrate`. */
function changedStarter(folder: string, overlay: FileCopies): FileCopies {
  const starter: FileCopies = isUnit(folder) ? readStarter(join(folder, 'starter')) : new Map();
  const isChanged = [...starter].some(
    ([path, file]) => overlay.get(path)?.content.equals(file.content) === false,
  );
  return isChanged ? starter : new Map();
}

/** The solution's manifest and build files, without which its code could not run. If it has no code, they are the work. */
function launchFiles(solution: string | undefined): FileCopies {
  if (solution === undefined) return new Map();
  const paths = ownFilesIn(solution).filter((path) => isFile(join(solution, path)));
  if (!paths.some(isSource)) return new Map();
  const names = [manifestName, 'package.json', 'tsconfig.json', ...buildFiles];
  return new Map(
    paths
      .filter((path) => names.includes(basename(path)))
      .map((path) => [path, readCopy(join(solution, path))]),
  );
}
