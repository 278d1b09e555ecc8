/**
 * Runs in its own namespaces: `directMain.ts FOLDER`. Three nodes dial each other while links are cut and healed.
 * Fails if their connectivity is not as expected.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { openLink } from '../../../../harness/contract/runtime.ts';
import { DirectNetwork } from '../../../../harness/runtime/netns/directNetwork.ts';
import { nodeId, nodeNumber, type NodeId } from '../../../../harness/base/ids.ts';
import { eventually } from '../../../eventually.ts';
import { diallingNode } from './diallingNode.ts';

const [folder = ''] = process.argv.slice(2);
const nodes = [nodeId(1), nodeId(2), nodeId(3)];
const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];
/** All nodes use the same port. */
const port = 6379;
const network = new DirectNetwork();
await network.add(new Map(nodes.map((node) => [node, port])));
const programOf = diallingNode(folder, '0.0.0.0');
const children = nodes.map((node) => {
  const place = { node, number: nodeNumber(node), port, host: '', peers: [], dataDirectory: folder };
  const [program = '', ...args] = [...network.enter(node), ...programOf(place).command];
  return spawn(program, args, { stdio: 'inherit' });
});

const get = async (node: NodeId, path: string): Promise<string> =>
  (await fetch(`http://${network.hostOf(node)}:${port}${path}`)).text();
for (const node of nodes)
  await eventually(`${node} listens`, () =>
    get(node, '/').then(
      () => true,
      () => false,
    ),
  );

/** The pairs of nodes that cannot communicate. */
async function cutPairs(): Promise<string[]> {
  const pairs = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));
  const results = await Promise.all(
    pairs.map(async ({ from, to }) => {
      const response = await get(from, `/dial/${network.hostOf(to)}/${port}`);
      return response === `${to} asked from ${network.hostOf(from)}` ? [] : [`${from}→${to} ${response}`];
    }),
  );
  return results.flat();
}

/** Retries, because a slow response on a busy machine looks like a cut. */
async function expectCut(...pairs: readonly string[]): Promise<void> {
  let found: readonly string[] = [];
  await eventually(
    () => `expected cuts ${pairs.join()}, but found ${found.join()}`,
    async () => (found = await cutPairs()).join() === pairs.join(),
  );
}

await expectCut();
const cut = { ...openLink, mode: 'hold' as const };
await network.set([
  { from: n1, to: n2, rule: cut },
  { from: n2, to: n1, rule: cut },
]);
await expectCut('n1→n2 timeout', 'n2→n1 timeout');
assert.notEqual((await network.traffic())[0]?.dropped, 0);
await network.set([
  { from: n1, to: n2, rule: openLink },
  { from: n2, to: n1, rule: openLink },
  { from: n3, to: n1, rule: cut },
]);
// Everything that n3 sends to n1 is lost: its requests and its responses.
await expectCut('n1→n3 timeout', 'n3→n1 timeout');
await network.set([{ from: n3, to: n1, rule: openLink }]);
await expectCut();
process.stdout.write('"as expected"');
for (const child of children) child.kill('SIGKILL');
network.close();
