import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ApiProfile } from '../../../../harness/contract/apiProfile.ts';
import type { Action } from '../../../../harness/contract/action.ts';
import { Interrupted } from '../../../../harness/contract/exit.ts';
import { runClosedLoop, type ClosedLoop } from '../../../../harness/bench/processes/closedLoop.ts';

const profile: ApiProfile = {
  name: 'toy',
  operations: {
    read: { method: 'GET', path: '/get/{key}?seen={context.seen}', result: 'value' },
    write: { method: 'POST', path: '/put', body: { key: '{key}', value: '{value}' } },
  },
  contexts: { seen: { field: 'seen', scope: 'key' } },
};

describe('a closed loop', function () {
  this.timeout(20_000);
  const received: string[] = [];
  let server: Server;
  let loop: ClosedLoop;

  /** Responds after 5 ms; rejects every write of `bad`. */
  before(async () => {
    server = createServer((request, response) => {
      let body = '';
      request.on('data', (chunk: Buffer) => (body += chunk.toString()));
      request.on('end', () => {
        received.push(`${request.method} ${request.url} ${body}`);
        response.statusCode = body.includes('"bad"') ? 503 : Number(/"status-(\d+)"/.exec(body)?.[1] ?? 200);
        setTimeout(() => response.end(JSON.stringify({ value: 1, seen: 7 })), 5);
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    loop = {
      urls: [`http://127.0.0.1:${port}`],
      profile,
      clients: 4,
      warmUpMs: 100,
      measuredMs: 900,
      sample: () => ({ kind: 'read', key: 'a' }),
      signal: new AbortController().signal,
    };
  });
  after(() => server.close());

  it('counts each response once, with sub-millisecond resolution', async () => {
    const { perSecond, p50, errors, clients } = await runClosedLoop(loop);
    // Four clients wait 5 ms for each response, or slightly less, since timers count whole milliseconds.
    assert.ok(perSecond > 0 && perSecond <= 1000, String(perSecond));
    assert.ok(p50 === null || p50 >= 4, String(p50));
    assert.deepEqual({ errors, clients }, { errors: 0, clients: 4 });
  });

  it('builds requests from the profile, and sends back the contexts from responses', async () => {
    const actions: Action[] = [
      { kind: 'write', key: 'b', value: 3 },
      { kind: 'read', key: 'b' },
    ];
    let next = 0;
    received.length = 0;
    const sample = (): Action => actions[Math.min(next++, 1)] ?? { kind: 'read', key: 'b' };
    await runClosedLoop({ ...loop, clients: 1, sample });
    assert.deepEqual(received.slice(0, 2), ['POST /put {"key":"b","value":3}', 'GET /get/b?seen=7 ']);
  });

  it('counts rejections as errors and excludes them from the latencies', async () => {
    const { perSecond, p50, errors } = await runClosedLoop({
      ...loop,
      sample: () => ({ kind: 'write', key: 'bad', value: 1 }),
    });
    assert.ok(errors > 0);
    assert.deepEqual({ perSecond, p50 }, { perSecond: 0, p50: null });
  });

  it('accepts the same success statuses as the client', async () => {
    let sent = 0;
    const sample = (): Action => ({ kind: 'write', key: `status-${sent++ % 2 === 0 ? 201 : 204}`, value: 1 });
    const { perSecond, errors } = await runClosedLoop({ ...loop, sample });
    assert.deepEqual([perSecond > 0, errors], [true, 0]);
  });

  it('stops immediately when interrupted', async () => {
    const interruption = new AbortController();
    setTimeout(() => interruption.abort(), 100);
    await assert.rejects(
      runClosedLoop({ ...loop, measuredMs: 60_000, signal: interruption.signal }),
      Interrupted,
    );
  });
});
