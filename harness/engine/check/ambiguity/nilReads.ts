/**
 * Nil reads are ambiguous in Jepsen histories: the client may not have recorded the value, or a write may have been
 * lost.
 */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import type { InputOptions } from '../options.ts';
import { quickCheck } from './quickCheck.ts';
import type { CheckInput } from '../input.ts';

/** The initial register values to try if the user gives none. */
const defaultInitials: readonly Json[] = [null, 0];

/** A warning if the history is valid only because nil reads are ignored by default. */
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
        `${file}: some reads returned nil after a write and were ignored; if nil means ` +
          'that the key was empty, the history is invalid: pass --nil-read value',
      ]
    : [];
}
