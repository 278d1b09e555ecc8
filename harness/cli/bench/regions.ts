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
import { aligned, plural } from '../../../reports/data/format.ts';
import { visible } from '../../../reports/data/text.ts';

/** The default benchmark fits. Of a longer table, only the recommended configurations are printed. */
const rowsMax = 20;
/** Characters for the columns of all regions. Each takes at least `columnWidthMin`. */
const widthMax = 95;
const columnWidthMin = 10;
const gap = '   ';

/** Empty for a network without regions. */
export function regionLines({ results: { network }, subjects, mode }: BenchView): readonly string[] {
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
    ...(rows.length < all.length ? [plural(all.length - rows.length, 'more configuration')] : []),
    ...(shown.size < names.length ? [plural(names.length - shown.size, 'more region')] : []),
  ];
  const lines = [
    ...tableOf(rows),
    ...(omitted.length > 0 ? [`The report has ${omitted.join(' and ')}.`] : []),
    ...legendOf(rows),
    ...placements(all),
    clientsSentence(network),
  ];
  const title = `${modeNames[mode]}: p50 latency in ms for clients in each region`;
  return ['', title, ...lines.map((line) => `  ${line}`)];
}

function tableOf(rows: readonly RegionRow[]): readonly string[] {
  const names = (rows[0]?.regions ?? []).map(({ region }) => visible(region));
  const pair = (read: string, write: string): string => `${read.padEnd(4)} ${write}`;
  return aligned(
    [
      ['', ...names],
      ['', ...names.map(() => pair('read', 'write'))],
      ...rows.map(({ subject, regions }) =>
        [subject.name].concat(
          regions.map((one) => pair(roundedMs(one.read.at.p50), roundedMs(one.write.at.p50) + marksOf(one))),
        ),
      ),
    ],
    gap,
  );
}
