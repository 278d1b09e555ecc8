/** A file that eventLoop.cjs requires. Libraries run their self-test unless they have a parent. */
// @ts-expect-error TypeScript knows only `exports` of this object.
module.exports = { hasParent: Boolean(module.parent), main: require.main?.filename };
