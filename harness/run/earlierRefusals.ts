/**
 * How revision 3 learnt refusals, where that differs from today. It keeps the runs of that revision as they were, and has no part in
 * their verdicts: what it learns is marked as assumed too.
 */
import { isObject, type Json } from '../base/json.ts';
import { callsUserCode } from '../client/profile.ts';
import { RefusalReader, type Attempt, type Denial, type LearntShapes } from '../client/refusals.ts';
import { wholeBodyOf } from '../client/responses.ts';
import type { DeclaredRefusals } from '../contract/apiProfile.ts';
import type { Op, Refusal } from '../contract/event.ts';
import { decodeFaultEvent } from '../contract/faultEvent.ts';
import type { Exchanges } from '../contract/runtime.ts';

export class EarlierReader extends RefusalReader {
  private hasFaults = false;

  observe(op: Op): void {
    if (op.process === 'nemesis')
      this.hasFaults ||= ['start', 'node-exited'].includes(decodeFaultEvent(op).kind);
  }

  /** A learnt refusal that does not count leaves the outcome as it is. */
  override read(attempt: Attempt): Denial | undefined {
    const denial = super.read(attempt);
    return denial?.assumed !== undefined && denial.refusal === undefined ? undefined : denial;
  }

  /** Every status of a success or a client error can be learnt, and every word with a digit is masked. */
  protected override generalised({ response }: Attempt): Json | undefined {
    const { status } = response;
    const isLearnable = status < 300 || (status >= 400 && status < 500 && status !== 421);
    return isLearnable ? [status, masked(wholeBodyOf(response), '', 0)] : undefined;
  }

  /** A declaration cannot take back what an adapter reports. */
  protected override declaredFor(attempt: Attempt): DeclaredRefusals | undefined {
    const declared = super.declaredFor(attempt);
    return callsUserCode(this.profile) && !this.declaredMeaning(declared ?? {}, attempt)
      ? undefined
      : declared;
  }

  /** A vague success, and a 404 that no probe got, count only until the first fault. */
  protected override learntMeaning(attempt: Attempt, shapes: LearntShapes): Refusal | undefined {
    const isVague = attempt.outcome.kind === 'unclear' && attempt.response.status < 300;
    const isProbed = shapes.has(this.shapeOf(attempt) ?? '');
    return this.hasFaults && (isVague || !isProbed) ? undefined : super.learntMeaning(attempt, shapes);
  }
}

/** Repeats a request that must succeed while it gets what looks like a refusal, and returns the last shape, if any. */
export function* afterCatchingUp(
  first: string | undefined,
  shapes: LearntShapes,
  ask: () => Exchanges<{ readonly shape?: string | undefined }>,
): Exchanges<string | undefined> {
  let last = first;
  for (let pauses = 0; pauses < 20 && last !== undefined && shapes.get(last); pauses++) {
    yield null;
    last = (yield* ask()).shape;
  }
  return last;
}

function masked(value: Json, field: string, depth: number): Json {
  if (typeof value === 'string') return /code$/i.test(field) ? value : maskedText(value);
  if (typeof value === 'boolean' || (typeof value === 'number' && /code|status|err/i.test(field)))
    return value;
  if (typeof value === 'number' || value === null || depth === 4) return '#';
  if (!isObject(value)) return value.map((element) => masked(element, field, depth + 1));
  const names = Object.keys(value).sort();
  return names.map((name) => [maskedText(name), masked(value[name] ?? null, name, depth + 1)]);
}

function maskedText(text: string): string {
  return text.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
}
