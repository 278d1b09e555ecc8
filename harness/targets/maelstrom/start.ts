/** A program that speaks Maelstrom's protocol, as a deployment with one role. */
import { resolve } from 'node:path';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { ProgramError } from '../../contract/exit.ts';
import { joined, phraseOfError, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { runPaths } from '../../store/runFolder.ts';
import type { Deployment, Role, StreamPeering } from '../deployment/deployment.ts';
import { startDeployment, type RunningDeployment, type StartConfig } from '../deployment/start.ts';
import { installationOf } from '../submission/installation.ts';
import type { StartContext } from '../systemUnderTest.ts';
import { firstNumber } from './asSystem.ts';
import type { Dialect } from './dialects.ts';
import { MaelstromNodes } from './maelstromNodes.ts';
import type { MaelstromSubmission } from './submission.ts';
import { neighboursIn, type Topology } from './topology.ts';

export interface MaelstromOptions {
  readonly dialect: Dialect;
  readonly command: readonly string[];
  /** A submission is built and copied for every node. A bare program runs in the node's data folder. */
  readonly submission?: MaelstromSubmission | undefined;
  readonly topology: Topology;
  /** Whether real processes get a message log. Default: true. */
  readonly keepsLog?: boolean;
}

export interface StartedProgram extends RunningDeployment {
  readonly client: MaelstromNodes;
}

/** Java, npx and `go run` start slowly, even on a restart. */
export const readyMs = 30_000;

/** Throws ProgramError, after cleaning up, if the build fails or a node does not respond to `init`. */
export async function startMaelstrom(
  { dialect, command, submission, topology, keepsLog = true }: MaelstromOptions,
  config: StartConfig & { readonly nodes: number },
  { folder, signal, watcher }: StartContext,
): Promise<StartedProgram> {
  // The switchboard keeps the message log, so there is no capture.
  const context = { folder: resolve(folder), signal, watcher };
  const names = Array.from({ length: config.nodes }, (_, at) => nodeId(firstNumber + at));
  const neighbours = neighboursIn(topology, names);
  const clientsPerNode = Math.ceil(config.concurrency / config.nodes);
  const journal = keepsLog ? runPaths(context.folder).messages : undefined;
  /** Set when the cluster opens. */
  let client!: MaelstromNodes;
  /** The protocol errors at the last failed handshake. They cannot be asked for once the cluster has closed. */
  let problems: readonly Phrase[] = [];
  const deployment = deploymentOf(command, names, {
    wiring: (supervisor) => (client = new MaelstromNodes(supervisor, dialect, journal, clientsPerNode)),
    async handshake({ node }, waitMs, isOver) {
      const isReady = await client.handshake(node, names, neighbours, waitMs, isOver);
      if (!isReady) problems = await client.problems();
      return isReady;
    },
  });
  try {
    const installation = submission && installationOf(submission, context);
    const running = await startDeployment(deployment, config, context, installation);
    return {
      ...running,
      client,
      connect: () => Promise.resolve(client),
      warnings: () => client.problems(),
      downNodes: () => running.processes.down,
    };
  } catch (error) {
    if (!(error instanceof ProgramError) || problems.length === 0) throw error;
    throw new ProgramError(
      withCoded({ ...error.problem, explanation: joined([phraseOfError(error), ...problems], '\n  ') }),
    );
  }
}

function deploymentOf(
  command: readonly string[],
  names: readonly NodeId[],
  peering: StreamPeering,
): Deployment {
  const role: Role = {
    name: 'nodes',
    members: names.map((node) => ({ node, port: 0 })),
    readyMs,
    readyWhen: 'responds',
    // As under Maelstrom, nodes inherit the user's environment.
    program: () => ({ command, env: { ...(process.env as Record<string, string>) } }),
  };
  return { roles: [role], startOrder: [names], clientRole: role.name, peering, options: {}, keepsData: true };
}
