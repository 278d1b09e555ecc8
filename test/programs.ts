/** System programs that some tests need, and skipping those tests where they are missing. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { inEnglish, type Phrase } from '../harness/contract/messages/message.ts';
import { prerequisites } from './suite/channels.ts';

/** The Debian package of each program. */
const packages = {
  'redis-server': 'redis-server',
  'valkey-server': 'valkey-server',
  etcd: 'etcd-server',
  patroni: 'patroni python3-etcd',
  python3: 'python3',
  bash: 'bash',
  tar: 'tar',
  flake8: 'flake8',
  mypy: 'mypy',
  cc: 'gcc libc6-dev',
  'c++': 'g++',
  gdb: 'gdb',
  go: 'golang-go',
  make: 'make',
  mvn: 'maven',
  cargo: 'cargo',
  rustc: 'rustc',
  javac: 'default-jdk-headless',
  sshd: 'openssh-server',
  sbatch: 'slurm-wlm',
  pasta: 'passt',
  prlimit: 'util-linux',
  taskset: 'util-linux',
  chromium: 'chromium',
  'firefox-esr': 'firefox-esr',
} as const;

/** The program with its install command if it is missing; otherwise empty. */
export function missingProgram(program: keyof typeof packages): readonly string[] {
  const folders = [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin'];
  const isInstalled = folders.some((folder) => existsSync(join(folder, program)));
  return isInstalled ? [] : [`${program} (apt-get install ${packages[program]})`];
}

/** Skips a test if anything is missing, and lists it in the title. Once its cost is recorded, its file is not quick. */
export function needs(context: Mocha.Context, missing: readonly Phrase[]): void {
  prerequisites.publish(missing);
  if (missing.length === 0) return;
  const { test } = context;
  if (test) test.title += ` (needs ${missing.map(inEnglish).join(', ')})`;
  context.skip();
}
