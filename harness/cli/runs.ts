/** `ordeal runs`: lists past runs and writes their index page. */
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { aligned, plural } from '../../reports/data/format.ts';
import { jsonLine, visible } from '../../reports/data/text.ts';
import { timeLabel, verdictLabel, type RunSummary } from '../../reports/runIndex.tsx';
import { listRuns, writeRunIndex } from '../engine/runIndex.ts';

/** The index page and `--json` list all runs. */
const printedMax = 20;

export function runsCommand(): Command {
  return new Command('runs')
    .description('List past runs, and write a sortable index.html next to them')
    .argument('[folder]', 'the folder that holds the runs', 'runs')
    .option('--json', 'print all runs as JSON, newest first')
    .action((folder: string, { json = false }: { readonly json?: boolean }) => {
      const runs = listRuns(folder);
      const page = runs.length === 0 ? null : writeRunIndex(folder, runs);
      if (json) process.stdout.write(jsonLine(runs));
      else if (page === null)
        process.stdout.write(`no runs in ${folder}; specify the folder that you passed to --out\n`);
      else process.stdout.write(`${table(runs)}\nindex  ${pathToFileURL(page).href}\n`);
    });
}

function table(runs: readonly RunSummary[]): string {
  const rows = runs
    .slice(0, printedMax)
    .map((run) => [
      ...[timeLabel(run), verdictLabel(run)],
      ...[visible(run.target, 40), visible(run.test ?? run.workload, 40), `${run.seed}`],
    ]);
  const older = runs.length - rows.length;
  const lines = aligned([['time (UTC)', 'verdict', 'target', 'workload or test', 'seed'], ...rows]);
  return [...lines, ...(older > 0 ? [`… and ${plural(older, 'older run')} in the index`] : [])].join('\n');
}
