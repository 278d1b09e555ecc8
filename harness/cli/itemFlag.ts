/** `--item`, with which a grade report keeps its commands short. */
import type { RunSettings } from '../contract/runOptions.ts';

/** The `rules` of a command that has the flag. Throws UsageError. */
export async function itemRules(
  item: string | undefined,
  settings: Pick<RunSettings, 'submission' | 'test' | 'rules'>,
): Promise<{ readonly rules?: string }> {
  if (item === undefined) return {};
  const { rulesOfItem } = await import('../grading/index.ts');
  return { rules: rulesOfItem(item, settings) };
}
