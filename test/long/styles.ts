/** The catalogue's rule, for every style, in both runtimes, and with a state route in the simulator. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Runtime } from '../../harness/contract/grading.ts';
import { whyNotGradable } from '../../harness/grading/calibration/gradeStyles.ts';
import { families } from '../../harness/grading/catalogue/index.ts';
import { variantName, writeVariant, type Variant } from '../../harness/grading/catalogue/variant.ts';
import { deductions, harmfulIn, isHidden, rubricOf } from '../harness/grading/catalogue/rule.ts';
import type { Unit } from './unit.ts';

/** Rough durations of one directed test, and of a whole grading. */
const testSeconds = { sim: 3, process: 7 };
const gradingSeconds = { sim: 50, process: 600 };

function unitOf(
  claim: string,
  variant: Variant,
  runtime: Runtime,
): Pick<Unit, 'name' | 'rotates' | 'lacking'> {
  const route = variant.hasState === true ? 'with state' : 'without state';
  return {
    name: `styles: ${variant.family.model} ${variantName(variant)} ${claim} (${runtime}, ${route})`,
    rotates: runtime === 'process',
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

function keepsMarks(variant: Variant, runtime: Runtime): Unit {
  return {
    ...unitOf('keeps full marks', variant, runtime),
    seconds: gradingSeconds[runtime],
    run: async () => {
      const lost = await deductions(variant, rubricOf(variant.family, runtime));
      return { passed: lost.length === 0, figure: lost.join('; ') || 'full marks' };
    },
  };
}

/** `escapes` says whether a mistake in the variant gets away. */
function catchesMistakes(
  claim: string,
  variant: Variant,
  runtime: Runtime,
  escapes: (mistaken: Variant) => Promise<boolean>,
): Unit {
  const mistakes = harmfulIn(variant.family, variant.style);
  return {
    ...unitOf(claim, variant, runtime),
    seconds: mistakes.length * testSeconds[runtime],
    run: async () => {
      const escaped: string[] = [];
      for (const mistake of mistakes) if (await escapes({ ...variant, mistake })) escaped.push(mistake.name);
      const figure = `${escaped.length} of ${mistakes.length} mistakes escape ${escaped.join(', ')}`;
      return { passed: escaped.length === 0, figure: figure.trim() };
    },
  };
}

function ruleUnits(variant: Variant, runtime: Runtime): readonly Unit[] {
  const marks = keepsMarks(variant, runtime);
  if (variant.style === undefined) return [marks];
  return [
    marks,
    catchesMistakes('hides no mistake', variant, runtime, (mistaken) => isHidden(mistaken, runtime)),
  ];
}

/** Without a leader, a state is only shown in reports, so the base program stands for all styles that serve one. */
const variants: readonly Variant[] = families.flatMap((family) => {
  const withState = ['raft', 'leader-follower'].includes(family.model) ? family.styles : [];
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
