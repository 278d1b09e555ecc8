/**
 * The view model for all sections of the page: the subjects, with short names and the status shown wherever they
 * appear.
 */
import type { BenchResults, LoadResults, Measured, SubjectResults } from '../../harness/contract/bench.ts';
import { failedShare, failedShareMax, primaryMode, isBroken, protocolOf } from './findings.ts';
import { visible } from '../data/text.ts';
import type { Environment } from '../data/view.ts';
import { defaultFailureProbability, worstUnavailability } from './availability.ts';
import { displayNames, hasBothGrids } from './names.ts';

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
  readonly mode: 'sim' | 'real';
  readonly subjects: readonly SubjectView[];
}

export function viewOf(results: BenchResults, environment: Environment): BenchView {
  const { failureProbability = defaultFailureProbability } = results;
  const mode = primaryMode(results.subjects);
  const all = results.subjects.map(({ subject }) => subject);
  const [nameOf, namesProtocol] = [displayNames(all), hasBothGrids(all)];
  const subjects = results.subjects.map((subject): SubjectView => {
    const measured = subject[mode] ?? null;
    const { name } = subject.subject;
    const protocol = namesProtocol ? protocolOf(subject.subject) : null;
    return {
      results: subject,
      name: visible(nameOf(subject.subject), 300),
      protocol,
      measured,
      load: measured?.loads[0] ?? null,
      down: subject.tolerance ? worstUnavailability(subject.tolerance, failureProbability) : null,
      isBroken: isBroken(subject),
      failed: failedOf(subject),
      isRecommended: results.answers[0]?.subject === name,
    };
  });
  return { results, environment, mode, subjects };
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

export const modeNames = { sim: 'in virtual time', real: 'on real processes' } as const;
