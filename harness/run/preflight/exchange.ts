/** A request and its answer as people can read them, and repeat them by hand. */
import type { WireRequest } from '../../../nodes/kernel/wire.ts';
import { exactText } from '../../contract/exactJson.ts';
import type { Exchange } from '../../contract/results.ts';
import type { WireOutcome } from '../../contract/world.ts';
import type { Mismatch } from './preflight.ts';

const answerLengthMax = 200;
const requestLengthMax = 400;

/** `url` is that of the node, where it speaks HTTP. */
export function exchangeOf(
  { action, node, request, outcome, reading, isCertain }: Mismatch,
  url: string | null,
): Exchange {
  const { method, path, body } = request;
  return {
    operation: action.kind,
    node,
    request: cut(`${method} ${path}${body === undefined ? '' : ` ${exactText(body)}`}`, requestLengthMax),
    ...(url !== null && { curl: curlOf(request, url) }),
    answer: answerOf(outcome),
    why: isCertain ? reading.why : `${reading.why}, or nothing is there yet`,
  };
}

/** Frameworks read a body as JSON only where its header says so. */
function curlOf({ method, path, body }: WireRequest, url: string): string {
  const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
  if (method === 'GET') return `curl ${quoted(url + path)}`;
  const data = body === undefined ? '' : ` -H 'Content-Type: application/json' -d ${quoted(exactText(body))}`;
  return `curl -X ${method} ${quoted(url + path)}${data}`;
}

/** Of a page only what people would read of it. */
function answerOf(outcome: WireOutcome): string {
  if (outcome.kind === 'broken') return `nothing: ${outcome.why}`;
  if (outcome.kind !== 'answer') return `nothing: ${outcome.kind}`;
  const text = outcome.raw?.text ?? JSON.stringify(outcome.body ?? null);
  const plain = /^\s*</.test(text) ? text.replace(/<(title|style|script)[^]*?<\/\1>|<[^>]*>/gi, ' ') : text;
  return cut(`${outcome.status} ${plain.replace(/\s+/g, ' ').trim()}`.trim(), answerLengthMax);
}

function cut(text: string, lengthMax: number): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)} …` : text;
}
