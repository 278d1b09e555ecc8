/** The results keep a broken invariant as a warning. A text that tells it beside its headline leaves that warning out. */
import type { Results } from '../contract/results.ts';
import { withoutWarnings } from './withoutWarnings.ts';

/** The results must not have been translated yet. */
export function withoutInvariantWarning<Shown extends Pick<Results, 'warnings' | 'coded'>>(
  results: Shown,
): Shown {
  return withoutWarnings(results, ['state-also-violates']);
}
