/** Reads that answered nil: Jepsen's clients may not say what they saw, or may have found that a write was lost. */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import type { InputOptions } from '../options.ts';
import { quickCheck } from './quickCheck.ts';
import type { CheckInput } from '../input.ts';

/** What registers may hold at first, unless somebody says so. */
const defaultInitials: readonly Json[] = [null, 0];

/** What to say of a history that is right only because nil says nothing, and nobody asked for that. */
export function nilWarnings(
  { file, history, spec, isOfRun }: CheckInput,
  { reading: { nilRead }, initial }: InputOptions,
): readonly string[] {
  const isOpen = nilRead === undefined && history.reading.nilRead === 'unknown' && isOfRun !== true;
  if (!isOpen || spec.accesses === undefined) return [];
  const reported = history.readAs({ ...history.reading, nilRead: 'value' });
  const starts = initial === undefined ? defaultInitials : [initial];
  return starts.every((start) => quickCheck(reported, spec, start) === false)
    ? [
        `${file}: reads answered nil after something was written, which is taken to say nothing; if it says that nothing was there, --nil-read value finds it wrong`,
      ]
    : [];
}
