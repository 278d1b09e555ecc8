/** `ordeal cluster`: starts a reference cluster, prints example requests, and reads console commands from stdin. */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Command, Option } from 'commander';
import { nodeId } from '../../base/ids.ts';
import { rosterOf } from '../../contract/roster.ts';
import { processConfigOf } from '../../../nodes/kernel/processConfig.ts';
import { transportOf } from '../../contract/transport.ts';
import { legible } from '../../../reports/data/text.ts';
import { helpText } from '../../targets/reference/consoleLine.ts';
import { exampleRequests } from '../../targets/reference/exampleRequests.ts';
import {
  withInteractiveCluster,
  type InteractiveCluster,
  type InteractiveOptions,
} from '../../targets/reference/interactiveCluster.ts';
import { wholeNumber } from '../flagValues.ts';
import { modelFlags } from '../modelFlags.ts';
import { addFlags, flag } from '../sharedFlags.ts';
import { spelled } from '../spelling.ts';
import { print } from '../terminal.ts';
import { untilSignal } from './untilSignal.ts';
import { chosenModel, sizedFor, withRegions } from '../../targets/modelOptions.ts';
import { withoutFile } from '../../latency/file.ts';
import { withBugOptions } from '../../engine/bugNeeds.ts';
import type { ModelSettings } from '../../contract/runOptions.ts';
import { requirePosix } from '../../runtime/platform.ts';
import { purposes } from '../purposes.ts';

interface Flags extends ModelSettings {
  readonly nodes?: number;
  readonly basePort?: number;
  readonly latency?: string;
}

export function clusterCommand(): Command {
  const command = new Command('cluster').description(purposes.cluster);
  const basePort = new Option(
    '--base-port <port>',
    'port of n1; n2 uses the next port, and so on (default: any free ports)',
  ).argParser(wholeNumber(1, 65_511));
  return addFlags(command, {
    'Model:': modelFlags(),
    'Cluster:': [
      flag('nodes', { byDefault: "the model's" }),
      flag('latency', { byDefault: 'none' }),
      basePort,
    ],
  })
    .addHelpText(
      'after',
      `\nExample:\n  npm run cluster -- --model raft --nodes 3\n\nConsole commands:\n${helpText()}`,
    )
    .action((flags: Flags) => runCluster(flags));
}

async function runCluster(flags: Flags): Promise<void> {
  requirePosix('running a cluster');
  const { model, options, bug } = chosenModel(withBugOptions(flags));
  const { nodes = model.nodesDefault, basePort, latency } = flags;
  const placed = withRegions(model, options, nodes, latency && withoutFile(latency));
  const settings = { model, nodes, options: sizedFor(model, placed, nodes), bug, basePort, latency };
  await untilSignal((stopped) =>
    withInteractiveCluster(settings, (started) => {
      show(introduction(settings, started));
      return readCommands(started, stopped);
    }),
  );
}

/** Runs until `quit`, the end of the input or a signal. Rejects if the cluster fails. */
async function readCommands({ cluster, console }: InteractiveCluster, stopped: Promise<void>): Promise<void> {
  const input = createInterface({
    input: process.stdin,
    output: process.stdout,
    prompt: '> ',
    terminal: process.stdin.isTTY,
  });
  const prompt = (): void => {
    if (process.stdin.isTTY) input.prompt();
  };
  const ended = new Promise<void>((resolve, reject) => {
    void stopped.then(resolve);
    input.once('SIGINT', () => resolve());
    cluster.watch({
      onExited: (node, why) => {
        show(`${node} ${why}`);
        prompt();
      },
      onFailed: reject,
    });
  });
  const loop = async (): Promise<void> => {
    prompt();
    for await (const line of input) {
      const output = await console.run(line);
      if (output === null) return;
      if (output !== '') show(output);
      prompt();
    }
  };
  try {
    await Promise.race([loop(), ended]);
  } finally {
    input.close();
    process.stdin.destroy();
  }
}

function introduction(
  { model, options, nodes }: InteractiveOptions,
  { cluster, folder }: InteractiveCluster,
): string {
  const roster = rosterOf(model, options, nodes);
  const { fronts, entrances } = roster;
  const [entrance = nodeId(1)] = entrances;
  const setup = processConfigOf(model, { options, bug: null }, roster, entrance);
  const proxies = fronts.length === 0 ? '' : ` behind proxies ${fronts.join(' and ')}`;
  const redirect = transportOf(options) === 'grpc' ? 'UNAVAILABLE or 421' : '421';
  const hint = model.leaderless ? '' : ` (a follower responds with ${redirect} and names the leader)`;
  return [
    `${model.name}, ${nodes} nodes${proxies}:`,
    ...cluster.nodes.map((node) => `  ${node}  ${cluster.url(node)}`),
    `logs: ${join(folder, 'nodes')}/<node>/stderr.log (deleted on exit)`,
    `example requests for another terminal${hint}:`,
    ...exampleRequests(setup.model, setup.options, cluster.endpoint(entrance).port).map(
      (line) => `  ${spelled(line)}`,
    ),
    "'help' lists the console commands, and 'quit' stops the cluster.",
  ].join('\n');
}

function show(text: string): void {
  print(legible(text));
}
