/** Locates the library that users' files import. */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cached } from './cache.js';
import { compiled, sourceFolders } from './compiled.js';
import { projectFile } from './projectFile.ts';

/** The file that `import 'ordeal'` loads. A checkout compiles it when a source has changed. */
export async function libraryFile(): Promise<string> {
  if (!existsSync(projectFile('harness/index.ts'))) return projectFile('dist/index.js');
  const built = await compiled({ entries: ['harness/index.ts'], folders: sourceFolders, format: 'cjs' });
  const script = join(built, 'harness/index.cjs');
  const write = (folder: string): Promise<void> => writeFile(join(folder, 'index.mjs'), moduleFor(script));
  // The script's path changes with the sources.
  return join(await cached({ what: ['library', script], folders: [] }, write), 'index.mjs');
}

/** An ES module with the exports of the script. Only a script can be loaded from cached bytecode, which is several times faster. */
function moduleFor(script: string): string {
  const names = Object.keys(createRequire(script)(script) as object);
  const loader = pathToFileURL(projectFile('harness/build/program.js')).href;
  return [
    `import { loadLibrary } from ${JSON.stringify(loader)};`,
    `export const { ${names.join(', ')} } = loadLibrary(${JSON.stringify(script)});`,
  ].join('\n');
}
