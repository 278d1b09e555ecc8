/** What an adapter is told of one run of a program's own client. `init` learns from the same text. Pure. */
import { fieldsOf, type JsonObject } from '../../base/json.ts';
import { grpcProtocol } from '../../wire/grpcDecoding.ts';

/** The bytes of one connection, in Latin-1. */
export interface Traffic {
  sent: string;
  received: string;
}

const statusWord = /err|fail|time[d_ ]*out|unavailable|quorum|leader|retry|busy|found|exist|true|false/g;
const times =
  /\b\d{4}[/-]\d\d[/-]\d\d(T|\b)|\d\d:\d\d:\d\d([.,]\d+)?|\b\d+(\.\d+)? ?(ns|us|\xc2\xb5s|ms|s)\b/g;

/**
 * The exit code, the words of status that the client received, and its output without dates, times and durations. Many clients
 * print the same for a refusal as for a success or a missing key, so the output alone would not tell them apart. Empty if the
 * client got no response.
 */
export function replyOf(code: number, output: string, connections: readonly Traffic[]): string {
  const responses = connections.map(statusWordsOf);
  if (responses.includes('unanswered') || responses.every((words) => words === 'silent')) return '';
  const words = new Set(responses.filter((each) => typeof each !== 'string').flat());
  return `exit ${code} [${[...words].sort().join(' ')}]\n${output.replaceAll(times, 'TIME')}`;
}

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(statusWord) ?? [];

/** A gRPC server sends settings and pings even without a call, so a call is `unanswered` until it has a status. */
function statusWordsOf({ sent, received }: Traffic): readonly string[] | 'silent' | 'unanswered' {
  const decode = grpcProtocol()(Buffer.from(sent, 'latin1'));
  if (decode === undefined) return received === '' ? 'silent' : wordsIn(received);
  const messagesIn = (bytes: string, sender: 'client' | 'server'): readonly JsonObject[] => {
    const first = decode(Buffer.from(bytes, 'latin1'), sender);
    return first === null ? [] : [first, ...((first['also'] ?? []) as readonly JsonObject[])];
  };
  const requests = messagesIn(sent, 'client').filter((request) => 'body' in request);
  const responses = messagesIn(received, 'server');
  const ended = responses.filter((response) => 'status' in response);
  if (ended.length < requests.length) return 'unanswered';
  if (ended.length === 0) return 'silent';
  return responses.flatMap(({ status = 'OK', details = '', body = {} }) => [
    ...(status === 'OK' ? [] : [`grpc-${(status as string).toLowerCase()}`]),
    // Protobuf leaves out a field that is false, so only the numbers of the others show a refusal.
    ...Object.keys(fieldsOf(body)).map((number) => `field-${number}`),
    ...wordsIn(JSON.stringify([details, body])),
  ]);
}
