/**
 * A bundle is one scope, and a function inside strict code is strict too. So CommonJS files that are not strict move to a
 * second text. Both keep the line numbers of the bundle, so one source map serves both.
 */

export interface SplitCode {
  /** Calls `__sloppy`, which must be the value of `sloppy`. */
  readonly strict: string;
  /** An expression. */
  readonly sloppy: string;
}

/** esbuild's wrapper of a CommonJS file, unless its first statement makes it strict or it stands for a built-in module. */
const wrapper =
  /^var ([\w$]+) = __commonJS\(\{\n( {2}"(?!node:).*\{\n(?! {4}"use strict";)[^]*?^ {2}\}\n)\}\);$(?=\n\n\/[/*]|\n?(?![^]))/gm;

export const lineBreaksOf = (text: string): string => text.replace(/[^\n]+/g, '');

export function splitSloppyFiles(code: string): SplitCode {
  // Besides globals, a wrapped file uses only esbuild's helpers, and what loads another file. A probe may precede those.
  const declared = code.matchAll(/^(?:\S+;)?var (__[\w$]+|(?:require|init)_[\w$]+|[\w$]+_exports\d*) = /gm);
  const outer = new Set([
    'require',
    '__builtIn',
    '__modules',
    '__main',
    ...[...declared].map(([, name]) => name),
  ]);
  let [sloppy, copied, count] = ['', 0, 0];
  const strict = code.replace(wrapper, (whole: string, name: string, method: string, at: number) => {
    const used = [...new Set(method.match(/[\w$]+/g))].filter((word) => outer.has(word)).join();
    sloppy += `${lineBreaksOf(code.slice(copied, at))}(${used}) => ({\n${method}}),`;
    copied = at + whole.length;
    const run = `Object.values(__sloppy[${count++}](${used}))[0].apply(this, args)`;
    const [path] = /".*"/.exec(method)!;
    return `var ${name} = __commonJS({ ${path}(...args) { ${run}; } });${lineBreaksOf(whole)}`;
  });
  return { strict, sloppy: `[${sloppy}]` };
}

export function saysStrict(source: string): boolean {
  return /^(?:\s|(?:#!|\/\/)[^\n]*\n|\/\*(?:(?!\*\/)[^])*\*\/)*(['"])use strict\1/.test(source);
}

/** esbuild makes every file under a strict tsconfig.json strict, but Node does not read that file. */
export function withOwnDirectives(code: string, isStrictFile: (path: string) => boolean): string {
  return code.replace(
    /( = __commonJS\(\{\n {2}"(.*)"\(.*\{\n) {4}"use strict";/g,
    (whole, head: string, path: string) => (isStrictFile(path) ? whole : head),
  );
}
