/**
 * Runs `prepack` in the clone that npm creates for an install from git. npm runs this script after every install; in
 * a normal checkout it does nothing. It belongs to the workspace because npm warns users who install a package that
 * has a `prepare` script.
 */

/** npm sets this only while it installs the dependencies of a clone that it is about to pack. */
const isClone = process.env['_PACOTE_NO_PREPARE_'] !== undefined;
if (isClone) {
  if (process.platform === 'win32')
    throw new Error('installing from git needs a POSIX shell: use WSL2, or install a packed tarball');
  // Imported only here, because `npm ci --omit=dev` runs this file too.
  await import('./loader.js');
  const { $ } = await import('./shell.ts');
  await $({ cwd: `${import.meta.dirname}/../..` })`npm run --silent prepack`;
}
