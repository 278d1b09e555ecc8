/**
 * Placeholders in a submission's commands, environment and input. Peer ports and URLs point to the node's own link
 * proxies, so an unmodified program can be partitioned. Pure.
 */
import { closest } from '../../base/closest.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { OptionValues } from '../../contract/system.ts';
import type { Manifest } from '../../contract/submission.ts';
import type { NodePlace } from '../../runtime/process/program.ts';

/** A node's place plus the cluster size. A proxy's peers are all the nodes. */
export type ClusterPlace = NodePlace & {
  readonly nodes: number;
  /** The URL at which this process reaches the first proxy. */
  readonly proxyUrl?: string | undefined;
  /** As in the manifest. */
  readonly peerPort?: number | undefined;
};

/** The placeholders, in the order in which error messages list them. */
const expansions: Readonly<Record<string, (place: ClusterPlace) => string>> = {
  id: ({ number }) => String(number),
  index: ({ number }) => String(number - 1),
  nodes: ({ nodes }) => String(nodes),
  host: ({ host }) => host,
  port: ({ port }) => String(port),
  peerPort: ({ peerPort = '' }) => String(peerPort),
  peerPorts: (place) => peerUrls(place).map(portOf).join(','),
  peerAddresses: (place) => peerUrls(place).map(addressOf).join(','),
  peerUrlList: (place) => peerUrls(place).join(','),
  allPorts: (place) => allUrls(place).map(portOf).join(','),
  allAddresses: (place) => allUrls(place).map(addressOf).join(','),
  allUrlList: (place) => allUrls(place).join(','),
  peerUrls: (place) => JSON.stringify(peerUrls(place)),
  peers: (place) => place.peers.map(({ number, url }) => `${number}=${dialled(place, url)}`).join(','),
  leaderUrl: (place) => dialled(place, leaderUrl(place)),
  isLeader: ({ number }) => (number === leaderNumber ? '1' : '0'),
  role: ({ number, nodes }) => (number > nodes ? 'proxy' : number === leaderNumber ? 'leader' : 'follower'),
  proxyUrl: ({ proxyUrl = '' }) => proxyUrl,
  dataDir: ({ dataDirectory }) => dataDirectory,
};

/** The leader in models that do not elect one. */
export const leaderNumber = 1;

/** Placeholders for peer addresses. A program that uses none of them bypasses the links. */
const peerPlaceholders = new Set(
  Object.keys(expansions).filter((name) => /^(peer|all|leaderUrl)/.test(name)),
);

const placeholder = /\{([A-Za-z][\w.]*)\}/g;

/** Replaces every placeholder. Substituted text is not scanned again. */
export function fillPlaceholders(text: string, place: ClusterPlace, options: OptionValues): string {
  return text.replace(placeholder, (match, name: string) => {
    if (name.startsWith('option.')) return String(options[name.slice('option.'.length)] ?? match);
    return Object.hasOwn(expansions, name) ? (expansions[name]?.(place) ?? match) : match;
  });
}

/** Whether any of the texts contains a peer address placeholder. */
export function hasPeerPlaceholder(texts: readonly string[]): boolean {
  return texts.some((text) => namesIn(text).some((name) => peerPlaceholders.has(name)));
}

/** Whether each node is given the addresses of all its peers, and no list in the manifest fixes their number. */
export function takesPeerList(manifest: Manifest): boolean {
  const { run, stdin = '', env = {}, ports, processes } = manifest;
  const names = [...run, stdin, ...Object.values(env)].flatMap(namesIn);
  const isListed = names.some((name) => /^(peer|all)/.test(name) && name !== 'peerPort');
  return isListed && ports === undefined && processes === undefined;
}

/** One message for each unknown placeholder. Options are checked only if `optionNames` is given. */
export function placeholderProblems(
  text: string,
  optionNames?: readonly string[],
  hasPeerPort = false,
): readonly Phrase[] {
  const usable = Object.keys(expansions).filter((name) => hasPeerPort || name !== 'peerPort');
  const known = [...usable, ...(optionNames ?? []).map((name) => `option.${name}`)];
  const isUnknown = (name: string): boolean =>
    !known.includes(name) && !(optionNames === undefined && name.startsWith('option.'));
  return namesIn(text)
    .filter(isUnknown)
    .map((name) => {
      const nearest = closest(name, known);
      const hint =
        nearest === null
          ? message('expected-one-of', { known: known.map((each) => `{${each}}`).join(' ') })
          : message('did-you-mean', { name: `{${nearest}}` });
      return message('unknown-placeholder', { name, hint });
    });
}

/** Every text that may contain placeholders, by field name. */
export function templatesOf({
  run,
  leader,
  proxy,
  processes = [],
  stdin,
  env,
}: Manifest): Readonly<Record<string, readonly string[]>> {
  return {
    run,
    'leader.run': leader?.run ?? [],
    'proxy.run': proxy?.run ?? [],
    processes: processes.flatMap((own) => [...(own.run ?? []), ...Object.values(own.env ?? {})]),
    stdin: stdin === undefined ? [] : [stdin],
    ...Object.fromEntries(Object.entries(env ?? {}).map(([name, text]) => [`env.${name}`, [text]])),
  };
}

function namesIn(text: string): string[] {
  return [...text.matchAll(placeholder)].map(([, name = '']) => name);
}

/** Where this process reaches the node that serves clients at `url`. A proxy is such a client. */
function dialled({ number, nodes, peerPort }: ClusterPlace, url: string): string {
  return peerPort === undefined || number > nodes ? url : url.replace(/\d+$/, String(peerPort));
}

function peerUrls(place: ClusterPlace): string[] {
  return place.peers.map(({ url }) => dialled(place, url));
}

/** The URLs of all nodes in order, including this process unless it is a proxy. */
function allUrls(place: ClusterPlace): string[] {
  const { number, nodes, host, port, peers } = place;
  const own = number > nodes ? [] : [{ number, url: `http://${host}:${port}` }];
  return [...peers, ...own]
    .sort((one, other) => one.number - other.number)
    .map(({ url }) => dialled(place, url));
}

function addressOf(url: string): string {
  return url.slice('http://'.length);
}

function portOf(url: string): string {
  return url.slice(url.lastIndexOf(':') + 1);
}

/** The link to the first node or, on that node, its own address. */
function leaderUrl({ number, host, port, peers }: NodePlace): string {
  if (number === leaderNumber) return `http://${host}:${port}`;
  return peers.find((peer) => peer.number === leaderNumber)?.url ?? '';
}
