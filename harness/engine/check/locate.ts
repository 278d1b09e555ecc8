/** Where the history is that a path on the command line means: in a file, in the folder of a run, or on standard input. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { RunConfig } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import { standardInput } from '../../history/formats/fileBytes.ts';
import { readConfig } from '../../run/runFolder.ts';

/** What holds the history in the folders of runs, ours and Jepsen's, the most exact one first. */
const historyNames = ['history.jsonl', 'history.edn', 'history.txt'].flatMap((name) => [name, `${name}.gz`]);

/** The history of a run folder, or a file; with the configuration of the run that it belongs to, if any. */
export function locate(path: string): { readonly file: string; readonly config: RunConfig | undefined } {
  if (path === standardInput || path === '/dev/stdin') return { file: standardInput, config: undefined };
  const found = statOf(path);
  const isFolder = found.isDirectory();
  if (!isFolder && !found.isFile() && !found.isFIFO())
    throw new UsageError(`${path} is no file; expected one, or the folder of a run`);
  const file = isFolder ? historyIn(path) : path;
  const isOfRun = basename(file) === 'history.jsonl';
  return { file, config: isOfRun ? readConfig(dirname(file)) : undefined };
}

/** The history in a folder, or in the newest run that `latest` in a store points to. */
function historyIn(folder: string): string {
  const candidates = [folder, join(folder, 'latest')].flatMap((place) =>
    historyNames.map((name) => join(place, name)),
  );
  const file = candidates.find((candidate) => existsSync(candidate));
  if (file !== undefined) return file;
  throw new UsageError(
    `there is no ${join(folder, 'history.jsonl')}, and no history.edn or history.txt; expected the folder of a run`,
  );
}

function statOf(path: string): ReturnType<typeof statSync> & object {
  try {
    return statSync(path);
  } catch {
    throw new UsageError(`there is no ${path}; expected a history file or the folder of a run`);
  }
}
