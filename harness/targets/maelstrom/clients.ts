/**
 * Maelstrom clients, without I/O. They convert requests to messages and responses to outcomes. As in Maelstrom, each
 * client is bound to one node, has at most one pending request, and numbers its `msg_id` from 1.
 */
import { errorKinds } from '../../contract/errors.ts';
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, type JsonObject } from '../../base/json.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { exactText } from '../../text/exactJson.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { ClientResponse, ClientRequest } from '../../runtime/switchboard/message.ts';
import type { Dialect, MessageTemplate } from './dialects.ts';
import { LogConsumers } from './logConsumers.ts';
import { OtherPages } from './otherPages.ts';
import { ResponseCheck } from './responseCheck.ts';

export interface Call {
  readonly request: ClientRequest;
  /** Must be called exactly once, even after a timeout. Releases the client. */
  finish(response: ClientResponse): WireOutcome;
}

interface Client {
  readonly name: string;
  lastId: number;
}

interface Pool {
  /** Ordered by idle time, longest first. */
  readonly idle: Client[];
  size: number;
}

export class MaelstromClients {
  readonly responses = new ResponseCheck();
  readonly otherPages = new OtherPages();
  private readonly dialect: Dialect;
  private readonly clientsPerNode: number;
  private readonly pools = new Map<NodeId, Pool>();
  private readonly consumers = new LogConsumers();
  private count = 0;

  /** A node gets more than `clientsPerNode` clients if all of them are busy. */
  constructor(dialect: Dialect, clientsPerNode: number) {
    this.dialect = dialect;
    this.clientsPerNode = clientsPerNode;
  }

  /** Builds a setup request such as `init`, sent by a single-use client. */
  setUp(node: NodeId, body: JsonObject): ClientRequest {
    return requestOf(this.newClient(), node, body);
  }

  call(node: NodeId, { path, body }: WireRequest): Call {
    const type = path.slice(1);
    const template = Object.values(this.dialect.templates).find((one) => one.type === type);
    if (template === undefined) throw new Error(`${this.dialect.name} has no ${type}`);
    const action = fieldsOf(body);
    const fields = { type, ...template.request?.(action) };
    const pool = template.isFromNewClient === true ? undefined : this.poolOf(node);
    const client = pool === undefined ? this.newClient() : this.acquire(pool);
    const request = requestOf(client, node, this.consumers.withOtherLogs(node, fields));
    this.otherPages.onRequest(fields);
    return {
      request,
      finish: (reply) => {
        pool?.idle.push(client);
        if (reply === null) return { kind: 'timeout' };
        if (reply === 'refused') return { kind: 'refused' };
        this.responses.inspect(request, reply, template);
        const { body: response } = reply;
        this.consumers.learn(node, fields, response);
        this.otherPages.onResponse(node, fields, request.body, response);
        if (response['type'] === 'error') return errorOutcome(response, this.dialect);
        return resultIn(response, template, action);
      },
    };
  }

  private poolOf(node: NodeId): Pool {
    const pool = this.pools.get(node) ?? { idle: [], size: 0 };
    this.pools.set(node, pool);
    return pool;
  }

  private acquire(pool: Pool): Client {
    const idle = pool.size < this.clientsPerNode ? undefined : pool.idle.shift();
    if (idle !== undefined) return idle;
    pool.size += 1;
    return this.newClient();
  }

  private newClient(): Client {
    return { name: `c${this.count++}`, lastId: 0 };
  }
}

function requestOf(client: Client, dest: NodeId, body: JsonObject): ClientRequest {
  return { src: client.name, dest, body: { ...body, msg_id: ++client.lastId } };
}

function resultIn(
  response: JsonObject,
  { type, result, parse }: MessageTemplate,
  action: JsonObject,
): WireOutcome {
  const expectedType = `${type}_ok`;
  if (response['type'] !== expectedType)
    return indefiniteOutcome(
      `expected a response of type "${expectedType}", got ${exactText(response['type'] ?? null)}`,
    );
  if (result === undefined) return { kind: 'answer', status: 200, body: { result: null } };
  const found = response[result];
  const parsed = parse === undefined ? found : parse(found, action);
  if (parsed !== undefined) return { kind: 'answer', status: 200, body: { result: parsed } };
  const error =
    found === undefined
      ? `${expectedType} has no "${result}" field`
      : `${expectedType} has an invalid "${result}": ${exactText(found)}`;
  return { kind: 'answer', status: 200, body: { error } };
}

/** Ordeal uses the same error codes as Maelstrom. An unrecognized code means that the outcome is unknown. */
function errorOutcome({ code = null, text = null }: JsonObject, { hasMissingKeys }: Dialect): WireOutcome {
  const known = errorKinds.find((kind) => kind.code === code);
  const detail = text === null ? '' : `: ${typeof text === 'string' ? text : exactText(text)}`;
  if (known === undefined) return indefiniteOutcome(`error with code ${exactText(code)}${detail}`);
  // A lookup takes a 404 for an empty result.
  const isMissingKey = known.name === 'key-does-not-exist' && hasMissingKeys === true;
  const status = known.status === 404 && !isMissingKey ? 503 : known.status;
  return { kind: 'answer', status, body: { error: known.name + detail, code } };
}

function indefiniteOutcome(error: string): WireOutcome {
  return { kind: 'answer', status: 500, body: { error } };
}
