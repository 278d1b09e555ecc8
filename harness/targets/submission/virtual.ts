/** A submission in virtual time. */
import type { Manifest, Submission } from '../../contract/submission.ts';
import type { VirtualProgram } from '../../runtime/guest/transport.ts';
import { readyMsOf } from '../deployment/deployment.ts';
import { virtualDeployment } from '../deployment/virtual.ts';
import { submissionDeployment } from './deployment.ts';

export function virtualSubmission({ folder, manifest }: Submission): VirtualProgram {
  return {
    ...virtualDeployment(({ nodes, options }) => submissionDeployment(manifest, nodes, options)),
    folder,
    // Programs often hard-code a quorum size.
    isResizable: false,
    readyMs: readyMsOf(manifest),
    unsupported: unsupportedIn(manifest),
  };
}

function unsupportedIn(manifest: Manifest): string | undefined {
  const { transport, proto, options, client, sharedFolder } = manifest;
  if ((transport ?? options?.['transport']) === 'grpc' || proto !== undefined) return 'gRPC';
  if (client !== undefined) return 'a client adapter';
  return sharedFolder === true ? 'a shared folder' : undefined;
}
