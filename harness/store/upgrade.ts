/** Brings the results of an earlier release into today's form. No verdict changes. */
import type { Results } from '../contract/results.ts';

type StoredResults = Omit<Results, 'gaps' | 'deciding'> & Partial<Results>;

export function upgradeResults(stored: StoredResults): Results {
  // 0.1.0 had no gaps, and did not say which checkers only measured.
  return { gaps: [], deciding: Object.keys(stored.checkers), ...stored };
}

/** The error that a node printed. Earlier gradebooks did not store it, and this warning may have no code. */
export function printedErrorIn({ warnings }: Results): string | undefined {
  return warnings.flatMap((warning) => /^\S+ printed: (.*)$/s.exec(warning)?.slice(1) ?? [])[0];
}
