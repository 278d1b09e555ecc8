/** A file that is not strict, for modules.mjs. */
const { basename } = require('node:path');

/** @type {{ term: number }} */ (Object.freeze({ term: 1 })).term = 2;
// @ts-expect-error TypeScript knows only `exports` of this object.
exports.name = basename(module.filename);
