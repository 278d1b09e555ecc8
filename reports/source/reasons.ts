/** Says when a function ran, and what it did then. Every word is a recorded fact, and none says that its lines are wrong. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import { describeRequest } from '../data/describe.ts';
import { atSeconds, duration } from '../data/format.ts';
import { truncated, visibleJson } from '../data/text.ts';
import { labelOf } from '../messages/contents.ts';
import { stepWords } from '../messages/words.ts';
import { quietNs, type Occasion } from './occasions.ts';
import { functionOf } from './plumbing.ts';
import type { RankedFunction } from './ranking.ts';
import type { Timeline } from './timeline.ts';
import { sourceWords } from './words.ts';

const labelLengthMax = 60;

/** For functions that have the same `eventOf`. */
export function reasonOf(group: readonly RankedFunction[], timeline: Timeline, language: Language): string {
  const event = eventOf(group[0]!, timeline, language, group.length);
  const context = group.map(({ occasion }) => contextOf(occasion, language)).find(Boolean);
  return context === undefined ? event : `${event}, ${context}`;
}

/** The node, the moment and the message. */
export function eventOf(ranked: RankedFunction, timeline: Timeline, language: Language, count = 1): string {
  const words = sourceWords[language].reasons;
  const { occasion, turn } = ranked;
  const [node, timeNs] = turn;
  const ran = words.ran(node, count);
  if (occasion.kind === 'silence') return `${ran} ${words.silence(duration(quietNs, language))}`;
  if (timeNs === 0) return `${ran} ${words.started}`;
  const time = atSeconds(timeNs, language);
  if (occasion.kind === 'restart') return `${ran} ${words.restarted(time)}`;
  return [`${ran} ${words.at(time)}`, messageOf(ranked, timeline, language)].filter(Boolean).join(', ');
}

/** The reply that the function made in its turn, or else the only message that arrived then, or else one that it sent. */
function messageOf(
  { turn: [node, timeNs], places }: RankedFunction,
  { source, sites, transits }: Timeline,
  language: Language,
): string | undefined {
  const words = sourceWords[language].reasons;
  const own = source.messages.filter(({ from, sentNs, site, message }) => {
    const { body, request } = fieldsOf(message);
    if (from !== node || sentNs !== timeNs || (body ?? request) === undefined) return false;
    const { calls, before } = sites[site]!;
    return [...calls, ...before.slice(0, 1)].some((place) => functionOf(place) === functionOf(places[0]!));
  });
  const reply = own.find(({ message }) => fieldsOf(message)['request'] !== undefined);
  const arrived = transits.filter(({ to, arrivalsNs }) => to === node && arrivalsNs.includes(timeNs));
  if (reply === undefined && arrived.length === 1)
    return words.received(arrived[0]!.from, labelIn(arrived[0]!.message));
  const sent = reply ?? own[0];
  return sent && words.sent(sent.to, labelIn(sent.message));
}

/** A reply goes by its request. */
function labelIn(message: Json): string {
  const { dest, body = null, request, type } = fieldsOf(message);
  const named = typeof request === 'string' && typeof type === 'string' && !type.includes(request);
  const content = named ? { ...fieldsOf(message), type: `${request} → ${type}` } : message;
  return truncated(labelOf({ content: dest === undefined ? content : body }, undefined), labelLengthMax);
}

function contextOf(occasion: Occasion, language: Language): string | undefined {
  const words = sourceWords[language].reasons;
  if ('operation' in occasion) {
    const { operation } = occasion.operation;
    const { key } = operation.invocation;
    const onKey = key === undefined ? '' : ` ${stepWords[language].on} ${truncated(key, 40)}`;
    return words.during(describeRequest(operation, language) + onKey);
  }
  if ('field' in occasion)
    return words.beforeState(
      occasion.node,
      `${truncated(occasion.field, 30)} ${visibleJson(occasion.value, 40)}`,
    );
  return occasion.kind === 'background' ? words.unasked : undefined;
}
