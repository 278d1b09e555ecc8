/**
 * Runtimes look for user-installed packages (`pip install --user`, gems, Go modules) under HOME, but a node's
 * HOME is its data folder. These variables point them to the real locations. Variables that would make
 * programs store data there, such as XDG_DATA_HOME, are left out.
 */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { pythonUserBase } from '../platform.ts';

/** Each variable with its default under the home folder. The caches listed here are safe to share. */
const defaultLocations: Readonly<Record<string, string | null>> = {
  PYTHONUSERBASE: null,
  PYTHONPATH: null,
  VIRTUAL_ENV: null,
  CONDA_PREFIX: null,
  PYENV_VERSION: null,
  ASDF_DATA_DIR: '.asdf',
  NODE_PATH: null,
  VOLTA_HOME: '.volta',
  GEM_HOME: null,
  GEM_PATH: null,
  BUNDLE_USER_HOME: '.bundle',
  GOPATH: 'go',
  GOCACHE: '.cache/go-build',
  CARGO_HOME: '.cargo',
  RUSTUP_HOME: '.rustup',
  RUSTUP_TOOLCHAIN: null,
  DENO_DIR: '.cache/deno',
  NUGET_PACKAGES: '.nuget/packages',
  JAVA_HOME: null,
  CLASSPATH: null,
  PERL5LIB: null,
  LUA_PATH: null,
  LUA_CPATH: null,
  LD_LIBRARY_PATH: null,
};

/** Each of these has a subfolder per Ruby version. */
const gems = ['.gem/ruby', '.local/share/gem/ruby'];

/** The variables that are set, or whose default folder exists. */
export function userPackages(
  env: Readonly<Record<string, string | undefined>>,
  home: string,
): Record<string, string> {
  const found = Object.entries(defaultLocations).flatMap(([name, location]): [string, string][] => {
    const value = env[name];
    if (value !== undefined) return [[name, value]];
    return location !== null && existsSync(join(home, location)) ? [[name, join(home, location)]] : [];
  });
  const gemFolders = gems
    .map((folder) => join(home, folder))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).map((version) => join(folder, version)));
  // An empty entry stands for Ruby's default paths.
  const gemPath = gemFolders.length === 0 ? {} : { GEM_PATH: [...gemFolders, ''].join(delimiter) };
  const python = pythonUserBase(home);
  return { ...gemPath, ...(python !== null && { PYTHONUSERBASE: python }), ...Object.fromEntries(found) };
}
