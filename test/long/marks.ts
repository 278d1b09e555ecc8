/** Grades each known mistake, each starter and each correct solution once, with the command that a teacher uses. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { createPrng, type Prng } from '../../harness/base/prng.ts';
import { textIn, type Rubric, type SubmissionGrade } from '../../harness/contract/grading.ts';
import { fieldsOf, measuredMarkOf } from '../../harness/grading/calibration/measuredMark.ts';
import { families } from '../../harness/grading/catalogue/index.ts';
import type { UnitProgram } from '../../harness/grading/catalogue/unitPrograms.ts';
import { writeVariant } from '../../harness/grading/catalogue/variant.ts';
import { readGradebook } from '../../harness/grading/exports/gradeFolder.ts';
import { loadRubric } from '../../harness/grading/rubrics/select.ts';
import { unitNames } from '../../harness/grading/units/index.ts';
import { whyNoSandbox } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { runCommand } from '../command.ts';
import { expectationOf, programsOf, type Expectation } from '../harness/grading/calibration/knownMistakes.ts';
import { rubricOf } from '../harness/grading/catalogue/rule.ts';
import {
  missingFor,
  onlySearch,
  pathFor,
  writeHandIn,
  type HandIn,
} from '../harness/grading/units/handIn.ts';
import { otherSolutions, slowSolution } from '../harness/grading/units/styles.ts';
import type { Outcome, Unit } from './unit.ts';

const limitSeconds = 900;

/** The mean duration of a grading on one core, by unit or by model of the catalogue. */
const gradingSeconds: Readonly<Record<string, number>> = {
  election: 51,
  'g-counter': 22,
  'read-write-quorums': 87,
  'storage-node': 37,
  'vector-clocks': 33,
  causal: 53,
  crdt: 28,
  eventual: 41,
  'leader-follower': 85,
  quorum: 56,
  raft: 100,
};

/**
 * The gradings that would take about five minutes or more on one core, with their duration on two. These programs stop serving, so
 * most tests wait until their limit.
 */
const longGradingSeconds: Readonly<Record<string, number>> = {
  'raft needs-all': 400,
  'raft fixed-leader': 240,
};

interface Grading {
  /** A unit, or a model of the catalogue. */
  readonly group: string;
  readonly name: string;
  readonly write: (parent: string) => HandIn;
  readonly problemsOf: (graded: SubmissionGrade) => readonly string[];
}

function unitOf(grading: Grading): Unit {
  const { group } = grading;
  const name = `marks: ${group} ${grading.name}`;
  const longSeconds = longGradingSeconds[`${group} ${grading.name}`];
  return {
    name,
    seconds: longSeconds ?? gradingSeconds[group]!,
    ...(longSeconds === undefined && { cores: 1, isPinned: true }),
    lacking: () => missingFor(group),
    run: async () => outcomeOf(name, await graded(grading), grading),
  };
}

function graded({ group, write }: Grading): Promise<SubmissionGrade> {
  return withTemporaryFolder('ordeal-marks-', async (parent) => {
    const { folder, rubric } = write(join(parent, 'programs'));
    // The rubric's folder counts as the teacher's, so the program is kept out of it.
    const file = join(parent, 'rubric', 'rubric.json');
    mkdirSync(join(parent, 'rubric'));
    writeFileSync(file, JSON.stringify(rubric));
    const out = join(parent, 'grades');
    const sandbox = whyNoSandbox() === null ? [] : ['--unsafe-no-sandbox'];
    const command = ['grade', folder, '--rubric', file, '--jobs', '1', '--out', out, ...sandbox];
    const { stderr } = await runCommand(command, limitSeconds, { ...process.env, PATH: pathFor(group) });
    const submission = readGradebook(out)?.submissions[0];
    if (submission === undefined) throw new Error(`it was not graded: ${stderr}`);
    return submission;
  });
}

function outcomeOf(name: string, submission: SubmissionGrade, { problemsOf }: Grading): Outcome {
  const row = fieldsOf(measuredMarkOf(submission));
  const problems = [...(submission.needsPerson ? ['its mark is withheld'] : []), ...problemsOf(submission)];
  if (problems.length === 0) return { passed: true, figure: row.join(', ') };
  const lines = [
    problems.join('; '),
    ...reasonsOf(submission),
    ...row,
    `repeat  npm run test:long -- '${name}'`,
  ];
  return { passed: false, figure: lines.join('\n  ') };
}

function reasonsOf({ items }: SubmissionGrade): readonly string[] {
  return items
    .filter(({ points, max }) => points < max)
    .map(({ id, status, why = '' }) => `${id} is ${status}: ${textIn(why, 'en')}`);
}

function departuresFrom({ measured }: Expectation, submission: SubmissionGrade): readonly string[] {
  if (measured === undefined) return ['its row has no mark'];
  if (isDeepStrictEqual(measuredMarkOf(submission), measured)) return [];
  return [`its row has ${fieldsOf(measured).join(', ')}`];
}

function flawsOfCorrect({ score, max, items }: SubmissionGrade): readonly string[] {
  const search = items.flatMap(({ trials }) => trials).find(({ name }) => name === 'search');
  return [
    ...(score === max ? [] : ['it is correct, but loses points']),
    ...(search?.outcome === 'held' ? [] : [`its search is ${search?.outcome ?? 'missing'}`]),
  ];
}

function problemsInUnit(unit: string, program: UnitProgram, submission: SubmissionGrade): readonly string[] {
  const { items } = submission;
  if (program.name === 'solution') {
    const uncharged = items.flatMap((item) => item.uncharged ?? []);
    return [...flawsOfCorrect(submission), ...uncharged.map(({ name }) => `${name} found a violation`)];
  }
  // No test of this unit erases a disk.
  const blamesDisk = unit === 'election' && reasonsOf(submission).some((why) => why.includes('erased'));
  return [...departuresFrom(program, submission), ...(blamesDisk ? ['a reason names an erased disk'] : [])];
}

/** A search with other seeds, under random conditions that are within the unit's. */
function randomSearch(rubric: Rubric, prng: Prng): Rubric {
  const { faults = [], overlap = 1, delayMaxMs = 300, sizes } = rubric.conditions!;
  const conditions = {
    ...rubric.conditions,
    // Some promises need these two.
    faults: faults.filter((name) => ['partition', 'kill'].includes(name) || prng.chance(0.7)),
    overlap: prng.int(1, overlap + 1),
    delayMaxMs: prng.int(50, delayMaxMs + 1),
    sizes: { ...sizes!, backlog: prng.int(20, sizes!.backlog + 1) },
  };
  return { ...onlySearch(rubric, 2), conditions, seeds: { public: [prng.int(1, 1000)] } };
}

function underRandomConditions(unit: string, seed: number): Unit {
  const write = (parent: string): HandIn => {
    const { folder, rubric } = writeHandIn(unit, slowSolution(unit), parent);
    return { folder, rubric: randomSearch(rubric, createPrng(`${unit}/${seed}`)) };
  };
  const name = `random conditions ${seed}`;
  return { ...unitOf({ group: unit, name, write, problemsOf: flawsOfCorrect }), isFurther: true };
}

function gradingsInUnit(unit: string): readonly Unit[] {
  const gradingOf = (program: UnitProgram, problemsOf: Grading['problemsOf']): Unit =>
    unitOf({ group: unit, name: program.name, write: (to) => writeHandIn(unit, program, to), problemsOf });
  return [
    ...programsOf(unit, loadRubric(unit)).map((program) =>
      gradingOf(program, (submission) => problemsInUnit(unit, program, submission)),
    ),
    ...[slowSolution(unit), ...otherSolutions(unit)].map((program) => gradingOf(program, flawsOfCorrect)),
    ...[1, 2, 3].map((seed) => underRandomConditions(unit, seed)),
  ];
}

/** A program that is broken, such as by a bad edit, has not been caught at its mistake. */
function isCaught({ items }: SubmissionGrade): boolean {
  return items.some(({ status }) => status === 'failed' || status === 'vacuous');
}

const catalogueUnits: readonly Unit[] = families.flatMap((family) =>
  family.mistakes.map((mistake) =>
    unitOf({
      group: family.model,
      name: mistake.name,
      write: (parent) => ({
        folder: writeVariant({ family, mistake, hasState: true }, parent),
        rubric: rubricOf(family, 'sim'),
      }),
      problemsOf: (submission) => [
        ...departuresFrom(expectationOf(family, mistake), submission),
        ...(isCaught(submission) ? [] : ['no test has caught it']),
      ],
    }),
  ),
);

export const markUnits: readonly Unit[] = [...unitNames.flatMap(gradingsInUnit), ...catalogueUnits];
