// node.mjs as a system definition. As in etcd, only its status names the leader.
import { fileURLToPath } from 'node:url';
import { ask, client, mistakes, server } from './client.mjs';

export default {
  ...client,
  ...server,
  name: 'snapshots',
  nodesDefault: 3,
  workingDirectory: fileURLToPath(new URL('.', import.meta.url)),
  options: [
    { name: 'mistake', type: 'choice', choices: mistakes, default: 'none', meaning: 'what to plant' },
  ],
  protocol: 'raft',
  workloads: ['register'],
  claim: () => ({ guarantees: ['linearizable'], because: 'every operation goes through the log' }),
  close() {},
  async status(url, { address }) {
    const { role, term } = await ask(`${url}/state`);
    return { isReady: true, leader: role === 'leader' ? address : null, term };
  },
};
