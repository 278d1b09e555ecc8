/**
 * Bundles the reports' browser scripts. The output is committed, so that rendering stays a pure function that works
 * under any loader and in users' own bundles. A test fails if it is out of date; `npm run bundle` regenerates it.
 */
import { buildSync, type BuildOptions } from 'esbuild';
import { writeFileSync } from 'node:fs';
import { projectFile } from './projectFile.ts';

/** Minifying would remove the notice that Preact's licence requires. */
const preactNotice = '/*! Includes Preact: MIT licence, copyright (c) 2015-present Jason Miller */';

/**
 * Members of the script's own objects, which are shortened to keep every page small. None may also be a property of
 * the DOM, of a built-in object or of the embedded data, or be looked up by a string.
 */
const ownMembers = `
  arrange axis blamed box centreOn clipped draw drawPanes drawToolbar elements extent faultNames fromNs hasKeys
  isDrawn isTimed isToScale isolated labelOf lane laneHeight laneLabel laneOf lanesInView lengthOf measure
  merged minimap model order overview ownLanes panTo pointOf points pointsOf positionOf positions proves
  revealProof rowAt rowLabels rowsBetween scene selected selection spanNs stage stateTop steps tagOf timesNs
  tops unit visible xOf zoom`;

/** The script of a run's report, and that of a benchmark's. */
export function browserScripts(): { readonly script: string; readonly benchScript: string } {
  const mangleProps = new RegExp(`^(?:${ownMembers.trim().split(/\s+/).join('|')})$`);
  return {
    script: bundled('reportMain.ts', { mangleProps, charset: 'utf8' }),
    benchScript: preactNotice + bundled('benchMain.ts'),
  };
}

function bundled(entry: string, options: BuildOptions = {}): string {
  const { outputFiles } = buildSync({
    ...options,
    entryPoints: [projectFile(`reports/browser/${entry}`)],
    bundle: true,
    minify: true,
    target: 'es2022',
    write: false,
  });
  return outputFiles[0]?.text.trim() ?? '';
}

if (process.argv.includes('--write')) {
  const bundle = { generated: 'from reports/browser by npm run bundle', ...browserScripts() };
  writeFileSync(projectFile('reports/page/bundle.json'), `${JSON.stringify(bundle, null, 2)}\n`);
}
