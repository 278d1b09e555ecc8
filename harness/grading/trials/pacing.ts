/**
 * Measures a program's pace with one directed test, and passes it to the program's other trials. It travels as a rule, so the
 * command that reproduces a trial has it too.
 */
import { models } from '../../../nodes/index.ts';
import { orElse } from '../../base/orElse.ts';
import type { GradedTrial, Rubric, RubricItem } from '../../contract/grading.ts';
import { stretchOf, type Pace } from '../../contract/pace.ts';
import type { Manifest } from '../../contract/submission.ts';
import { mismatches, type Mismatch, type ProgramTraits } from '../../directed/applicable.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { paceTests } from '../../directed/measuredPace.ts';
import { faultsOf } from '../../faults/index.ts';
import { readSubmission, withRules } from '../../targets/submission/manifest.ts';
import { declaredProgram } from '../rubrics/adapt.ts';
import { trialsOf, type PlannedTrial } from './plan.ts';
import type { ItemContext } from './runPlanned.ts';
import { defaultTimeoutMs } from './runTrial.ts';
import type { TrialOptions } from './trialOptions.ts';

type Program = Pick<ItemContext, 'program' | 'studentOptions' | 'identity' | 'timeoutMs'>;

/** The trial that measures the program of `item`. Undefined for a reference model, or if no test suits the program. */
export function paceTrialOf(
  rubric: Rubric,
  item: RubricItem,
  program: TrialOptions,
): PlannedTrial | undefined {
  // The trials of an invalid manifest report what is wrong with it.
  const traits = orElse(() => traitsOf(program), undefined);
  if (traits === undefined) return undefined;
  const demanded = rubric.items
    .filter((each) => each.program === item.program)
    .flatMap(({ tests = [] }) => tests);
  const test = paceTests.find((name) =>
    mismatches(directedTestNamed(name)!, traits).every((mismatch) =>
      isHarmless(mismatch, name, demanded, traits),
    ),
  );
  if (test === undefined) return undefined;
  const { random: _, guarantee: __, ...rest } = item;
  return trialsOf(rubric, { ...rest, tests: [test] })[0];
}

/** A pace that the manifest declares gives way to the measured one: longer, sparser runs would hide a fast program's races. */
export function paceFrom({ outcome, pace }: GradedTrial, program: TrialOptions): Pace | undefined {
  const isDeclared = orElse(() => manifestOf(program)?.pace, undefined) !== undefined;
  return pace ?? (outcome === 'held' && isDeclared ? {} : undefined);
}

export function atPace<Planned extends Program>(planned: Planned, pace: Pace | undefined): Planned {
  if (pace === undefined) return planned;
  const { program, studentOptions = {}, identity } = planned;
  return {
    ...planned,
    program: { ...program, rules: withPace(program.rules, pace) },
    studentOptions: { ...studentOptions, rules: withPace(studentOptions.rules ?? program.rules, pace) },
    identity: [...identity, JSON.stringify(pace)],
    timeoutMs: defaultTimeoutMs * stretchOf(pace),
  };
}

/** A time that the rubric sets is kept, unless the program was measured to be slower. */
function withPace(rules: string | undefined, pace: Pace): string {
  const given = JSON.parse(rules ?? '{}') as { readonly pace?: Pace };
  const slower = Object.entries(pace).filter(
    ([name, seconds]) => seconds > (given.pace?.[name as keyof Pace] ?? 0),
  );
  return JSON.stringify({ ...given, pace: { ...given.pace, ...Object.fromEntries(slower) } });
}

/** Under the rubric's rules. Undefined for a reference model. */
function manifestOf({ submission, manifest, rules = '{}' }: TrialOptions): Manifest | undefined {
  if (submission === undefined) return undefined;
  return withRules(readSubmission(submission, models, manifest), rules, models).manifest;
}

function traitsOf(program: TrialOptions): ProgramTraits | undefined {
  const manifest = manifestOf(program);
  return manifest && declaredProgram(manifest, 'netns');
}

/**
 * A measurement may go beyond the guarantees that the program claims. But it injects only faults that the program must survive,
 * and waits only for what the program's own tests demand.
 */
function isHarmless(
  mismatch: Mismatch,
  paceTest: string,
  demanded: readonly string[],
  { model, options }: ProgramTraits,
): boolean {
  // The simulator can inject a fault that real processes cannot.
  if (mismatch.kind === 'fault')
    return demanded.includes(paceTest) || faultsOf(...model.survives(options)).includes(mismatch.name);
  if (mismatch.kind !== 'option') return mismatch.kind === 'guarantee';
  const valueIn = (test: string): unknown => directedTestNamed(test)?.options?.[mismatch.name];
  return mismatch.name !== 'type' && demanded.some((test) => valueIn(test) === valueIn(paceTest));
}
