/** Requests to the host of a running reference node (nodes/host/hostApi.ts). */
import type { Json } from '../../base/json.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import { HttpClient } from './httpClient.ts';
import type { Endpoint } from './nodeClient.ts';

const timeoutMs = 2_000;

/** Returns an error message, or null on success. */
export async function postToHost(
  endpoint: Endpoint,
  path: `/host/${string}`,
  body: Json,
): Promise<string | null> {
  const client = new HttpClient();
  const outcome = await client.send(endpoint, { method: 'POST', path, body }, timeoutMs);
  client.close();
  return outcome.kind === 'answer' && outcome.status === 200 ? null : describeOutcome(outcome);
}

/** Formats an outcome for display. */
export function describeOutcome(outcome: WireOutcome): string {
  switch (outcome.kind) {
    case 'answer':
      return `${outcome.status} ${outcome.body === undefined ? '(not JSON)' : JSON.stringify(outcome.body)}`;
    case 'refused':
      return 'refused the connection';
    case 'broken':
      return `lost the connection (${outcome.why})`;
    case 'timeout':
      return 'timed out';
  }
}
