/** `ordeal node`: runs one reference node in the foreground. */
import { Command } from 'commander';
import type { RunningNode } from '../../../nodes/host/node.ts';
import { frontModels, models } from '../../../nodes/index.ts';
import { nodeId } from '../../base/ids.ts';
import type { Protocol } from '../../../nodes/kernel/protocol.ts';
import { exampleRequests } from '../../targets/reference/exampleRequests.ts';
import { placeAmongPeers } from '../../targets/reference/peerNames.ts';
import type { Placement, PlacementOptions } from '../../targets/reference/placement.ts';
import { runStandaloneNode } from '../../targets/reference/standaloneNode.ts';
import { wholeNumber } from '../flagValues.ts';
import { modelFlags } from '../modelFlags.ts';
import { spelled } from '../spelling.ts';
import { print } from '../terminal.ts';
import { untilSignal } from './untilSignal.ts';
import { chosenModel, sizedFor } from '../../targets/modelOptions.ts';
import { withBugOptions } from '../../engine/bugNeeds.ts';
import { requirePosix } from '../../runtime/platform.ts';
import { purposes } from '../purposes.ts';

interface NodeFlags extends PlacementOptions {
  readonly seed: string;
  readonly bug?: string;
}

const examples = `
Examples:
  npm run node -- --model raft --id 1 --port 5001 --peers 5002,5003
  npm run node -- --model raft --id 2 --port 5002 --peers 5001,5003
  npm run node -- --model raft --id 3 --port 5003 --peers 5001,5002
  npm run node -- --model quorum --id 1 --port 5001 --peers 5002,5003 --read-quorum 2 --write-quorum 2

Use one terminal per node, or npm run cluster to start them all.

A crdt node. Its ids may start at 0, which is detected from its journal, its peers or the order of the ports:
  npm run node -- --model crdt --id 0 --port 5001 --num-nodes 3 --peers 5002,5003

A proxy for three nodes that run with --set proxy=on:
  npm run node -- --model proxy --id 4 --port 5004 --peers 5001,5002,5003

A leader-follower node also reads NODE_ID, ES_LIDER, SEGUIDORES, URL_LIDER,
PUERTO, MIN_CONFIRMACIONES_REQUERIDAS, HEARTBEAT_INTERVAL, HEARTBEAT_TIMEOUT and
ARCHIVO_LOG from the environment. Flags take precedence.

Manual: harness/docs/models.md`;

export function nodeCommand(): Command {
  const command = new Command('node').description(purposes.node);
  command.optionsGroup('Model:');
  for (const option of modelFlags()) command.addOption(option);
  return command
    .option('--read-quorum <n>', 'same as --set r=<n>', wholeNumber(1, 1000))
    .option('--write-quorum <n>', 'same as --set w=<n>', wholeNumber(1, 1000))
    .optionsGroup('Node:')
    .option('--id <number>', 'node id, starting at 1', wholeNumber(0, 1000))
    .option(
      '--first-id <0|1>',
      "the cluster's lowest id; 0 only for crdt (default: detected)",
      wholeNumber(0, 1),
    )
    .option('--port <port>', 'port to listen on, at 127.0.0.1', wholeNumber(0, 65535))
    .option('--peers <ports>', 'comma-separated ports of the other nodes, in id order', portList)
    .option('--num-nodes <n>', 'cluster size; must equal the number of peers plus one', wholeNumber(1, 1000))
    .option('--data <folder>', 'folder for the journal (default: a temporary one)')
    .option('--seed <seed>', 'random seed', '0')
    .addHelpText('after', examples)
    .action((flags: NodeFlags) => runForeground(flags));
}

async function runForeground(flags: NodeFlags): Promise<void> {
  requirePosix('running a node');
  const placement = await placeAmongPeers(flags, process.env);
  const { id, givenId, port, peers, data, set } = placement;
  const { model, bug, ...chosen } = chosenModel(withBugOptions({ ...flags, set }), [
    ...models,
    ...frontModels,
  ]);
  const options = sizedFor(model, chosen.options, Object.keys(peers).length + 1);
  const self = nodeId(id);
  const onStarted = (node: RunningNode<Protocol>, folder: string): void => {
    const requests = exampleRequests(model, options, node.port).map((line) => spelled(line));
    print(introduction(`${self} of ${model.name}`, node, placement, folder, requests));
  };
  await untilSignal((stopped) =>
    runStandaloneNode({
      model,
      self,
      givenId,
      port,
      peers,
      options,
      seed: flags.seed,
      bug,
      data,
      stopped,
      onStarted,
    }),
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
    known.length === 0 ? 'no peers' : `peers: ${known.join(', ')}`,
    ...(note === undefined ? [] : [note]),
    ...(tornBytes === 0 ? [] : [`truncated a torn write of ${tornBytes} bytes from the journal`]),
    '',
    ...requests,
    '',
    'Press Ctrl-C to stop.',
    '',
  ].join('\n');
}

function portList(text: string): number[] {
  return text
    .split(',')
    .filter((port) => port.trim() !== '')
    .map((port) => wholeNumber(1, 65535)(port.trim()));
}
