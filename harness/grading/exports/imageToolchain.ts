/**
 * The lines of shell that give an autograder's image the versions that a rubric states. They take the distribution's packages, and
 * go on if there are none: the image may have that version already, and setup.sh ends by checking.
 */
import type { Rubric, ToolName } from '../../contract/grading.ts';

export interface ImageToolchain {
  /** The version of Node.js, for `n`. Ordeal runs on it too. */
  readonly node: string;
  /** Installs the other tools. Like `path`, it is empty or ends with a line feed. */
  readonly installation: string;
  /** Puts them first on the PATH. */
  readonly path: string;
}

interface Recipe {
  readonly apt: readonly string[];
  readonly dnf: readonly string[];
  /** What follows the packages. */
  readonly afterwards?: string;
  /** The folder of its commands, unless that is on the PATH. */
  readonly bin?: string;
}

const nodeDefault = '20';

/** Each takes a version of one to three numbers, which the rubric's schema has checked. */
const recipes: Readonly<Record<Exclude<ToolName, 'node'>, (version: string) => Recipe>> = {
  python: (version) => {
    const python = `python${firstNumbers(version, 2)}`;
    return {
      apt: [
        // Ubuntu packages few versions itself.
        `apt-cache show ${python}-venv >/dev/null 2>&1 || { apt-get install -y software-properties-common gpg-agent && add-apt-repository -y ppa:deadsnakes/ppa; }`,
        `apt-get install -y ${python} ${python}-venv`,
      ],
      dnf: [`dnf install -y ${python}`],
      // The system's tools keep their own python3.
      afterwards: `${python} -m venv /opt/python && /opt/python/bin/pip install flask requests`,
      bin: '/opt/python/bin',
    };
  },
  go: (version) => ({
    apt: [`apt-get install -y golang-${firstNumbers(version, 2)}-go`],
    dnf: ['dnf install -y golang'],
    bin: `/usr/lib/go-${firstNumbers(version, 2)}/bin`,
  }),
  java: (version) => {
    // Java 8 calls itself 1.8.
    const [major] = version.replace(/^1\./, '').split('.');
    return {
      apt: [`apt-get install -y openjdk-${major}-jdk-headless`],
      dnf: [`dnf install -y java-${major}-openjdk-devel`],
    };
  },
  rust: (version) => {
    const series = firstNumbers(version, 2);
    return {
      apt: [`apt-get install -y rustc-${series} cargo-${series} || apt-get install -y rustc cargo`],
      dnf: ['dnf install -y rust cargo'],
      bin: `/usr/lib/rust-${series}/bin`,
    };
  },
};

export function imageToolchain(stated: NonNullable<Rubric['toolchain']>): ImageToolchain {
  const names = Object.keys(recipes) as readonly (keyof typeof recipes)[];
  const needed = names.flatMap((name) => (stated[name] === undefined ? [] : [recipes[name](stated[name])]));
  const bins = needed.flatMap(({ bin }) => bin ?? []);
  return {
    node: stated.node ?? nodeDefault,
    installation: needed.length === 0 ? '' : installationOf(needed),
    path: bins.length === 0 ? '' : `export PATH="${bins.join(':')}:$PATH"\n`,
  };
}

function installationOf(needed: readonly Recipe[]): string {
  const indented = (line: string): string => `  ${line}`;
  const lines = [
    "# The rubric's toolchain, where packages of it exist. Add your own commands here otherwise.",
    'set +e',
    'if command -v apt-get >/dev/null; then',
    '  export DEBIAN_FRONTEND=noninteractive',
    ...needed.flatMap(({ apt }) => apt).map(indented),
    'else',
    ...needed.flatMap(({ dnf }) => dnf).map(indented),
    'fi',
    ...needed.flatMap(({ afterwards }) => afterwards ?? []),
    'set -e',
  ];
  return lines.map((line) => `${line}\n`).join('');
}

function firstNumbers(version: string, count: number): string {
  return version.split('.').slice(0, count).join('.');
}
