/**
 * Bundles the reports' browser script. The output is committed, so that rendering stays a pure function that works
 * under any loader and in users' own bundles. A test fails if it is out of date; `npm run bundle` regenerates it.
 */
import { buildSync } from 'esbuild';
import { writeFileSync } from 'node:fs';
import { projectFile } from './projectFile.ts';

export function browserScript(): string {
  const { outputFiles } = buildSync({
    entryPoints: [projectFile('reports/browser/reportMain.ts')],
    bundle: true,
    minify: true,
    target: 'es2022',
    write: false,
  });
  return outputFiles[0]?.text.trim() ?? '';
}

if (process.argv.includes('--write')) {
  const bundle = { generated: 'from reports/browser by npm run bundle', script: browserScript() };
  writeFileSync(projectFile('reports/page/bundle.json'), `${JSON.stringify(bundle, null, 2)}\n`);
}
