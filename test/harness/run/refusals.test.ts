/** Which responses count as refusals, for programs in many styles. The probes and the reader talk to a function. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { attemptOutcome } from '../../../harness/client/outcome.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { operationsProfile } from '../../../harness/client/profiles/operations.ts';
import { RefusalReader } from '../../../harness/client/refusals.ts';
import { hasBody, patternOf } from '../../../harness/client/responseShape.ts';
import { UserClient } from '../../../harness/client/userClient.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { ApiOperation, ApiProfile, DeclaredRefusals } from '../../../harness/contract/apiProfile.ts';
import { NotApplied, Refused, Rejected } from '../../../harness/contract/definiteErrors.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { RefusalProbes } from '../../../harness/run/refusalProbes.ts';
import { adapterProfile } from '../../../harness/targets/submission/adapter.ts';
import { dialects } from '../../../harness/targets/maelstrom/dialects.ts';
import { profileOf } from '../../../harness/targets/maelstrom/asSystem.ts';
import { Bench } from '../client/clientBench.ts';

type Answer = Extract<WireOutcome, { kind: 'answer' }>;

const answer = (status: number, body: Json): Answer => ({ kind: 'answer', status, body });
const done = answer(200, {});
const mismatch = answer(409, { error: 'mismatch' });
const missing = answer(404, { error: 'no such key' });
const nodes = [1, 2, 3].map(nodeId);
const cas: Action = { kind: 'cas', key: 'k1', from: 1, to: 2 };
const creation: Action = { ...cas, from: null };

function foreign(change: Partial<ApiOperation> = {}): ApiProfile {
  const operations = {
    ...keyValueProfile.operations,
    cas: { ...keyValueProfile.operations.cas!, ...change },
  };
  return { ...keyValueProfile, operations, isForeign: true };
}

interface Situation {
  readonly node: string;
  readonly held: Json;
  readonly isMet: boolean;
  /** Another request is under way. */
  readonly isBusy: boolean;
  readonly pauses: number;
  /** The key was written since the last pause. */
  readonly isFresh: boolean;
}

/** Probes a store whose `style` gives its response to a cas, or undefined to apply it. */
function probed(
  style: (situation: Situation) => Answer | undefined,
  profile = foreign(),
  reader = new RefusalReader(profile),
) {
  const data = new Map<Json, Json>();
  const exchanges = new RefusalProbes({ profile, kinds: ['cas'], nodes, reader }).play(nodes[0]!);
  const fresh = new Set<Json>();
  let pauses = 0;
  for (let step = exchanges.next([]); !step.done;) {
    if (step.value === null) {
      pauses++;
      fresh.clear();
    }
    const responses = (step.value ?? []).map(({ node, request }, at) => {
      const { key = null, value, from, to } = request.body as Record<string, Json>;
      assert.match(key as string, /^probe/);
      const held = data.get(key) ?? null;
      const refused =
        value === undefined &&
        style({ node, held, isMet: held === from, isBusy: at > 0, pauses, isFresh: fresh.has(key) });
      if (refused) return refused;
      if (value !== undefined) fresh.add(key);
      data.set(key, value ?? to!);
      return done;
    });
    step = exchanges.next(responses);
  }
  return { reader, pauses, read: readerOf(profile, reader) };
}

function readerOf(profile: ApiProfile, reader = new RefusalReader(profile)) {
  return (response: Answer, action: Action = cas, hasRoute = true) =>
    reader.read({ action, response, outcome: attemptOutcome(profile, action, response, hasRoute), hasRoute })
      ?.refusal;
}

describe("a program's refusals", () => {
  const plain = ({ isMet }: Situation) => (isMet ? undefined : mismatch);

  it('are learnt without a pause, and no other 409 counts', () => {
    const { read, pauses } = probed(plain);
    assert.equal(pauses, 0);
    assert.equal(read(mismatch), 'unmet');
    assert.equal(read(answer(409, { error: 'not the leader' })), undefined);
    assert.equal(read(answer(409, { error: 'mismatch', retry: true })), undefined);
  });

  it('may have any status of a client error, any language, and name the values', () => {
    for (const status of [400, 409, 412, 422]) {
      const refusal = (held: Json) => answer(status, { motivo: `vale ${JSON.stringify(held)}`, held });
      const { read } = probed(({ isMet, held }) => (isMet ? undefined : refusal(held)));
      assert.equal(read(refusal(17)), 'unmet');
      assert.equal(read(refusal(null)), 'absent');
    }
  });

  it('are not learnt from a server error, or from a rule of the manifest', () => {
    const crash = answer(500, { error: 'mismatch' });
    assert.equal(probed(({ isMet }) => (isMet ? undefined : crash)).read(crash), undefined);
    assert.equal(probed(plain, foreign({ statuses: { fail: [409] } })).read(mismatch), undefined);
  });

  it('do not count if followers give the same response, and the run says so', () => {
    const { read, reader } = probed((now) => (now.node === 'n1' ? plain(now) : mismatch));
    assert.equal(read(mismatch), undefined);
    assert.match(inEnglish(reader.warnings[0]!), /no refusal of cas was checked, because "409 mismatch"/);
  });

  it('count if followers give another response', () => {
    const elsewhere = answer(409, { error: 'ask n1' });
    const { read, reader } = probed((now) => (now.node === 'n1' ? plain(now) : elsewhere));
    assert.deepEqual([read(elsewhere), read(mismatch), reader.warnings], [undefined, 'unmet', []]);
  });

  it('do not count if an abort gives the same response', () => {
    assert.equal(probed((now) => (now.isBusy ? mismatch : plain(now))).read(mismatch), undefined);
  });

  it('count although a follower refuses from a lagging copy', () => {
    const { read } = probed((now) => (now.node === 'n3' && now.isFresh ? mismatch : plain(now)));
    assert.equal(read(mismatch), 'unmet');
  });

  it('count although a follower lags by several pauses', () => {
    let askedAt: number | undefined;
    const { read } = probed((now) => {
      if (now.node === 'n2' && now.isMet) askedAt = now.pauses;
      const isBehind = now.node === 'n3' && now.isMet && now.pauses - askedAt! < 4;
      return isBehind ? mismatch : plain(now);
    });
    assert.equal(read(mismatch), 'unmet');
  });

  it('count although the node that takes the writes forwards them, and lags', () => {
    const { read } = probed((now) => (now.node === 'n1' && now.isFresh ? mismatch : plain(now)));
    assert.equal(read(mismatch), 'unmet');
  });

  it('say only that the key is absent if it was not found, also for a cas from null', () => {
    const { read } = probed((now) => (now.held === null ? missing : plain(now)));
    assert.deepEqual([read(missing), read(missing, creation)], ['absent', 'absent']);
  });

  it('do not say that the key is absent if the other probes failed', () => {
    const { read } = probed((now) => (now.held !== null && !now.isMet ? answer(503, {}) : plain(now)));
    assert.equal(read(mismatch), 'unmet');
  });

  it('of a cas from null count only once such a cas has succeeded', () => {
    const { read } = probed(plain);
    assert.equal(read(mismatch, creation), undefined);
    read(done, creation);
    assert.equal(read(mismatch, creation), 'unmet');
  });

  it('are not learnt from a status that is not about the condition', () => {
    for (const status of [401, 403, 408, 429]) {
      const limited = answer(status, { error: 'not now' });
      assert.equal(probed(({ isMet }) => (isMet ? undefined : limited)).read(limited), undefined);
    }
  });

  it('are not learnt from an abort that directly follows a write', () => {
    const locked = answer(409, { error: 'locked' });
    const { read } = probed((now) =>
      now.isFresh && (!now.isMet || now.node === 'n2') ? locked : plain(now),
    );
    assert.deepEqual([read(locked), read(mismatch)], [undefined, 'unmet']);
  });

  const vague = answer(200, { ok: false });
  const vaguely = ({ isMet }: Situation) => (isMet ? undefined : vague);

  it('are not learnt from a success that may have applied, and the run says how to declare it', () => {
    const { read, reader } = probed(vaguely);
    assert.equal(read(vague), undefined);
    assert(
      inEnglish(reader.warnings[0]!).endsWith('"refusals": {"unmet":{"status":200,"body":{"ok":false}}}'),
    );
  });

  it('that are vague get their warning although a missing key was understood', () => {
    const { read, reader } = probed((now) => (now.held === null ? missing : vaguely(now)));
    assert.notEqual(read(missing), undefined);
    read(answer(200, { ok: false, held: 4 }));
    assert.match(inEnglish(reader.warnings[0]!), /because "200 \{"ok":false\}".*"unmet":\{"status":200/);
  });

  it('get a warning if their declaration matches none, unless it is empty', () => {
    const warningsUnder = (refusals: object): number => {
      const profile = foreign();
      const operations = { ...profile.operations, cas: { ...profile.operations.cas!, refusals } };
      const { read, reader } = probed(plain, { ...profile, operations });
      read(mismatch);
      return reader.warnings.length;
    };
    const declarations = [{ unmet: { status: 412 } }, { unmet: { status: 409 } }, {}];
    assert.deepEqual(declarations.map(warningsUnder), [1, 0, 0]);
  });

  it('include a 404 that no probe got, from a node that has the route', () => {
    const { read } = probed(plain);
    assert.deepEqual([read(missing), read(missing, cas, false)], ['absent', undefined]);
  });

  it('are marked as assumed, with the outcome that they would otherwise have', () => {
    for (const [status, otherwise] of [
      [409, 'fail'],
      [412, 'info'],
    ] as const) {
      const refusal = answer(status, { error: 'it holds 5' });
      const { reader } = probed(({ isMet }) => (isMet ? undefined : refusal));
      const bench = new Bench({ profile: foreign(), refusals: reader, deduplicates: false });
      const result = bench.play({ process: 0, action: cas, isObserver: false, node: nodes[0]! }, [refusal]);
      const response = { status, body: { error: 'it holds {any}' } };
      assert(result !== 'waits');
      assert.deepEqual(
        [result.type, result.refused?.assumed],
        ['fail', { refusal: 'unmet', response, otherwise }],
      );
    }
  });

  it('can be declared as a list, and with any word in a text', () => {
    const unmet = [{ body: { error: '{any} holds (at most) {any}' } }, { status: 412 }];
    const read = readerOf(foreign({ refusals: { unmet } }));
    const responses = [answer(409, { error: 'k1 holds (at most) 5' }), answer(412, {}), mismatch];
    assert.deepEqual(
      responses.map((response) => read(response)),
      ['unmet', 'unmet', undefined],
    );
  });

  it('leave out a 404 that followers give, or that is not its "not found"', () => {
    const noLeader = answer(404, { error: 'no leader' });
    assert.equal(probed((now) => (now.node === 'n1' ? plain(now) : noLeader)).read(noLeader), undefined);
    assert.equal(probed((now) => (now.held === null ? missing : plain(now))).read(noLeader), undefined);
  });

  it('are only the declared ones, if there is a declaration', () => {
    const refusals = { unmet: { status: 200, body: { 'data.done': false } }, absent: { status: 410 } };
    const read = readerOf(foreign({ refusals }));
    assert.equal(read(answer(200, { data: { done: false } })), 'unmet');
    assert.equal(read(answer(200, { data: { done: true } })), undefined);
    assert.equal(read(answer(410, {})), 'absent');
    assert.equal(read(answer(409, { code: 22 })), undefined);
    assert.equal(readerOf(foreign({ refusals: {} }))(answer(409, { code: 22 })), undefined);
  });
});

describe('a refusal with a success status that does not count', () => {
  it('is a plain failure, and never a success', () => {
    const lost = answer(200, { won: false });
    for (const [change, action] of [
      [{ refusals: { unmet: { body: { won: false } } } }, creation],
      [{ result: 'won' }, creation],
      [{ result: 'won', refusals: {} }, cas],
    ] as const) {
      const profile = foreign(change);
      const bench = new Bench({ profile, refusals: new RefusalReader(profile) });
      const operation = { process: 0, action, isObserver: false, node: nodes[0]! };
      // The first must not pass for a cas that created its key.
      for (const result of [bench.play(operation, [lost]), bench.play(operation, [lost])])
        assert.deepEqual(result, { type: 'fail', error: '200 {"won":false}', node: 'n1' });
    }
  });
});

describe('an unambiguous refusal', () => {
  it('has the code 20 or 22, also in Maelstrom', () => {
    for (const profile of [
      keyValueProfile,
      foreign(),
      profileOf(dialects.find(({ name }) => name === 'lin-kv')!),
    ])
      assert.deepEqual(
        [20, 22, 11, 14, 21, 30].map((code) => readerOf(profile)(answer(code === 20 ? 404 : 409, { code }))),
        ['absent', 'unmet', undefined, undefined, undefined, undefined],
      );
  });

  it('is an aborted transfer only in a reference model', () => {
    const transfer: Action = { kind: 'transfer', from: 'a', to: 'b', amount: 1 };
    const aborted = answer(409, { code: 30 });
    assert.equal(readerOf(keyValueProfile)(aborted, transfer), 'unmet');
    assert.equal(readerOf(keyValueProfile)(aborted, { ...transfer, to: 'a' }), undefined);
    assert.equal(readerOf(foreign())(aborted, transfer), undefined);
  });

  it("is a user's false or Refused, and not Rejected", async () => {
    const node = { number: 1, address: 'here', port: 1 };
    for (const [ending, expected] of [
      [() => Promise.resolve(false), 'unmet'],
      [() => Promise.resolve({ swapped: false }), 'unmet'],
      [() => Promise.reject(new Refused('no')), 'unmet'],
      [() => Promise.reject(new Refused('no', 'absent')), 'absent'],
      [() => Promise.reject(new Rejected('conflict')), undefined],
      [() => Promise.reject(new NotApplied('follower')), undefined],
    ] as const) {
      const client = new UserClient({ connect: () => null, operations: { cas: ending } }, [node]);
      const response = await client.send({ host: 'here', port: 1 }, { method: 'POST', path: '/cas' }, 1000);
      assert.equal(readerOf(operationsProfile)(response as Answer), expected);
    }
  });
});

describe("an adapter's refusal", () => {
  async function denialOf(ending: () => Promise<unknown>, refusals?: DeclaredRefusals) {
    const operations = { cas: ending };
    const profile = adapterProfile({ operations }, foreign(refusals && { refusals }));
    const client = new UserClient({ connect: () => null, operations }, [
      { number: 1, address: 'here', port: 1 },
    ]);
    const sent = await client.send({ host: 'here', port: 1 }, { method: 'POST', path: '/cas' }, 1000);
    const outcome = attemptOutcome(profile, cas, sent);
    return new RefusalReader(profile).read({
      action: cas,
      response: sent as Answer,
      outcome,
      hasRoute: true,
    });
  }
  const returnsFalse = () => Promise.resolve(false);

  it('is stated by Refused, and only assumed for false, until that is declared', async () => {
    assert.deepEqual(await denialOf(() => Promise.reject(new Refused('no'))), { refusal: 'unmet' });
    const { assumed } = (await denialOf(returnsFalse))!;
    assert.deepEqual(await denialOf(returnsFalse, { unmet: assumed!.response! }), { refusal: 'unmet' });
  });

  it('is none after an opt-out, and never a Rejected', async () => {
    assert.equal(await denialOf(returnsFalse, {}), undefined);
    assert.equal(
      await denialOf(() => Promise.reject(new Rejected('busy')), { unmet: { status: 409 } }),
      undefined,
    );
  });
});

describe('the shape of a response', () => {
  const shapeOf = (response: Answer, key = 'k1'): string =>
    JSON.stringify(patternOf({ ...cas, key }, response));

  it('keeps its status, words, flags and codes, but not the order of its fields', () => {
    const shape = shapeOf(answer(409, { ok: false, code: 7, why: 'k1 holds 5' }));
    assert.equal(shapeOf(answer(409, { why: 'probe9 holds 890001', code: 7, ok: false }), 'probe9'), shape);
    for (const other of [
      answer(400, { ok: false, code: 7, why: 'k1 holds 5' }),
      answer(409, { ok: true, code: 7, why: 'k1 holds 5' }),
      answer(409, { ok: false, code: 8, why: 'k1 holds 5' }),
      answer(409, { ok: false, code: 7, why: 'n1 follows 5' }),
    ])
      assert.notEqual(shapeOf(other), shape);
  });

  it('leaves out what no two responses share, so that a declaration of it matches the next', () => {
    const [first, next] = [
      ['x7k2m9', '2027-01-04T15:44:07.123Z', '1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed', '3ms'],
      ['req_81', '2027-01-05T09:00:00.000Z', '6ec0bd7f-11c0-43da-975e-2a8ad9ebae0b', '12ms'],
    ].map(([requestId, at, uuid, took]) =>
      answer(409, { errorId: 'E1001', requestId: requestId!, at: at!, why: `${uuid} failed in ${took}` }),
    );
    assert.equal(shapeOf(first!), shapeOf(next!));
    assert(hasBody(next!, patternOf(cas, first!)));
    assert.match(shapeOf(first!), /E1001/);
  });

  it('keeps a code that is text', () => {
    for (const field of ['errorCode', 'error', 'why'])
      assert.notEqual(shapeOf(answer(409, { [field]: 'E1001' })), shapeOf(answer(409, { [field]: 'E1002' })));
  });
});
