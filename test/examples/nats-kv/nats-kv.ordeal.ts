// A NATS JetStream key-value bucket with three replicas. Any replica serves reads, so they can be stale.
import { jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import { defineTest } from 'ordeal';

const route = (address: string): string => `nats://${address}:6222`;

export default defineTest({
  nodes: {
    nats: {
      count: 3,
      port: 4222,
      programs: [{ name: 'nats-server', package: 'nats-server', minVersion: '2.9' }],
      command: ({ program, name, address, addresses, folder }) => [
        ...[program('nats-server'), '--jetstream', '--store_dir', folder, '--name', name, '--addr', address],
        ...['--cluster_name', 'test', '--cluster', route(address), '--routes', addresses.map(route).join()],
      ],
    },
  },
  readySeconds: 60,
  async connect({ address }) {
    // Each connection stays with its node, and never resends.
    const nats = await connect({ servers: address, reconnect: false, ignoreClusterUpdates: true });
    return { nats, bucket: await new Kvm(nats).open('store', { allow_direct: true }) };
  },
  close: ({ nats }) => nats.close(),
  isOpen: ({ nats }) => !nats.isClosed(),
  setup: ({ nats }, { addresses }) => new Kvm(nats).create('store', { replicas: addresses.length }),
  async status({ nats }) {
    const { streams } = await jetstreamManager(nats, { checkAPI: false });
    const leader = (await streams.info('KV_store')).cluster?.leader ?? null;
    return { isReady: leader !== null, leader };
  },
  workload: 'register',
  guarantee: 'no-lost-writes',
  writeOrder: 'log',
  operations: {
    read: async ({ bucket }, { key }) => (await bucket.get(key))?.json(),
    write: ({ bucket }, { key, value }) => bucket.put(key, JSON.stringify(value)),
  },
});
