import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  httpResponseOf,
  grpcErrorOf,
  statuses,
  type StatusName,
} from '../../../../nodes/host/grpc/statuses.ts';
import { errorKinds, isDefinite } from '../../../../harness/contract/errors.ts';
import { errorResponse } from '../../../../harness/contract/wire.ts';

const names = Object.keys(statuses) as StatusName[];

describe('gRPC statuses', () => {
  it('round-trip every error with its code and message', () => {
    for (const { name, code } of errorKinds) {
      const { body } = errorResponse(name, 'the reason');
      const refusal = grpcErrorOf(body, {});
      assert.notEqual(refusal.status, statuses.OK, name);
      assert.equal(refusal.trailers['code'], String(code));
      const { body: back } = httpResponseOf(refusal);
      assert.equal((back as { code: number }).code, code);
      assert.match((back as { error: string }).error, /: the reason$/);
    }
  });

  it('match the table in kv.proto', () => {
    const rows = readFileSync('nodes/host/kv.proto', 'utf8').matchAll(/^\/\/ {3}(\d+) +([A-Z_]+) /gm);
    const promised = new Map([...rows].map(([, code, status]) => [Number(code), status as StatusName]));
    assert.equal(promised.size, errorKinds.length - 1, 'all but node-not-found, which no node returns');
    for (const { name, code } of errorKinds) {
      const status = promised.get(code);
      if (status !== undefined)
        assert.equal(grpcErrorOf(errorResponse(name, '').body, {}).status, statuses[status], name);
    }
  });

  it('map UNAVAILABLE to a redirect only if it names a leader', () => {
    const { body } = errorResponse('temporarily-unavailable', 'not the leader', { leader: 'n2' });
    const answer = httpResponseOf(grpcErrorOf(body, {}));
    assert.equal(answer.status, 421);
    assert.equal((answer.body as { leader: string }).leader, 'n2');
    assert.equal(httpResponseOf({ status: statuses.UNAVAILABLE, message: '', trailers: {} }).status, 503);
  });

  it('carry the context and session token', () => {
    const { body } = errorResponse('key-does-not-exist', 'no such key');
    const seen = { context: '{"1":2}', session: '1:2' };
    const answer = httpResponseOf(grpcErrorOf(body, seen)).body as Record<string, unknown>;
    assert.deepEqual({ context: answer['context'], session: answer['session'] }, seen);
  });

  it('are indefinite if a gRPC library can generate them', () => {
    const madeUp: StatusName[] = [
      ...([
        'CANCELLED',
        'UNKNOWN',
        'DEADLINE_EXCEEDED',
        'RESOURCE_EXHAUSTED',
        'INTERNAL',
        'UNAVAILABLE',
      ] as const),
      ...(['DATA_LOSS', 'UNAUTHENTICATED'] as const),
    ];
    const definite = new Set([400, 403, 404, 405, 409, 421]);
    for (const name of names.filter((each) => each !== 'OK')) {
      const { status, body } = httpResponseOf({ status: statuses[name], message: '', trailers: {} });
      assert.equal(definite.has(status), !madeUp.includes(name), `${name} is ${status}`);
      assert.equal((body as { code?: number }).code, undefined);
      assert.notEqual(status, 200);
    }
  });

  it('take their definiteness from the code trailer, and ignore a malformed one', () => {
    for (const { code } of errorKinds) {
      const { body } = httpResponseOf({
        status: statuses.UNKNOWN,
        message: '',
        trailers: { code: String(code) },
      });
      assert.equal(isDefinite((body as { code: number }).code), isDefinite(code));
    }
    for (const code of ['', '1e1', '-1', 'twelve', '99999999999999999999']) {
      const { body } = httpResponseOf({ status: statuses.ABORTED, message: '', trailers: { code } });
      assert.equal((body as { code?: number }).code, undefined, code);
    }
  });

  it('are indefinite if they are unknown', () => {
    assert.equal(httpResponseOf({ status: 99, message: '', trailers: {} }).status, 500);
    assert.equal(grpcErrorOf({ what: 'ever' }, {}).status, statuses.UNKNOWN);
  });
});
