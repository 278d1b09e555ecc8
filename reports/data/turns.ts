/** The turns of a run's situations, as its log and its report show them. */
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Language } from '../../harness/contract/language.ts';
import { rolesOf, withOwnNames } from '../story/names.ts';
import { situationTitle } from './situations.ts';
import { situationSpans } from './situationSpans.ts';
import { situationStory } from './situationStory.ts';

export interface Turn {
  readonly title: string;
  readonly startNs: number;
  readonly endNs: number;
  /** One line, which begins with the title. Undefined if the history does not record how the turn ended. */
  readonly story: string | undefined;
}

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
