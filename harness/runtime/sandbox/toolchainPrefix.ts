/** Recognises the installation of a toolchain by its layout. Any other folder with a `bin` may hold private files. */
import { pathsMatching } from './pathsMatching.ts';

/** Files that only an installation has. A command in `bin` would not do: anyone may keep a link or a wrapper there. */
const landmarks: Readonly<Record<string, readonly string[]>> = {
  Python: ['pyvenv.cfg', 'conda-meta', 'lib/python*/os.py', 'lib/python*/site-packages', 'lib/pypy*/os.py'],
  JavaScript: ['include/node', 'lib/node_modules', 'bin/npm-cli.js', 'bin/yarn.js', 'bin/volta-shim'],
  Go: ['pkg/tool'],
  Java: ['lib/jvm.cfg', 'lib/*/jvm.cfg', 'jre/lib', 'bin/m2.conf', 'bin/sbt-launch.jar'],
  'other tools on the JVM': ['gradle', 'kotlin', 'scala', 'groovy', 'ant'].map((name) => `lib/${name}*.jar`),
  Rust: ['lib/rustlib', 'bin/rustup'],
  'C and C++': ['lib/gcc', 'lib/clang', 'share/cmake-*', 'include/google/protobuf'],
  Ruby: ['lib/ruby', 'specifications/*.gemspec'],
  'Erlang and Elixir': ['lib/erlang', 'lib/elixir', 'erts-*'],
  'other languages': ['perl5', 'php', 'lua', 'ocaml', 'julia', 'swift', 'ghc-*'].map((name) => `lib/${name}`),
  'pyenv and its kin, mise and Homebrew': ['libexec/*env', 'installs/*/*/bin', 'Cellar'],
};

export function isToolchainPrefix(folder: string): boolean {
  const has = (pattern: string): boolean => pathsMatching(folder, pattern).length > 0;
  // Version managers that a package manager has installed keep only these two in the home folder.
  return Object.values(landmarks).flat().some(has) || ['shims', 'versions'].every(has);
}
