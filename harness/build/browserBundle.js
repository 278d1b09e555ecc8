/** Bundles the reports' browser scripts. Plain JavaScript, because compiled.js uses it. */
import { projectRoot } from './cache.js';

/** @typedef {Pick<typeof import('esbuild'), 'buildSync'>} Compiler */

/** Minifying would remove the notice that Preact's licence requires. */
const preactNotice = '/*! Includes Preact: MIT licence, copyright (c) 2015-present Jason Miller */';

/**
 * Members of the script's own objects, which are shortened to keep every page small. The script must not use any of these
 * names on the DOM, a built-in object or the embedded data, or look one up by a string.
 */
const ownMembers = `
  above arrange axis bar below blamed box canvas centreOn client clipped decimal draw drawn drawPanes
  drawToolbar elements end error extent faultNames fit frame fromNs hasKeys head id isDrawn isTimed isToScale
  isolated labelOf lane laneHeight laneLabel laneOf lanesInView latencyNs lengthOf line linearization markOf
  measure merged minimap model node order overview ownLanes panTo plot pointOf points pointsOf positionOf
  positions proves revealProof rowAt rowLabels rowsBetween scale scene select selected selection showTip spanNs
  stage startNs state stateTop step steps tagOf text thousands timeAt timesNs tip tops unit visible xOf zoom`;

/** @param {Compiler} compiler */
export function bundleRunScript(compiler) {
  const mangleProps = new RegExp(`^(?:${ownMembers.trim().split(/\s+/).join('|')})$`);
  return bundled(compiler, 'reportMain.ts', { mangleProps, charset: 'utf8' });
}

/** @param {Compiler} compiler */
export function bundleBenchScript(compiler) {
  return preactNotice + bundled(compiler, 'benchMain.ts');
}

/** @param {Compiler} compiler */
export function bundleListScript(compiler) {
  return bundled(compiler, 'listMain.ts');
}

/**
 * Replaces reportScripts.ts with a module that returns the finished scripts.
 * @type {import('esbuild').Plugin}
 */
export const embedReportScripts = {
  name: 'embed-report-scripts',
  setup(setup) {
    setup.onLoad({ filter: /harness.build.reportScripts\.ts$/ }, () => ({
      contents: `
        export function runScript() { return ${JSON.stringify(bundleRunScript(setup.esbuild))}; }
        export function benchScript() { return ${JSON.stringify(bundleBenchScript(setup.esbuild))}; }
        export function listScript() { return ${JSON.stringify(bundleListScript(setup.esbuild))}; }`,
    }));
  },
};

/**
 * @param {Compiler} compiler
 * @param {string} entry a file in reports/browser
 * @param {import('esbuild').BuildOptions} options
 */
function bundled(compiler, entry, options = {}) {
  const { outputFiles } = compiler.buildSync({
    ...options,
    absWorkingDir: projectRoot,
    entryPoints: [`reports/browser/${entry}`],
    bundle: true,
    minify: true,
    target: 'es2022',
    write: false,
  });
  return outputFiles[0]?.text.trim() ?? '';
}
