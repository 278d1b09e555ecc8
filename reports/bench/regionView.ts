/** What the terminal and the page say about regions: where the nodes and clients are, and each region's latencies. */
import type { BenchResults, Mode, RegionResults } from '../../harness/contract/bench.ts';
import { decimal, listed, percent } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { SubjectView } from './view.ts';
import { regionWords } from './words/region.ts';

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
export function placements(rows: readonly RegionRow[], language: Language): readonly string[] {
  const sizeOf = ({ subject }: RegionRow): number => subject.results.subject.nodes;
  // A subject with a placement of its own is described with it.
  const sorted = rows
    .filter(({ subject }) => !subject.results.subject.placement)
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  return [...new Set(sorted.map((row) => placementOf(sizeOf(row), row.regions, language)))];
}

function placementOf(size: number, regions: readonly RegionResults[], language: Language): string {
  const words = regionWords[language];
  const located = (kind: 'nodes' | 'proxies'): string[] =>
    regions.flatMap(({ region, [kind]: ids = [] }) =>
      ids.length > 0 ? [words.inRegion(listed(ids, language), visible(region))] : [],
    );
  const empty = regions.filter(({ nodes }) => nodes.length === 0).map(({ region }) => visible(region));
  const [parts, proxies] = [located('nodes'), located('proxies')];
  if (empty.length > 0)
    parts.push(words.noneIn(empty.length > 5 ? words.otherRegions(empty.length) : listed(empty, language)));
  const through = proxies.length > 0 ? words.behindProxy(proxies.join('; ')) : '';
  return words.cluster(size, through, parts.join('; '));
}

/** Where the clients behind the overall latencies and the recommendation are. */
export function clientsSentence({ clients, regions }: BenchResults['network'], language: Language): string {
  const words = regionWords[language];
  if (clients === undefined) return words.clientsNextToNodes;
  if (clients.length === regions?.length && new Set(clients.map(({ share }) => share)).size === 1)
    return words.clientsEverywhere(regions.length);
  const parts = clients.map(
    ({ region, share }) =>
      `${visible(region)}${clients.length > 1 ? ` (${percent(share, 1, language)})` : ''}`,
  );
  return words.clientsIn(listed(parts, language));
}

/** The name of a network from a file holds all its figures, which are too many for a sentence. */
export function networkPhrase({ name, places }: BenchResults['network'], language: Language): string {
  const words = regionWords[language];
  if (name.startsWith('percentiles:')) return words.ownPercentiles;
  if (!name.startsWith('regions:')) return words.networkProfile(visible(name, 60));
  const regions = [...new Set(places)].map((region) => visible(region));
  if (regions.length === 1) return words.roundTripWithin(listed(regions, language));
  return words.roundTripsBetween(
    regions.length > 5 ? words.regions(regions.length) : listed(regions, language),
  );
}

interface Mark {
  readonly sign: string;
  readonly meaning: string;
  readonly applies: (region: RegionResults) => boolean;
}

/** The marks beside a region's figures, each with its meaning. */
function marksIn(language: Language): readonly Mark[] {
  const words = regionWords[language];
  return [
    {
      sign: '*',
      meaning: words.noNodeHere,
      applies: ({ nodes }: RegionResults) => nodes.length === 0,
    },
    {
      sign: '†',
      meaning: words.leaderHere,
      applies: ({ hasLeader }: RegionResults) => hasLeader === true,
    },
  ];
}

export function marksOf(region: RegionResults, language: Language): string {
  return marksIn(language)
    .map(({ sign, applies }) => (applies(region) ? sign : ''))
    .join('');
}

/** Explains the marks that occur. */
export function legendOf(rows: readonly RegionRow[], language: Language): readonly string[] {
  return marksIn(language)
    .filter(({ applies }) => rows.some(({ regions }) => regions.some(applies)))
    .map(({ sign, meaning }) => `${sign} ${meaning}`);
}

/** The highest percentile for which every measured region has enough samples. */
export function tailOf(rows: readonly RegionRow[]): 'p90' | 'p99' {
  const all = rows.flatMap(({ regions }) => regions.flatMap(({ read, write }) => [read, write]));
  return all.every(({ at }) => at.p99 !== null) ? 'p99' : 'p90';
}

/** Milliseconds without the unit, to the precision that tables of many figures need. */
export function roundedMs(ms: number | null, language: Language): string {
  if (ms === null) return '–';
  return ms < 10 ? decimal(ms.toFixed(1), language) : String(Math.round(ms));
}
