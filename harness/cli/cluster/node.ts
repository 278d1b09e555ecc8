/** `ordeal node`: runs one reference node in the foreground. */
import { Command } from 'commander';
import type { RunningNode } from '../../../nodes/host/node.ts';
import { frontModels, models } from '../../../nodes/index.ts';
import { nodeId } from '../../../nodes/kernel/ids.ts';
import type { Protocol } from '../../../nodes/kernel/protocol.ts';
import { exampleRequests } from '../../targets/reference/exampleRequests.ts';
import { placeNode, type Placement, type PlacementOptions } from '../../targets/reference/placement.ts';
import { runStandaloneNode } from '../../targets/reference/standaloneNode.ts';
import { wholeNumber } from '../flagValues.ts';
import { addModelFlags } from '../modelFlags.ts';
import { spelled } from '../spelling.ts';
import { untilSignal } from './untilSignal.ts';
import { chosenModel, sizedFor } from '../../targets/modelOptions.ts';

interface NodeFlags extends PlacementOptions {
  readonly seed: string;
  readonly bug?: string;
}

const examples = `
Examples:
  npm run node -- --model raft --id 1 --port 5001 --peers 5002,5003
  npm run node -- --model raft --id 2 --port 5002 --peers 5001,5003
  npm run node -- --model raft --id 3 --port 5003 --peers 5001,5002
These three, each in a terminal of its own, are a cluster. Peers are given by their ports, in the order of their ids;
\`npm run cluster\` starts all of them at once. Of a model with quorums:
  npm run node -- --model quorum --id 1 --port 5001 --peers 5002,5003 --num-nodes 3 --read-quorum 2 --write-quorum 2

Counters may count their nodes from 0. Which is meant is told by --id 0, and by where a port stands among its peers':
  npm run node -- --model crdt --id 0 --port 5001 --num-nodes 3 --peers 5002,5003

A proxy in front of three nodes that run with --set proxy=on:
  npm run node -- --model proxy --id 4 --port 5004 --peers 5001,5002,5003

A node of leader-follower also reads NODE_ID, ES_LIDER, SEGUIDORES, URL_LIDER, PUERTO, MIN_CONFIRMACIONES_REQUERIDAS,
HEARTBEAT_INTERVAL, HEARTBEAT_TIMEOUT and ARCHIVO_LOG from the environment, where flags say nothing.`;

export function nodeCommand(): Command {
  return addModelFlags(new Command('node'))
    .description('runs one node in the foreground; Ctrl-C ends it')
    .option('--id <number>', 'the id of this node, from 1; of crdt also from 0', wholeNumber(0, 1000))
    .option('--port <port>', 'the port to listen on (127.0.0.1)', wholeNumber(0, 65535))
    .option('--peers <ports>', 'the ports of the other nodes, in the order of their ids', portList)
    .option('--data <folder>', 'where the journal is kept; a new temporary folder without it')
    .option('--seed <seed>', 'the seed of all random choices', '0')
    .option('--num-nodes <n>', 'how many nodes there are: must be one more than peers', wholeNumber(1, 1000))
    .option('--read-quorum <n>', 'the same as --set r=<n>', wholeNumber(1, 1000))
    .option('--write-quorum <n>', 'the same as --set w=<n>', wholeNumber(1, 1000))
    .addHelpText('after', examples)
    .action((flags: NodeFlags) => runForeground(flags));
}

async function runForeground(flags: NodeFlags): Promise<void> {
  const placement = placeNode(flags, process.env);
  const { id, port, peers, data, set } = placement;
  const { model, bug, ...chosen } = chosenModel({ ...flags, set }, [...models, ...frontModels]);
  const options = sizedFor(model, chosen.options, Object.keys(peers).length + 1);
  const self = nodeId(id);
  const onStarted = (node: RunningNode<Protocol>, folder: string): void => {
    const requests = exampleRequests(model, options, node.port).map((line) => spelled(line));
    process.stdout.write(introduction(`${self} of ${model.name}`, node, placement, folder, requests));
  };
  await untilSignal((stopped) =>
    runStandaloneNode({ model, self, port, peers, options, seed: flags.seed, bug, data, stopped, onStarted }),
  );
}

function introduction(
  name: string,
  { port, incarnation, tornBytes }: RunningNode<Protocol>,
  { peers, note }: Placement,
  folder: string,
  requests: readonly string[],
): string {
  const known = Object.entries(peers).map(([node, url]) => `${node} at ${url}`);
  return [
    `${name} listens on http://127.0.0.1:${port}; incarnation ${incarnation}, data in ${folder}`,
    known.length === 0 ? 'it has no peers' : `its peers: ${known.join(', ')}`,
    ...(note === undefined ? [] : [note]),
    ...(tornBytes === 0 ? [] : [`a torn last write of ${tornBytes} bytes was cut off the journal`]),
    '',
    ...requests,
    '',
    'Ctrl-C ends it.',
    '',
  ].join('\n');
}

function portList(text: string): number[] {
  return text
    .split(',')
    .filter((port) => port.trim() !== '')
    .map((port) => wholeNumber(1, 65535)(port.trim()));
}
