/**
 * Says who may set each field of a graded program's manifest. A field that is added to a manifest fails the type check until it has
 * an owner here. Pure.
 */
import type { ApiOperation } from '../../contract/apiProfile.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { ApiOverrides, Manifest } from '../../contract/submission.ts';

/**
 * - `student`: how to build and start the program, and where its routes are;
 * - `teacher`: what the program consists of and offers. The rubric says that, or the teacher's description of the program;
 * - `rubric`: what is demanded of every program.
 *
 * The rubric may also set a student's field, and its value then counts.
 */
type Owner = 'student' | 'teacher' | 'rubric';

type Owners<Fields> = Readonly<Record<keyof Fields, Owner>>;

export const manifestOwners: Owners<Manifest> = {
  name: 'student',
  build: 'student',
  run: 'student',
  leader: 'student',
  processes: 'student',
  env: 'student',
  stdin: 'student',
  ports: 'student',
  hosts: 'student',
  peerPort: 'student',
  startOrder: 'student',
  startPauseSeconds: 'student',
  draft: 'student',
  transport: 'student',
  proto: 'student',
  // Its parts have their own owners, below.
  api: 'student',

  model: 'teacher',
  nodes: 'teacher',
  // No fault reaches a proxy. If the rubric asks for one, the student may say how it starts.
  proxy: 'teacher',
  clients: 'teacher',
  sharedFolder: 'teacher',
  client: 'teacher',
  protocol: 'teacher',
  // It switches invariants on. If the rubric asks for it, the student may say where it is.
  state: 'teacher',

  options: 'rubric',
  durable: 'rubric',
  survivesPowerLoss: 'rubric',
  survivesDiskFaults: 'rubric',
  syncsFolders: 'rubric',
  survivesClockSkew: 'rubric',
  deduplicates: 'rubric',
  duplicates: 'rubric',
  readySeconds: 'rubric',
  timeoutMs: 'rubric',
  withinSeconds: 'rubric',
  pace: 'rubric',
  random: 'rubric',
  statement: 'rubric',
  overlay: 'rubric',
};

export const apiOwners: Owners<ApiOverrides> = {
  profile: 'student',
  values: 'student',
  contexts: 'student',
  leader: 'student',
  // A student may say that a route is missing, but earns no item that needs it (unchecked.ts).
  operations: 'student',
  writes: 'teacher',
  valueBytes: 'teacher',
};

/** A mapping of responses gains a student nothing, since the program could itself have sent the response that it is read as. */
export const operationOwners: Owners<ApiOperation> = {
  method: 'student',
  path: 'student',
  body: 'student',
  result: 'student',
  siblings: 'student',
  statuses: 'student',
  answers: 'student',
  refusals: 'teacher',
};

/** Those of the `fields` that are the student's. */
export function studentsPart<Fields extends object>(
  fields: Fields,
  owners: Readonly<Partial<Record<keyof Fields, Owner>>>,
): Partial<Fields> {
  const own = Object.entries(fields).filter(([name]) => owners[name as keyof Fields] === 'student');
  return Object.fromEntries(own) as Partial<Fields>;
}

/** The names of those of the `fields` that only a rubric may set. */
export function reservedForRubric(fields: object): readonly string[] {
  return Object.keys(fields).filter((name) => manifestOwners[name as keyof Manifest] === 'rubric');
}

/** The mistakes of a rubric that has a folder of descriptions. Its `model` and `nodes` override theirs. */
export function descriptionProblems(rubric: Rubric): readonly Phrase[] {
  if (rubric.descriptions === undefined) return [];
  const { model, nodes: _, ...others } = rubric;
  const described = Object.keys(others).filter((name) =>
    ['student', 'teacher'].includes(manifestOwners[name as keyof Manifest]),
  );
  const misplaced = [...described, ...(rubric.programs ? ['programs'] : [])];
  return [
    ...(model === undefined ? [message('description.needs-model')] : []),
    ...misplaced.map((field) => message('description.field-in-rubric', { field })),
  ];
}
