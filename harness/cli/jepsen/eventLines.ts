/** Tells a nemesis event in the progress of a run. */
import { listed } from '../../../reports/data/format.ts';
import { situationTitle } from '../../../reports/data/situations.ts';
import { nodeFaultStory, type StoryContext } from '../../../reports/data/situationStory.ts';
import { visible } from '../../../reports/data/text.ts';
import { stepWords } from '../../../reports/messages/words.ts';
import { languages } from '../../../reports/story/languages.ts';
import { fieldsOf } from '../../base/json.ts';
import { breakpointEvent, type BreakpointHit } from '../../contract/breakpoint.ts';
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import type { ByLanguage } from '../../contract/language.ts';
import { phraseIn } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import { situationEvents } from '../../contract/situation.ts';

const english = {
  began: (fault: string): string => `the fault “${fault}” began`,
  ended: (fault: string): string => `the fault “${fault}” ended`,
  skipped: (fault: string): string => `the fault “${fault}” was skipped`,
  healed: 'all faults have ended',
  exited: (node: string): string => `${node} went down unexpectedly`,
  ready: (node: string): string => `${node} is running again`,
  notReady: (node: string): string => `${node} did not come back after its restart`,
  silent: (nodes: string): string => `no response from ${nodes}, although all faults have ended`,
  recovered: 'a write succeeded after the faults',
  notRecovered: (node: string | undefined): string =>
    `no write succeeded after the faults${node === undefined ? '' : `; one failed at ${node}`}`,
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    began: (fault) => `empezó el fallo «${fault}»`,
    ended: (fault) => `terminó el fallo «${fault}»`,
    skipped: (fault) => `se omitió el fallo «${fault}»`,
    healed: 'terminaron todos los fallos',
    exited: (node) => `${node} cayó de forma inesperada`,
    ready: (node) => `${node} vuelve a estar en marcha`,
    notReady: (node) => `${node} no volvió tras su reinicio`,
    silent: (nodes) => `sin respuesta de ${nodes}, aunque terminaron todos los fallos`,
    recovered: 'una escritura tuvo éxito tras los fallos',
    notRecovered: (node) =>
      `ninguna escritura tuvo éxito tras los fallos${node === undefined ? '' : `; una falló en ${node}`}`,
  },
};

const lengthMax = 200;

/** Undefined for an event that only the checkers and the report need. */
export function eventLine(op: Op, context: StoryContext): string | undefined {
  const { language } = context;
  const fields = fieldsOf(op.value);
  if (op.f === breakpointEvent)
    return visible(languages[language].breakpoint(fields as unknown as BreakpointHit), lengthMax);
  const title = op.f === situationEvents.tried ? situationTitle(fields['name'], language) : undefined;
  if (title !== undefined) return `» ${title}`;
  const { error, why = error } = fields;
  const reason = typeof why === 'string' ? `: ${phraseIn(storedPhrase(why), language)}` : '';
  const failed = typeof error === 'string' ? stepWords[language].event(op.f) : undefined;
  const what = whatHappened(op, context) ?? failed;
  return what === undefined ? undefined : visible(`${what}${reason}`, lengthMax);
}

function whatHappened(op: Op, context: StoryContext): string | undefined {
  const { language } = context;
  const words = texts[language];
  const event = decodeFaultEvent(op);
  const { nodes } = fieldsOf(op.value);
  const where = Array.isArray(nodes) && nodes.length > 0 ? ` (${nodes.join(', ')})` : '';
  switch (event.kind) {
    case 'start':
      return nodeFaultStory(op, context) ?? words.began(event.fault) + where;
    case 'stop':
      return words.ended(event.fault) + where;
    case 'unavailable':
      return words.skipped(event.fault);
    case 'heal':
      return words.healed;
    case 'node-exited':
      return words.exited(event.node);
    case 'node-ready':
      return words.ready(event.node);
    case 'node-not-ready':
      return words.notReady(event.node);
    case 'no-answer':
      return words.silent(listed(event.nodes, language));
    case 'recovery-write':
      return event.ok ? words.recovered : words.notRecovered(event.node);
    default:
      return undefined;
  }
}
