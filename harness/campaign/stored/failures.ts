/** How a run failed, in a form that can be stored and compared after the program has been edited. */
import type { Op } from '../../contract/event.ts';
import { isSameFailure, signatureOf } from '../trials/signature.ts';
import type { Trial } from '../trials/trial.ts';

export interface StoredFailure {
  readonly kind: string;
  /** Tells failures of one kind apart (../trials/signature.ts). */
  readonly signature?: string;
}

/** Each failure of a trial, the main one first. */
export function storedFailuresOf(
  trial: Trial,
  history: readonly Op[],
  ownCheckers: readonly string[],
): readonly StoredFailure[] {
  return [trial, ...(trial.others ?? [])].flatMap((finding) => {
    const signature = signatureOf(finding, history, ownCheckers);
    return finding.kind === null || signature === null ? [] : [{ kind: finding.kind, signature }];
  });
}

/** What is not known cannot differ: without a signature only kinds are compared, and without `expected` any failure counts. */
export function includesFailure(
  failures: readonly StoredFailure[],
  expected: StoredFailure | undefined,
): boolean {
  return failures.some(({ kind, signature }) => {
    if (expected === undefined) return true;
    if (kind !== expected.kind) return false;
    return (
      signature === undefined ||
      expected.signature === undefined ||
      isSameFailure(signature, expected.signature)
    );
  });
}
