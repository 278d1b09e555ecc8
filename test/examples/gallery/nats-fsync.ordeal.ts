// JetStream acknowledges a message at once, but syncs only every two minutes. If all replicas lose power, it is gone.
// Jepsen, "NATS 2.12.1": https://jepsen.io/analyses/nats-2.12.1 and https://github.com/nats-io/nats-server/issues/7564
import { writeFileSync } from 'node:fs';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { defineTest } from 'ordeal';

const route = (address: string): string => `nats://${address}:6222`;
const streamsOf = async (nats: NatsConnection) => (await jetstreamManager(nats, { checkAPI: false })).streams;
const install =
  'apt-get install nats-server # from Debian 13; or: go install github.com/nats-io/nats-server/v2@v2.10.27';

export default defineTest({
  options: { sync: ['2m', 'always'] },
  nodes: {
    nats: {
      count: 3,
      port: 4222,
      programs: [{ name: 'nats-server', minVersion: '2.10', install }],
      prepare: (n) =>
        writeFileSync(`${n.folder}/nats.conf`, `jetstream { sync_interval: "${n.options.sync}" }`),
      command: ({ program, name, address, addresses, folder }) => [
        ...[program('nats-server'), '--config', `${folder}/nats.conf`, '--store_dir', folder],
        ...['--name', name, '--addr', address, '--cluster_name', 'test'],
        ...['--cluster', route(address), '--routes', addresses.map(route).join()],
      ],
    },
  },
  readySeconds: 60,
  connect: ({ address }) => connect({ servers: address, reconnect: false, ignoreClusterUpdates: true }),
  close: (nats) => nats.close(),
  isOpen: (nats) => !nats.isClosed(),
  setup: async (nats) => (await streamsOf(nats)).add({ name: 'log', subjects: ['log.>'], num_replicas: 3 }),
  async status(nats) {
    const leader = (await (await streamsOf(nats)).info('log')).cluster?.leader ?? null;
    return { isReady: leader !== null, leader };
  },
  workload: 'set',
  guarantee: 'no-lost-writes',
  writeOrder: 'log',
  operations: {
    add: (nats, { key, element }) =>
      jetstream(nats).publish(`log.${key}.${Number(element)}`, '', { retries: 1 }),
    async elements(nats, { key }) {
      const { state } = await (await streamsOf(nats)).info('log', { subjects_filter: `log.${key}.*` });
      return Object.keys(state.subjects ?? {}).map((subject) => Number(subject.split('.').at(-1)));
    },
  },
  faults: [{ kind: 'disk', target: 'all' }],
});
