/** Arbitrary manifests, with every field of submission.schema.json. Some are invalid as a whole, as students' are. */
import * as fc from 'fast-check';
import { generalOptions } from '../../../../harness/contract/options.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import type { OptionSpec, System } from '../../../../harness/contract/system.ts';
import { models } from '../../../../nodes/index.ts';

type Value = fc.Arbitrary<unknown>;
type Fields = Readonly<Record<string, Value>>;

const rarely = (arbitrary: Value): Value =>
  fc.oneof({ weight: 1, arbitrary }, { weight: 5, arbitrary: fc.constant(undefined) });

const someOf = (fields: Fields, present = rarely) =>
  fc
    .record(Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, present(value)])))
    .map((record) => Object.fromEntries(Object.entries(record).filter(([, value]) => value !== undefined)));
const often = (arbitrary: Value): Value => fc.option(arbitrary, { nil: undefined, freq: 2 });

const { constant, constantFrom, boolean, integer, subarray } = fc;
const command = constantFrom(['node', 'node.mjs', '{peers}'], ['node', 'node.mjs', '{port}']);
const pattern = constantFrom({ status: 409 }, { status: 499 }, { status: 200, body: { ok: false } });

export const operationFields = {
  method: constantFrom('POST', 'PUT'),
  path: constant('/other/{key}'),
  body: constant({ key: '{key}', value: '{value}' }),
  result: constant('data'),
  siblings: constantFrom('all', null),
  answers: constant({ info: { ok: false } }),
  refusals: fc.option(someOf({ unmet: pattern, absent: pattern }, often)),
  statuses: constant({ info: [409] }),
};

const operation = fc.option(someOf(operationFields), { freq: 2 });
const kinds = ['read', 'write', 'cas', 'delete', 'txn', 'increment', 'count'];

export const apiFields = {
  profile: constantFrom('key-value', 'quorum', 'escribir', 'crdt'),
  values: constantFrom('number', 'string'),
  valueBytes: constant(1000),
  writes: constantFrom('any', 'leader'),
  operations: someOf(Object.fromEntries(kinds.map((kind) => [kind, operation]))).chain((others) =>
    someOf({ cas: operation }, often).map((cas) => ({ ...others, ...cas })),
  ),
  contexts: constant({ clock: { field: 'clock', scope: 'session' } }),
  leader: constantFrom(null, { method: 'GET', path: '/who' }),
};

const stateNames = [
  'role',
  'term',
  'votedFor',
  'commit',
  'log',
  'logFrom',
  'applied',
  'votes',
  'led',
  'restored',
];
export const stateFields = {
  path: constant('/status'),
  atomic: boolean(),
  ...Object.fromEntries(stateNames.map((name) => [name, constant(`my.${name}`)])),
};

function optionsOf(model: System) {
  const valuesOf = (spec: OptionSpec): Value =>
    spec.type === 'choice' ? constantFrom(...spec.choices) : constantFrom(1, 2, 3, 10 * spec.default);
  return someOf(Object.fromEntries(generalOptions(model).map((spec) => [spec.name, valuesOf(spec)])));
}

/** `processes` is the number of nodes and proxies. */
export const manifestFields = (model: System, nodes: number, processes: number): Fields => ({
  name: constant('other'),
  model: constant(model.name),
  nodes: constant(nodes),
  transport: constantFrom('http', 'grpc'),
  proto: constant('store.proto'),
  durable: boolean(),
  survivesPowerLoss: boolean(),
  survivesDiskFaults: boolean(),
  syncsFolders: boolean(),
  survivesClockSkew: boolean(),
  deduplicates: boolean(),
  duplicates: boolean(),
  readySeconds: integer({ min: 1, max: 600 }),
  timeoutMs: integer({ min: 1000, max: 30_000 }),
  pace: constant({ failoverSeconds: 30, responseSeconds: 30, convergenceSeconds: 30 }),
  statement: constant({ deadlines: [], patience: 5, promises: [] }),
  withinSeconds: constant(60),
  options: optionsOf(model),
  random: someOf(
    {
      faults: subarray(['partition', 'kill', 'pause']),
      rate: constant(1),
      concurrency: constant(1),
      guarantees: constant(['convergence']),
      needs: constant(['n1']),
    },
    often,
  ),
  overlay: constantFrom('files', null),
  build: constant(['node', 'build.mjs']),
  run: command,
  leader: fc.record({ run: command }),
  proxy: fc.record({ run: command }),
  clients: constantFrom('nodes', 'proxy', 'leader'),
  processes: constant(Array.from({ length: processes }, () => ({ env: { A: '1' } }))),
  stdin: constant('{peers}'),
  ports: constant(Array.from({ length: processes }, (_, at) => 5001 + at)),
  hosts: constant(Array.from({ length: processes }, (_, at) => `host${at}`)),
  peerPort: constant(7000),
  draft: constant({}),
  startPauseSeconds: constant(1),
  startOrder: constant(['leader', 'nodes']),
  sharedFolder: boolean(),
  client: constant('adapter.mjs'),
  protocol: constant({ write: 'SET {key} {value}', read: 'GET {key}' }),
  state: fc.oneof(
    constant('/state'),
    someOf(stateFields, often).map((state) => ({ path: '/state', ...state })),
  ),
  env: constant({ A: '1' }),
  api: fc.oneof(
    { weight: 1, arbitrary: apiFields.profile },
    { weight: 4, arbitrary: someOf(apiFields, often) },
  ),
});

/** Up to four fields of `base` are replaced or removed. */
export function variationsOf(base: Manifest): fc.Arbitrary<object> {
  const own = models.find(({ name }) => name === base.model)!;
  const model = fc.oneof(
    { weight: 5, arbitrary: constant(own) },
    { weight: 1, arbitrary: constantFrom(...models) },
  );
  return fc.tuple(model, constantFrom(3, 3, 1, 5)).chain(([drawn, nodes]) => {
    const fields = manifestFields(drawn, nodes, nodes + (base.proxy ? 1 : 0));
    // Most of the ways to an easier test are in these.
    const names = [...Object.keys(fields), 'api', 'api', 'api', 'options', 'options', 'state', 'ports'];
    const change = constantFrom(...names).chain((name) =>
      fc.option(fields[name], { nil: undefined }).map((value) => [name, value] as const),
    );
    return fc.array(change, { minLength: 1, maxLength: 4 }).map((changes) => ({
      ...base,
      model: drawn.name,
      ...(nodes !== 3 && { nodes }),
      ...Object.fromEntries(changes),
    }));
  });
}
