/** Resolves a path to a history: a file, a run folder or standard input. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { clientFilesIn } from '../history/formats/etcdReport.ts';
import { standardInput } from '../history/formats/fileBytes.ts';
import { readConfig } from '../store/runFolder.ts';

/** History files in Ordeal and Jepsen run folders, most precise first. */
const historyNames = ['history.jsonl', 'history.edn', 'history.txt'].flatMap((name) => [name, `${name}.gz`]);

/** The history file, and the configuration of its run if it has one. */
export function locate(path: string): { readonly file: string; readonly config: RunConfig | undefined } {
  if (path === standardInput || path === '/dev/stdin') return { file: standardInput, config: undefined };
  const found = statOf(path);
  const isFolder = found.isDirectory();
  if (!isFolder && !found.isFile() && !found.isFIFO())
    throw new UsageError(`${path} is not a regular file; expected a history file or a run folder`);
  const file = isFolder ? historyIn(path) : path;
  return { file, config: isRunHistory(file) ? readConfig(dirname(file)) : undefined };
}

/** Whether the file is named as the history of an Ordeal run is. */
export function isRunHistory(file: string): boolean {
  return basename(file, '.gz') === 'history.jsonl';
}

/** The history in a folder, or in the run that its `latest` points to. */
function historyIn(folder: string): string {
  const candidates = [folder, join(folder, 'latest')].flatMap((parent) =>
    historyNames.map((name) => join(parent, name)),
  );
  const file = candidates.find((candidate) => existsSync(candidate)) ?? clientFilesIn(folder)[0];
  if (file !== undefined) return file;
  throw new UsageError(message('cli.not-a-run', { folder }));
}

function statOf(path: string): ReturnType<typeof statSync> & object {
  try {
    return statSync(path);
  } catch {
    throw new UsageError(message('cli.no-history', { path }));
  }
}
