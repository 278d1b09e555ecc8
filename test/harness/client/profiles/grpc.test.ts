import assert from 'node:assert/strict';
import { attemptOutcome, type AttemptOutcome } from '../../../../harness/client/outcome.ts';
import { resultOf, toWire } from '../../../../harness/client/profile.ts';
import { apiProfileOf, clientProfileOf } from '../../../../harness/client/profiles/index.ts';
import { fieldsOf, messageOf, type Fields } from '../../../../nodes/host/grpc/messages.ts';
import { replyOf, requestOf } from '../../../../nodes/host/grpc/httpMapping.ts';
import { httpResponseOf } from '../../../../nodes/host/grpc/statuses.ts';
import { loadService } from '../../../../nodes/host/kvProto.ts';
import { models } from '../../../../nodes/index.ts';
import { errorKinds } from '../../../../harness/contract/errors.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../../harness/contract/system.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import { rpcPath, rpcs, type Rpc } from '../../../../harness/contract/transport.ts';
import type { Json } from '../../../../harness/base/json.ts';
import type { WireResponse } from '../../../../harness/contract/wire.ts';
import type { Action, ActionKind } from '../../../../harness/contract/action.ts';
import type { ApiProfile } from '../../../../harness/contract/apiProfile.ts';

const service = loadService();
const rpcAt = (path: string): Rpc | undefined => rpcs.find((rpc) => rpcPath(rpc) === path);

const actions: readonly Action[] = [
  { kind: 'read', key: 'k/1 é' },
  { kind: 'write', key: 'k', value: { a: [1, null] } },
  { kind: 'cas', key: 'k', from: null, to: 2 },
  { kind: 'delete', key: 'k' },
  { kind: 'txn', txn: [['r', 'k', null]] },
  { kind: 'add', key: 'k', element: 1 },
  { kind: 'elements', key: 'k' },
  { kind: 'increment', key: 'k', amount: -2 },
  { kind: 'count', key: 'k' },
  { kind: 'dequeue', key: 'k' },
  { kind: 'acquire', key: 'k', owner: 'c1' },
  { kind: 'release', key: 'k', owner: 'c1' },
  { kind: 'transfer', from: 'a', to: 'b', amount: 5 },
  { kind: 'balances', accounts: ['a', 'b'] },
  { kind: 'sell', key: 'k', quantity: 2, region: 'sur' },
  { kind: 'stock', key: 'k' },
];

interface Subject {
  readonly model: NodeModel;
  readonly options: OptionValues;
  readonly http: ApiProfile;
  readonly grpc: ApiProfile;
}

const subjects: readonly Subject[] = models.map((model) => {
  const type = model.name === 'crdt' ? { type: 'lww-register' } : {};
  const options = { ...defaultOptions(model), ...type, transport: 'grpc' };
  return { model, options, http: apiProfileOf(model, options), grpc: clientProfileOf(model, options) };
});

const supports = (profile: ApiProfile, kind: ActionKind): boolean => profile.operations[kind] !== undefined;

/** The request that reaches the node's API when the client sends an action over gRPC. */
function receivedRequest(
  { model, grpc }: Subject,
  action: Action,
  contexts: Fields = {},
): { method: string; path: string; body: Json } {
  const { path, body } = toWire(grpc, action, undefined, contexts);
  const rpc = rpcAt(path);
  assert(rpc !== undefined, path);
  const method = service[rpc];
  const message = method.requestDeserialize(method.requestSerialize(messageOf(body as Fields)));
  const request = requestOf(model, rpc, fieldsOf(message));
  assert(!('status' in request), JSON.stringify(request));
  return { ...request, body: request.body === '' ? null : (JSON.parse(request.body) as Json) };
}

/** A response of the node's API, as the client receives it over gRPC. */
function receivedResponse({ model, grpc }: Subject, action: Action, answer: WireResponse): WireResponse {
  const rpc = rpcAt(toWire(grpc, action).path);
  assert(rpc !== undefined);
  const reply = replyOf(model.api, answer);
  if ('refusal' in reply) return httpResponseOf(reply.refusal);
  const method = service[rpc];
  const message = method.responseDeserialize(method.responseSerialize(reply.message));
  return { status: 200, body: fieldsOf(message) };
}

/** The outcome without its error message, which includes the status. */
function withoutErrorText(meaning: AttemptOutcome): Json {
  return meaning.kind === 'ok'
    ? { ok: meaning.result }
    : {
        kind: meaning.kind,
        ...(meaning.kind === 'noEffect' && { decided: meaning.decided, leader: meaning.leader ?? null }),
      };
}

describe('the gRPC service as an API profile', () => {
  it('produces the same request as the HTTP profile for every action', () => {
    let count = 0;
    for (const each of subjects)
      for (const action of actions.filter(({ kind }) => supports(each.grpc, kind))) {
        const { method, path, body = null } = toWire(each.http, action);
        assert.deepEqual(
          receivedRequest(each, action),
          { method, path, body },
          `${each.model.name} ${action.kind}`,
        );
        count++;
      }
    assert.ok(count > 30, `${count} operations`);
  });

  it('supports every action of a key–value model, and the registers of other models', () => {
    for (const { model, http, grpc } of subjects) {
      const missing = (Object.keys(http.operations) as ActionKind[]).filter((kind) => !supports(grpc, kind));
      if (model.api !== 'crdt') assert.deepEqual(missing, [], model.name);
      for (const kind of ['read', 'write'] as const) assert.ok(supports(grpc, kind), `${model.name} ${kind}`);
    }
    const counter = models.find(({ name }) => name === 'crdt');
    assert(counter !== undefined);
    const profile = clientProfileOf(counter, {
      ...defaultOptions(counter),
      type: 'g-counter',
      transport: 'grpc',
    });
    assert.deepEqual(profile.operations, {});
  });

  it('sends contexts in the field that each model expects', () => {
    const given = {
      eventual: { context: '{"1":2}' },
      causal: { session: '1:2' },
      crdt: { context: '[0,1]' },
    } as const;
    const members = {
      eventual: { vector_clock: { '1': 2 } },
      causal: { session: '1:2' },
      crdt: { context: [0, 1] },
    };
    for (const each of subjects) {
      const { name } = each.model;
      if (!Object.hasOwn(given, name)) continue;
      const { body } = receivedRequest(
        each,
        { kind: 'write', key: 'k', value: 1 },
        given[name as keyof typeof given],
      );
      for (const [member, value] of Object.entries(members[name as keyof typeof members]))
        assert.deepEqual((body as Record<string, Json>)[member], value, name);
    }
  });

  it('classifies every error as the HTTP profile does, for every action', () => {
    const answers: WireResponse[] = [
      ...errorKinds.map(({ code, status }) => ({ status, body: { error: 'why', code } })),
      { status: 421, body: { error: 'not the leader', code: 11, leader: 'n2' } },
      { status: 503, body: { error: 'no quorum', code: 0 } },
      { status: 404, body: { error: 'no such route', code: 10 } },
      { status: 200, body: { status: 'outdated' } },
    ];
    for (const each of subjects)
      for (const action of actions.filter(({ kind }) => supports(each.grpc, kind)))
        for (const answer of answers) {
          const direct = attemptOutcome(each.http, action, { kind: 'answer', ...answer });
          const called = attemptOutcome(each.grpc, action, {
            kind: 'answer',
            ...receivedResponse(each, action, answer),
          });
          assert.deepEqual(
            withoutErrorText(called),
            withoutErrorText(direct),
            `${each.model.name} ${action.kind} ${JSON.stringify(answer)}`,
          );
        }
  });

  it('extracts results from response messages', () => {
    const of = (name: string): Subject => {
      const found = subjects.find(({ model }) => model.name === name);
      assert(found !== undefined);
      return found;
    };
    const result = (name: string, action: Action, body: Json): Json | symbol =>
      resultOf(of(name).grpc, action, receivedResponse(of(name), action, { status: 200, body }).body);
    assert.deepEqual(result('raft', { kind: 'read', key: 'k' }, { key: 'k', value: [1] }), [1]);
    assert.deepEqual(
      result('eventual', { kind: 'read', key: 'k' }, { key: 'k', values: [1, 2], vector_clock: { '1': 1 } }),
      { values: [1, 2] },
    );
    const txn = [
      ['cas', 'k', [null, 'c1']],
      ['add', 'k/token', 1, 0],
      ['r', 'k/token', 7],
    ];
    assert.deepEqual(
      result('raft', { kind: 'acquire', key: 'k', owner: 'c1' }, { status: 'success', txn }),
      7,
    );
    assert.deepEqual(
      result(
        'raft',
        { kind: 'balances', accounts: ['a', 'b'] },
        {
          txn: [
            ['r', 'a', 3],
            ['r', 'b', null],
          ],
        },
      ),
      { a: 3, b: null },
    );
  });

  it('has a leader route unless the model is leaderless', () => {
    for (const { model, grpc } of subjects) {
      const expected =
        model.leaderless === true ? undefined : { method: 'POST', path: '/ordeal.KeyValue/Leader' };
      assert.deepEqual(grpc.leader, expected, model.name);
    }
  });
});
