/**
 * Packs a clone that npm has made for somebody who installs from git. npm runs this after every install; in a checkout nothing
 * is to be done. It is a script of the workspace because npm warns everybody who installs a package with a script of this name.
 */

/** npm sets it while it installs what a clone needs to be packed, and then alone. */
const isClone = process.env['_PACOTE_NO_PREPARE_'] !== undefined;
if (isClone) {
  if (process.platform === 'win32')
    throw new Error('installing from git needs a POSIX shell: use WSL2, or install a packed tarball');
  // Imported only here, because `npm ci --omit=dev` runs this file too.
  await import('./loader.js');
  const { $ } = await import('./shell.ts');
  await $({ cwd: `${import.meta.dirname}/../..` })`npm run --silent prepack`;
}
