// A MongoDB replica set. With `--set w=1`, a partitioned primary acknowledges writes that it later rolls back.
// `ordeal bench` compares the write and read concerns.
import { MongoClient, type Collection } from 'mongodb';
import { defineTest, NotApplied } from 'ordeal';

interface Hello {
  readonly setName?: string;
  readonly primary?: string;
  readonly isWritablePrimary: boolean;
  readonly secondary: boolean;
  readonly lastWrite?: { readonly opTime: { readonly t: number } };
}

interface Stored {
  _id: string;
  elements?: number[];
  value?: unknown;
}

const hello = (client: MongoClient): Promise<Hello> =>
  client.db('admin').command({ hello: 1 }) as Promise<Hello>;

/** A direct connection would also read from a secondary, so this redirects the client to the primary. */
async function onPrimary(client: MongoClient): Promise<Collection<Stored>> {
  const { isWritablePrimary, primary } = await hello(client);
  if (!isWritablePrimary) throw new NotApplied('not the primary', primary);
  return client.db('test').collection('keys');
}

export default defineTest({
  options: { w: ['majority', '1'], readConcern: ['local', 'majority'] },
  compare: ['w', 'readConcern'],
  nodes: {
    mongod: {
      count: 3,
      port: 27_017,
      programs: [{ name: 'mongod', install: 'conda install -c conda-forge mongodb' }],
      command: ({ program, address, folder }) => [
        ...[program('mongod'), '--replSet=test', `--bind_ip=${address}`, `--dbpath=${folder}`],
        ...['--nounixsocket', '--oplogSize=64', '--wiredTigerCacheSizeGB=0.25', '--quiet'],
      ],
    },
  },
  readySeconds: 60,
  connect: ({ address, options }) =>
    MongoClient.connect(
      `mongodb://${address}/?w=${options.w}&readConcernLevel=${options.readConcern}&directConnection=true&retryWrites=false&retryReads=false`,
    ),
  close: (client) => client.close(),
  async setup(client, { addresses }) {
    if ((await hello(client)).setName !== undefined) return;
    const members = addresses.map((host, _id) => ({ _id, host }));
    // Short timeouts, so that a short run has several elections.
    const settings = { electionTimeoutMillis: 1500, heartbeatIntervalMillis: 300, catchUpTimeoutMillis: 500 };
    await client.db('admin').command({ replSetInitiate: { _id: 'test', members, settings } });
  },
  async status(client) {
    const { primary = null, isWritablePrimary, secondary, lastWrite } = await hello(client);
    return {
      isReady: primary !== null && (isWritablePrimary || secondary),
      leader: primary,
      term: lastWrite?.opTime.t,
    };
  },
  workload: 'set',
  guarantee: 'no-lost-writes',
  writeOrder: 'log',
  operations: {
    add: async (client, { key, element }) =>
      (await onPrimary(client)).updateOne(
        { _id: key },
        { $addToSet: { elements: Number(element) } },
        { upsert: true },
      ),
    elements: async (client, { key }) => (await (await onPrimary(client)).findOne({ _id: key }))?.elements,
    // A benchmark writes and reads single values.
    write: async (client, { key, value }) =>
      (await onPrimary(client)).updateOne({ _id: key }, { $set: { value } }, { upsert: true }),
    read: async (client, { key }) => (await (await onPrimary(client)).findOne({ _id: key }))?.value ?? null,
  },
  faults: ['partition'],
});
