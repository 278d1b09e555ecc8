/**
 * Re-checks a history under other plausible readings of its file. An unrecognised column may be part of the key, hold
 * errors, or separate several runs. If that would change the verdict, the verdict is unknown.
 */
import { isOfRuns, otherErrors, otherKeys } from '../../../history/formats/otherKeys.ts';
import { inconclusive } from '../../../verdict/checkPlan.ts';
import { readCheckInput, type CheckInput } from '../input.ts';
import { evaluateBothOrders, evaluateWithoutClocks } from './clocks.ts';
import { evaluate, type CheckedFile } from '../evaluate.ts';
import type { EvaluateOptions } from '../options.ts';
import { unlessRejected, rejectOtherSemantics } from './semantics.ts';

/** Evaluates an input, then re-reads its file once for each column that could change the verdict. */
export function evaluateAlternatives(input: CheckInput, options: EvaluateOptions): CheckedFile {
  const checked = evaluate(input, options);
  const { valid } = checked.row;
  if (valid === 'unknown' || input.isOfRun === true) return checked;
  const { file, format, spec } = input;
  if (!valid && options.spec === undefined) rejectOtherSemantics(input, options.columns);
  const apart =
    evaluateBothOrders(input, options, valid) ?? (valid ? undefined : evaluateWithoutClocks(input, options));
  if (apart !== undefined) return apart;
  const errors = valid ? [] : (unlessRejected(() => otherErrors(file, format, options.columns)) ?? []);
  const keys = unlessRejected(() => otherKeys(file, format, options.columns)) ?? [];
  const candidates = [
    ...errors.map((error) => [{ error }, 'hold errors'] as const),
    ...keys.filter((key) => !valid || isOfRuns(key)).map((key) => [{ key }, 'be part of the key'] as const),
  ];
  for (const [column, meaning] of candidates) {
    const [[role, name] = ['', '']] = Object.entries(column);
    const reason =
      `column '${name}' may ${meaning}, which would change the ` +
      `verdict; if it does, pass --columns ${role}=${name}`;
    const columns = { ...options.columns, ...column };
    const other = unlessRejected(() => readCheckInput(file, { ...options, spec: spec.name, columns }));
    if (other === undefined) continue;
    const again = evaluate({ ...other, plan: inconclusive(other.plan, reason) }, options);
    if (!valid && again.row.valid !== false) return again;
    if (valid && again.row.valid === false)
      return evaluate({ ...input, plan: inconclusive(input.plan, reason) }, options);
  }
  return checked;
}
