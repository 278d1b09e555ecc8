// node.mjs as a test, whose state names the leader.
import { defineTest } from 'ordeal';
import { ask, client, mistakes, server } from './client.mjs';

export default defineTest({
  ...client,
  options: { mistake: mistakes },
  nodes: { raft: { ...server, count: 3 } },
  protocol: 'raft',
  state: (url) => ask(`${url}/state`),
  workload: 'register',
  guarantee: 'linearizable',
});
