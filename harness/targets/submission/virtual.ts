/** A submission in virtual time. */
import { realpathSync } from 'node:fs';
import type { Submission } from '../../contract/submission.ts';
import { grpcProtocol } from '../../wire/grpcDecoding.ts';
import { grpcDialect } from '../../guests/grpc/dialect.ts';
import type { Dialect } from '../../guests/sockets/socketTransport.ts';
import type { Isolation, VirtualProgram } from '../../guests/transport.ts';
import { protoMethods } from '../../wire/grpcMethods.ts';
import { readyMsOf } from '../deployment/deployment.ts';
import { virtualDeployment } from '../deployment/virtual.ts';
import { submissionDeployment } from './deployment.ts';
import { logReadsOf } from './logFile.ts';
import { protoFolder } from './trust.ts';
import { virtualBuild } from './virtualBuild.ts';
import { grpcOn, virtualAdapter } from './virtualAdapter.ts';

export function virtualSubmission(submission: Submission, isolation?: Isolation): VirtualProgram {
  const { folder, manifest } = submission;
  const deployment = virtualDeployment(
    ({ nodes, options }) => submissionDeployment(manifest, nodes, options),
    dialectOf(submission),
    (machine) =>
      manifest.proto === undefined
        ? undefined
        : grpcOn(machine, protoMethods(protoFolder(submission), manifest.proto)),
  );
  return {
    ...deployment,
    ...virtualBuild(submission, isolation),
    ...virtualAdapter(submission),
    // A sandbox lacks the links above the folder, and both sides of it must give a script the same path.
    folder: realpathSync(folder),
    isolation,
    // Programs often hard-code a quorum size.
    isResizable: false,
    readyMs: readyMsOf(manifest),
    sharesFolder: manifest.sharedFolder === true,
    askWithFiles(ask, peekOf, config) {
      const reads = logReadsOf(manifest, config.options, {
        envOf: (node) => deployment.programOf(node, config).env,
        textOf(node, name) {
          const found = peekOf(node)('program', `/${name}`);
          return Buffer.isBuffer(found) ? found.toString() : '';
        },
      });
      if (reads === undefined) return ask;
      return (node, request, timeoutMs, done) => {
        const amend = reads.onRequest(node, request);
        ask(node, request, timeoutMs, (outcome) => done(amend(outcome)));
      };
    },
  };
}

export function dialectOf(submission: Submission): Dialect {
  const { transport, proto, options } = submission.manifest;
  if (proto !== undefined) return grpcDialect({ folder: protoFolder(submission), file: proto });
  if ((transport ?? options?.['transport']) === 'grpc') return grpcDialect(undefined);
  // Nodes that serve their clients over HTTP may still use gRPC among themselves.
  return { protocols: [grpcProtocol()] };
}
