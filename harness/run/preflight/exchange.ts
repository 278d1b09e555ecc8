/** Formats a request and its response for an error message, with a curl command that repeats it. */
import { message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { exactText } from '../../text/exactJson.ts';
import type { Exchange } from '../../contract/results.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import { shellQuote } from '../../text/shellQuote.ts';
import { truncate } from '../../text/truncate.ts';
import type { Mismatch } from './preflight.ts';

const requestLengthMax = 400;

/** `url` is the node's address, or null for gRPC. */
export function exchangeOf(
  { action, node, request, outcome, reading, isCertain }: Mismatch,
  url: string | null,
): Exchange {
  const { method, path, body } = request;
  return withCoded({
    operation: action.kind,
    node,
    request: truncate(
      `${method} ${path}${body === undefined ? '' : ` ${exactText(body)}`}`,
      requestLengthMax,
    ),
    ...(url !== null && { curl: curlOf(request, url) }),
    answer: describeResponse(outcome),
    why: isCertain ? reading.why : message('or-unwritten', { why: reading.why }),
  });
}

/** Frameworks parse a body as JSON only if Content-Type says so. */
function curlOf({ method, path, body }: WireRequest, url: string): string {
  if (method === 'GET' && body === undefined) return `curl ${shellQuote(url + path)}`;
  const data =
    body === undefined ? '' : ` -H 'Content-Type: application/json' -d ${shellQuote(exactText(body))}`;
  return `curl -X ${method} ${shellQuote(url + path)}${data}`;
}

/** HTML error pages are reduced to their text. */
function describeResponse(outcome: WireOutcome): Phrase {
  if (outcome.kind === 'broken') return message('no-answer', { why: storedPhrase(outcome.why) });
  if (outcome.kind !== 'answer') return message('no-answer', { why: storedPhrase(outcome.kind) });
  const text = outcome.raw?.text ?? JSON.stringify(outcome.body ?? null);
  const plain = /^\s*</.test(text) ? text.replace(/<(title|style|script)[^]*?<\/\1>|<[^>]*>/gi, ' ') : text;
  return truncate(`${outcome.status} ${plain.replace(/\s+/g, ' ').trim()}`.trim());
}
