/** Tells a history of rounds (harness/contract/round.ts), one sentence for each. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { operationsOf, type Op } from '../../harness/contract/event.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { roundEvents } from '../../harness/contract/round.ts';
import { isThreadPause } from '../../harness/contract/threadPauses.ts';
import { listed } from './format.ts';
import { visible, visibleJson } from './text.ts';
import { verbOf } from './describe.ts';

const english = {
  absences: new Map<Json | undefined, string>([
    ['hold', 'cut off, messages held'],
    ['drop', 'cut off, messages lost'],
    ['pause', 'paused'],
    ['kill', 'down'],
  ]),
  away: 'away',
  all: 'all nodes',
  at: 'at',
  returns: 'returns',
  succeeds: 'succeeds',
  fails: 'fails',
  isOpen: 'is left open',
  restarts: 'restarts',
  leads: 'leads',
  leadsTerm: 'leads term',
  asked: (node: string, change: string, member: string) => `${node} is asked to ${change} ${member}`,
  tail: (node: string, writes: string) => `${node} is sent ${writes} writes`,
  backlog: (node: string, writes: string) => `${node} accepts ${writes} more writes`,
  slowSync: (node: string, ms: string) => `a disk sync of ${node} is held up for at most ${ms} ms`,
  pause: (node: string, at: string, ms: string) => `a thread of ${node} pauses at ${at} for ${ms} ms`,
  morePauses: (count: number) => `other pauses of threads: ${count}`,
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    absences: new Map([
      ['hold', 'sin conexión, mensajes retenidos'],
      ['drop', 'sin conexión, mensajes perdidos'],
      ['pause', 'en pausa'],
      ['kill', 'fuera de servicio'],
    ]),
    away: 'fuera',
    all: 'todos los nodos',
    at: 'en',
    returns: 'y obtiene',
    succeeds: 'con éxito',
    fails: 'sin éxito',
    isOpen: 'y queda pendiente',
    restarts: 'se reinicia',
    leads: 'es líder',
    leadsTerm: 'es líder del término',
    asked: (node, change, member) =>
      `se pide a ${node} que ${change === 'add' ? 'añada' : 'quite'} a ${member}`,
    tail: (node, writes) => `se envían a ${node} ${writes} escrituras`,
    backlog: (node, writes) => `${node} acepta ${writes} escrituras más`,
    slowSync: (node, ms) => `se retiene una sincronización de disco de ${node} un máximo de ${ms} ms`,
    pause: (node, at, ms) => `un hilo de ${node} se detiene en ${at} durante ${ms} ms`,
    morePauses: (count) => `otras pausas de hilos: ${count}`,
  },
};

/** A run that has not been shrunk has hundreds. */
const pausesPerRoundMax = 3;

/** Empty for any other history. What follows `untilNs` or the last round is left out. O(events). */
export function roundSentences(
  history: readonly Op[],
  untilNs = Infinity,
  language: Language = 'en',
): readonly string[] {
  if (!history.some(startsRound)) return [];
  const completions = new Map(
    operationsOf(history).map(({ invocation, completion }) => [invocation, completion]),
  );
  const rounds: string[][] = [];
  /** The slow syncs and pauses that began before the first round, and may last into it. */
  const earlier: string[] = [];
  const pauses = new Set<string | undefined>();
  for (const op of history) {
    if (op.timeNs > untilNs || (op.process === 'nemesis' && op.f === 'heal')) break;
    if (startsRound(op)) rounds.push([]);
    const clause =
      op.type === 'invoke' ? operationClause(op, completions.get(op), language) : eventClause(op, language);
    if (isThreadPause(op)) pauses.add(clause);
    const clauses =
      rounds.at(-1) ?? (op.f === roundEvents.slowSync || isThreadPause(op) ? earlier : undefined);
    if (clause !== undefined && (op.type === 'invoke' || !clauses?.includes(clause))) clauses?.push(clause);
    if (startsRound(op)) clauses?.push(...earlier.splice(0));
  }
  return rounds.map((clauses) => {
    const untold = new Set(clauses.filter((clause) => pauses.has(clause)).slice(0, -pausesPerRoundMax));
    const told = clauses.filter((clause) => !untold.has(clause));
    return [...told, ...(untold.size > 0 ? [texts[language].morePauses(untold.size)] : [])].join('; ');
  });
}

function startsRound({ process, f }: Op): boolean {
  return process === 'nemesis' && f === roundEvents.start;
}

function operationClause({ f, value, node }: Op, completion: Op | undefined, language: Language): string {
  const words = texts[language];
  const request = `${visible(verbOf(f, language), 20)}${value === null ? '' : ` ${textOf(value)}`} ${words.at} ${textOf(node)}`;
  if (completion?.type === 'ok')
    return value === null
      ? `${request} ${words.returns} ${textOf(completion.value)}`
      : `${request} ${words.succeeds}`;
  return completion?.type === 'fail' ? `${request} ${words.fails}` : `${request} ${words.isOpen}`;
}

/** Undefined unless it is an event of a round. */
export function eventClause({ process, f, value }: Op, language: Language = 'en'): string | undefined {
  const words = texts[language];
  if (process !== 'nemesis') return undefined;
  const { group, absent, absence, restarted, node, term, at, change, member, writes, ms } = fieldsOf(value);
  switch (f) {
    case roundEvents.start: {
      const others = textsOf(absent);
      const nodes =
        others.length === 0
          ? words.all
          : `${listed(textsOf(group), language)} (${listed(others, language)} ${words.absences.get(absence) ?? words.away})`;
      return restarted === undefined ? nodes : `${nodes}; ${textOf(restarted)} ${words.restarts}`;
    }
    case roundEvents.leader:
      return term === 0
        ? `${textOf(node)} ${words.leads}`
        : `${textOf(node)} ${words.leadsTerm} ${textOf(term)}`;
    case roundEvents.change:
      return words.asked(textOf(at), textOf(change), textOf(member));
    case roundEvents.tail:
      return words.tail(textOf(at), textOf(writes));
    case roundEvents.backlog:
      return words.backlog(textOf(at), textOf(writes));
    case roundEvents.slowSync:
      return words.slowSync(textOf(node), textOf(ms));
    case roundEvents.threadPause:
      return words.pause(textOf(node), textOf(at, 200), textOf(ms));
    default:
      return undefined;
  }
}

function textOf(value: Json | undefined, lengthMax = 40): string {
  return typeof value === 'string' ? visible(value, lengthMax) : visibleJson(value ?? null, lengthMax);
}

function textsOf(list: Json | undefined): readonly string[] {
  return Array.isArray(list) ? (list as readonly Json[]).map((one) => textOf(one)) : [];
}
