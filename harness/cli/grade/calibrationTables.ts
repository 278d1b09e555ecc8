/** Formats a calibration as JSON or as Markdown tables: one row per item, and one for the whole rubric. */
import { wilson } from '../../bench/statistics/wilson.ts';
import type { Calibration } from '../../grading/calibration/calibrate.ts';
import type { Flaw, ItemStats } from '../../grading/calibration/itemStats.ts';

const flawLabels: Readonly<Record<Flaw, string>> = {
  'blames a right program': 'fails a correct program',
  'catches nothing': 'catches no bugs',
};

export function calibrationJson({ items, missed }: Calibration): string {
  return `${JSON.stringify({
    items: items.map((item) => ({ ...item, interval: wilson(item.falseFailures, item.runs) })),
    missed: missed.map(({ name, revealedBy }) => ({ name, revealedBy })),
  })}\n`;
}

export function calibrationTables({ rubric, model, items, bugs, missed }: Calibration): string {
  const isRandom = ({ id }: ItemStats): boolean =>
    rubric.items.some((item) => item.id === id && item.random !== undefined);
  const random = items.filter(isRandom);
  const foundBy = (subset: readonly ItemStats[], tried: number): string =>
    `${new Set(subset.flatMap(({ catches }) => catches)).size} of ${tried}`;
  const directly = foundBy(
    items.filter((item) => !isRandom(item)),
    bugs.length,
  );
  const randomly = foundBy(random, Math.max(0, ...random.map(({ tried }) => tried)));
  const failures = sum(items.map(({ falseFailures }) => falseFailures));
  const runs = sum(items.map((item) => item.runs - item.withheld));
  return [
    '| item | false failures | bugs caught | details |',
    '|---|---|---|---|',
    ...items.map(({ id, falseFailures, withheld, flaws, tried, catches, ...item }) => {
      const failed = shareOf(falseFailures, item.runs - withheld);
      const found = `${catches.length} of ${tried}`;
      return `| ${id} | ${failed} | ${found} | ${[...flaws.map((flaw) => `**${flawLabels[flaw]}**`), ...catches].join(', ')} |`;
    }),
    '',
    '| rubric | caught by directed tests | caught by random runs | false failures |',
    '|---|---|---|---|',
    `| \`${model}\` | ${directly} | ${randomly} | ${shareOf(failures, runs)} |`,
    ...missed.map(
      ({ name, revealedBy }, at) =>
        `${at === 0 ? '\n' : ''}No rubric item catches the bug ${name}. With this bug, ${revealedBy}.`,
    ),
    '',
  ].join('\n');
}

/** A rate with its 95 % Wilson interval. */
function shareOf(count: number, runs: number): string {
  const { low, high } = wilson(count, runs);
  const percent = (share: number): string => (100 * share).toFixed(share > 0 && share < 0.1 ? 1 : 0);
  return `${count} of ${runs} (${percent(low)} to ${percent(high)} %)`;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
