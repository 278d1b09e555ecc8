/** A connection to one node's JSON gateway. It never retries. */
import { fieldsOf, type Json, type JsonObject } from '../../../base/json.ts';
import { HttpClient } from '../../../runtime/process/httpClient.ts';
import type { Endpoint } from '../../../runtime/process/nodeClient.ts';
import type { DatabaseNode } from '../database.ts';
import { NotApplied } from '../../../contract/definiteErrors.ts';

export interface Connection {
  readonly http: HttpClient;
  readonly endpoint: Endpoint;
}

/** An upper bound; the run's own timeout is shorter. */
const requestTimeoutMs = 5_000;

export function connect({
  address: host,
  port,
}: Pick<DatabaseNode, 'address' | 'port'>): Promise<Connection> {
  return Promise.resolve({ http: new HttpClient(), endpoint: { host, port } });
}

export function close({ http }: Connection): void {
  http.close();
}

/** Only a request that was never sent is a definite failure. A request that times out in etcd may still commit. */
export async function post(
  { http, endpoint }: Connection,
  path: string,
  body: Json,
  timeoutMs = requestTimeoutMs,
): Promise<JsonObject> {
  const outcome = await http.send(endpoint, { method: 'POST', path: `/v3/${path}`, body }, timeoutMs);
  if (outcome.kind === 'refused') throw new NotApplied('connection refused');
  if (outcome.kind !== 'answer') throw new Error(outcome.kind === 'broken' ? outcome.why : 'no response');
  const { status, body: response } = outcome;
  const fields = fieldsOf(response);
  // etcd 3.6 no longer sends `error`.
  if (status !== 200) throw new Error(`${status} ${JSON.stringify(fields['error'] ?? fields['message'])}`);
  return fields;
}
