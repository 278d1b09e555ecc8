/** Interprets the responses of list reads. */
import type { Json } from '../../../nodes/kernel/wire.ts';
import { listAnswered } from './answers.ts';

/** The elements that a read returned. A response that is not a list is treated as a single element. */
export function elementsRead(answer: Json): readonly Json[] {
  return answer === '' ? [] : (listAnswered(answer) ?? [answer]);
}
