/** What the terminal and the page say about regions: where the nodes and clients are, and each region's latencies. */
import type { BenchResults, Mode, RegionResults } from '../../harness/contract/bench.ts';
import { listed, percent, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { SubjectView } from './view.ts';

export interface RegionRow {
  readonly subject: SubjectView;
  readonly regions: readonly RegionResults[];
}

/** The subjects whose primary load was measured by region. All have the same regions, in the same order. */
export function regionRowsOf(subjects: readonly SubjectView[], mode: Mode): readonly RegionRow[] {
  return subjects.flatMap((subject) => {
    const regions = subject.results[mode]?.loads[0]?.regions;
    return regions ? [{ subject, regions }] : [];
  });
}

/** One sentence per cluster size, such as `3 nodes: n1 and n3 in mumbai; n2 in pune; none in london.` */
export function placements(rows: readonly RegionRow[]): readonly string[] {
  const sizeOf = ({ subject }: RegionRow): number => subject.results.subject.nodes;
  // A subject with a placement of its own is described with it.
  const sorted = rows
    .filter(({ subject }) => !subject.results.subject.placement)
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  return [...new Set(sorted.map((row) => placementOf(sizeOf(row), row.regions)))];
}

function placementOf(size: number, regions: readonly RegionResults[]): string {
  const located = (kind: 'nodes' | 'proxies'): string[] =>
    regions.flatMap(({ region, [kind]: ids = [] }) =>
      ids.length > 0 ? [`${listed(ids)} in ${visible(region)}`] : [],
    );
  const empty = regions.filter(({ nodes }) => nodes.length === 0).map(({ region }) => visible(region));
  const [parts, proxies] = [located('nodes'), located('proxies')];
  if (empty.length > 0)
    parts.push(`none in ${empty.length > 5 ? `the other ${empty.length} regions` : listed(empty)}`);
  const through = proxies.length > 0 ? ` behind a proxy (${proxies.join('; ')})` : '';
  return `${plural(size, 'node')}${through}: ${parts.join('; ')}.`;
}

/** Where the clients behind the overall latencies and the recommendation are. */
export function clientsSentence({ clients, regions }: BenchResults['network']): string {
  if (clients === undefined)
    return 'The overall latencies assume that each client is next to the node that it uses, even a leader. Say where yours are with --clients-in.';
  if (clients.length === regions?.length && new Set(clients.map(({ share }) => share)).size === 1)
    return `Clients are in all ${regions.length} regions equally; --clients-in changes that.`;
  const parts = clients.map(
    ({ region, share }) => `${visible(region)}${clients.length > 1 ? ` (${percent(share, 1)})` : ''}`,
  );
  return `The overall latencies are for clients in ${listed(parts)}.`;
}

/** The name of a network from a file holds all its figures, which are too many for a sentence. */
export function networkPhrase({ name, places }: BenchResults['network']): string {
  if (name.startsWith('percentiles:')) return 'your measured percentiles of the delay between nodes';
  if (!name.startsWith('regions:')) return `the network profile ${visible(name, 60)}`;
  const regions = [...new Set(places)].map((region) => visible(region));
  if (regions.length === 1) return `your round trip within ${listed(regions)}`;
  return `your round trips between ${regions.length > 5 ? `${regions.length} regions` : listed(regions)}`;
}

/** The marks beside a region's figures, each with its meaning. */
const marks = [
  {
    sign: '*',
    meaning: 'no node in this region: includes the round trip to the node that its clients use',
    applies: ({ nodes }: RegionResults) => nodes.length === 0,
  },
  {
    sign: '†',
    meaning: 'the leader was in this region, in at least one run',
    applies: ({ hasLeader }: RegionResults) => hasLeader === true,
  },
];

export function marksOf(region: RegionResults): string {
  return marks.map(({ sign, applies }) => (applies(region) ? sign : '')).join('');
}

/** Explains the marks that occur. */
export function legendOf(rows: readonly RegionRow[]): readonly string[] {
  return marks
    .filter(({ applies }) => rows.some(({ regions }) => regions.some(applies)))
    .map(({ sign, meaning }) => `${sign} ${meaning}`);
}

/** The highest percentile for which every measured region has enough samples. */
export function tailOf(rows: readonly RegionRow[]): 'p90' | 'p99' {
  const all = rows.flatMap(({ regions }) => regions.flatMap(({ read, write }) => [read, write]));
  return all.every(({ at }) => at.p99 !== null) ? 'p99' : 'p90';
}

/** Milliseconds without the unit, to the precision that tables of many figures need. */
export function roundedMs(ms: number | null): string {
  if (ms === null) return '–';
  return ms < 10 ? ms.toFixed(1) : String(Math.round(ms));
}
