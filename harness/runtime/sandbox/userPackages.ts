/**
 * What a user has installed for all of their programs (`pip install --user`, gems, Go modules …) lies below their home folder,
 * where runtimes look for it. But the home of a node is its data folder, so that nodes do not meet in files. So each node is
 * told where packages are, in variables that each runtime has for that; and nothing that leads programs to write there, as
 * XDG_DATA_HOME would.
 */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** Variables, and what they are by default, below the home folder. Caches are made by tools that share them safely. */
const places: Readonly<Record<string, string | null>> = {
  PYTHONUSERBASE: '.local',
  PYTHONPATH: null,
  VIRTUAL_ENV: null,
  CONDA_PREFIX: null,
  NODE_PATH: null,
  VOLTA_HOME: '.volta',
  GEM_HOME: null,
  GEM_PATH: null,
  BUNDLE_USER_HOME: '.bundle',
  GOPATH: 'go',
  GOCACHE: '.cache/go-build',
  CARGO_HOME: '.cargo',
  RUSTUP_HOME: '.rustup',
  DENO_DIR: '.cache/deno',
  NUGET_PACKAGES: '.nuget/packages',
  JAVA_HOME: null,
  CLASSPATH: null,
  PERL5LIB: null,
  LUA_PATH: null,
  LUA_CPATH: null,
  LD_LIBRARY_PATH: null,
};

/** Has a folder for each version of Ruby. */
const gems = ['.gem/ruby', '.local/share/gem/ruby'];

/** The variables for a program whose home is another one; only those of packages that are there. */
export function userPackages(
  env: Readonly<Record<string, string | undefined>>,
  home: string,
): Record<string, string> {
  const found = Object.entries(places).flatMap(([name, place]): [string, string][] => {
    const value = env[name];
    if (value !== undefined) return [[name, value]];
    return place !== null && existsSync(join(home, place)) ? [[name, join(home, place)]] : [];
  });
  const gemFolders = gems
    .map((folder) => join(home, folder))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((version) => join(folder, version)));
  // An empty entry stands for Ruby's own places.
  const gemPath = gemFolders.length === 0 ? {} : { GEM_PATH: [...gemFolders, ''].join(delimiter) };
  return { ...gemPath, ...Object.fromEntries(found) };
}
