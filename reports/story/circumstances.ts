/**
 * What was going on when a violation was seen: the situation, and an invariant that the nodes' state broke. These texts state
 * times and order, and never a cause.
 */
import { nsPerMs, type Op } from '../../harness/contract/event.ts';
import { faultEventsIn } from '../../harness/contract/faultEvent.ts';
import type { Row } from '../../harness/contract/explanation.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import type { InternalFailure, Results } from '../../harness/contract/results.ts';
import { situationEvents } from '../../harness/contract/situation.ts';
import { absenceTitle } from '../data/absences.ts';
import { atSeconds } from '../data/format.ts';
import { situationSpans, type SituationSpan } from '../data/situationSpans.ts';
import { situationTitle } from '../data/situations.ts';
import { invariantName } from './invariantNames.ts';
import { observationsOf, type Witness } from './witness.ts';

const english = {
  label: 'Situation',
  during: (title: string): string => `during “${title}”`,
  duringAttempt: (title: string): string => `during an attempt at “${title}”`,
  after: (title: string): string => `after “${title}”`,
  afterAttempt: (title: string): string => `after an attempt at “${title}”`,
  beforeAll: 'before the first situation',
  amidAbsences: 'while each node was taken away in turn',
  afterHealing: 'after all faults were healed',
  seen: (time: string, when: string): string => `seen at ${time}, ${when}`,
  missed: (when: string): string => `the operation that the read missed ended ${when}`,
  brokeBefore: (time: string, kind: string): string =>
    `Before clients saw this, at ${time}, the nodes' state violated ${kind}`,
  brokeToo: (time: string, kind: string): string => `At ${time}, the nodes' state also violated ${kind}`,
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    label: 'Situación',
    during: (title) => `durante «${title}»`,
    duringAttempt: (title) => `durante un intento de «${title}»`,
    after: (title) => `después de «${title}»`,
    afterAttempt: (title) => `después de un intento de «${title}»`,
    beforeAll: 'antes de la primera situación',
    amidAbsences: 'mientras se apartaba cada nodo por turnos',
    afterHealing: 'tras repararse todos los fallos',
    seen: (time, when) => `se observó a los ${time}, ${when}`,
    missed: (when) => `la operación que la lectura no vio terminó ${when}`,
    brokeBefore: (time, kind) =>
      `Antes de que los clientes lo vieran, a los ${time}, el estado de los nodos incumplió ${kind}`,
    brokeToo: (time, kind) => `A los ${time}, el estado de los nodos también incumplió ${kind}`,
  },
};

/** When clients could first tell: the end of the last operation of the witness. Undefined if it has none. */
export function seenAtNs(witness: Witness): number | undefined {
  const endsNs = observationsOf(witness).map(({ operation }) => operation.endNs);
  return endsNs.length === 0 ? undefined : endsNs.reduce((last, endNs) => Math.max(last, endNs));
}

/** A read may miss a value many situations after it was written, so the row names both. Undefined in a run without situations. */
export function situationOfWitness(
  events: readonly Op[],
  witness: Witness,
  language: Language,
): Row | undefined {
  const words = texts[language];
  const seenNs = seenAtNs(witness);
  if (seenNs === undefined) return undefined;
  const missedNs = missedBy(witness);
  const missed = missedNs === undefined ? undefined : placeOf(events, missedNs, language);
  const seen = placeOf(events, seenNs, language);
  if (missed === undefined || seen === undefined || missed === seen)
    return situationAt(events, seenNs, language);
  // A final read follows whichever situation happened to be last, so that name would mislead.
  const isHealed = isHealedBy(events, seenNs);
  const when = words.seen(atSeconds(seenNs, language), isHealed ? words.afterHealing : seen);
  return { label: words.label, text: `${when}; ${words.missed(missed)}` };
}

/** Undefined in a run without situations. */
export function situationAt(events: readonly Op[], timeNs: number, language: Language): Row | undefined {
  const words = texts[language];
  const place = placeOf(events, timeNs, language);
  if (place === undefined) return undefined;
  return { label: words.label, text: words.seen(atSeconds(timeNs, language), place) };
}

/** The invariant that the nodes' state broke, as opposed to a crash or a stall. */
export function brokenInvariantOf({
  internalFailure,
  invariants = [],
}: Pick<Results, 'internalFailure' | 'invariants'>): InternalFailure | undefined {
  return internalFailure && invariants.includes(internalFailure.kind) ? internalFailure : undefined;
}

/** One sentence, for a run in which clients also saw the violation with this witness. */
export function describeInvariant(
  events: readonly Op[],
  failure: InternalFailure,
  witness: Witness,
  language: Language,
): string {
  const words = texts[language];
  const { kind, timeNs, explanation } = localized(failure, language);
  const seenNs = seenAtNs(witness);
  const place = placeOf(events, timeNs, language);
  const isElsewhere = seenNs === undefined || place !== placeOf(events, seenNs, language);
  const time = atSeconds(timeNs, language) + (place !== undefined && isElsewhere ? `, ${place}` : '');
  const broke = seenNs !== undefined && timeNs < seenNs ? words.brokeBefore : words.brokeToo;
  const name = invariantName(kind, language);
  return `${broke(time, name === kind ? kind : `${kind} (${name})`)}: ${explanation}.`;
}

/** When the operation ended whose value the witness's read lacks. */
function missedBy(witness: Witness): number | undefined {
  if (witness.kind === 'stale') return witness.newer.operation.endNs;
  return witness.kind === 'diverged' ? witness.write?.operation.endNs : undefined;
}

/** Such as `during “leader crash”`. Undefined in a run without situations. */
function placeOf(events: readonly Op[], timeNs: number, language: Language): string | undefined {
  const words = texts[language];
  const spans = situationSpans(events);
  if (spans.length === 0) return undefined;
  if (timeNs >= absencesStartNs(events)) {
    if (isHealedBy(events, timeNs)) return words.afterHealing;
    // The absences may be over well before the time limit.
    const last = faultEventsIn(events).findLast(({ kind }) => kind === 'start' || kind === 'absence');
    const isOver = last?.kind === 'absence' && last.timeNs < timeNs;
    return isOver ? words.after(absenceTitle(last.node, language)) : words.amidAbsences;
  }
  const span = spans.findLast(({ startNs }) => startNs <= timeNs);
  if (span === undefined) return words.beforeAll;
  const title = situationTitle(span.name, language)!;
  const hasArisen = span.events.some(({ f }) => f === situationEvents.arose);
  if (timeNs <= span.endNs || isCutShort(span, events))
    return hasArisen ? words.during(title) : words.duringAttempt(title);
  return hasArisen ? words.after(title) : words.afterAttempt(title);
}

function isHealedBy(events: readonly Op[], atNs: number): boolean {
  return events.some(({ process, f, timeNs }) => process === 'nemesis' && f === 'heal' && timeNs <= atNs);
}

/** When the first node was taken away. Infinite if none was. */
function absencesStartNs(events: readonly Op[]): number {
  const all = faultEventsIn(events);
  const first = all.find((event) => event.kind === 'absence');
  if (first === undefined) return Infinity;
  const awayNs = first.timeNs - first.awayMs * nsPerMs;
  return all.findLast(({ kind, timeNs }) => kind === 'start' && timeNs <= awayNs + nsPerMs)?.timeNs ?? awayNs;
}

/** A simulated run stops at a violation, in the middle of a situation. */
function isCutShort(span: SituationSpan, events: readonly Op[]): boolean {
  const last = events.findLast(({ process }) => process === 'nemesis');
  return span.events.at(-1) === last && last?.f !== situationEvents.ended;
}
