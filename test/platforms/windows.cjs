/** Makes Node on Linux report Windows and reject symbolic links, as Windows does outside Developer Mode. */
const fs = require('node:fs');
const { imitate, systemError } = require('./imitate.cjs');

// Without it, os.tmpdir() on Windows is the relative path `undefined\temp`.
process.env['TEMP'] ??= process.env['TMPDIR'] ?? '/tmp';
imitate('win32', __filename);

const { symlinkSync } = fs;
fs.symlinkSync = (target, path, type) => {
  if (type !== 'junction') throw systemError('EPERM', 'symlink');
  symlinkSync(target, path);
};
require('node:module').syncBuiltinESMExports();
