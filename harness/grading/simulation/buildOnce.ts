/** Builds a program for the simulator in a folder that outlasts it (../keptBuilds.ts). */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { writeAtomically } from '../../store/runFolder.ts';

/** Calls `build` unless one has been completed in `folder`. Both return where the built program is. */
export async function buildOnce(folder: string, build: (folder: string) => Promise<string>): Promise<string> {
  const completed = join(folder, 'completed');
  if (existsSync(completed)) return readFileSync(completed, 'utf8');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  mkdirSync(folder, { recursive: true });
  const built = await build(folder);
  writeAtomically(completed, built);
  return built;
}
