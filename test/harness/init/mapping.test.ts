import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { fieldsOf } from '../../../harness/base/json.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';
import { candidatesIn } from '../../../harness/init/candidates.ts';
import { MappingSearch } from '../../../harness/init/mapping.ts';
import { Prober } from '../../../harness/init/prober.ts';
import { outcomeOf } from '../../../harness/runtime/process/httpClient.ts';
import type { RunningCluster } from '../../../harness/targets/systemUnderTest.ts';

describe('the requests that init tries', () => {
  const cases: Readonly<Record<string, readonly [source: string, write: string, read: string]>> = {
    Flask: [
      "@app.route('/kv/<k>', methods=['GET', 'PUT'])\ndef kv(k):\n  store[k] = request.json['val']",
      'PUT /kv/{key} {"val":"{value}"}',
      'GET /kv/{key}',
    ],
    FastAPI: [
      `class Item(BaseModel):\n  name: str\n  content: str\nr = APIRouter(prefix="/items")\n@r.post("")\n@r.get(\n  "/{name}")`,
      'POST /items {"name":"{key}","content":"{value}"}',
      'GET /items/{key}',
    ],
    'http.server': [
      "def do_GET(self):\n  if parts[0] == 'kv':\ndef do_PUT(self):\n  if self.path.startswith('/kv/'):",
      'PUT /kv/{key} "{value}"',
      'GET /kv/{key}',
    ],
    Express: [
      "app.use('/api', router);\nrouter.post('/put', (req) => {\nconst { k, v } = req.body;\nrouter.get('/get', (req) => req.query.k",
      'POST /api/put {"k":"{key}","v":"{value}"}',
      'GET /api/get?k={key}',
    ],
    Go: [
      'http.HandleFunc("/set", func(w http.ResponseWriter, r *http.Request) {\nmux.HandleFunc("GET /v1/{id}", get)\nr.URL.Query().Get("key")\nr.FormValue("value")',
      'POST /set?key={key}&value={value}',
      'GET /v1/{key}',
    ],
  };
  const linesOf = (source: string, kind: 'writes' | 'reads'): readonly string[] =>
    candidatesIn([source])[kind].map(({ method, path, body }) =>
      `${method} ${path} ${JSON.stringify(body) ?? ''}`.trim(),
    );

  for (const [name, [source, write, read]] of Object.entries(cases))
    it(`include the routes of ${name}`, () => {
      assert(linesOf(source, 'writes').includes(write), linesOf(source, 'writes').join('\n'));
      assert(linesOf(source, 'reads').includes(read), linesOf(source, 'reads').join('\n'));
    });

  it('exclude routes for peers and operators', () => {
    const source = ['/replicate', '/internal/put', '/delete/:key', '/shutdown'].map(
      (path) => `app.all('${path}')`,
    );
    assert.deepEqual(candidatesIn(source), { writes: [], reads: [] });
  });
});

describe('the mapping that init keeps', () => {
  interface Store {
    set(key: string, value: unknown): unknown;
    get(key: string): unknown;
  }

  /** What the latest search said about missing keys. */
  let unclearMissing: string | undefined;
  /** The step at which it failed. */
  let step: string | undefined;
  /** What a read of another missing key returned with its mapping. */
  let unwritten: unknown;

  /** The `api` found for a program that serves `PUT` and `GET /kv/KEY` from this store. */
  async function apiOf(
    store: Store,
    reply = (data: unknown, _key: string): unknown => ({ data }),
  ): Promise<unknown> {
    const respond = ({ method, path, body }: WireRequest): readonly [number, string] => {
      const key = /^\/kv\/(\w+)$/.exec(path)?.[1];
      const value = fieldsOf(body)['value'];
      if (key === undefined || (method === 'PUT' && value === undefined)) return [404, 'no route'];
      if (method === 'PUT' && store.set(key, value) === false) return [409, 'exists'];
      return [200, method === 'PUT' ? 'stored' : (JSON.stringify(reply(store.get(key) ?? null, key)) ?? '')];
    };
    const send = (_: unknown, request: WireRequest): Promise<ReturnType<typeof outcomeOf>> => {
      const [status, body] = respond(request);
      return Promise.resolve(outcomeOf({ status, body }, ''));
    };
    const cluster = { isDown: () => false, endpoint: () => ({}) } as unknown as RunningCluster;
    const prober = new Prober(
      cluster,
      { send, close: () => undefined },
      [nodeId(1)],
      new AbortController().signal,
    );
    const { writes, reads } = candidatesIn(["app.put('/kv/:key')\napp.get('/kv/:key')"]);
    const search = new MappingSearch(
      prober,
      { ...keyValueProfile, isForeign: true },
      { writes: writes.slice(0, 1), reads },
    );
    const found = await search.find(1000);
    unclearMissing = 'api' in found ? found.unclearMissing : undefined;
    if ('api' in found) unwritten = await prober.valueAt(found.profile, found.node, 'other');
    else step = found.step;
    return 'api' in found ? found.api.operations?.['read'] : null;
  }

  it('says where the value is', async () => {
    const read = { method: 'GET', path: '/kv/{key}' };
    assert.deepEqual(await apiOf(new Map()), { ...read, result: 'data' });
    assert.deepEqual(await apiOf(new Map(), (value) => value), { ...read, result: '' });
    assert.deepEqual(
      await apiOf(new Map(), (v) => (v === null ? { status: 'missing' } : { status: 'found', v })),
      {
        ...{ ...read, result: 'v' },
        answers: { ok: { status: 'found' }, nothing: { status: 'missing' } },
      },
    );
  });

  it('is none if overwrites are refused, and that step is named', async function () {
    this.timeout(60_000);
    const values = new Map<string, unknown>();
    const store: Store = {
      set: (key, value) => !values.has(key) && values.set(key, value),
      get: (key) => values.get(key),
    };
    assert.deepEqual([await apiOf(store), step], [null, 'overwrite']);
  });

  it('comes with the response to a missing key, if clients cannot use it', async () => {
    assert(await apiOf(new Map(), (value) => ({ versions: value === null ? [] : [{ value }] })));
    assert.equal(unclearMissing, undefined);
    await apiOf(new Map(), (value) => (value === null ? { success: false } : { value }));
    assert.match(unclearMissing ?? '', /^GET \/kv\/\w+ → 200 \{"success":false\}$/);
  });

  const inField = (value: unknown): unknown => ({ value });
  const bare = (value: unknown): unknown => value;
  let count = 0;
  type Missing = readonly [
    string,
    hit: typeof bare,
    miss: (key: string) => unknown,
    rule: object | undefined,
  ];
  const missingKeys: readonly Missing[] = [
    ['false', bare, () => false, { '': false }],
    ['an empty body', bare, () => undefined, { '': '' }],
    ['a sentence with the key', bare, (key) => `${key} is unset`, { '': '{key} is unset' }],
    ['an object without the value', inField, () => ({}), { '': {} }],
    ['an object with the key', inField, (key) => ({ key, hits: 0 }), { '': { key: '{key}', hits: 0 } }],
    ['an error about the key', inField, () => ({ error: 'no such key' }), { '': { error: 'no such key' } }],
    ['false in place of the value', inField, () => ({ value: false }), { value: false }],
    ['an error that could be any', inField, (key) => ({ key, error: 'failed' }), undefined],
    ['text that could be any failure', bare, () => 'error', undefined],
    ['a body that changes', inField, () => ({ request: count++ }), undefined],
  ];
  for (const [title, hit, miss, rule] of missingKeys)
    it(`${rule ? 'learns' : 'does not learn'} that a missing key is ${title}`, async () => {
      const read = await apiOf(new Map(), (value, key) => (value === null ? miss(key) : hit(value)));
      assert.deepEqual(fieldsOf(read)['answers'], rule && { nothing: rule });
      assert.equal(unclearMissing === undefined, rule !== undefined);
      assert.deepEqual(unwritten, rule && null);
    });

  it('is none for a constant, a single register, a store that ignores overwrites, or one that invents values', async () => {
    let last: unknown;
    const once = new Map<string, unknown>();
    const found = await Promise.all([
      apiOf({ set: () => undefined, get: () => 1 }),
      apiOf({ set: (_, value) => (last = value), get: () => last }),
      apiOf({ set: (key, value) => once.has(key) || once.set(key, value), get: (key) => once.get(key) }),
      apiOf(new Map(), (value) => ({ data: value ?? 'default' })),
    ]);
    assert.deepEqual(found, [null, null, null, null]);
  });
});

describe('the optional operations that init leaves out', () => {
  /** For a program with the default write and read, which gives this response to everything else. `KEY` is the last written key. */
  async function unservedWith(status: number, other: string): Promise<readonly string[]> {
    let key: unknown;
    let value: unknown;
    const send = (_: unknown, { path, body }: WireRequest): Promise<ReturnType<typeof outcomeOf>> => {
      if (path === '/put') ({ key, value } = fieldsOf(body));
      const text = other.replace('KEY', JSON.stringify(key));
      const isServed = /^\/(put|get)/.test(path);
      return Promise.resolve(
        outcomeOf(isServed ? { status: 200, body: JSON.stringify({ value }) } : { status, body: text }, ''),
      );
    };
    const cluster = { isDown: () => false, endpoint: () => ({}) } as unknown as RunningCluster;
    const [node, profile] = [nodeId(1), { ...keyValueProfile, isForeign: true } as const];
    const prober = new Prober(
      cluster,
      { send, close: () => undefined },
      [node],
      new AbortController().signal,
    );
    const search = new MappingSearch(prober, profile, { writes: [], reads: [] });
    return Object.keys(
      await search.unserved({ api: {}, profile, node, slowestMs: 0, unclearMissing: undefined }),
    );
  }

  it('are those without a route', async () =>
    assert.deepEqual(await unservedWith(404, 'no such page'), ['cas', 'delete', 'txn']));

  it('are not those that succeed, conflict or are unavailable', async () => {
    for (const status of [200, 409, 503])
      assert.deepEqual(await unservedWith(status, '{"txn":[["r",KEY,1]]}'), [], `${status}`);
  });
});
