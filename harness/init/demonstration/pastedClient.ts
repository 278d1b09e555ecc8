/** Records the client's commands against nodes that a compose file or `--run` describes. */
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import type { ClientRecord } from '../../contract/demonstration.ts';
import { ProgramError, UsageError } from '../../contract/exit.ts';
import type { PastedClientRequest } from '../../contract/initTrial.ts';
import { message } from '../../contract/messages/index.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { planTest } from '../../engine/planTest.ts';
import { askWorker } from '../../engine/worker.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { nodesDefault, proxiesOf } from '../../targets/submission/asModel.ts';
import { workingCopyOf } from '../../targets/submission/installation.ts';
import type { StartContext } from '../../targets/systemUnderTest.ts';
import type { Draft } from '../draft.ts';
import { copyProgram } from '../project.ts';
import { entranceOf, environmentIn, withClient } from './demonstrate.ts';
import { portsIn, withContext } from './pasted.ts';
import { openSandbox } from './sandbox.ts';
import { recordClient } from './watch.ts';

const host = '127.0.0.1';
/** Keeps the harness's own requests from the nodes, whose protocol is not known yet. */
const silentAdapter = 'export default { connect: (node) => node, operations: { read() {}, write() {} } };';
/** From here on, for the processes whose port no command names. */
const sparePort = 1100;

/** Throws UsageError, ProgramError or Interrupted. */
export async function withPastedClient(folder: string, draft: Draft, signal: AbortSignal): Promise<Draft> {
  const { manifest, settings } = draft;
  if (settings.client === undefined) return draft;
  const why = whyNoNamespaces();
  if (why !== null) throw new UsageError(message('demo.no-namespaces', { why }));
  const published = publishedPorts(draft);
  // The commands may name a process's own host, which only the nodes can reach.
  const { hosts = [], ports = [] } = manifest;
  const local = new Map(published.map((port, at) => [`${hosts[at]}:${ports[at]}`, `${host}:${port}`]));
  const toLocal = (address: string): string => local.get(address) ?? address;
  const client = withContext(settings.client).map((line) => line.replaceAll(/[\w.-]+:\d+/g, toLocal));
  const seen = await withTemporaryFolder('ordeal-init-', async (scratch) => {
    const [file, out] = [join(scratch, 'manifest.json'), join(scratch, 'trial')];
    const isSandboxed = settings.description !== undefined;
    mkdirSync(out);
    writeFileSync(join(scratch, 'silent.mjs'), silentAdapter);
    writeFileSync(file, JSON.stringify({ ...manifest, client: 'silent.mjs' }));
    const run = { submission: copyProgram(folder, scratch), manifest: file, out, sandbox: isSandboxed };
    const env = environmentIn(scratch, isSandboxed);
    const mayDownload = settings.build !== undefined;
    const request = { folder: out, scratch, client, env, isSandboxed, mayDownload, published };
    const isolated = { ...run, network: 'netns', faults: 'none' };
    return (await askWorker(isolated, { signal }, request)) as ClientRecord;
  }).catch((error: unknown) => {
    // The trial explains why the nodes do not start.
    if (!(error instanceof ProgramError)) throw error;
  });
  if (seen === undefined) return draft;
  const isAtProxy = published.indexOf(entranceOf(seen)?.port ?? 0) >= (manifest.nodes ?? nodesDefault);
  const clients = isAtProxy ? 'proxy' : 'nodes';
  return withClient(seen, { ...draft, manifest: { ...manifest, ...(manifest.proxy && { clients }) } });
}

/** A process without a port of its own gets the next one that the commands name. */
export function publishedPorts({ manifest, settings, published = [] }: Draft): readonly number[] {
  const { nodes = nodesDefault, ports = [] } = manifest;
  const fixed = new Set(ports).size === ports.length ? ports : [];
  const own = Array.from({ length: nodes + proxiesOf(manifest) }, (_, at) => published[at] ?? fixed[at]);
  const named = portsIn(settings.client ?? []).filter((port) => !own.includes(port));
  return own.map((port, at) => port ?? named.shift() ?? sparePort + at);
}

/** Runs inside a worker that has namespaces of its own, with which the listeners end. Throws ProgramError. */
export async function watchClient(
  settings: RunSettings,
  request: PastedClientRequest,
  context: StartContext,
): Promise<ClientRecord> {
  const { folder, published, isSandboxed = false } = request;
  const { target, config } = await planTest(settings);
  const system = await target.start(config, context);
  try {
    const { cluster } = system;
    for (const [at, node] of cluster.nodes.entries()) {
      const forwarder = createServer({ allowHalfOpen: true }, (caller) => {
        const server = connect({ ...cluster.endpoint(node), allowHalfOpen: true });
        caller.on('error', () => server.destroy()).pipe(server);
        server.on('error', () => caller.destroy()).pipe(caller);
      });
      await once(forwarder.listen(published[at], host), 'listening');
    }
    const setting = { ...request, folder: workingCopyOf({}, folder, cluster.nodes[0]!) };
    const prefix = isSandboxed ? await openSandbox(setting) : [];
    const servers = published.map((port) => ({ listeners: [{ host, port }] }));
    return await recordClient({ ...setting, prefix }, servers, [], context.signal);
  } finally {
    await system.close();
  }
}
