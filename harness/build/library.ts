/** Locates the library that users' files import. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { compiled, sourceFolders } from './compiled.js';
import { projectFile } from './projectFile.ts';

/** The file that `import 'ordeal'` loads. A checkout compiles it when a source has changed. */
export async function libraryFile(): Promise<string> {
  if (!existsSync(projectFile('harness/index.ts'))) return projectFile('dist/index.js');
  return join(await compiled({ entries: ['harness/index.ts'], folders: sourceFolders }), 'harness/index.mjs');
}
