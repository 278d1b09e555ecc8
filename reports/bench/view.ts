/**
 * The view model for all sections of the page: the subjects, with short names and the status shown wherever they
 * appear.
 */
import type {
  BenchResults,
  LoadResults,
  Measured,
  Mode,
  SubjectResults,
  Tolerance,
} from '../../harness/contract/bench.ts';
import {
  failedShare,
  failedShareMax,
  primaryMode,
  isBroken,
  protocolOf,
} from '../../harness/decision/findings.ts';
import { percentageOf } from '../data/availability.ts';
import { percent } from '../data/format.ts';
import { chartWords } from './words/chart.ts';
import { visible } from '../data/text.ts';
import type { Environment } from '../data/view.ts';
import { worstUnavailability } from '../../harness/decision/availability.ts';
import { displayNames, hasBothGrids } from './names.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Requirements } from '../../harness/decision/requirements.ts';
import { survivalOf } from '../../harness/decision/profile.ts';

export interface SubjectView {
  readonly results: SubjectResults;
  /** The display name. Omits the model if all subjects share it. */
  readonly name: string;
  /** Set if the benchmark has both default grids. */
  readonly protocol: ReturnType<typeof protocolOf>;
  /** The measurements in the page's primary mode; null if there are none. */
  readonly measured: Measured | null;
  /** The primary load in that mode. */
  readonly load: LoadResults | null;
  /** What it survives by its protocol. Null if that is not known, or if a measurement contradicts it. */
  readonly tolerance: Tolerance | null;
  /** The share of the time during which reads or writes fail; null if it cannot be computed. */
  readonly down: number | null;
  /** It violated its claimed guarantee, which makes its other metrics meaningless. */
  readonly isBroken: boolean;
  /** The share of failed operations under load, unless negligible. Latencies do not include them. */
  readonly failed: { readonly share: number; readonly mode: BenchView['mode'] } | null;
  readonly isRecommended: boolean;
}

export interface BenchView {
  readonly results: BenchResults;
  readonly environment: Environment;
  readonly language: Language;
  readonly mode: 'sim' | 'real';
  readonly subjects: readonly SubjectView[];
  /** Set if `subjects` has only those of one size. */
  readonly size?: { readonly option: 'n' | 'nodes'; readonly count: number };
  /** The requirements that the page's controls have changed, if any. */
  readonly chosen?: Partial<Requirements>;
}

/** `results` must be `localized` for the language. That is left to the caller, so that a page needs no catalogue of messages. */
export function viewOf(
  results: BenchResults,
  environment: Environment,
  language: Language = 'en',
): BenchView {
  const mode = primaryMode(results.subjects);
  const all = results.subjects.map(({ subject }) => subject);
  const [nameOf, namesProtocol] = [displayNames(all), hasBothGrids(all)];
  const subjects = results.subjects.map((subject): SubjectView => {
    const measured = subject[mode] ?? null;
    const { name } = subject.subject;
    const { tolerance = null } = measured ? survivalOf(subject, measured) : subject;
    const protocol = namesProtocol ? protocolOf(subject.subject) : null;
    return {
      results: subject,
      name: visible(nameOf(subject.subject), 300),
      protocol,
      measured,
      load: measured?.loads[0] ?? null,
      tolerance,
      down: tolerance && worstUnavailability(tolerance, results.failureProbability),
      isBroken: isBroken(subject),
      failed: failedOf(subject),
      isRecommended: results.answers.some(
        (one, at) => one.subject === name && (at === 0 || one.size !== undefined),
      ),
    };
  });
  return { results, environment, language, mode, subjects };
}

/** The intended share, because the share that a run happened to have would add noise. A user's test has none. */
export function readPercentOf({ isCustom, readShare, read, all }: LoadResults): number {
  return isCustom ? Math.round((100 * read.count) / Math.max(1, all.count)) : percentageOf(readShare);
}

/** For the mode with the higher error rate. */
function failedOf(subject: SubjectResults): SubjectView['failed'] {
  const shares = (['sim', 'real'] as const).flatMap((mode) => {
    const [load] = subject[mode]?.loads ?? [];
    return load ? [{ mode, share: failedShare(load.all) ?? 0 }] : [];
  });
  const [most] = shares.sort((a, b) => b.share - a.share);
  return most && most.share >= failedShareMax ? most : null;
}

/** Where the figures of a chart come from, and under which conditions. */
export function sourceOf({ results, subjects, language }: BenchView, mode: Mode): string {
  const words = chartWords[language];
  const [load] = subjects.flatMap((subject) => subject.results[mode]?.loads ?? []);
  const reads = load && !load.isCustom ? words.withReads(percent(load.readShare, 1, language)) : '';
  return `${words[mode]}; ${words.network(visible(results.network.name, 24))}${reads}`;
}

export const modeNames: ByLanguage<Readonly<Record<Mode, string>>> = {
  en: { sim: 'in virtual time', real: 'on real processes' },
  es: { sim: 'en tiempo virtual', real: 'en procesos reales' },
};
