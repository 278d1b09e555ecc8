/**
 * The catalogue's rule. A release grades each base program, and each distinct style in one model, in the simulator. Further units
 * cover the rest: every style in both runtimes, with a state route in the simulator, and against each mistake.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Rubric, Runtime } from '../../harness/contract/grading.ts';
import { whyNotGradable } from '../../harness/grading/calibration/gradeStyles.ts';
import type { Family } from '../../harness/grading/catalogue/family.ts';
import { families } from '../../harness/grading/catalogue/index.ts';
import { variantName, writeVariant, type Variant } from '../../harness/grading/catalogue/variant.ts';
import { deductions, harmfulIn, isHidden, rubricOf } from '../harness/grading/catalogue/rule.ts';
import { further, type Unit } from './unit.ts';

/** Rough durations of one directed test, and of a whole grading, or of one of its parts on real processes. */
const testSeconds = { sim: 3, process: 7 };
const gradingSeconds = { sim: 50, process: 240 };
const realParts = 3;

function unitOf(claim: string, variant: Variant, runtime: Runtime): Omit<Unit, 'seconds' | 'run'> {
  const route = variant.hasState === true ? 'with state' : 'without state';
  return {
    name: `styles: ${variant.family.model} ${variantName(variant)} ${claim} (${runtime}, ${route})`,
    ...(runtime === 'sim' && { cores: 1, isPinned: true }),
    lacking: () => lackingFor(variant),
  };
}

function lackingFor(variant: Variant): readonly string[] {
  const parent = mkdtempSync(join(tmpdir(), 'ordeal-long-'));
  try {
    const why = whyNotGradable(variant, writeVariant(variant, parent));
    return why === undefined ? [] : [why];
  } finally {
    rmSync(parent, { recursive: true, force: true });
  }
}

function keepsMarks(claim: string, variant: Variant, runtime: Runtime, rubric: () => Rubric): Unit {
  return {
    ...unitOf(claim, variant, runtime),
    seconds: gradingSeconds[runtime],
    run: async () => {
      const lost = await deductions(variant, rubric());
      return { passed: lost.length === 0, figure: lost.join('; ') || 'full marks' };
    },
  };
}

function marksUnits(variant: Variant, runtime: Runtime): readonly Unit[] {
  const rubric = (): Rubric => rubricOf(variant.family, runtime);
  if (runtime === 'sim') return [keepsMarks('keeps full marks', variant, runtime, rubric)];
  return Array.from({ length: realParts }, (_, part) =>
    keepsMarks(`keeps the marks of part ${part + 1}`, variant, runtime, () => partOf(rubric(), part)),
  );
}

/** One of `realParts` runs of consecutive items, with the earlier items that they require. */
function partOf(rubric: Rubric, part: number): Rubric {
  const { items } = rubric;
  const ids = new Set(
    items.filter((_, at) => Math.floor((at * realParts) / items.length) === part).map(({ id }) => id),
  );
  for (const { id, requires = [], random } of items.toReversed()) {
    if (ids.has(id))
      for (const required of [...requires, ...(random?.crashesRequire ?? [])]) ids.add(required);
  }
  return { ...rubric, items: items.filter(({ id }) => ids.has(id)) };
}

function hidesNoMistake(variant: Variant, runtime: Runtime): Unit {
  const mistakes = harmfulIn(variant.family, variant.style);
  return {
    ...unitOf('hides no mistake', variant, runtime),
    seconds: mistakes.length * testSeconds[runtime],
    run: async () => {
      const escaped: string[] = [];
      for (const mistake of mistakes)
        if (await isHidden({ ...variant, mistake }, runtime)) escaped.push(mistake.name);
      const figure = `${escaped.length} of ${mistakes.length} mistakes escape ${escaped.join(', ')}`;
      return { passed: escaped.length === 0, figure: figure.trim() };
    },
  };
}

function ruleUnits(variant: Variant, runtime: Runtime): readonly Unit[] {
  const marks = marksUnits(variant, runtime);
  const tiered = runtime === 'sim' && isInRelease(variant) ? marks : marks.map(further);
  return variant.style === undefined ? tiered : [...tiered, further(hidesNoMistake(variant, runtime))];
}

function hasLeader({ model }: Family): boolean {
  return ['raft', 'leader-follower'].includes(model);
}

function familiesWith(styleName: string): readonly Family[] {
  return families.filter(({ styles }) => styles.some(({ name }) => name === styleName));
}

const styleNames = [...new Set(families.flatMap(({ styles }) => styles.map(({ name }) => name)))];

/**
 * The families that have a style take turns. A style that only one model with a leader has may change its state, so it is graded with
 * the state route, as are the base programs.
 */
function isInRelease({ family, style, hasState }: Variant): boolean {
  if (style === undefined) return hasState === true;
  const sharing = familiesWith(style.name);
  const chosen = sharing[styleNames.indexOf(style.name) % sharing.length];
  return family === chosen && hasState === (sharing.length === 1 && hasLeader(family));
}

/** Without a leader, a state is only shown in reports, so the base program stands for all styles that serve one. */
const variants: readonly Variant[] = families.flatMap((family) => {
  const withState = hasLeader(family) ? family.styles : [];
  return [
    ...[undefined, ...family.styles].map((style) => ({ family, style, hasState: false })),
    ...[undefined, ...withState].map((style) => ({ family, style, hasState: true })),
  ];
});

/** A style's state is read in the same way in both runtimes, so on real processes the base program stands for all. */
const realVariants = variants.filter(({ style, hasState }) => style === undefined || hasState !== true);

export const styleUnits: readonly Unit[] = [
  ...variants.flatMap((variant) => ruleUnits(variant, 'sim')),
  ...realVariants.flatMap((variant) => ruleUnits(variant, 'process')),
];
