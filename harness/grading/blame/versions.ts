/** Recognises failures that look like mistakes, but that a correct program has under another version of its tools. */
import { spawnSync } from 'node:child_process';
import { interpreterOf } from '../submissions/missingPackages.ts';
import { ownText } from '../submissions/ownFiles.ts';
import { declarationsOf } from '../toolchain/declared.ts';
import { newerNameIn, type Feature } from '../toolchain/newerNames.ts';
import { newerSyntaxIn } from '../toolchain/newerSyntax.ts';
import { isNewer, isReleaseOf, type EquippedProgram, type Tool } from '../toolchain/tools.ts';
import { declaresNewer, otherVersion, usesNewer, type Withholding } from './causes.ts';
import type { Complaint } from './complaints.ts';
import type { FailedProgram } from './failedProgram.ts';

const timeoutMs = 20_000;

/** Set if the program declares a newer version than this machine's, unless the rubric states the machine's. */
export function declaredDoubt({ program, tools }: EquippedProgram): Withholding | undefined {
  for (const tool of tools.filter(({ isStated }) => !isStated)) {
    const unmet = declarationsOf(tool.name, program).find(({ version }) => isNewer(version, tool.version));
    if (unmet !== undefined) return declaresNewer(tool, unmet);
  }
  return undefined;
}

/** Likewise if its output shows that it failed on a newer feature. */
export function featureDoubt(output: string, { program, tools }: EquippedProgram): Withholding | undefined {
  for (const tool of tools.filter(({ isStated }) => !isStated)) {
    const feature = newerFeatureIn(output, tool, program);
    if (feature !== undefined) return usesNewer(tool, feature);
  }
  return undefined;
}

/** Whether the program failed on something that the versions in the rubric lack. */
export function exceedsStated(
  output: string,
  complaints: readonly Complaint[],
  { program, tools }: EquippedProgram,
): boolean {
  const isStandardMember = ({ kind, words }: Complaint): boolean =>
    kind === 'member' &&
    askPython(program, `print("${words.split('.')[0]}" in sys.stdlib_module_names)`) === 'True';
  return tools
    .filter(({ isStated }) => isStated)
    .some(
      (tool) =>
        newerFeatureIn(output, tool, program) !== undefined ||
        (tool.name === 'python' && complaints.some(isStandardMember)),
    );
}

function newerFeatureIn(output: string, tool: Tool, program: FailedProgram): Feature | undefined {
  return newerNameIn(output, tool, program) ?? newerSyntaxIn(output, tool, program);
}

export function packageDoubt(output: string, program: FailedProgram): Withholding | undefined {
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
    if (installed !== undefined && !isReleaseOf(installed, release)) return `${name} ${release}`;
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
