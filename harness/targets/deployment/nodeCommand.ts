/** Runs the command of a `node.run`. Each has its own name and files, so that several can run on a node at once. */
import { randomUUID } from 'node:crypto';
import { appendFileSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import type { ProcessCluster } from '../../runtime/process/processCluster.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';

const timeoutMs = 60_000;

/** Resolves to its stdout. All that it printed is then added to the node's prepare.log. Throws NotStarted. */
export async function runOnNode(
  processes: ProcessCluster,
  node: NodeId,
  command: readonly string[],
  signal: AbortSignal,
): Promise<string> {
  const { dataDirectory } = processes.place(node);
  const folder = dirname(dataDirectory);
  const name = `command-${randomUUID()}`;
  const output = join(folder, `${name}.stdout`);
  const errors = join(folder, `${name}.stderr`);
  const enterPrefix = (await processes.wiring.network?.enter(node)) ?? [];
  try {
    const end = await processes.runJob({
      name,
      command: [...enterPrefix, ...command],
      workingDirectory: dataDirectory,
      env: { PATH: systemPath(), HOME: dataDirectory },
      output,
      errors,
      timeoutMs,
      signal,
    });
    if (end.kind === 'exited' && end.exit.code === 0) return readFileSync(output, 'utf8');
    const printed = `${tailOf(output)}\n${tailOf(errors)}`.trim();
    throw new NotStarted(message('command-failed', { command: command.join(' '), node, output: printed }));
  } finally {
    for (const file of [output, errors]) {
      orElse(() => appendFileSync(join(folder, 'prepare.log'), readFileSync(file)), undefined);
      rmSync(file, { force: true });
    }
  }
}
