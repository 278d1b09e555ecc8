/** How each fault is drawn. Colour and label come from the fault itself; the pattern makes it readable without colour. */
import type { Language } from '../../harness/contract/language.ts';
import { faultNamed } from '../../harness/faults/index.ts';
import { faultName } from './faultNames.ts';

export const patternNames = ['rising', 'falling', 'dots', 'upright', 'level', 'cross'] as const;
export type PatternName = (typeof patternNames)[number];

export interface FaultPlot {
  readonly name: string;
  readonly color: string;
  readonly label: string;
  readonly pattern: PatternName;
  /** The pattern's element id in the page. */
  readonly patternId: string;
}

/** Colours for user-defined faults and faults from other tools. */
const spareColors = ['#b5651d', '#3d7ea6', '#6b8e23', '#a4508b', '#7f7f7f'];

/** Plot styles for these faults, keyed by name. */
export function faultPlotsOf(
  names: readonly string[],
  language: Language = 'en',
): ReadonlyMap<string, FaultPlot> {
  const unique = [...new Set(names)];
  return new Map(
    unique.map((name, at) => [
      name,
      {
        name,
        color: faultNamed(name)?.plot.color ?? spareColors[at % spareColors.length] ?? 'gray',
        label: faultName(faultNamed(name)?.plot.label ?? name, language),
        pattern: patternNames[at % patternNames.length] ?? 'rising',
        patternId: `fault-${at}`,
      },
    ]),
  );
}
