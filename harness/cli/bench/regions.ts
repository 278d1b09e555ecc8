/** Formats the latency for clients in each region for the terminal. */
import {
  clientsSentence,
  legendOf,
  marksOf,
  placements,
  regionRowsOf,
  roundedMs,
  type RegionRow,
} from '../../../reports/bench/regionView.ts';
import { modeNames, type BenchView } from '../../../reports/bench/view.ts';
import { aligned, listed } from '../../../reports/data/format.ts';
import { visible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { benchWords } from './words.ts';

/** The default benchmark fits. Of a longer table, only the recommended configurations are printed. */
const rowsMax = 20;
/** Characters for the columns of all regions. Each takes at least `columnWidthMin`. */
const widthMax = 95;
const columnWidthMin = 10;
const gap = '   ';

/** Empty for a network without regions. */
export function regionLines({
  results: { network },
  subjects,
  mode,
  language,
}: BenchView): readonly string[] {
  const words = benchWords[language];
  const all = regionRowsOf(subjects, mode);
  const recommended = all.filter(({ subject }) => subject.isRecommended);
  const chosen = all.length > rowsMax && recommended.length > 0 ? recommended : all.slice(0, rowsMax);
  const hasClients = (name: string): boolean =>
    network.clients?.some(({ region }) => region === name) === true;
  const names = (all[0]?.regions ?? []).map(({ region }) => region);
  if (names.length === 0) return [];
  // Nodes fill the regions in order, so the first regions are those with nodes.
  const byInterest = [...new Set([...names.filter(hasClients), ...names])];
  let width = 0;
  const fits = (name: string): boolean =>
    (width += Math.max(name.length, columnWidthMin) + gap.length) <= widthMax;
  const shown = new Set(byInterest.filter(fits));
  const rows = chosen.map(({ subject, regions }) => ({
    subject,
    regions: regions.filter(({ region }) => shown.has(region)),
  }));
  const omitted = [
    ...(rows.length < all.length ? [words.moreConfigurations(all.length - rows.length)] : []),
    ...(shown.size < names.length ? [words.moreRegions(names.length - shown.size)] : []),
  ];
  const lines = [
    ...tableOf(rows, language),
    ...(omitted.length > 0 ? [words.inReport(listed(omitted, language))] : []),
    ...legendOf(rows, language),
    ...placements(all, language),
    clientsSentence(network, language),
  ];
  const title = words.byRegion(modeNames[language][mode]);
  return ['', title, ...lines.map((line) => `  ${line}`)];
}

function tableOf(rows: readonly RegionRow[], language: Language): readonly string[] {
  const words = benchWords[language];
  const names = (rows[0]?.regions ?? []).map(({ region }) => visible(region));
  const pair = (read: string, write: string): string => `${read.padEnd(4)} ${write}`;
  return aligned(
    [
      ['', ...names],
      ['', ...names.map(() => pair(words.read, words.write))],
      ...rows.map(({ subject, regions }) =>
        [subject.name].concat(
          regions.map((one) =>
            pair(
              roundedMs(one.read.at.p50, language),
              roundedMs(one.write.at.p50, language) + marksOf(one, language),
            ),
          ),
        ),
      ),
    ],
    gap,
  );
}
