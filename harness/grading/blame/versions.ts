/** Recognises failures that look like mistakes, but that a correct program has under another version of its tools. */
import { spawnSync } from 'node:child_process';
import { interpreterOf } from '../submissions/missingPackages.ts';
import { ownText } from '../submissions/ownFiles.ts';
import { otherVersion, type Withholding } from './causes.ts';
import type { FailedProgram } from './failedProgram.ts';

/** How earlier versions reject the f-strings of PEP 701 and the type parameters of PEP 695. */
const python312Syntax: readonly RegExp[] = [
  /: f-string(?:: unmatched '[[(]'|: expecting '\}'| expression part cannot include)/,
  /^ *(?:type \w+ *[=[]|(?:class|(?:async )?def) \w+\[).*\n[ ^]*\n *SyntaxError/m,
];

/** How earlier versions reject TypeScript, `require` of an ES module, and new functions. */
const node22Features: readonly RegExp[] = [
  /Unknown file extension "\.[cm]?ts"|\.ts:\d+\n.*\n[\s^]*SyntaxError/,
  /\bERR_REQUIRE_ESM\b/,
  /\b(?:Promise\.withResolvers|(?:Object|Map)\.groupBy|Array\.fromAsync) is not a function/,
];

const timeoutMs = 20_000;

export function versionDoubt(output: string, program: FailedProgram): Withholding | undefined {
  const shows = (patterns: readonly RegExp[]): boolean => patterns.some((pattern) => pattern.test(output));
  if (shows(python312Syntax) && askPython(program, 'print(sys.version_info >= (3, 12))') !== 'True')
    return otherVersion('Python 3.12');
  const [, nodeMajor] = /^ *Node\.js v(\d+)/m.exec(output) ?? [];
  if (Number(nodeMajor) < 22 && shows(node22Features)) return otherVersion('Node.js 22');
  // These are the errors of an API that has changed.
  const pin = /\b(?:Attribute|Import|Type)Error: /.test(output) ? unmetPin(output, program) : undefined;
  return pin === undefined ? undefined : otherVersion(pin);
}

/** A package that the output mentions, and of which requirements.txt pins another release than the installed one. */
function unmetPin(output: string, program: FailedProgram): string | undefined {
  const words = new Set(output.toLowerCase().split(/\W+/));
  const pins = ownText(program.folder, 'requirements.txt').matchAll(/^([\w-]+) *[=~]= *(\d+\.\d+)/gm);
  for (const [, name = '', release = ''] of pins) {
    if (!words.delete(name.toLowerCase().replaceAll('-', '_'))) continue;
    const installed = askPython(program, `from importlib.metadata import version; print(version("${name}"))`);
    if (installed !== undefined && !`${installed}.`.startsWith(`${release}.`)) return `${name} ${release}`;
  }
  return undefined;
}

/** What the statement prints. Undefined if it fails, or if the program brings its own interpreter. */
function askPython({ commands }: FailedProgram, statement: string): string | undefined {
  const interpreter = interpreterOf(commands.run);
  if (interpreter === undefined) return undefined;
  const options = { cwd: '/', encoding: 'utf8', timeout: timeoutMs } as const;
  const { status, stdout } = spawnSync(interpreter, ['-c', `import sys; ${statement}`], options);
  return status === 0 ? stdout.trim() : undefined;
}
