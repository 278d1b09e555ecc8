/** The sentences under the table of operations: what its figures mean for the verdict, and the run's other measurements. */
import { lostConflictsIn } from '../../harness/checkers/objects/writeConflicts.ts';
import type { Language } from '../../harness/contract/language.ts';
import { coveredNs } from '../../harness/faults/intervals.ts';
import { convergedText } from '../data/converged.ts';
import { failoverFacts } from '../data/failover.ts';
import { capitalised, count, decimal } from '../data/format.ts';
import { lostWritesText } from '../data/lostWrites.ts';
import { unjudgedReadsNote, unreadNote } from '../data/unjudged.ts';
import type { HistoryResults, HistoryView } from '../data/view.ts';
import { trafficFacts } from '../panels/traffic.tsx';
import type { Behaviour } from './behaviour.ts';
import { leaderlessSpans } from './roles.ts';
import { behaviourWords } from './words.ts';

export interface Remark {
  /** Stressed, before the text. */
  readonly point?: string;
  readonly text: string;
}

/** Roles are sampled, so a shorter time without a leader says little. */
const leaderlessMinNs = 100e6;

export function remarksOn(view: HistoryView, behaviour: Behaviour): readonly Remark[] {
  const { results, language = 'en' } = view;
  // The replies that could not be read may hide the very reads and writes that these count.
  const isCountable = !results.gaps.some(({ code }) => code === 'unread-replies');
  return [
    ...outcomeRemarks(view, behaviour),
    ...(isCountable ? [...readRemarks(results, language), ...writeRemarks(results, language)] : []),
    ...leaderRemarks(view, behaviour),
    ...trafficFacts(results, language).map(({ name, value, more }) => ({
      text: `${capitalised(name)}: ${value}${more === undefined ? '' : ` (${more})`}.`,
    })),
  ];
}

function outcomeRemarks(
  { results, bands, language = 'en' }: HistoryView,
  { service, lanes }: Behaviour,
): readonly Remark[] {
  const words = behaviourWords[language];
  const rows = service.map(({ report }) => report);
  const hasErrors = rows.some(({ fail, info, longestOutage }) => fail + info > 0 || longestOutage !== null);
  // A challenge's target may be that every operation succeeds.
  const missesTarget = (results.traffic?.missed ?? []).length > 0;
  // The faults of another tool's history are unknown.
  const isAllowed = hasErrors && results.valid === true && results.isRecorded !== true && !missesTarget;
  // The isolation of a node for the final reads is in no band.
  const hasFaults = bands.length > 0 || lanes.some(({ cutOff }) => cutOff.length > 0);
  return [
    ...(isAllowed
      ? [{ point: words.errorsAllowed, text: hasFaults ? words.duringFaults : words.withoutFaults }]
      : []),
    ...(rows.some(({ refused }) => refused > 0) ? [{ point: words.refusals, text: words.whyRefused }] : []),
  ];
}

function readRemarks({ figures, checkers, valid }: HistoryResults, language: Language): readonly Remark[] {
  const words = behaviourWords[language];
  const { stale = 0, reads = 0 } = figures?.staleReads ?? {};
  if (reads === 0) return [];
  const all = count(reads, language);
  const counted = stale === 0 ? words.noneStale(all) : words.stale(count(stale, language), all);
  const text = `${counted}${unjudgedReadsNote(checkers, language)}.`;
  return [stale > 0 && valid === true ? { point: words.staleAllowed, text } : { text }];
}

function writeRemarks({ figures, checkers, valid }: HistoryResults, language: Language): readonly Remark[] {
  if (figures === undefined) return [];
  const words = behaviourWords[language];
  const { convergedMs, convergedSince, lost, writes, isLostOrRepeated } = figures;
  const texts: string[] = [];
  if (convergedMs !== null)
    texts.push(`${capitalised(convergedText(convergedMs, convergedSince, language))}.`);
  if (lost !== null) {
    const what = isLostOrRepeated ? words.wrongTotals : words.lost;
    texts.push(`${what}: ${lostWritesText(lost, writes, language)}${unreadNote(checkers, language)}.`);
  }
  const conflicts = lostConflictsIn(checkers['no-lost-writes']);
  if (conflicts > 0 && valid === true) texts.push(words.conflicts(conflicts));
  return texts.map((text) => ({ text }));
}

function leaderRemarks({ results, language = 'en' }: HistoryView, { lanes }: Behaviour): readonly Remark[] {
  // The list of what was not tested then has it.
  if (results.untested?.some(({ code }) => code === 'failover')) return [];
  const known = lanes.map(({ periods }) => periods).filter((periods) => periods.length > 0);
  const hasRoles = known.some((periods) => periods.some(({ role }) => role === 'leader'));
  const leaderlessNs = hasRoles ? coveredNs(leaderlessSpans(known)) : 0;
  const time = `${decimal((leaderlessNs / 1e9).toFixed(1), language)} s`;
  const sentences = [
    ...failoverFacts(results, language).map(({ name, value }) => `${capitalised(name)}: ${value}.`),
    ...(leaderlessNs >= leaderlessMinNs ? [behaviourWords[language].leaderless(time)] : []),
  ];
  return sentences.length === 0 ? [] : [{ text: sentences.join(' ') }];
}
