/**
 * Quotes what a Maelstrom node was sent and what it answered. The history has only Ordeal's reading of these messages,
 * such as one log out of a response about several. An operation whose messages are in doubt is left out.
 */
import { fieldsOf, type Json, type JsonObject } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import { message, phraseIn } from '../../harness/contract/messages/index.ts';
import { visible } from '../data/text.ts';
import type { TimedOperation } from '../data/view.ts';
import { isClient, resultsMax, type FindMessages } from './transit.ts';

interface Exchange {
  readonly request: JsonObject;
  readonly response: JsonObject;
}

const quotedMax = 2;
const quotedLengthMax = 200;

/** The types of request of the operations that Maelstrom names otherwise. */
const requestTypes: Readonly<Record<string, readonly string[]>> = {
  add: ['add', 'broadcast'],
  commit: ['commit_offsets'],
  committed: ['list_committed_offsets'],
};

/** A line each for the first few operations, in order of time; none if the log does not show their messages. */
export function exchangeLines(
  operations: readonly TimedOperation[],
  find: FindMessages | undefined,
  language: Language,
): readonly string[] {
  if (find === undefined) return [];
  const quoted = [...new Set(operations)]
    .slice(0, quotedMax)
    .sort((one, other) => one.startNs - other.startNs);
  return quoted.flatMap((timed) => {
    const exchange = exchangeOf(timed, find);
    if (exchange === undefined) return [];
    const [request, response] = [exchange.request, exchange.response].map((body) =>
      visible(JSON.stringify(body), quotedLengthMax),
    ) as [string, string];
    const node = timed.operation.completion!.node!;
    return [phraseIn(message('maelstrom.exchange', { node, request, response }), language)];
  });
}

function exchangeOf(timed: TimedOperation, find: FindMessages): Exchange | undefined {
  const { invocation, completion } = timed.operation;
  const types = requestTypes[invocation.f] ?? [invocation.f];
  const asked = numbersIn([invocation.key ?? null, invocation.value]);
  const returned = numbersIn(completion?.type === 'ok' ? completion.value : null);
  const candidates = exchangesDuring(timed, find).filter(({ request, response }) => {
    const [sent, all] = [new Set(numbersIn(request)), new Set(numbersIn([request, response]))];
    const hasValues =
      asked.every((number) => sent.has(number)) && returned.every((number) => all.has(number));
    return types.includes(request['type'] as string) && hasValues;
  });
  // Clients of the same node may have made the same exchange at once.
  const isCertain = new Set(candidates.map((one) => JSON.stringify(one))).size === 1;
  // Reading the log rounds a number of this length.
  const isRounded = /[:,[]-?\d{16}/.test(JSON.stringify(candidates[0] ?? null));
  return isCertain && !isRounded ? candidates[0] : undefined;
}

/** The requests that the operation's node got and answered while it was open, without their ids. */
function exchangesDuring(
  { operation, startNs, endNs }: TimedOperation,
  find: FindMessages,
): readonly Exchange[] {
  const node = operation.completion?.node;
  if (node === undefined) return [];
  const records = find(startNs, endNs, (line) => line.includes(`"${node}"`) && /"c\d+"/.test(line));
  const requests = records.filter(({ from, to }) => to === node && isClient(from));
  const responses = records.filter(({ to }) => isClient(to));
  // A long message is logged as text, and may be the one in question.
  if (records.length >= resultsMax || responses.some((one) => typeof one.message === 'string')) return [];
  return requests.flatMap((sent) => {
    const { msg_id: id, ...request } = bodyOf(sent.message);
    const answered = responses.find(
      (one) => one.to === sent.from && Number(bodyOf(one.message)['in_reply_to']) === id,
    );
    if (answered === undefined) return [];
    const { msg_id: _own, in_reply_to: _id, ...response } = bodyOf(answered.message);
    return [{ request, response }];
  });
}

function bodyOf(logged: Json): JsonObject {
  return fieldsOf(fieldsOf(logged)['body']);
}

/** The numbers in a value, and those that end its strings and field names: the key `k12` is sent as 12 or "12". */
function numbersIn(value: Json): readonly number[] {
  if (typeof value === 'number') return [value];
  if (typeof value === 'string') return /\d+$/.exec(value)?.map(Number) ?? [];
  if (value === null || typeof value !== 'object') return [];
  return (Array.isArray(value) ? (value as readonly Json[]) : Object.entries(value)).flatMap(numbersIn);
}
