/** A proxy's client API: requests are forwarded unchanged, or rejected. */
import assert from 'node:assert/strict';
import { ClientApi } from '../../../nodes/host/clientApi.ts';
import { proxy } from '../../../nodes/proxy/model.ts';

const api = new ClientApi(proxy);

function understood(method: string, path: string, body = '', requestId?: string): unknown {
  return api.parseRequest({ method, path, body, requestId });
}

describe('proxy over HTTP', () => {
  it('forwards requests unchanged, and distinguishes reads from writes', () => {
    for (const [method, path, body, isRead] of [
      ['GET', '/get/k%2F1', undefined, true],
      ['POST', '/put', { key: 'k', value: [1, null] }, false],
      ['POST', '/delete', { key: 'k' }, false],
      ['POST', '/cas', { key: 'k', from: null, to: 1 }, false],
      ['POST', '/txn', { txn: [['r', 'k', null]] }, true],
      ['POST', '/txn', { txn: [['append', 'k', 1]] }, false],
    ] as const) {
      const text = body === undefined ? '' : JSON.stringify(body);
      const request = { method, path, ...(!isRead && { requestId: 'c/1' }), ...(body && { body }) };
      assert.deepEqual(understood(method, path, text, isRead ? undefined : 'c/1'), {
        request: { type: 'pass-on', isRead, request },
      });
    }
  });

  it('rejects malformed requests', () => {
    for (const [method, path, body] of [
      ['POST', '/put', '{"key":"k"}'],
      ['POST', '/put', '{"key":"","value":1}'],
      ['POST', '/put', 'nonsense'],
      ['POST', '/delete', '{}'],
      ['POST', '/cas', '{"key":"k","from":1}'],
      ['POST', '/txn', '{"txn":[["x","k",null]]}'],
      ['GET', '/get/%E0%A4%A', ''],
    ] as const) {
      const parsed = understood(method, path, body) as { response?: { status: number } };
      assert.equal(parsed.response?.status, 400, `${method} ${path} ${body}`);
    }
    assert.deepEqual(understood('POST', '/delete', '{"key":"k"}', 'no number'), {
      request: { type: 'malformed', why: 'Request-Id must be <client>/<n>, where n is an integer' },
    });
    assert.equal(understood('GET', '/nothing'), null);
  });

  it('polls /leader, and accepts only a 200 with a leader and a term', () => {
    assert.deepEqual(proxy.carried?.({ type: 'who-leads' }), { method: 'GET', path: '/leader' });
    const told = (status: number, body: null | object): unknown =>
      proxy.onResponse?.({ type: 'who-leads' }, { status, body: body as never });
    assert.deepEqual(told(200, { leader: 'n2', term: 3 }), {
      type: 'leads',
      said: { leader: 'n2', term: 3 },
    });
    for (const [status, body] of [
      [200, { leader: null, term: 3 }],
      [200, { leader: 'n2' }],
      [200, null],
      [503, { leader: 'n2', term: 3 }],
    ] as const)
      assert.deepEqual(told(status, body), { type: 'leads', said: null });
  });
});
