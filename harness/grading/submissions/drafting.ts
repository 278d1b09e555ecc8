/** What `init --rubric` needs of grading: one submission as a grading would unpack it, and a trial of its description. */
import { mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { visible } from '../../../reports/data/text.ts';
import { UsageError } from '../../contract/exit.ts';
import { textIn, type Rubric } from '../../contract/grading.ts';
import { joined, message, phraseOf, phrasesOf, type Phrase } from '../../contract/messages/index.ts';
import type { Results } from '../../contract/results.ts';
import { runInWorker } from '../../engine/worker.ts';
import { whyNoSandbox } from '../../runtime/netns/machine.ts';
import { keepingSecret } from '../../runtime/sandbox/secretPaths.ts';
import { packagesAbove } from '../../runtime/sandbox/toolFolders.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { surveyClass } from '../grade.ts';
import { conflictWith } from '../rubrics/fit.ts';
import { gradedManifest } from '../rubrics/gradedManifest.ts';
import { changedFields } from '../trials/programOptions.ts';
import { loadRubric } from '../rubrics/select.ts';
import { secretsDuringGrading } from '../solution.ts';
import { rulesFor } from '../trials/plan.ts';
import { readDescription } from './description.ts';
import { prepareSubmission } from './prepare.ts';

export interface DraftingOptions {
  /** A class or a single submission, as for `grade`. */
  readonly path: string;
  readonly rubric: string;
  readonly only?: string;
  readonly language: string;
}

export interface Drafting {
  readonly rubric: Rubric;
  /** The submission's folder, with the overlay. It may be the original, so nothing is written to it. */
  readonly program: string;
  /** The folder of its description. It need not exist. */
  readonly folder: string;
  /** What selects this submission in an `init` command. */
  readonly initArguments: string;
  /** A temporary folder. */
  readonly scratch: string;
}

/** No sandbox shows the teacher's secrets until `work` ends. Throws UsageError. */
export async function withDrafting(
  options: DraftingOptions,
  work: (drafting: Drafting) => Promise<void>,
): Promise<void> {
  const rubric = loadRubric(options.rubric);
  if (rubric.descriptions === undefined)
    throw new UsageError(message('description.not-in-rubric', { file: options.rubric }));
  const why = whyNoSandbox();
  if (why !== null) throw new UsageError(message('description.no-sandbox', { why }));
  await withTemporaryFolder('ordeal-description-', async (scratch) => {
    const [packages] = packagesAbove(resolve(options.rubric));
    if (packages !== undefined) symlinkSync(packages, join(scratch, 'node_modules'));
    const survey = await surveyClass({ out: scratch, scratch }, rubric, {
      ...options,
      submissions: [options.path],
    });
    const { selected, found, teacher, descriptions } = survey;
    const [source, other] = selected;
    if (source === undefined || other !== undefined) {
      const names = selected.map(({ name }) => visible(name, 200)).join('; ');
      throw new UsageError(message('description.which', { names }));
    }
    await keepingSecret(secretsDuringGrading(teacher, scratch), async () => {
      const { name, problem, withheld, programFolders } = await prepareSubmission(
        source,
        rubric,
        scratch,
        'netns',
        found.submissions,
        teacher,
      );
      if (problem !== undefined) throw new UsageError(problem);
      if (withheld !== undefined) throw new UsageError(textIn(withheld, options.language));
      await work({
        rubric,
        program: realpathSync(programFolders!.get(undefined)!),
        folder: descriptions!.folderOf(name),
        initArguments: descriptions!.initArguments(name),
        scratch,
      });
    });
  });
}

/** Why a write and a read do not work in the sandbox, under the rubric's rules. A failed run is kept. Throws UsageError. */
export async function whyNotWorking(
  manifestFile: string,
  { rubric, program }: Drafting,
  language: string,
  signal: AbortSignal,
): Promise<Phrase | undefined> {
  const { manifest } = await readDescription(manifestFile, program, rubric);
  const test = rubric.model === 'crdt' ? 'count-and-read' : 'write-and-read';
  const rules = rulesFor(rubric, {});
  const item = { id: test, title: test, points: 1 };
  const graded = gradedManifest(manifest, rules, item, true);
  const conflict = conflictWith(graded, rules.nodes, item);
  if (conflict !== undefined) return textIn(conflict, language);
  // Not beside the adapter, since a run holds copies of the program.
  const out = mkdtempSync(join(tmpdir(), 'ordeal-init-'));
  const results = await runInWorker(
    {
      submission: program,
      manifest: manifestFile,
      rules: JSON.stringify(changedFields(graded, manifest)),
      test,
      network: 'netns',
      sandbox: true,
      out,
    },
    { signal },
  );
  const lines = trialFailures(results);
  if (lines !== undefined) return joined([...lines, message('init.logs', { folder: out })], '\n  ');
  rmSync(out, { recursive: true, force: true });
  return undefined;
}

/** Undefined if the trial would earn its points. */
function trialFailures(results: Results): readonly Phrase[] | undefined {
  const { problem, valid, reasons, warnings } = results;
  if (problem !== undefined) return [phraseOf(problem, problem.explanation)];
  return valid === true ? undefined : phrasesOf(results, [...reasons, ...warnings]);
}
