/** Puts a submission's files in place, whatever its transport: builds it, and gives every node a working copy. */
import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import type { Manifest } from '../../contract/submission.ts';
import { nodeLimits, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import type { Installation } from '../deployment/start.ts';
import type { StartContext } from '../systemUnderTest.ts';
import { build, packagesFor, runsOf } from './build.ts';
import { SharedPackages } from './sharedPackages.ts';
import { makeRunnable } from '../../runtime/process/makeRunnable.ts';
import type { OverlaySource } from './trust.ts';
import { copyFolder, copyOf } from './workingCopies.ts';

interface Installable extends OverlaySource {
  readonly manifest: Pick<
    Manifest,
    'name' | 'overlay' | 'build' | 'run' | 'leader' | 'proxy' | 'processes' | 'sharedFolder'
  >;
}

export function installationOf(
  submission: Installable,
  { folder, signal, runOnHost }: StartContext,
  isSandboxed = false,
): Installation {
  const { manifest } = submission;
  const env = packagesFor(isSandboxed ? 'sandboxed node' : 'node');
  let makeCopy: MakeCopy | undefined;
  return {
    sandbox: isSandboxed ? sandboxFor(folder, nodeLimits, submission.folder) : undefined,
    async install(nodes) {
      const built = await build({ submission, folder, isSandboxed, signal, runOnHost });
      makeCopy = copier(submission, built, folder, isSandboxed);
      for (const copy of new Set(nodes.map((node) => workingCopyOf(manifest, folder, node)))) makeCopy(copy);
    },
    filesOf: (node) => ({
      workingDirectory: workingCopyOf(manifest, folder, node),
      ...(manifest.sharedFolder !== true && { restoreFiles: () => makeCopy?.(copyOf(folder, node)) }),
      env,
      reads: [join(folder, 'nodes', 'package.json')],
    }),
  };
}

/** Copies the built program to this path, replacing whatever is there. */
type MakeCopy = (copy: string) => void;

function copier(submission: Installable, built: string, runFolder: string, isSandboxed: boolean): MakeCopy {
  const { manifest } = submission;
  const shared = new SharedPackages(dirname(runFolder), built !== submission.folder);
  // A build can make links that nobody has checked.
  const keepsLinks = isSandboxed && built !== submission.folder;
  const programs = [manifest, manifest.leader, manifest.proxy, manifest.processes].flatMap(
    (one) => one ?? [],
  );
  return (copy) => {
    rmSync(copy, { recursive: true, force: true });
    copyFolder(built, copy, runsOf(runFolder), shared, { keepsLinks });
    for (const { run = [] } of programs) makeRunnable(copy, run);
  };
}

/** The folder in which a process runs. */
export function workingCopyOf(
  { sharedFolder }: Pick<Manifest, 'sharedFolder'>,
  runFolder: string,
  node: NodeId,
): string {
  return copyOf(runFolder, sharedFolder === true ? 'shared' : node);
}
