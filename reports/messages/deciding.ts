/** Quotes the few messages that decided a failure, each with its reply and what became of it. */
import { withShortBase64 } from '../../harness/base/base64.ts';
import { fieldsOf, isObject, type Json, type JsonObject } from '../../harness/base/json.ts';
import type { Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { message, phraseIn, type Phrase } from '../../harness/contract/messages/index.ts';
import { shortened, truncated } from '../data/text.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { ownNamesOf, withOwnNames } from '../story/names.ts';
import { observationsOf } from '../story/witness.ts';
import { isLost, type Call } from './calls.ts';
import { exchangeLines } from './clientExchanges.ts';
import { partAbout } from './contents.ts';
import { decidingCalls } from './decidingCalls.ts';
import { oddResponses } from './oddResponses.ts';
import { contentOf, finderOf, isMaelstrom, type FindMessages, type Transit } from './transit.ts';

const bodyLengthMax = 150;
/** What is left of a body after abridging it may still be a little longer. */
const quotedLengthMax = 190;
/** A shorter delay is not worth stating. */
const lateNsMin = 100e6;

/** Without a violation, the failure is `run.results.internalFailure`: a broken invariant, a stall or a crash. */
export function decidingMessages(
  run: FailedRun,
  violation: Violation | undefined,
  language: Language,
): Row | undefined {
  const operations = violation
    ? observationsOf(violation.diagnosis.witness).map(({ operation }) => operation)
    : [];
  const key = operations[0]?.operation.invocation.key;
  const find = finderOf(run);
  const exchanges = run.config?.maelstrom === undefined ? [] : exchangeLines(operations, find, language);
  const responses = violation === undefined ? [] : oddResponses(violation, run, language);
  const calls = decidingCalls(run, violation)
    .flatMap((call) => splitAtGap(call, find!))
    .map((call) => lineOf(call, key, run, language));
  const lines = [...exchanges, ...responses, ...calls];
  if (lines.length === 0) return undefined;
  return {
    label: phraseIn(message('call.label'), language),
    text: lines.map((line) => `\n${line}`).join(''),
  };
}

/** The reply after a gap in the log may answer a request that was sent in that gap. */
function splitAtGap(call: Call, find: FindMessages): readonly Call[] {
  const { sent, reply } = call;
  if (reply === undefined || find.isComplete?.(sent.sentNs, reply.sentNs) !== false) return [call];
  return [sent, reply].map((each) => ({ sent: each, isUnanswered: false, count: 1, lastNs: each.sentNs }));
}

/** The rest of the log about a message that a fault stopped. It may have arrived after the lines that were read. */
function linesSince(
  { from, to, sentNs, stoppedNs = sentNs, message: content }: Transit,
  find: FindMessages,
): readonly MessageRecord[] {
  return find(stoppedNs, Infinity, (line) => line.includes(`"sentNs":${sentNs}`)).filter(
    (line) =>
      line.from === from && line.to === to && JSON.stringify(line.message) === JSON.stringify(content),
  );
}

function lineOf(
  { sent, reply, isUnanswered, count, lastNs }: Call,
  key: string | undefined,
  run: FailedRun,
  language: Language,
): string {
  const find = finderOf(run)!;
  const format = new Intl.NumberFormat(language, { minimumFractionDigits: 3, useGrouping: false });
  const seconds = (timeNs: number): string => format.format(timeNs / 1e9);
  const describe = (transit: Transit, sinceNs: number): Phrase => {
    const content = quoted(transit, key);
    const since = isLost(transit) ? linesSince(transit, find) : [];
    const arrivedNs = transit.arrivalsNs[0] ?? since.find(({ fate }) => fate === 'arrived')?.timeNs;
    if (arrivedNs === undefined)
      return message(since.some(({ fate }) => fate === 'dropped') ? 'call.lost' : 'call.held', { content });
    return !isLost(transit) && arrivedNs - sinceNs < lateNsMin
      ? content
      : message('call.late', { content, seconds: seconds(arrivedNs) });
  };
  const [from, to] = [sent.from, sent.to].map((node) =>
    withOwnNames(truncated(node, 30), ownNamesOf(run.config ?? {})),
  );
  const parts = [`${seconds(sent.sentNs)} s  ${from} → ${to}: `, describe(sent, sent.sentNs)];
  if (reply !== undefined) parts.push(message('call.reply', { reply: describe(reply, sent.arrivalsNs[0]!) }));
  if (isUnanswered && find.isComplete?.(sent.sentNs, sent.arrivalsNs[0]! + 1e9) === true)
    parts.push(message('call.unanswered'));
  if (count > 1) parts.push(message('call.repeated', { count, seconds: seconds(lastNs) }));
  return parts.map((part) => phraseIn(part, language)).join('');
}

/** As in `POST /sync {"n":1}`. The name of a reply leaves out that of its request. */
function quoted(transit: Transit, key: string | undefined): string {
  const whole = isMaelstrom(transit) ? contentOf(transit) : transit.message;
  const { type, request, status: _status, headers: _headers, body, ...own } = fieldsOf(whole);
  if (typeof type !== 'string') return bodyText(whole, key);
  const name =
    typeof request === 'string' && type.startsWith(`${request} `) ? type.slice(request.length + 1) : type;
  const { type: _type, ...fields } = fieldsOf(whole);
  const rest = body === undefined ? (request === undefined ? fields : own) : body;
  const text = bodyText(rest, key);
  return text === '{}' ? truncated(name, 60) : `${truncated(name, 60)} ${text}`;
}

/** It is escaped before it is shortened, because an escape is several times as long as its character. */
function bodyText(json: Json, key: string | undefined): string {
  return shortened(truncated(abridged(json, key), Infinity), quotedLengthMax);
}

/** As JSON. Of a long list or store, only what is about the key, or else its last item. */
function abridged(json: Json, key: string | undefined, depth: number = 0): string {
  const text = JSON.stringify(withShortBase64(json));
  if (
    text.length <= bodyLengthMax / (depth === 0 ? 1 : 2) ||
    typeof json !== 'object' ||
    json === null ||
    depth > 3
  )
    return text;
  const inner = (child: Json): string => abridged(child, key, depth + 1);
  if (isObject(json)) {
    const names = key === undefined ? Object.keys(json) : fieldsAbout(json, key, depth > 0);
    const fields = names.map((name) => `${JSON.stringify(name)}:${inner(json[name]!)}`);
    return `{${fields.join(',')}${names.length < Object.keys(json).length ? ',…' : ''}}`;
  }
  const onKey = json.findLastIndex((item) => key !== undefined && partAbout(item, key) !== undefined);
  const at = onKey < 0 ? json.length - 1 : onKey;
  return `[${at > 0 ? '…,' : ''}${inner(json[at]!)}${at < json.length - 1 ? ',…' : ''}]`;
}

/** A body's own fields, such as its term, matter even if the key is further down. */
function fieldsAbout(json: JsonObject, key: string, isNested: boolean): readonly string[] {
  if (Object.hasOwn(json, key)) return [key];
  const leading = Object.keys(json).filter((name) => partAbout(json[name]!, key) !== undefined);
  return isNested && leading.length > 0 ? leading : Object.keys(json);
}
