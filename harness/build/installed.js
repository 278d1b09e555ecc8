/**
 * In a clone without `node_modules`, prints a one-line error instead of a stack trace. Plain JavaScript, since no
 * loader is installed yet.
 */

/**
 * Exits if the error is a missing package, and rethrows it otherwise.
 * @param {unknown} error
 * @returns {never}
 */
export function exitIfNotInstalled(error) {
  const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
  const [, name] = /^Cannot find package '([^']+)'/.exec(message) ?? [];
  if (code !== 'ERR_MODULE_NOT_FOUND' || name === undefined) throw error;
  process.stderr.write(`error: ${name} is not installed: run \`npm ci\` in the clone first\n`);
  // As in harness/contract/exit.ts.
  process.exit(255);
}
