/**
 * A column whose name says nothing may say which object an operation is about, or what went wrong. What is wrong only if it
 * does not is undecided; so is what is right only if several runs are one.
 */
import { isOfRuns, otherErrors, otherKeys } from '../../history/formats/otherKeys.ts';
import { inconclusive } from '../../verdict/checkPlan.ts';
import { readCheckInput, type CheckInput } from './input.ts';
import { judgeBothOrders, judgeClocksApart } from './clocks.ts';
import { judgeInput, type Judged, type JudgeOptions } from './judge.ts';
import { orNothing, refuseOtherObjects } from './otherObjects.ts';

/** The verdict on an input, whose file is read again for each column that may say more. */
export function judgeAnyKeys(input: CheckInput, options: JudgeOptions): Judged {
  const judged = judgeInput(input, options);
  const { valid } = judged.row;
  if (valid === 'unknown' || input.isOfRun === true) return judged;
  const { file, format, spec } = input;
  if (!valid && options.spec === undefined) refuseOtherObjects(input, options.columns);
  const apart =
    judgeBothOrders(input, options, valid) ?? (valid ? undefined : judgeClocksApart(input, options));
  if (apart !== undefined) return apart;
  const errors = valid ? [] : (orNothing(() => otherErrors(file, format, options.columns)) ?? []);
  const keys = orNothing(() => otherKeys(file, format, options.columns)) ?? [];
  const meant = [
    ...errors.map((error) => [{ error }, 'what went wrong'] as const),
    ...keys
      .filter((key) => !valid || isOfRuns(key))
      .map((key) => [{ key }, 'which object an operation is about'] as const),
  ];
  for (const [column, meaning] of meant) {
    const [[role, name] = ['', '']] = Object.entries(column);
    const reason = `${name} may say ${meaning}; if so, say --columns ${role}=${name}`;
    const columns = { ...options.columns, ...column };
    const other = orNothing(() => readCheckInput(file, { ...options, spec: spec.name, columns }));
    if (other === undefined) continue;
    const again = judgeInput({ ...other, plan: inconclusive(other.plan, reason) }, options);
    if (!valid && again.row.valid !== false) return again;
    if (valid && again.row.valid === false)
      return judgeInput({ ...input, plan: inconclusive(input.plan, reason) }, options);
  }
  return judged;
}
