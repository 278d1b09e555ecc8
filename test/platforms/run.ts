/** Runs Node as on another operating system: on Linux under an imitation, elsewhere as it is. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { resolve } from 'node:path';

export function nodeOn(system: 'macos' | 'windows', args: readonly string[]): SpawnSyncReturns<string> {
  const preload = process.platform === 'linux' ? ['--require', resolve(`test/platforms/${system}.cjs`)] : [];
  return spawnSync(process.execPath, [...preload, ...args], { encoding: 'utf8', timeout: 150_000 });
}
