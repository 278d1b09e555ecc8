import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { fieldsOf, type Json } from '../../../harness/base/json.ts';
import { crdtProfile } from '../../../harness/client/profiles/crdt.ts';
import { namedProfiles } from '../../../harness/client/profiles/index.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';
import { builtInApis, builtInsFor } from '../../../harness/init/builtInApis.ts';
import type { Draft } from '../../../harness/init/draft.ts';
import { counterSample, firstSample, losesData } from '../../../harness/init/durability.ts';
import { Prober } from '../../../harness/init/prober.ts';
import { supportOf } from '../../../harness/init/recognition.ts';
import type { NodeClient } from '../../../harness/runtime/process/nodeClient.ts';
import type { RunningCluster } from '../../../harness/targets/systemUnderTest.ts';

type Handler = (request: WireRequest, data: Map<Json | undefined, Json>) => readonly [number, Json];

const write: Handler = ({ body }, data) => {
  const { key, value = null } = fieldsOf(body);
  data.set(key, value);
  return [200, {}];
};
const read: Handler = ({ path }, data) => [200, { value: data.get(path.split(/[/?]/)[2]) ?? null }];
const increment: Handler = (_, data) => {
  data.set('count', Number(data.get('count') ?? 0) + 1);
  return [200, {}];
};
const count: Handler = (_, data) => [200, { value: data.get('count') ?? 0 }];

/** One node, with a handler for the first word of each path, or else for its method. */
function programWith(
  routes: Readonly<Record<string, Handler>>,
  isDurable = true,
): { cluster: RunningCluster; prober: Prober } {
  const data = new Map<Json | undefined, Json>();
  const client: NodeClient = {
    send(_, request) {
      const handler = routes[request.path.split('/')[1]!] ?? routes[request.method];
      const [status, body] = handler?.(request, data) ?? [404, 'no route'];
      return Promise.resolve({ kind: 'answer', status, body });
    },
    close: () => undefined,
  };
  const perform = (): Promise<never[]> => {
    if (!isDurable) data.clear();
    return Promise.resolve([]);
  };
  const nodes = [nodeId(1)];
  const cluster = { nodes, perform, isDown: () => false, endpoint: () => ({}) } as unknown as RunningCluster;
  return { cluster, prober: new Prober(cluster, client, nodes, new AbortController().signal) };
}

describe('the built-in API that init finds', () => {
  const store = { put: write, get: read };
  const cases: readonly (readonly [string, Record<string, Handler>, readonly string[]])[] = [
    ['a plain store', store, []],
    [
      'a quorum store with local routes',
      { ...store, client_write: write, client_read: read },
      ['quorum likely'],
    ],
    ['the skeleton of one', { ...store, client_write: () => [500, 'TODO'] }, ['quorum unfinished']],
    ['a storage node without a read route', { escribir: write }, ['escribir likely']],
    ['a counter', { increment, value: count }, ['crdt likely']],
    ['a store that can increment', { ...store, increment }, ['crdt unfinished']],
    ['a store that ignores paths', { POST: write, GET: read }, []],
  ];
  for (const [name, routes, expected] of cases)
    it(`in ${name}`, async () => {
      const found: string[] = [];
      for (const api of builtInApis) {
        const support = await supportOf(programWith(routes).prober, api, 0);
        if (support !== 'absent') found.push(`${api.profile} ${support}`);
      }
      assert.deepEqual(found, expected);
    });

  it('contradicts neither the model nor the demonstrated client', () => {
    const tried = (model: string, fields: Partial<Draft> = {}): string => {
      const draft = {
        manifest: { name: 'x', model, run: [] },
        settings: {},
        sources: [],
        steps: [],
        notes: [],
      };
      return builtInsFor({ ...draft, ...fields })
        .map(({ profile }) => profile)
        .join();
    };
    assert.equal(tried('eventual'), 'quorum,escribir,crdt');
    assert.equal(tried('eventual', { refuted: builtInApis.slice(0, 1) }), 'escribir,crdt');
    assert.equal(tried('leader-follower'), 'escribir');
    assert.equal(tried('raft'), '');
    assert.equal(tried('eventual', { settings: { model: 'eventual' } }), '');
    assert.equal(
      tried('eventual', { candidates: { writes: [{ method: 'POST', path: '/put' }], reads: [] } }),
      '',
    );
  });
});

describe("init's trial of a counter", () => {
  for (const isDurable of [true, false])
    it(`finds that it ${isDurable ? 'keeps' : 'loses'} its value in a crash`, async () => {
      const { cluster, prober } = programWith({ increment, value: count }, isDurable);
      const sample = await counterSample(prober, crdtProfile, 0);
      assert.equal(await losesData(cluster, prober, sample, 0), !isDurable);
    });

  it('or of a store shows no loss while all reads fail', async () => {
    let isBack = false;
    const get: Handler = (request, data) => (isBack ? [500, 'no tail'] : read(request, data));
    const { cluster, prober } = programWith({ client_write: write, client_read: get });
    const sample = await firstSample(prober, { ...namedProfiles['quorum']!, isForeign: true }, 0);
    assert(sample !== undefined);
    isBack = true;
    assert.equal(typeof (await losesData(cluster, prober, sample, 0)), 'object');
  }).timeout(20_000);

  it('asks one restarted node at a time, since servers with one thread could deadlock', async () => {
    const { cluster } = programWith({});
    const prober = new Prober(
      cluster,
      {} as NodeClient,
      [nodeId(1), nodeId(2)],
      new AbortController().signal,
    );
    let pending = 0;
    const servesAlone = async (node: string): Promise<boolean> => {
      pending++;
      const isAlone = (await Promise.resolve(pending)) === 1;
      pending--;
      return isAlone && node === 'n2';
    };
    assert.equal(await losesData(cluster, prober, { isReady: servesAlone, isKept: servesAlone }, 0), false);
  });

  it('shows nothing about its value if it does not restart', async () => {
    const { cluster, prober } = programWith({ increment, value: count }, false);
    const sample = await counterSample(prober, crdtProfile, 0);
    const failing = { ...cluster, perform: () => Promise.resolve(['start: n1 exited']) };
    assert.deepEqual(await losesData(failing, prober, sample, 0), { untold: 'n1 exited' });
  });
});
