/** Bundles the playground for the browser. It contains every model and checker. */
import { build, type Metafile, type Plugin } from 'esbuild';
import { writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { HarnessError, messageOf } from '../contract/exit.ts';
import { projectRoot } from './cache.js';
import { licenseNotices } from './licenses.ts';

/** Writes `playground.js`, which ends with the notices of the packages in it. Rejects with HarnessError. */
export async function bundlePlayground(
  folder: string,
  entry: string = 'harness/playground/browser/playgroundMain.tsx',
): Promise<Metafile> {
  try {
    const { outputFiles, metafile } = await build({
      absWorkingDir: projectRoot,
      entryPoints: [entry],
      bundle: true,
      minify: true,
      charset: 'utf8',
      target: 'es2022',
      write: false,
      metafile: true,
      logLevel: 'silent',
      plugins: [withoutNode],
    });
    // An HTML parser removes carriage returns, after which the script would not match its hash.
    const notices = licenseNotices(projectRoot, [metafile]).replaceAll('\r', '');
    const comment = `This page includes these packages.\n\n${notices}`.replaceAll(/^/gm, '// ');
    writeFileSync(join(folder, 'playground.js'), `${outputFiles[0]?.text ?? ''}${comment}\n`);
    return metafile;
  } catch (error) {
    throw new HarnessError(`the playground could not be compiled: ${messageOf(error)}`);
  }
}

const withoutNode: Plugin = {
  name: 'without-node',
  setup(setup) {
    // esbuild alone accepts an import that it cannot resolve, if it is in a try block.
    setup.onResolve({ filter: /^[^.]/ }, ({ path }) =>
      isBuiltin(path) ? { errors: [{ text: `a browser does not have ${path}` }] } : undefined,
    );
  },
};
