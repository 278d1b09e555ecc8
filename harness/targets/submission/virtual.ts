/** A submission in virtual time: its nodes get the commands of a real run, and talk HTTP over the simulated network. */
import { nodeId, type NodeId } from '../../base/ids.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import { HttpTransport } from '../../runtime/guest/httpTransport.ts';
import type { VirtualProgram } from '../../runtime/guest/transport.ts';
import { dataDirectory } from '../../runtime/guest/virtualProcess.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { proxiesOf } from './asModel.ts';
import { programOf, readyMsOf, viewFrom } from './start.ts';
import { startWaves } from './topology.ts';

const firstPort = 8001;

export function virtualSubmission({ folder, manifest }: Submission): VirtualProgram {
  return {
    folder,
    // Programs often hard-code a quorum size.
    isResizable: false,
    readyMs: readyMsOf(manifest),
    unsupported: unsupportedIn(manifest),
    startWaves: ({ nodes }) => startWaves(manifest, nodes),
    programOf(node, { nodes, options }) {
      const all = placesOf(manifest, nodes);
      const others = all.filter((place) => place.node !== node);
      const peers = others.map((peer) => ({ ...peer, url: `http://${peer.host}:${peer.port}` }));
      const own = all.find((place) => place.node === node) as Address;
      return programOf(manifest, viewFrom({ ...own, peers, dataDirectory }, nodes, new Map()), options);
    },
    connect: (parts) =>
      new HttpTransport(
        parts,
        new Map(placesOf(manifest, parts.config.nodes).map((place) => [place.node, place])),
      ),
  };
}

type Address = Pick<NodePlace, 'number' | 'host' | 'port'> & { readonly node: NodeId };

function placesOf(manifest: Manifest, nodes: number): readonly Address[] {
  return Array.from({ length: nodes + proxiesOf(manifest) }, (_, index) => ({
    node: nodeId(index + 1),
    number: index + 1,
    host: manifest.hosts?.[index] ?? '127.0.0.1',
    port: manifest.ports?.[index] ?? firstPort + index,
  }));
}

function unsupportedIn(manifest: Manifest): string | undefined {
  const { transport, proto, options, client, sharedFolder, ports = [], hosts } = manifest;
  if ((transport ?? options?.['transport']) === 'grpc' || proto !== undefined) return 'gRPC';
  if (client !== undefined) return 'a client adapter';
  if (sharedFolder === true) return 'a shared folder';
  const addresses = new Set(ports.map((port, index) => `${hosts?.[index]}:${port}`));
  return addresses.size < ports.length ? 'nodes with the same host and port' : undefined;
}
