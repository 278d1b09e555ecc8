/**
 * A standalone harness that starts a cluster and then idles: `fakeHarness.ts FOLDER TOY`. Prints `started` once the
 * supervisor runs, `ready` once the nodes are ready, and `paused` once the second node is paused.
 */
import { startCluster, ProcessCluster } from '../../../../harness/runtime/process/processCluster.ts';
import { nodeId } from '../../../../harness/base/ids.ts';

const [folder = '', toy = ''] = process.argv.slice(2);
const open = ProcessCluster.open.bind(ProcessCluster);
ProcessCluster.open = async (options) => {
  const cluster = await open(options);
  process.stdout.write('started\n');
  return cluster;
};
const cluster = await startCluster({
  nodes: 3,
  folder,
  seed: 1,
  program: ({ number, port, dataDirectory }) => ({
    command: [process.execPath, toy, String(number), String(port), dataDirectory, '--child'],
  }),
});
process.stdout.write('ready\n');
await cluster.perform([{ kind: 'pause', node: nodeId(2) }]);
process.stdout.write('paused\n');
