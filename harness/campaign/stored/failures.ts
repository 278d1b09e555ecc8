/** How a run failed, in a form that can be stored and compared after the program has been edited. */
import type { Op } from '../../contract/event.ts';
import { isGuess, isSameFailure, signatureOf } from '../trials/signature.ts';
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

/** The same, but a crash has to be known as that one, since two crashes may have nothing in common. */
export function provesFailure(failures: readonly StoredFailure[], expected: StoredFailure): boolean {
  const isTelling = ({ signature }: StoredFailure): boolean =>
    signature !== undefined && expected.signature !== undefined && !isGuess(signature, expected.signature);
  return includesFailure(expected.kind === 'crash' ? failures.filter(isTelling) : failures, expected);
}
