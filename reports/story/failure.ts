/** Names a failure inside the cluster, for the terminal and the page. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { isMaelstromRule } from '../../harness/contract/maelstromRules.ts';
import { stallKind, type InternalFailure } from '../../harness/contract/results.ts';
import { invariantName } from './invariantNames.ts';

const english = {
  stalled: 'The system stalled',
  crashed: 'crashed',
  cannotRestart: 'cannot restart',
  invariant: 'Invariant violated',
  maelstrom: 'Breaks a rule of Maelstrom',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    stalled: 'El sistema se estancó',
    crashed: 'terminó con un error',
    cannotRestart: 'no puede reiniciarse',
    invariant: 'Invariante violado',
    maelstrom: 'Incumple una regla de Maelstrom',
  },
};

export function failureHeadline(
  { kind, node, failedOnFiles }: Pick<InternalFailure, 'kind' | 'node' | 'failedOnFiles'>,
  language: Language,
): string {
  const words = texts[language];
  if (kind === stallKind) return words.stalled;
  if (isMaelstromRule(kind)) return words.maelstrom;
  if (kind === 'crash') return `${node} ${failedOnFiles ? words.cannotRestart : words.crashed}`;
  return `${words.invariant}: ${invariantName(kind, language)}`;
}
