// A primary whose append-only file has lost its end starts anyway, and its replicas then drop their intact copies.
// Ganesan et al., "Redundancy Does Not Imply Fault Tolerance" (FAST 2017)
import { Redis } from 'ioredis';
import { defineTest } from 'ordeal';

const programs = [{ name: 'redis-server', package: 'redis-server', minVersion: '7.0' }];
const flags = '--protected-mode no --appendonly yes --appendfsync always --repl-diskless-sync-delay 0'.split(
  ' ',
);
// No setting notices a file that ends between two commands. Long ones make that rare.
const document = 'x'.repeat(2000);

export default defineTest({
  options: { truncated: ['yes', 'no'] },
  nodes: {
    primary: {
      port: 6379,
      programs,
      command: ({ program, address, folder, options }) => [
        ...[program('redis-server'), '--bind', address, '--dir', folder, ...flags],
        ...['--aof-load-truncated', options.truncated],
      ],
    },
    replica: {
      count: 2,
      port: 6379,
      programs,
      command: (n) => [
        ...[n.program('redis-server'), '--bind', n.address, '--dir', n.folder, ...flags],
        ...['--replicaof', n.nodesOf('primary')[0].address, '6379'],
      ],
    },
  },
  clients: 'primary',
  async connect({ address, port }) {
    const redis = new Redis(port, address, {
      lazyConnect: true,
      retryStrategy: null,
      enableOfflineQueue: false,
    });
    await redis.on('error', () => undefined).connect();
    return redis;
  },
  close: (redis) => redis.disconnect(),
  workload: 'set',
  guarantee: 'no-lost-writes',
  writeOrder: 'log',
  operations: {
    async add(redis, { key, element }) {
      await redis.hset(key, Number(element), document);
      if ((await redis.wait(2, 900)) < 2) throw new Error('a replica lacks the write');
    },
    elements: async (redis, { key }) => (await redis.hkeys(key)).map(Number),
  },
  faults: [{ kind: 'corrupt', how: 'truncate', files: '*.incr.aof', durationMs: 2000 }],
});
