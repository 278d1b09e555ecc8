/** How earlier releases reject the syntax and the options of later ones. Unlike names, no toolchain can list these. */
import type { ToolName, ToolVersion } from '../../contract/grading.ts';
import type { FailedProgram } from '../blame/failedProgram.ts';
import type { Feature } from './newerNames.ts';
import { isNewer } from './tools.ts';

/** Without a version, the toolchain itself says that it is too old. */
type Rejection = readonly [name: string, pattern: RegExp, version?: string];

/** Python and Node.js quote the line, and underline a part of it. */
function syntaxErrorAt({ source }: RegExp): RegExp {
  return new RegExp(`(?:${source}).{0,500}\\n[\\s^~]{0,500}SyntaxError`, 'm');
}

const rejections: Readonly<Record<ToolName, readonly Rejection[]>> = {
  python: [
    ['match', syntaxErrorAt(/^ *match [^=]/), '3.10'],
    ['int | None', /unsupported operand type\(s\) for \|: 'type/, '3.10'],
    ['except*', syntaxErrorAt(/^ *except *\*/), '3.11'],
    ['PEP 701', /: f-string(?:: unmatched '[[(]'|: expecting '\}'| expression part cannot include)/, '3.12'],
    ['PEP 701', /\bf["'].{0,500}\{[^{}"'\n]{0,200}\n[\s^]{0,500}SyntaxError: unterminated string/, '3.12'],
    ['PEP 695', syntaxErrorAt(/^ *(?:type \w+ *[=[]|(?:class|(?:async )?def) \w+\[)/), '3.12'],
    [
      'except A, B',
      /except [\w.]+(?:, *[\w.]{2,})+:.{0,200}\n[\s^]*SyntaxError: multiple exception types/,
      '3.14',
    ],
    ['t"…"', syntaxErrorAt(/[ (=]t["'].{0,200}\{/), '3.14'],
    ['lazy import', syntaxErrorAt(/^ *lazy (?:import|from) /), '3.15'],
  ],
  node: [
    ['TypeScript', /Unknown file extension "\.[cm]?ts"|\.ts:\d+\n.*\n[\s^]*SyntaxError/, '22.18'],
    ['require(esm)', /\bERR_REQUIRE_ESM\b/, '22.12'],
    ['--run', /node: bad option: --run\b/, '22'],
    ['--env-file-if-exists', /node: bad option: --env-file-if-exists\b/, '22.9'],
    ['--experimental-…', /node: bad option: --experimental-/],
    ['using', syntaxErrorAt(/\busing \w+ *=/), '24'],
  ],
  go: [
    ['min, max, clear', /undefined: (?:min|max|clear)$/m, '1.21'],
    ['range n', /cannot range over .{1,200}(?:type u?int\d*\)|untyped int constant)/, '1.22'],
    ['range func', /cannot range over .{1,200}type func\(/, '1.23'],
    ['go.mod', /go\.mod requires go >= /],
  ],
  java: [
    ['--enable-preview', /(?:is|are) a preview (?:feature|API)/, '25'],
    [
      'case Point(int x)',
      /error: .{1,40} expected\n.{0,200}\b(?:case|instanceof) [A-Z][\w.]*\(\w+[ <[(.]/,
      '21',
    ],
    ['_', /as of release 9, '_' is a keyword|'_' used as an identifier/, '22'],
    ['void main()', /error: class, interface, .{1,20} expected\n *void main\(/, '25'],
    ['import module', /error: '\.' expected\n *import module /, '25'],
    ['--release', /release version \d+ not supported|invalid (?:source|target) release: \d/],
    ['.class', /\bUnsupportedClassVersionError\b/],
  ],
  rust: [
    ['E0658', /\berror\[E0658\]/],
    ['edition', /this version of Cargo is older than|feature `edition\d+` is required/],
  ],
};

export function newerSyntaxIn(
  output: string,
  tool: ToolVersion,
  program: FailedProgram,
): Feature | undefined {
  for (const [name, pattern, version] of rejections[tool.name]) {
    if (!pattern.test(output)) continue;
    if (version === undefined) return { name };
    if (isNewer(version, tool.version)) return { name, version };
  }
  const evaluatesAnnotations = tool.name === 'python' && isNewer('3.14', tool.version);
  return evaluatesAnnotations && failsOnAnnotation(output, program)
    ? { name: 'PEP 649', version: '3.14' }
    : undefined;
}

/** Whether an annotation names a class of the program before its definition is complete. */
function failsOnAnnotation(output: string, program: FailedProgram): boolean {
  const [, line = '', name] =
    /^(.*)\n[\s^~]{0,500}NameError: name '(\w+)' is not defined/m.exec(output) ?? [];
  if (name === undefined || !new RegExp(`(?::|->)[\\w.,|[\\] ]{0,200}\\b${name}\\b(?![(.])`).test(line))
    return false;
  return program.spells(`class ${name}:`) || program.spells(`class ${name}(`);
}
