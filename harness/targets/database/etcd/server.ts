/** The command line of an etcd node. The same command restarts it on its existing data. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { DatabaseNode } from '../database.ts';

export const port = 2379;
const peerPort = 2380;

/** Timeouts are half the defaults, so that a short run has several elections. */
export function command(node: DatabaseNode): readonly string[] {
  const { number, address, addresses } = node;
  const clientUrl = `http://${address}:${port}`;
  const peerUrls = addresses.map(peerUrlOf);
  const ownUrl = peerUrls[number - 1] ?? '';
  const settings = {
    name: nameOf(number),
    'data-dir': 'etcd',
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': ownUrl,
    'initial-advertise-peer-urls': ownUrl,
    'initial-cluster': peerUrls.map((url, at) => `${nameOf(at + 1)}=${url}`).join(),
    'initial-cluster-state': existsSync(joinedFile(node)) ? 'existing' : 'new',
    // Otherwise etcd refuses membership changes for five seconds after every fault.
    'strict-reconfig-check': false,
    'heartbeat-interval': 50,
    'election-timeout': 500,
    logger: 'zap',
    'log-level': 'warn',
  };
  return [node.program('etcd'), ...Object.entries(settings).map(([name, value]) => `--${name}=${value}`)];
}

export function peerUrlOf(address: string): string {
  return `http://${address}:${peerPort}`;
}

/** Exists if the node was added to a running cluster, and so must not found one. */
export function joinedFile({ folder }: DatabaseNode): string {
  return join(folder, 'joined');
}

const nameOf = (number: number): string => `n${number}`;
