/** What witnesses can tell about their links. */
import {
  assertEach,
  assertNone,
  isIn,
  type Check,
  type Episode,
  type Note,
  type Path,
  type Span,
} from './episode.ts';

/** A ping that is sent in the last moments of a span may rightly arrive after it. */
const travelMs = 60;

const carriesData = ({ way }: Path): boolean => way !== 'connection';
const hitPaths = (episode: Episode): readonly Path[] =>
  episode.run.paths.filter(({ from, to }) => episode.hits(from, to));
const dataPaths = (episode: Episode): readonly Path[] => hitPaths(episode).filter(carriesData);
const pathsBy = (episode: Episode, way: string): readonly Path[] =>
  hitPaths(episode).filter((path) => path.way === way);

/** The arrivals of the pings that were sent within the span. A bare connection shows only at its sender. */
function arrivals(episode: Episode, path: Path, span: Span): readonly Note[] {
  const { way, from, to } = path;
  const all = carriesData(path)
    ? episode.seen('ping', undefined, { way, node: to, peer: from })
    : episode.seen('opened', undefined, { node: from, peer: to });
  return all.filter(({ sentMs }) => isIn(span, sentMs!));
}

const inTime = (episode: Episode, path: Path): readonly Note[] =>
  arrivals(episode, path, episode.during).filter(({ ms }) => isIn(episode.during, ms));
const earlyPart = ({ during: [fromMs, toMs] }: Episode): Span => [fromMs, toMs - travelMs];
const sentOn = (episode: Episode, { way, from, to }: Path): readonly Note[] =>
  episode.seen('sent', earlyPart(episode), { way, node: from, peer: to });
const delayOf = ({ ms, sentMs }: Note): number => ms - sentMs!;

/** Without this, a witness that cannot ping at all would seem to be cut off. */
export const workingLinks: Check = (episode) =>
  assertEach(
    episode.run.paths,
    (path) => arrivals(episode, path, [-Infinity, Infinity]).length > 0,
    'a way of pinging never worked',
  );

export const pingsAcross: Check = (episode) =>
  assertEach(dataPaths(episode), (path) => inTime(episode, path).length === 0, 'pings crossed the cut');

export const connectionsAcross: Check = (episode) =>
  assertEach(
    pathsBy(episode, 'connection'),
    (path) => inTime(episode, path).length === 0,
    'connections were opened across the cut',
  );

export const responsesAcross: Check = (episode) =>
  assertNone(
    episode
      .seen('response', episode.during)
      .filter(({ node, peer, sentMs }) => episode.hits(peer!, node) && isIn(episode.during, sentMs!)),
    'responses crossed the cut',
  );

export const lateArrivals: Check = (episode) =>
  assertNone(
    dataPaths(episode).flatMap((path) => arrivals(episode, path, earlyPart(episode))),
    'lost pings arrived after all',
  );

export const everyPingInTheEnd: Check = (episode) =>
  assertEach(
    dataPaths(episode),
    (path) => arrivals(episode, path, earlyPart(episode)).length === sentOn(episode, path).length,
    'pings were lost or repeated',
  );

/** TCP needs both directions, so only a datagram is sure to pass against a one-way fault. */
export const otherLinksUnharmed: Check = (episode) => {
  const spared = episode.run.paths.filter(
    ({ way, from, to }) => !episode.hits(from, to) && (way === 'datagram' || !episode.hits(to, from)),
  );
  const isQuick = (note: Note): boolean => delayOf(note) < travelMs;
  assertNone(
    spared.filter((path) => !inTime(episode, path).some(isQuick)),
    'other links were disturbed',
  );
};

export const healedLinks: Check = (episode) =>
  assertEach(
    episode.run.paths,
    (path) => arrivals(episode, path, episode.after).some((note) => delayOf(note) < travelMs),
    'links did not recover',
  );

/** No network fault makes TCP end in the ordinary way. A receiver would take half a message for the whole. */
export const orderlyEnds: Check = (episode) =>
  assertNone(episode.seen('orderly-end', episode.whole), 'streams seemed to end in the ordinary way');

export const resets: Check = (episode) =>
  assertNone(
    ['reset-at-sender', 'reset-at-receiver'].flatMap((saw) => episode.seen(saw, episode.whole)),
    'streams were reset',
  );

export const resetsAtBothEnds: Check = (episode) =>
  assertEach(
    pathsBy(episode, 'stream'),
    ({ from, to }) =>
      episode.seen('reset-at-sender', episode.whole, { node: from, peer: to }).length > 0 &&
      episode.seen('reset-at-receiver', episode.whole, { node: to, peer: from }).length > 0,
    'a reset did not reach both ends',
  );

export const someLosses: Check = (episode) => {
  const count = (notes: (path: Path) => readonly Note[]): number => dataPaths(episode).flatMap(notes).length;
  const arrived = count((path) => arrivals(episode, path, earlyPart(episode)));
  const sent = count((path) => sentOn(episode, path));
  assertEach([{ arrived, sent }], () => arrived > 0 && arrived < sent, 'all pings or none were lost');
};

export const everyDatagramTwice: Check = (episode) =>
  assertEach(
    pathsBy(episode, 'datagram'),
    (path) => arrivals(episode, path, earlyPart(episode)).length === 2 * sentOn(episode, path).length,
    'datagrams did not arrive twice',
  );

/** The healing may release a ping early, so only those that arrived before it count. */
export const delays: Check = (episode) => {
  const { delayMs, jitterMs = 0 } = episode.params as { delayMs: number; jitterMs?: number };
  const all = dataPaths(episode).map((path) => ({ ...path, delaysMs: inTime(episode, path).map(delayOf) }));
  assertEach(
    all,
    ({ delaysMs }) => Math.min(...delaysMs) >= 0.95 * delayMs && delaysMs.length > 0,
    `pings were not delayed by ${delayMs} ms`,
  );
  const ofDatagrams = all.filter(({ way }) => way === 'datagram').flatMap(({ delaysMs }) => delaysMs);
  const [leastMs, mostMs] = [Math.min(...ofDatagrams), Math.max(...ofDatagrams)];
  const fits = leastMs < delayMs + jitterMs + travelMs && mostMs - leastMs >= jitterMs / 3;
  assertEach([{ leastMs, mostMs }], () => fits, 'the delays do not fit the parameters');
};

/** On a busy machine, any one ping may be late. */
export const longerDelays: Check = (episode) => {
  const { delayMs, jitterMs = 0 } = episode.params as { delayMs: number; jitterMs?: number };
  const arrived = pathsBy(episode, 'datagram').flatMap((path) => arrivals(episode, path, episode.during));
  assertNone(
    arrived.filter((note) => delayOf(note) > delayMs + jitterMs + travelMs),
    'pings were delayed by more than the parameters allow',
  );
};

export const limitedBytes: Check = (episode) => {
  const [fromMs, toMs] = episode.during;
  const allowed = ((episode.params['bytesPerSecond'] as number) * (toMs - fromMs)) / 1000;
  const links = pathsBy(episode, 'stream').map((path) => {
    const sizes = inTime(episode, path).map(({ bytes }) => bytes!);
    return { ...path, sent: sentOn(episode, path).length, sizes };
  });
  assertEach(
    links,
    ({ sent, sizes }) =>
      sizes.length > 0 &&
      sizes.length < sent &&
      sizes.slice(1).reduce((sum, size) => sum + size, 0) <= allowed,
    `a link did not keep to ${Math.round(allowed)} bytes`,
  );
};
