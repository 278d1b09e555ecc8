/** Whether a sandboxed build can download, and what to say when it could not. */
import { join } from 'node:path';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { missingPrograms } from '../../runtime/netns/machine.ts';
import { systemPath } from '../../runtime/netns/systemPath.ts';
import type { Job, RunJob } from '../../runtime/process/job.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';
import { internetPrefix, internetTools } from '../../runtime/sandbox/internet.ts';

const probe = ['bwrap', '--unshare-user', '--unshare-pid', '--ro-bind', '/', '/', '--proc', '/proc', 'true'];
const probeTimeoutMs = 60_000;

/** How package managers speak of a failed download. It decides only whether a hint is added. */
const networkWords = /connect|network|download|name resolution|resolve host|EAI_AGAIN|ECONN|ENET|dial tcp/i;

/** Why a build gets no network and how to fix that; null if it gets one. `runJob` runs outside any run's namespaces. */
export async function whyNoDownloads(
  folder: string,
  runJob: RunJob,
  signal?: Job['signal'],
): Promise<Phrase | null> {
  const missing = missingPrograms([...internetTools, 'bwrap']);
  if (missing !== null) return missing;
  const output = join(folder, 'pasta.log');
  const end = await runJob({
    name: 'build',
    command: [...internetPrefix({ printsErrors: true }), ...probe],
    workingDirectory: folder,
    env: { PATH: systemPath() },
    output,
    timeoutMs: probeTimeoutMs,
    signal,
  });
  if (end.kind === 'exited' && end.exit.code === 0) return null;
  const printed = end.kind === 'exited' ? end.exit.stderrTail : tailOf(output);
  return message('machine.pasta-failed', { error: printed.trim().replaceAll('\n', '; ') });
}

/** The lines to add to the output of a sandboxed build that failed. `whyNone` is why it had no network. */
export function downloadHints(output: string, whyNone: Phrase | null): readonly Phrase[] {
  if (!networkWords.test(output)) return [];
  return [
    whyNone === null ? message('machine.only-internet') : message('machine.no-downloads', { why: whyNone }),
  ];
}
