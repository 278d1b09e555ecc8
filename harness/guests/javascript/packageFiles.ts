/** Lets bundled packages read their own files, such as a WebAssembly module, wherever they are installed. */
import { existsSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import type { Machine } from '../machine.ts';

const installedPackage = /^.*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+(?=[\\/])/;

/** The folders of the packages that `files` belong to, except the one that holds `entry`. All paths are absolute. */
export function packageFolders(files: readonly string[], entry: string): readonly string[] {
  const folders = files.flatMap((file) => installedPackage.exec(file)?.[0] ?? linkedPackageOf(file) ?? []);
  return [...new Set(folders)].filter((folder) => !entry.startsWith(folder + sep));
}

/** Workspaces and `npm link` leave only a link in node_modules, which the bundler has followed. */
function linkedPackageOf(file: string): string | undefined {
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder))
    if (existsSync(join(folder, 'package.json'))) return folder;
  return undefined;
}

/** The same machine, with these folders among its files. */
export function withPackages(machine: Machine, folders: readonly string[]): Machine {
  let isExposed = false;
  return {
    ...machine,
    files() {
      const files = machine.files();
      if (!isExposed) files.expose(folders);
      isExposed = true;
      return files;
    },
  };
}
