/** Runs a submission's `build` for the simulator. It is a real process, with the same environment as in a real run. */
import { join } from 'node:path';
import type { Isolation, VirtualProgram } from '../../guests/transport.ts';
import { build, type BuildOptions } from './build.ts';
import { overlayFolder } from './trust.ts';

/** Empty if the submission has neither a `build` nor an overlay. */
export function virtualBuild(
  submission: BuildOptions['submission'],
  isolation?: Isolation,
): Pick<VirtualProgram, 'build'> {
  const isSandboxed = isolation === 'sandbox';
  if (submission.manifest.build === undefined && overlayFolder(submission, isSandboxed) === undefined)
    return {};
  return {
    build: (scratch, signal, options) =>
      build({
        submission,
        folder: join(scratch, 'run'),
        signal,
        isSandboxed,
        isOffline: isSandboxed && options?.mayDownload !== true,
      }),
  };
}
