/** The situations of a run, as summaries and reports state them. */
import type { Language } from '../../harness/contract/language.ts';
import {
  situationNames,
  type SituationName,
  type SituationReport,
  type SituationReports,
} from '../../harness/contract/situation.ts';

const outcomes = ['arose', 'missed', 'cutShort', 'untried'] as const;
type Outcome = (typeof outcomes)[number];

const situationWords: Readonly<Record<Language, Record<SituationName | Outcome, string>>> = {
  en: {
    arose: 'situations',
    missed: 'did not arise',
    cutShort: 'cut short',
    untried: 'not attempted',
    'leader-in-minority': 'leader in a minority',
    'lagging-node-returns': 'lagging node returns',
    'leaders-in-succession': 'leaders cut off in succession',
    'leader-crashes': 'leader crash',
    'leader-pauses': 'paused leader',
    'behind-snapshot': 'follower behind a snapshot',
    'slow-election': 'slow election',
    'late-replies': 'late replies',
    'lost-replies': 'lost replies',
    'late-messages': 'late messages',
    'partial-partition': 'partial partition',
    'full-restart': 'full restart',
    'long-split': 'long split',
    'shifting-majority': 'shifting majority',
    'crash-while-cut-off': 'crash while cut off',
    'node-crashes': 'overlapping crashes',
    'node-pauses': 'paused node',
  },
  es: {
    arose: 'situaciones',
    missed: 'no se dieron',
    cutShort: 'sin terminar',
    untried: 'no se intentaron',
    'leader-in-minority': 'líder en minoría',
    'lagging-node-returns': 'regreso de un nodo atrasado',
    'leaders-in-succession': 'líderes aislados uno tras otro',
    'leader-crashes': 'caída del líder',
    'leader-pauses': 'líder en pausa',
    'behind-snapshot': 'seguidor por detrás de una instantánea',
    'slow-election': 'elección lenta',
    'late-replies': 'respuestas tardías',
    'lost-replies': 'respuestas perdidas',
    'late-messages': 'mensajes tardíos',
    'partial-partition': 'partición parcial',
    'full-restart': 'reinicio completo',
    'long-split': 'partición prolongada',
    'shifting-majority': 'mayoría cambiante',
    'crash-while-cut-off': 'caída de un nodo aislado',
    'node-crashes': 'caídas solapadas',
    'node-pauses': 'nodo en pausa',
  },
};

interface Judged {
  readonly situations?: SituationReports | undefined;
}

interface SituationFact {
  readonly name: string;
  readonly value: string;
}

/** Undefined for a name that this release does not have. */
export function situationTitle(name: unknown, language: Language): string | undefined {
  const known = situationNames.find((one) => one === name);
  return known && situationWords[language][known];
}

/** One fact for each of these outcomes that some situation had. */
export function situationFacts(
  { situations = {} }: Judged,
  language: Language,
  wanted: readonly Outcome[] = outcomes,
): readonly SituationFact[] {
  const words = situationWords[language];
  const titles: Record<Outcome, string[]> = { arose: [], missed: [], cutShort: [], untried: [] };
  for (const name of situationNames) {
    const report = situations[name];
    if (report === undefined) continue;
    titles[outcomeOf(report)].push(report.arose > 1 ? `${words[name]} ${report.arose}×` : words[name]);
  }
  return wanted
    .map((outcome) => ({ name: words[outcome], value: titles[outcome].join(', ') }))
    .filter(({ value }) => value !== '');
}

function outcomeOf({ tried, arose, isCutShort }: SituationReport): Outcome {
  if (arose > 0) return 'arose';
  if (tried === 0) return 'untried';
  return isCutShort ? 'cutShort' : 'missed';
}
