/** The command line of an etcd node. The same command restarts it on its existing data. */
import type { DatabaseNode } from '../database.ts';

export const port = 2379;
const peerPort = 2380;

/** Timeouts are half the defaults, so that a short run has several elections. */
export function command(node: DatabaseNode): readonly string[] {
  const { number, address, addresses } = node;
  const clientUrl = `http://${address}:${port}`;
  const peerUrls = addresses.map((peer) => `http://${peer}:${peerPort}`);
  const ownUrl = peerUrls[number - 1] ?? '';
  const settings = {
    name: nameOf(number),
    'data-dir': 'etcd',
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': ownUrl,
    'initial-advertise-peer-urls': ownUrl,
    'initial-cluster': peerUrls.map((url, at) => `${nameOf(at + 1)}=${url}`).join(),
    'heartbeat-interval': 50,
    'election-timeout': 500,
    logger: 'zap',
    'log-level': 'warn',
  };
  return [node.program('etcd'), ...Object.entries(settings).map(([name, value]) => `--${name}=${value}`)];
}

const nameOf = (number: number): string => `n${number}`;
