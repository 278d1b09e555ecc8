/** Chooses a submission's network. This happens outside the namespaces, before the manifest is validated. */
import { fieldsOf } from '../../base/json.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import { orElse } from '../../base/orElse.ts';
import { functionNamed } from '../../contract/functionName.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { whyNoNamespaces } from '../../runtime/netns/machine.ts';
import { linkedNetwork } from '../networks.ts';
import { parseHandwritten } from './handwrittenJson.ts';
import { locateManifest, readManifest } from './manifestFile.ts';

interface Layout {
  readonly hosts?: unknown;
  readonly ports?: unknown;
  readonly peerPort?: unknown;
}

/**
 * A program with hard-coded hosts runs only in namespaces, because elsewhere it would connect to whichever machines
 * really have those addresses. Throws UsageError.
 */
export function networkOf(layout: Layout, settings: RunSettings): NetworkKind {
  const reason = whyNamespaces(layout);
  if (reason === undefined) return linkedNetwork(settings);
  // Not checked against this machine yet: a simulation needs no namespaces.
  const network = settings.network === undefined ? 'netns' : linkedNetwork(settings);
  if (network === 'netns') return network;
  throw new UsageError(message('needs-netns', { reason }));
}

function whyNamespaces({ hosts, ports: given, peerPort }: Layout): Phrase | undefined {
  const ports: readonly unknown[] = Array.isArray(given) ? given : [];
  if (hosts !== undefined) return message('sets-hosts');
  if (peerPort !== undefined) return message('sets-peer-port');
  if (new Set(ports).size < ports.length) return message('same-port');
  return ports.some((port) => typeof port === 'number' && port < 1024) ? message('low-port') : undefined;
}

/**
 * For a run without namespaces in which no link was used. If every node has a second port at the same distance from the
 * one it was given, its peers probably look for that port next to a link's. A verdict would blame the program for
 * that. Throws UsageError.
 */
export function rejectDerivedPorts(
  nodes: readonly { readonly port: number; readonly listensOn: readonly number[] }[],
): void {
  const [first = [], ...others] = nodes.map(({ port, listensOn }) => listensOn.map((other) => other - port));
  const offset = first.find((each) => each !== 0 && others.every((offsets) => offsets.includes(each)));
  if (offset === undefined) return;
  throw new UsageError(message('derived-ports', { sign: offset < 0 ? '-' : '+', offset: Math.abs(offset) }));
}

/** A manifest that cannot be read is reported later, when the submission is opened. */
export function submissionNetwork(folder: string, settings: RunSettings): NetworkKind {
  const declared = orElse(() => readManifest(locateManifest(folder, settings.manifest).file), '{}');
  const fieldsIn = (text: string): Layout => fieldsOf(parseHandwritten(text).value);
  const network = networkOf({ ...fieldsIn(declared), ...fieldsIn(settings.rules ?? '{}') }, settings);
  // Only there do the nodes know each other by the addresses that a test function sees.
  const prefersNamespaces = settings.network === undefined && functionNamed(settings.test) !== undefined;
  if (prefersNamespaces && whyNoNamespaces() === null) return 'netns';
  return linkedNetwork({ ...settings, network });
}
