import assert from 'node:assert/strict';
import { classify } from '../../../harness/run/preflight/classify.ts';
import { overGrpc } from '../../../harness/client/profiles/grpc.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { toWire } from '../../../harness/client/profile.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Command, Run, WireOutcome } from '../../../harness/contract/runtime.ts';
import { Preflight } from '../../../harness/run/preflight/preflight.ts';
import { apiProblem } from '../../../harness/run/preflight/problem.ts';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';
import { english } from '../../english.ts';

type Responder = (request: WireRequest, node: NodeId, atMs: number) => WireOutcome;

const nodes = [1, 2, 3].map(nodeId);
const stepMs = 50;

const response = (status: number, text: string): WireOutcome => {
  let body: Json | undefined;
  try {
    body = JSON.parse(text) as Json;
  } catch {
    body = undefined;
  }
  return { kind: 'answer', status, body, ...((status !== 200 || body === undefined) && { raw: { text } }) };
};
const missing = response(404, '<h1>Not Found</h1>');

/**
 * Clients write and read a key at each node in turn. Returns when the preflight stopped the run, and what it found.
 */
function runPreflight(
  answer: Responder,
  {
    forMs = 3000,
    profile = keyValueProfile,
    printed = '',
    readyMs = 20_000,
    exitedMs = [],
    asked: all = nodes,
  }: {
    forMs?: number;
    profile?: ApiProfile;
    printed?: string;
    readyMs?: number;
    exitedMs?: readonly number[];
    asked?: readonly NodeId[];
  } = {},
): { endedMs: number | null; found: Record<string, string>; unresponsive?: string } {
  const actions: Action[] = [];
  let interrupted = false;
  let next: readonly Command[] = [];
  const run: Run = {
    on: ({ kind }) => {
      interrupted ||= kind === 'interrupt';
      return kind === 'wake' ? next : [];
    },
  };
  const preflight = new Preflight({
    run,
    profile,
    entrances: nodes,
    actionOf: ({ index }) => actions[index] as Action,
    printed: () => printed,
    readyMs,
  });
  for (let round = 0; round * stepMs < forMs; round++) {
    const atMs = round * stepMs;
    for (const [at, node] of nodes.entries())
      if (exitedMs[at] === atMs)
        preflight.on({ kind: 'exited', node, why: 'exited with code 1' }, atMs * 1e6);
    for (const node of all)
      for (const action of [
        { kind: 'write', key: node, value: round },
        { kind: 'read', key: node },
        { kind: 'cas', key: node, from: 1, to: 2 },
      ] as const) {
        const index = actions.push(action) - 1;
        const request = toWire(profile, action);
        const op: Op = { index, timeNs: 0, process: 0, type: 'invoke', f: action.kind, value: null, node };
        next = [
          { kind: 'record', op },
          { kind: 'send', id: index, node, request, timeoutMs: 1000 },
        ];
        const sent = preflight.on({ kind: 'wake' }, atMs * 1e6).filter((command) => command.kind === 'send');
        for (const { id, request: asked, node: whom } of sent)
          for (const more of preflight.on(
            { kind: 'outcome', id, outcome: answer(asked, whom, atMs) },
            atMs * 1e6,
          ))
            if (more.kind === 'send')
              preflight.on(
                { kind: 'outcome', id: more.id, outcome: answer(more.request, more.node, atMs) },
                atMs * 1e6,
              );
        if (!interrupted) continue;
        const { unresponsive } = preflight;
        return { endedMs: atMs, found: whys(preflight), ...(unresponsive && { unresponsive }) };
      }
  }
  return { endedMs: null, found: whys(preflight) };
}

function whys({ mismatches }: Preflight): Record<string, string> {
  return Object.fromEntries(mismatches.map(({ action, reading }) => [action.kind, english(reading.why)]));
}

/** A correct store, except where `odd` returns another response. */
const store = (odd: Responder | ((...asked: Parameters<Responder>) => WireOutcome | null)): Responder => {
  const values = new Map<string, Json>();
  return (request, node, atMs) => {
    const instead = odd(request, node, atMs);
    if (instead !== null) return instead;
    const { path, body } = request;
    if (path === '/put') {
      const { key, value } = body as { readonly key: string; readonly value: Json };
      values.set(key, value);
      return response(200, '{}');
    }
    const value = path.startsWith('/get/') ? values.get(path.slice(5)) : undefined;
    return value === undefined ? missing : response(200, JSON.stringify({ value }));
  };
};
const reads = ({ path }: WireRequest): boolean => path.startsWith('/get/');
const writes = ({ path }: WireRequest): boolean => path === '/put';

describe('the API preflight', () => {
  it('accepts a store that serves reads and writes, whatever else it lacks', () => {
    assert.deepEqual(runPreflight(store(() => null)), { endedMs: null, found: {} });
  });

  it('stops the run after a second on a wrong route, method, body, status or result', () => {
    const cases: readonly [
      string,
      Responder | ((...asked: Parameters<Responder>) => WireOutcome | null),
      RegExp,
    ][] = [
      ['write', (asked) => (writes(asked) ? missing : null), /route does not exist/],
      ['read', (asked) => (reads(asked) ? missing : null), /route does not exist/],
      ['write', (asked) => (writes(asked) ? response(405, '') : null), /does not accept POST/],
      ['write', (asked) => (writes(asked) ? response(422, '{"detail":[]}') : null), /body/],
      ['write', (asked) => (writes(asked) ? response(202, '{}') : null), /202 does not count as success/],
      ['read', (asked) => (reads(asked) ? response(200, '{"valor":0}') : null), /result/],
      ['read', (asked) => (reads(asked) ? response(200, '<b>5</b>') : null), /JSON object/],
      ['write', (asked) => (writes(asked) ? { kind: 'broken', why: 'not an HTTP response' } : null), /HTTP/],
    ];
    for (const [kind, odd, why] of cases) {
      const { endedMs, found } = runPreflight(store(odd));
      assert.match(found[kind] ?? '', why, `${kind} ${String(why)}`);
      assert.ok(endedMs !== null && endedMs <= 1200, `${kind} ended after ${endedMs} ms`);
    }
  });

  it('waits for a first election until the start-up timeout', () => {
    const redirect: WireOutcome = {
      kind: 'answer',
      status: 302,
      body: {},
      raw: { text: '', location: 'http:///leader' },
    };
    for (const leaderless of [response(200, '{"status":"ERROR: no leader"}'), redirect]) {
      const late = store((_, __, atMs) => (atMs < 2500 ? leaderless : null));
      assert.deepEqual(runPreflight(late), { endedMs: null, found: {} });
      assert.equal(runPreflight(late, { readyMs: 2000 }).endedMs, 2000);
    }
  });

  it('suspects string values when a body cannot be parsed', () => {
    const typed = store((asked) =>
      writes(asked) ? response(400, '{"error":"Failed to parse JSON"}') : null,
    );
    assert.match(
      runPreflight(typed, { profile: { ...keyValueProfile, isForeign: true } }).found['write'] ?? '',
      /as a string/,
    );
  });

  it('also stops a directed test that uses only one node', () => {
    const { endedMs, found } = runPreflight(() => missing, { asked: nodes.slice(0, 1) });
    assert.notEqual(endedMs, null);
    assert.match(found['write'] ?? '', /route/);
  });

  it('distinguishes a missing route from a store that loses everything, whatever the body of the 404', () => {
    const generic = response(404, '{"detail":"Not Found"}');
    assert.match(
      runPreflight(store((asked) => (writes(asked) ? null : generic))).found['read'] ?? '',
      /route does not exist/,
    );
    const forgetful = store((asked) => (reads(asked) ? response(404, '{"error":"no such key"}') : null));
    assert.deepEqual(runPreflight(forgetful), { endedMs: null, found: {} });
  });

  it('accepts any path that submission.json allows', () => {
    const { read, ...others } = keyValueProfile.operations;
    const operations = { ...others, ...(read && { read: { ...read, path: '/100%/{key}' } }) };
    const { found } = runPreflight(
      store(() => null),
      { profile: { ...keyValueProfile, operations } },
    );
    assert.match(found['read'] ?? '', /route does not exist/);
  });

  it('waits for nodes that are busy, electing a leader or temporarily failing', () => {
    for (const reason of [
      response(503, '{"error":"electing"}'),
      response(500, 'oops'),
      response(400, '{"error":"no leader yet"}'),
      response(403, '{"error":"este nodo no es el líder"}'),
      response(200, '{"error":"try again"}'),
      { kind: 'timeout' },
      { kind: 'refused' },
      { kind: 'broken', why: 'ECONNRESET' },
    ] as const)
      assert.deepEqual(
        runPreflight(store((_, __, atMs) => (atMs < 2500 ? reason : null))),
        { endedMs: null, found: {} },
        JSON.stringify(reason),
      );
  });

  it('stops the run if no node responds within the start-up timeout', () => {
    const mute: Responder = () => ({ kind: 'timeout' });
    assert.deepEqual(runPreflight(mute, { readyMs: 2000 }), {
      endedMs: 2000,
      found: {},
      unresponsive: 'mute',
    });
    const slow = store((_, __, atMs) => (atMs < 1900 ? { kind: 'timeout' } : null));
    assert.equal(runPreflight(slow, { readyMs: 2000 }).endedMs, null);
  });

  it('stops the run once all nodes have exited, unless their requests had succeeded', () => {
    const exitedMs = [100, 150, 400];
    const crashing: Responder = (asked) => (writes(asked) ? { kind: 'broken', why: 'ECONNRESET' } : missing);
    const { endedMs, unresponsive } = runPreflight(crashing, { exitedMs });
    assert.deepEqual([endedMs, unresponsive], [400, 'ended']);
    assert.equal(
      runPreflight(crashing, { exitedMs: exitedMs.slice(1) }).unresponsive,
      undefined,
      'one is left',
    );
    assert.equal(
      runPreflight(
        store(() => null),
        { exitedMs },
      ).endedMs,
      null,
    );
  });

  it('tries every node: followers may redirect writes or have no route for them', () => {
    const leads = (node: NodeId): boolean => node === nodes[0];
    for (const refusal of [response(403, '{}'), missing]) {
      const rightAtLeader = store((asked, node) => (writes(asked) && !leads(node) ? refusal : null));
      assert.deepEqual(runPreflight(rightAtLeader), { endedMs: null, found: {} });
    }
    const wrongAtLeader = store((asked, node) =>
      writes(asked) ? (leads(node) ? response(422, '{}') : response(403, '{}')) : null,
    );
    assert.deepEqual(Object.keys(runPreflight(wrongAtLeader).found), ['write', 'read']);
    const busyLeader = store((asked, node) =>
      writes(asked) ? (leads(node) ? response(503, '{}') : missing) : null,
    );
    assert.equal(runPreflight(busyLeader).endedMs, null);
  });

  it('uses a missing field that the program reports in its output', () => {
    const failing = store((asked) => (writes(asked) ? response(500, 'Internal Server Error') : null));
    assert.equal(runPreflight(failing).endedMs, null);
    assert.equal(
      runPreflight(failing, { printed: "KeyError: 'key'" }).endedMs,
      null,
      'the body has that one',
    );
    assert.match(
      runPreflight(failing, { printed: "KeyError: 'clave'" }).found['write'] ?? '',
      /body is missing 'clave'/,
    );
  });

  it('accepts a failure reported in the body: followers may not be up yet', () => {
    const profile = { ...keyValueProfile, isOwnProto: true };
    const unconfirmed: Responder = () => ({ kind: 'answer', status: 200, body: { ok: false, value: '' } });
    assert.deepEqual(runPreflight(unconfirmed, { profile }), { endedMs: null, found: {} });
  });

  it('shows an exchange even if the last response of every node was inconclusive', () => {
    const action = { kind: 'read', key: 'k1' } as const;
    const sent = { action, node: nodeId(1), request: toWire(keyValueProfile, action), written: [] };
    const reading = { kind: 'no-route', why: 'there is no such route' } as const;
    const { explanation, exchanges } = apiProblem(
      [{ ...sent, outcome: missing, reading, isCertain: false }],
      {
        manifest: { name: 'team-7' } as Manifest,
        profile: keyValueProfile,
        routes: [],
        urlOf: () => null,
      },
    );
    assert.equal(exchanges?.length, 1);
    assert.match(explanation, /^team-7 .* read .*\n.*GET \/get\/k1/);
  });

  it('names a status that may be a success', () => {
    const done = store((asked) => (writes(asked) ? response(200, '{"status":"HECHO"}') : null));
    assert.match(
      runPreflight(done).found['write'] ?? '',
      /"HECHO", which submission.json does not list as a success/,
    );
  });

  it('never suggests treating a rejection as a success', () => {
    const action = { kind: 'write', key: 'k', value: 1 } as const;
    const asked = { node: nodeId(1), action, request: toWire(keyValueProfile, action), written: [] };
    const fixOf = (status: string): unknown => {
      const reading = classify(
        asked,
        keyValueProfile,
        { kind: 'answer', status: 200, body: { status } },
        () => '',
      );
      return reading.kind === 'misfit' ? reading.fix : reading.kind;
    };
    assert.deepEqual(fixOf('stored'), { answers: { ok: { status: 'stored' } } });
    assert.deepEqual(fixOf('Guardado'), { answers: { ok: { status: 'Guardado' } } });
    for (const status of ['aborted', 'conflict', 'busy', 'queued']) assert.equal(fixOf(status), undefined);
  });

  it('treats UNIMPLEMENTED as a missing method and NOT_FOUND as a missing key over gRPC', () => {
    const profile = overGrpc(keyValueProfile);
    const answering =
      (status: number): Responder =>
      () => ({ kind: 'answer', status, body: { error: 'x' } });
    assert.deepEqual(Object.keys(runPreflight(answering(405), { profile }).found), ['write', 'read']);
    assert.deepEqual(runPreflight(answering(503), { profile }), { endedMs: null, found: {} });
    assert.equal(
      runPreflight((asked) => answering(asked.path.endsWith('Read') ? 404 : 503)(asked, nodeId(1), 0), {
        profile,
      }).endedMs,
      null,
    );
  });
});
