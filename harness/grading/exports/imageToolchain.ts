/** The lines of shell that give an autograder's image the versions and the packages that a rubric states. */
import type { Rubric, ToolName } from '../../contract/grading.ts';
import { shellCommand } from '../../text/shellQuote.ts';

export interface ImageToolchain {
  /** Installs everything but Ordeal. */
  readonly installation: string;
  /** Puts the tools first on the PATH. It is empty or ends with a line feed. */
  readonly path: string;
  /** The shell's words that start Ordeal. */
  readonly ordeal: string;
}

interface Recipe {
  readonly apt: readonly string[];
  readonly dnf: readonly string[];
  /** What follows the packages. */
  readonly afterwards?: string;
  /** The folder of its commands, unless that is on the PATH. */
  readonly bin?: string;
}

type Packages = NonNullable<Rubric['packages']>;

/** The oldest that Ordeal runs on, as in package.json. */
const ordealNode = 26;
/** Holds that version if the rubric prescribes an older one for programs. */
const ordealNodeHome = '/opt/ordeal-node';
/** Every image has these, whatever its rubric names. */
const standardPackages = 'nodejs npm python3 python3-flask python3-requests gcc make libfaketime';
/** A virtual environment, so that the system's tools keep their own python3 and its packages. */
const pythonHome = '/opt/python';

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
      afterwards: `${python} -m venv ${pythonHome} && ${pythonHome}/bin/pip install flask requests`,
      bin: `${pythonHome}/bin`,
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

export function imageToolchain({
  toolchain = {},
  packages = {},
}: Pick<Rubric, 'toolchain' | 'packages'>): ImageToolchain {
  const { pip = [], npm = [] } = packages;
  const { node = String(ordealNode) } = toolchain;
  const needsOwnNode = parseInt(node) < ordealNode;
  const names = Object.keys(recipes) as readonly (keyof typeof recipes)[];
  const needed = names.flatMap((name) =>
    toolchain[name] === undefined ? [] : [recipes[name](toolchain[name])],
  );
  const bins = new Set(needed.flatMap(({ bin }) => bin ?? []));
  if (pip.length > 0) bins.add(`${pythonHome}/bin`);
  const lines = [
    ...systemLines(packages),
    ...toolLines(needed),
    ...pipLines(pip),
    'npm install -g n',
    ...(needsOwnNode ? [`N_PREFIX=${ordealNodeHome} n ${ordealNode}`] : []),
    `n ${node}`,
    'hash -r',
    ...npmLines(npm),
  ];
  return {
    installation: lines.join('\n'),
    ordeal: needsOwnNode ? `${ordealNodeHome}/bin/node "$(command -v ordeal)"` : 'ordeal',
    path: bins.size === 0 ? '' : `export PATH="${[...bins].join(':')}:$PATH"\n`,
  };
}

function systemLines({ apt = [], dnf = [], pip = [] }: Packages): readonly string[] {
  // The official builds of Node.js need libatomic.
  const forApt = ['libc6-dev', 'libatomic1', ...(pip.length > 0 ? ['python3-venv'] : []), ...apt];
  const forDnf = ['glibc-devel', 'libatomic', 'tar', 'xz', 'util-linux', 'shadow-utils', ...dnf];
  return [
    `packages='${standardPackages}'`,
    'if command -v apt-get >/dev/null; then',
    '  export DEBIAN_FRONTEND=noninteractive',
    '  apt-get update',
    `  apt-get install -y $packages ${shellCommand(forApt)}`,
    'else',
    `  dnf install -y $packages ${shellCommand(forDnf)}`,
    'fi',
  ];
}

/** The environment already exists if the rubric states a version of Python. */
function pipLines(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return [
    `[ -x ${pythonHome}/bin/pip ] || python3 -m venv --system-site-packages ${pythonHome}`,
    `${pythonHome}/bin/pip install ${shellCommand(names)}`,
  ];
}

/** Node.js looks for packages in every folder above a file, so both submissions and the teacher's files find /node_modules. */
function npmLines(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return [
    `npm install --prefix /opt/npm ${shellCommand(names)}`,
    'ln -s /opt/npm/node_modules /node_modules',
  ];
}

/** These go on if the distribution lacks a version: the image may have it already, and setup.sh ends by checking. */
function toolLines(needed: readonly Recipe[]): readonly string[] {
  if (needed.length === 0) return [];
  const indented = (line: string): string => `  ${line}`;
  return [
    "# The rubric's toolchain, where packages of it exist. Add your own commands here otherwise.",
    'set +e',
    'if command -v apt-get >/dev/null; then',
    ...needed.flatMap(({ apt }) => apt).map(indented),
    'else',
    ...needed.flatMap(({ dnf }) => dnf).map(indented),
    'fi',
    ...needed.flatMap(({ afterwards }) => afterwards ?? []),
    'set -e',
  ];
}

function firstNumbers(version: string, count: number): string {
  return version.split('.').slice(0, count).join('.');
}
