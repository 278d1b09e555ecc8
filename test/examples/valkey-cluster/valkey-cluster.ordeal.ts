// A Valkey Cluster of three shards, each with one replica. Without WAIT, a primary that is cut off acknowledges writes that its
// successor never gets. "Write safety": https://valkey.io/topics/cluster-spec/#write-safety
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { Redis } from 'ioredis';
import { defineTest, NotApplied, type TestNode } from 'ordeal';

/** A node refuses the keys of other shards, and names their owner. */
function asRefusal(error: Error, { addresses }: TestNode): never {
  const owner = /^MOVED \d+ (.*):/.exec(error.message)?.[1];
  if (owner !== undefined) throw new NotApplied('MOVED', `n${addresses.indexOf(owner) + 1}`);
  throw /^(CLUSTERDOWN|LOADING)/.test(error.message) ? new NotApplied(error.message) : error;
}

export default defineTest({
  options: { wait: ['0', '1'] },
  nodes: {
    valkey: {
      count: 6,
      port: 6379,
      programs: ['valkey-server', 'valkey-cli'].map((name) => ({ name, package: 'valkey-server' })),
      command: ({ program, address, folder }) => [
        program('valkey-server'),
        ...['--bind', address, '--bind-source-addr', address, '--protected-mode', 'no', '--dir', folder],
        ...['--cluster-enabled', 'yes', '--cluster-node-timeout', '1000', '--repl-diskless-sync-delay', '0'],
      ],
    },
  },
  async connect({ address, port }) {
    const options = { lazyConnect: true, retryStrategy: null, enableOfflineQueue: false };
    const valkey = new Redis(port, address, options);
    await valkey.on('error', () => undefined).connect();
    return valkey;
  },
  close: (valkey) => valkey.disconnect(),
  setup(_, { program, addresses }) {
    const servers = addresses.map((address) => `${address}:6379`);
    const flags = ['--cluster-replicas', '1', '--cluster-yes'];
    return promisify(execFile)(program('valkey-cli'), ['--cluster', 'create', ...servers, ...flags]);
  },
  status: async (valkey) => ({ isReady: (await valkey.cluster('INFO')).includes('cluster_state:ok') }),
  workload: 'set',
  guarantee: 'no-lost-writes',
  operations: {
    async add(valkey, { key, element }, node) {
      await valkey.sadd(key, Number(element)).catch((error: Error) => asRefusal(error, node));
      const replicas = Number(node.options.wait);
      if (replicas > 0 && (await valkey.wait(replicas, 500)) < replicas) throw new Error('not replicated');
    },
    async elements(valkey, { key }, node) {
      return (await valkey.smembers(key).catch((error: Error) => asRefusal(error, node))).map(Number);
    },
  },
  faults: ['partition'],
});
