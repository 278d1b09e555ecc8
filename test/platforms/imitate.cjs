/** What the imitations of other operating systems share. They are preloaded with `node --require`. */
const childProcess = require('node:child_process');

/** Reports another platform, in this process and in every Node process that it starts. */
exports.imitate = function imitate(platform, preload) {
  // esbuild would look for the binary of the imitated platform. Nodes keep their minimal environment.
  if (process.env.ORDEAL_CLUSTER === undefined)
    process.env.ESBUILD_BINARY_PATH ??= require.resolve(`@esbuild/linux-${process.arch}/bin/esbuild`);
  Object.defineProperty(process, 'platform', { value: platform });
  const { spawn } = childProcess.ChildProcess.prototype;
  childProcess.ChildProcess.prototype.spawn = function (options) {
    if (options.file === process.execPath) options.args.splice(1, 0, '--require', preload);
    return spawn.call(this, options);
  };
};

exports.systemError = (code, syscall) => Object.assign(new Error(`${syscall} ${code}`), { code, syscall });
