/** The turns of a run, as its log and its report show them: its situations, and the absences of single nodes. */
import type { RunConfig } from '../../harness/contract/config.ts';
import { awayEvent, type Op } from '../../harness/contract/event.ts';
import { faultEventsIn } from '../../harness/contract/faultEvent.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { faultIntervals } from '../../harness/faults/intervals.ts';
import { rolesOf, withOwnNames } from '../story/names.ts';
import { absenceText, absenceTitle } from './absences.ts';
import { situationTitle } from './situations.ts';
import { situationSpans } from './situationSpans.ts';
import { situationStory } from './situationStory.ts';

export interface Turn {
  readonly title: string;
  readonly startNs: number;
  readonly endNs: number;
  /** One line, which begins with the title. Undefined if the record of the turn is malformed. */
  readonly story: string | undefined;
}

const readAgain: ByLanguage<string> = {
  en: 'the final reads were repeated',
  es: 'se repitieron las lecturas finales',
};

/** Only the situations. */
export function turnsOf(history: readonly Op[], config: RunConfig, language: Language): readonly Turn[] {
  const roles = rolesOf(config);
  return situationSpans(history).map((span) => {
    const { name, startNs, endNs } = span;
    const story = situationStory(span, { nodes: config.nodes, language });
    return {
      title: situationTitle(name, language) ?? name,
      startNs,
      endNs,
      story: story && withOwnNames(story, roles),
    };
  });
}

/** In order of time. */
export function allTurnsOf(history: readonly Op[], config: RunConfig, language: Language): readonly Turn[] {
  const intervals = faultIntervals(history, history.at(-1)?.timeNs ?? 0);
  const absences = faultEventsIn(history).flatMap((event): Turn[] => {
    if (event.kind !== 'absence') return [];
    // The faults that bring the node back start after its time away.
    const away = intervals.findLast(
      ({ nodes, start }) =>
        nodes.includes(event.node) && start.timeNs <= event.timeNs - (event.awayMs - 1) * 1e6,
    );
    const [title, story] = [absenceTitle(event.node, language), absenceText(event, language)];
    return away ? [{ title, story, startNs: away.fromNs, endNs: event.timeNs }] : [];
  });
  const rereads = intervals
    .filter(({ fault }) => fault === awayEvent)
    .map(({ nodes, fromNs, toNs }): Turn => {
      const title = absenceTitle(nodes.join(', '), language);
      return { title, story: `${title}, ${readAgain[language]}`, startNs: fromNs, endNs: toNs };
    });
  return [...turnsOf(history, config, language), ...absences, ...rereads].sort(
    (a, b) => a.startNs - b.startNs,
  );
}
