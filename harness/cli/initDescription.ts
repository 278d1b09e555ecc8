/** `ordeal init --rubric`: drafts the teacher's description of one submission, or tries the one that is there. */
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { legible, visible } from '../../reports/data/text.ts';
import { Interrupted, ProgramError, UsageError } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import { joined, message, phrase, phraseIn, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Manifest } from '../contract/submission.ts';
import {
  draftName,
  namesIn,
  reservedForRubric,
  whyNotWorking,
  withDrafting,
  type Drafting,
  type DraftingOptions,
} from '../grading/index.ts';
import {
  composeFileIn,
  isUneditedDraft,
  markedAsDraft,
  tryAndWrite,
  writeManifest,
  type Draft,
  type InitSettings,
} from '../init/index.ts';
import { isFile, manifestName } from '../targets/submission/manifestFile.ts';
import { commandIn } from '../text/commandIn.ts';
import { completed, factNotes } from './initQuestions.ts';
import { spelled } from './spelling.ts';
import { stopOnSignals } from './stopOnSignals.ts';
import { print, printNote } from './terminal.ts';

type Flags = InitSettings & DraftingOptions & { readonly force?: boolean; readonly language: Language };
type Note = (line: Phrase) => void;
type MakeDraft = (folder: string, settings: InitSettings, note: Note, signal: AbortSignal) => Promise<Draft>;

interface Work {
  readonly drafting: Drafting;
  readonly flags: Flags;
  readonly makeDraft: MakeDraft;
  readonly note: Note;
  readonly signal: AbortSignal;
}

/** Throws UsageError, Interrupted, or ProgramError if the description does not work yet. */
export async function initDescription(flags: Flags, makeDraft: MakeDraft): Promise<void> {
  const note: Note = (line) => printNote(legible(phraseIn(line, flags.language)));
  const stop = stopOnSignals(() => note(message('init.stopping')));
  try {
    await withDrafting(flags, (drafting) =>
      describe({ drafting, flags, makeDraft, note, signal: stop.signal }),
    );
  } finally {
    stop.release();
  }
}

async function describe(work: Work): Promise<void> {
  const { folder, initArguments } = work.drafting;
  const { start, run, compose, client, build, nodes, ports, hosts, force = false, language } = work.flags;
  const [final, draft] = [join(folder, manifestName), join(folder, draftName)];
  const present = [final, draft].filter(isFile);
  const isAnew = [start, run, compose, client, build, nodes, ports, hosts].some((flag) => flag !== undefined);
  const kept = present.find((file) => file === final || !isUneditedDraft(file));
  if (isAnew && kept !== undefined && !force) throw new UsageError(message('init.exists', { file: kept }));
  const earlier = isAnew ? undefined : present[0];
  const failure = await (earlier === undefined ? draftAnew(draft, work) : tryAgain(earlier, work));
  if (failure !== undefined) {
    const command = commandIn(`${spelled('npm run init --')} ${initArguments}`, language);
    const lines = [
      failure,
      message('description.try-again', { folder, command }),
      ...(isFile(final) ? [] : [message('description.stays-draft')]),
    ];
    throw new ProgramError(withCoded({ kind: 'api', explanation: joined(lines, '\n') }));
  }
  renameSync(earlier ?? draft, final);
  print(legible(`✓ ${phraseIn(message('description.works', { file: final }), language)}`));
}

/** Returns the failure, if there is one. */
async function tryAgain(file: string, { drafting, flags, note, signal }: Work): Promise<Phrase | undefined> {
  note(message('description.trying', { file }));
  const failure = await whyNotWorking(file, drafting, flags.language, signal);
  if (signal.aborted) throw new Interrupted(message('init.interrupted'));
  return failure;
}

/** Returns the failure, if there is one. */
async function draftAnew(file: string, work: Work): Promise<Phrase | undefined> {
  const {
    drafting: { program, folder },
    flags,
    makeDraft,
    note,
    signal,
  } = work;
  note(message('description.top-folder', { names: visible(namesIn(program).join(', '), 400) }));
  const draft = await makeDraft(program, await settingsFor(file, work), note, signal);
  note(message('init.trying', { file }));
  mkdirSync(folder, { recursive: true });
  const conclusion = await tryAndWrite(program, draft, flags.language, signal);
  const { manifest, notes, failure } = conclusion;
  rmSync(join(folder, manifestName), { force: true });
  const demands = reservedForRubric(manifest);
  const fields = Object.entries({ ...manifest, name: basename(folder) });
  const described = Object.fromEntries(
    fields.filter(([name]) => !demands.includes(name)),
  ) as unknown as Manifest;
  writeManifest(file, markedAsDraft(described, false));
  for (const line of [...factNotes(conclusion), ...notes]) note(phrase`  ${line}`);
  const leftOut = fields.filter(([name]) => demands.includes(name) && !(name in work.drafting.rubric));
  if (leftOut.length > 0)
    note(message('description.left-out', { fields: JSON.stringify(Object.fromEntries(leftOut)) }));
  // The first trial had its own time limits and options, and as many nodes as the commands started.
  const remaining = failure ?? (await tryAgain(file, work));
  if (remaining === undefined) writeManifest(file, described);
  return remaining;
}

async function settingsFor(file: string, { drafting, flags }: Work): Promise<InitSettings> {
  const { program, rubric, scratch, initArguments } = drafting;
  const trialFolder = join(scratch, 'trial');
  mkdirSync(trialFolder);
  const compose =
    (flags.run ?? flags.start) === undefined ? (flags.compose ?? composeFileIn(program)) : undefined;
  const given = {
    ...flags,
    ...(compose !== undefined && { compose }),
    model: rubric.model!,
    // Whether the data must survive a crash is for the rubric to say, and for its tests to find out.
    inMemory: false,
    description: { file, trialFolder },
  };
  return completed(program, given, flags.language, initArguments);
}
