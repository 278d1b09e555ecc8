/** The error that ends a campaign whose program cannot be simulated. */
import { UsageError } from '../contract/exit.ts';
import { messagesIn, type Phrase } from '../contract/messages/index.ts';

/** Plain JSON, since it comes from a worker. */
export interface Refused {
  /** Completes "sim does not support …". */
  readonly feature: Phrase;
  /** The command that tests the program on real processes. */
  readonly command: string;
  /** The guest for Python or JavaScript refused it, so the native one may not. */
  readonly hasFallback: boolean;
}

export class Refusal extends UsageError {
  readonly refused: Refused;

  constructor(text: Phrase, refused: Refused) {
    super(text);
    this.refused = refused;
  }
}

/** Whether a refusal is about a program that reached the limit on CPU time, and so may hang. */
export function isAboutCpuLimit(refusal: Phrase): boolean {
  return messagesIn(refusal).some(
    ({ code }) => code === 'computes-without-calls' || code === 'loops-without-waiting',
  );
}
