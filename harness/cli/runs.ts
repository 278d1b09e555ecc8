/** `ordeal runs`: lists past runs and writes their index page. */
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { aligned, plural } from '../../reports/data/format.ts';
import { jsonLine, truncated } from '../../reports/data/text.ts';
import { timeLabel, verdictLabel, type RunSummary } from '../../reports/runIndex.tsx';
import type { ByLanguage, Language } from '../contract/language.ts';
import { listRuns, writeRunIndex } from '../engine/runIndex.ts';
import { flag } from './sharedFlags.ts';
import { columnsOf, print } from './terminal.ts';
import { clipped, widthOf } from './wrap.ts';
import { purposes } from './purposes.ts';

/** The index page and `--json` list all runs. */
const printedMax = 20;
const nameWidths = { min: 8, max: 40 };

const english = {
  headings: ['time (UTC)', 'verdict', 'target', 'workload or test', 'seed'],
  none: (folder: string): string => `no runs in ${folder}; specify the folder that you passed to --out`,
  older: (count: number): string => `… and ${plural(count, 'older run')} in the index`,
  index: 'index',
};

const runsWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    headings: ['hora (UTC)', 'veredicto', 'sistema', 'carga o prueba', 'semilla'],
    none: (folder) => `no hay ejecuciones en ${folder}; indica la carpeta que pasaste a --out`,
    older: (count) => `… y ${count} más en el índice`,
    index: 'índice',
  },
};

export function runsCommand(): Command {
  return new Command('runs')
    .description(purposes.runs)
    .argument('[folder]', 'the folder that holds the runs', 'runs')
    .addOption(flag('json', { help: 'print all runs as JSON, newest first' }))
    .action(
      (folder: string, { json, language }: { readonly json?: boolean; readonly language: Language }) => {
        const words = runsWords[language];
        const runs = listRuns(folder);
        const page = runs.length === 0 ? null : writeRunIndex(folder, runs, language);
        if (json) process.stdout.write(jsonLine(runs));
        else if (page === null) print(words.none(folder));
        else print(`${table(runs, language)}\n${words.index}  ${pathToFileURL(page).href}`);
      },
    );
}

/** Names are cut until the table fits the terminal. */
function table(runs: readonly RunSummary[], language: Language): string {
  const words = runsWords[language];
  const linesWith = (nameWidth: number): readonly string[] => {
    const name = (text: string): string => clipped(truncated(text, Infinity), nameWidth);
    const rows = runs
      .slice(0, printedMax)
      .map((run) => [
        timeLabel(run),
        verdictLabel(run, language),
        name(run.target),
        name(run.test ?? run.workload),
        `${run.seed}`,
      ]);
    return aligned([words.headings, ...rows]);
  };
  const isTooWide = (line: string): boolean => widthOf(line) > columnsOf(process.stdout);
  let nameWidth = nameWidths.max;
  while (nameWidth > nameWidths.min && linesWith(nameWidth).some(isTooWide)) nameWidth--;
  const older = runs.length - printedMax;
  return [...linesWith(nameWidth), ...(older > 0 ? [words.older(older)] : [])].join('\n');
}
