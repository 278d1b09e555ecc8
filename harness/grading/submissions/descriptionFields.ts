/** Divides the fields of a manifest between a submission's description and the rubric. Pure. */
import type { Rubric } from '../../contract/grading.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Manifest } from '../../contract/submission.ts';

type Owner = 'description' | 'rubric' | 'both';

/** A description says how to build, start and talk to a program. Where both may set a field, the rubric's value counts. */
const owners: Readonly<Record<keyof Manifest, Owner>> = {
  name: 'description',
  build: 'description',
  run: 'description',
  leader: 'description',
  proxy: 'description',
  processes: 'description',
  env: 'description',
  stdin: 'description',
  ports: 'description',
  hosts: 'description',
  peerPort: 'description',
  startOrder: 'description',
  startPauseSeconds: 'description',
  draft: 'description',
  sharedFolder: 'description',
  clients: 'description',
  transport: 'description',
  proto: 'description',
  api: 'description',
  client: 'description',
  state: 'description',
  model: 'both',
  nodes: 'both',
  options: 'rubric',
  durable: 'rubric',
  survivesPowerLoss: 'rubric',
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

/** The names of those of the `fields` that only `owner` may set. */
export function reservedFor(owner: Owner, fields: object): readonly string[] {
  return Object.keys(fields).filter((name) => owners[name as keyof Manifest] === owner);
}

/** The mistakes of a rubric that has a folder of descriptions. */
export function descriptionProblems(rubric: Rubric): readonly Phrase[] {
  if (rubric.descriptions === undefined) return [];
  const misplaced = [...reservedFor('description', rubric), ...(rubric.programs ? ['programs'] : [])];
  return [
    ...(rubric.model === undefined ? [message('description.needs-model')] : []),
    ...misplaced.map((field) => message('description.field-in-rubric', { field })),
  ];
}
