#!/usr/bin/env node
/**
 * The entry point of all commands, in a checkout and in the package. Node 10 and later can parse this file, as a
 * script or as a module, so a version that is too old for the rest gets a clear error.
 */

/** The major version in package.json. */
const oldestNode = 26;
/** As in harness/contract/exit.ts. */
const harnessFailed = 255;

if (parseInt(process.versions.node) < oldestNode) {
  fail(`ordeal needs Node ${oldestNode} or newer, and this is Node ${process.versions.node}`);
} else if (isFolderGone()) {
  fail('the current directory no longer exists: change to another one');
} else {
  import('../build/launch.js').then((launch) => launch.launch()).catch((error) => fail(whyNotLoaded(error)));
}

/** @param {unknown} error */
function whyNotLoaded(error) {
  if (!(error instanceof Error)) return `cannot load Ordeal: ${String(error)}`;
  return 'code' in error && error.code === 'ENOSPC' ? error.message : `cannot load Ordeal: ${error.stack}`;
}

/** The working directory can vanish, for example if it is a run folder that was deleted from another terminal. */
function isFolderGone() {
  try {
    process.cwd();
    return false;
  } catch {
    return true;
  }
}

/** @param {string} why */
function fail(why) {
  process.stderr.write(`error: ${why}\n`);
  process.exitCode = harnessFailed;
}
