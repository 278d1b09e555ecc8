/**
 * Builds the command line for a reference model's nodes, and for its proxies if its options enable them. Both run the
 * bundled host program, with the flags in nodes/host/flags.ts.
 */
import { dirname } from 'node:path';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { rosterOf } from '../../contract/roster.ts';
import { processConfigOf } from '../../../nodes/kernel/processConfig.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { ProgramOf } from '../../runtime/process/program.ts';

export interface ReferenceOptions {
  /** The compiled node program (harness/build). */
  readonly program: string;
  readonly model: NodeModel;
  readonly config: Pick<RunConfig, 'nodes' | 'options' | 'seed' | 'bug'>;
  /** Where the nodes record their statuses. Default: nowhere. */
  readonly statusFolder?: string | undefined;
  /** Lets the nodes notice that a journal has lost its end. */
  readonly syncsLength?: boolean;
}

/** Returns a function that gives the program for each process in the cluster. */
export function referenceProgram({
  program,
  model,
  config,
  statusFolder,
  syncsLength,
}: ReferenceOptions): ProgramOf {
  const roster = rosterOf(model, config.options, config.nodes);
  return ({ node, number, port, peers, dataDirectory, clockOffsetMs = 0 }) => {
    const assignment = processConfigOf(model, config, roster, node);
    const known = peers.filter((peer) => assignment.peers.includes(peer.node));
    return {
      model: assignment.model.name,
      reads: [dirname(program)],
      clock: 'told',
      hasJournal: true,
      command: [
        process.execPath,
        program,
        ...['--model', assignment.model.name],
        ...['--options', JSON.stringify(assignment.options)],
        ...['--seed', String(config.seed)],
        ...(assignment.bug === null ? [] : ['--bug', assignment.bug]),
        ...['--id', String(number)],
        ...['--port', String(port)],
        ...['--peers', known.map((peer) => `${peer.number}=${peer.url}`).join(',')],
        ...['--data', dataDirectory],
        ...(statusFolder === undefined ? [] : ['--statuses', statusFolder]),
        ...(syncsLength === true ? ['--sync-length'] : []),
        ...(clockOffsetMs === 0 ? [] : [`--clock-offset=${clockOffsetMs}`]),
      ],
    };
  };
}
