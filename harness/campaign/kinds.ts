/** Groups the failures of a campaign by kind, so that one shallow bug does not hide the rest. */
import { withCoded, type Coded } from '../contract/messages/index.ts';
import { crashSignatureOf } from './trials/signature.ts';
import type { Finding, Trial } from './trials/trial.ts';

/** Which run of a campaign it is. */
export type RunOrigin = Pick<Trial, 'seed' | 'profile' | 'test' | 'otherSize'>;

/** One kind of failure; crashes with different causes or places are several. The explanation and the command are those of its first seed. */
export interface FailureKind extends Coded, Omit<RunOrigin, 'seed'> {
  readonly kind: string;
  /** A checker found it in the history. The others were seen inside the cluster. */
  readonly isSeenByClients: boolean;
  /** In order. A seed may have several kinds. */
  readonly seeds: readonly number[];
  readonly explanation: string;
  readonly repro: string;
}

/** A program's last words may be log lines that differ in every seed. Further crashes then share one group. */
const crashMessagesMax = 6;

/** In a summary. `--json` lists all failures. */
const failuresShown = 5;

/** Every kind shows its first seed, and the kinds share the rest of the room. */
export function shownOfEachKind(kinds: number): number {
  return Math.max(1, Math.floor(failuresShown / kinds));
}

/** Those that clients saw come first. `failures` are in seed order. */
export function kindsOf(
  failures: readonly Trial[],
  reproOf: (trial: Trial) => string,
): readonly FailureKind[] {
  const all = failures.flatMap((trial) => findingsOf(trial).map((finding) => ({ trial, finding })));
  const crashes = all.filter(({ finding }) => finding.kind === 'crash');
  const messages = [...new Set(crashes.map(({ finding }) => crashSignatureOf(finding)))].slice(
    0,
    crashMessagesMax,
  );
  const groupOf = (finding: Finding): string =>
    finding.kind === 'crash' ? `crash ${messages.indexOf(crashSignatureOf(finding))}` : finding.kind;
  const kinds = [...new Set(all.map(({ finding }) => groupOf(finding)))].map((group): FailureKind => {
    const same = all.filter(({ finding }) => groupOf(finding) === group);
    const { trial, finding } = same[0]!;
    const { kind, explanation, coded, isSeenByClients = false } = finding;
    const seeds = same.map((one) => one.trial.seed);
    const { seed: _, ...origin } = originOf(trial);
    return withCoded({
      kind,
      isSeenByClients,
      seeds,
      ...origin,
      explanation,
      coded,
      repro: reproOf(trial),
    });
  });
  return kinds.sort((one, other) => Number(other.isSeenByClients) - Number(one.isSeenByClients));
}

export function originOf({ seed, profile, test, otherSize }: Trial): RunOrigin {
  return {
    seed,
    profile,
    ...(test !== undefined && { test }),
    ...(otherSize !== undefined && { otherSize }),
  };
}

/** Whether it broke only invariants of a program's state. Its run then went on, and other seeds may show the harm. */
export function isOnlyInState(trial: Trial): boolean {
  return findingsOf(trial).every(({ kind }) => trial.invariants?.includes(kind) === true);
}

/** A name for each kind of failure in the seed, the main one first. Findings with the same name are always listed together. */
export function kindNamesOf(trial: Trial): readonly string[] {
  return findingsOf(trial).map((one) => (one.kind === 'crash' ? `crash ${crashSignatureOf(one)}` : one.kind));
}

function findingsOf(trial: Trial): readonly Finding[] {
  return trial.kind === null ? [] : [{ ...trial, kind: trial.kind }, ...(trial.others ?? [])];
}
