/** What all parts of the page draw from: the subjects under short names, with what is to be said wherever one appears. */
import type {
  Recommendation,
  BenchResults,
  LoadResults,
  Measured,
  SubjectResults,
} from '../../harness/contract/bench.ts';
import {
  failedShare,
  failedShareMax,
  primaryMode,
  isBroken,
  protocolOf,
} from '../../harness/contract/benchFindings.ts';
import { visible } from '../data/text.ts';
import type { Environment } from '../data/view.ts';

export interface SubjectView {
  readonly results: SubjectResults;
  /** To be looked at; without the name of the model where all have the same. */
  readonly name: string;
  /** Set where the benchmark has both default grids. */
  readonly protocol: ReturnType<typeof protocolOf>;
  /** In the mode that the page compares first; null when it was not measured there. */
  readonly measured: Measured | null;
  /** The first load there. */
  readonly load: LoadResults | null;
  /** It was seen to violate its claim: its other figures are worth nothing. */
  readonly isBroken: boolean;
  /** Operations under load that failed, where that is worth a word: latencies do not tell of them. */
  readonly failed: { readonly share: number; readonly mode: BenchView['mode'] } | null;
  /** The questions that it answers. */
  readonly answers: readonly Recommendation['question'][];
}

export interface BenchView {
  readonly results: BenchResults;
  readonly environment: Environment;
  readonly mode: 'sim' | 'real';
  readonly subjects: readonly SubjectView[];
}

export function viewOf(results: BenchResults, environment: Environment): BenchView {
  const mode = primaryMode(results.subjects);
  const shorten = shortener(results.subjects);
  const hasBothGrids = results.subjects.some(
    ({ subject }) => protocolOf(subject) === 'one-round' && subject.name.startsWith('quorum one-round '),
  );
  const subjects = results.subjects.map((subject): SubjectView => {
    const measured = subject[mode] ?? null;
    const { name } = subject.subject;
    const protocol = hasBothGrids ? protocolOf(subject.subject) : null;
    return {
      results: subject,
      name: visible(`${protocol === 'ABD' ? 'ABD ' : ''}${shorten(name)}`, 60),
      protocol,
      measured,
      load: measured?.loads[0] ?? null,
      isBroken: isBroken(subject),
      failed: failedOf(subject),
      answers: results.answers.filter((answer) => answer.subject === name).map(({ question }) => question),
    };
  });
  return { results, environment, mode, subjects };
}

/** In the mode where more of them failed. */
function failedOf(subject: SubjectResults): SubjectView['failed'] {
  const shares = (['sim', 'real'] as const).flatMap((mode) => {
    const [load] = subject[mode]?.loads ?? [];
    return load ? [{ mode, share: failedShare(load.all) ?? 0 }] : [];
  });
  const [most] = shares.sort((a, b) => b.share - a.share);
  return most && most.share >= failedShareMax ? most : null;
}

/** `quorum r=1 w=2` → `r=1 w=2`, if all names begin like that. */
function shortener(subjects: readonly SubjectResults[]): (name: string) => string {
  const prefix = `${subjects[0]?.subject.model ?? ''} `;
  const isShared = subjects.every(({ subject: { name } }) => name.startsWith(prefix) && name !== prefix);
  return (name) => (isShared ? name.slice(prefix.length) : name);
}

/** The second recommendation, if it names the same subject as the first. `alsoFresh` then replaces it. */
export function repeatedAnswer([first, second]: BenchResults['answers']): Recommendation | undefined {
  return first?.subject && first.subject === second?.subject ? second : undefined;
}

export const alsoFresh = 'It is also the best choice if reads may be up to 10 ms stale.';

/** Where something was measured. */
export const modeNames = { sim: 'in virtual time', real: 'on real processes' } as const;
