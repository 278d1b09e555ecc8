/** `ordeal open`: shows a report in the browser. */
import { spawn } from 'node:child_process';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Command } from 'commander';
import { orElse } from '../base/orElse.ts';
import { UsageError } from '../contract/exit.ts';
import type { ByLanguage, Language } from '../contract/language.ts';
import { message } from '../contract/messages/index.ts';
import { listRuns } from '../engine/runIndex.ts';
import { runPaths } from '../store/runFolder.ts';
import { print, printNote } from './terminal.ts';
import { purposes } from './purposes.ts';

/** A browser that still runs after this long has started. */
const startMs = 1000;

const noBrowser: ByLanguage<string> = {
  en: 'no browser could be started: open that file yourself, or set BROWSER',
  es: 'no se pudo iniciar un navegador: abre ese archivo tú, o define BROWSER',
};

const examples = `
The environment variable BROWSER names another browser than the system's.

Examples:
  npm run open
  npm run open -- runs/latest-bench
  npm run open -- grades`;

export function openCommand(): Command {
  return new Command('open')
    .description(purposes.open)
    .argument('[run]', 'the folder of a run, a benchmark or a grading, or a folder of runs')
    .addHelpText('after', examples)
    .action(async (run: string | undefined, { language }: { readonly language: Language }) => {
      const url = pathToFileURL(reportOf(run)).href;
      print(url);
      if (!(await browse(url))) printNote(noBrowser[language]);
    });
}

/** Throws UsageError. */
function reportOf(run: string | undefined): string {
  const report =
    run === undefined
      ? newest([reportIn('runs'), reportIn('grades')])
      : reportIn(existsSync(run) ? run : join('runs', run));
  if (report === undefined) throw new UsageError(message('cli.no-report', { path: run ?? 'runs' }));
  return realpathSync(report);
}

function reportIn(path: string): string | undefined {
  if (isFile(path)) return /\.html?$/i.test(path) ? path : undefined;
  const own = [runPaths(path).report, join(path, 'bench.html')].find(isFile);
  if (own !== undefined) return own;
  // The link `latest` may lead to a run that has no report yet.
  const runs = listRuns(path).map(({ name }) => runPaths(join(path, name)).report);
  return (
    newest([...runs, join(path, 'latest-bench', 'bench.html')]) ?? [join(path, 'index.html')].find(isFile)
  );
}

function newest(paths: readonly (string | undefined)[]): string | undefined {
  const files = paths.filter((path) => path !== undefined).filter(isFile);
  return files.sort((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs)[0];
}

function isFile(path: string): boolean {
  return orElse(() => statSync(path).isFile(), false);
}

/** Resolves to whether a browser started. It outlives this process. */
function browse(url: string): Promise<boolean> {
  const [program, ...args] = browserCommand();
  if (program === undefined) return Promise.resolve(false);
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(true), startMs);
    const end = (hasStarted: boolean): void => {
      clearTimeout(timer);
      resolve(hasStarted);
    };
    spawn(program, [...args, url], { detached: true, stdio: 'ignore' })
      .once('error', () => end(false))
      .once('exit', (code) => end(code === 0))
      .unref();
  });
}

/** Empty on a machine without a display. */
function browserCommand(): readonly string[] {
  const { BROWSER, DISPLAY, WAYLAND_DISPLAY, WSL_DISTRO_NAME } = process.env;
  if (BROWSER) return [BROWSER];
  if (process.platform === 'darwin') return ['open'];
  if (process.platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler'];
  if (WSL_DISTRO_NAME) return ['wslview'];
  return DISPLAY || WAYLAND_DISPLAY ? ['xdg-open'] : [];
}
