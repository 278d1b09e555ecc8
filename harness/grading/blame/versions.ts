/** Recognises failures that look like mistakes, but that a correct program has under another version of its tools. */
import { spawnSync } from 'node:child_process';
import type { Doubt } from '../../contract/grading.ts';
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
  const unstated = tools.filter(({ isStated }) => !isStated);
  return unstated.flatMap((tool) => declarationDoubt(tool, program) ?? [])[0];
}

/** Set if the program declares a newer version, or its output shows that it failed on a newer feature, whatever the rubric states. */
export function versionDoubt(output: string, tool: Tool, program: FailedProgram): Doubt | undefined {
  const doubt = declarationDoubt(tool, program) ?? featureDoubt(output, tool, program);
  return doubt && { ...doubt, tool: { name: tool.name, version: tool.version } };
}

function declarationDoubt(tool: Tool, program: FailedProgram): Withholding | undefined {
  const unmet = declarationsOf(tool.name, program).find(({ version }) => isNewer(version, tool.version));
  return unmet && declaresNewer(tool, unmet);
}

function featureDoubt(output: string, tool: Tool, program: FailedProgram): Withholding | undefined {
  const feature = newerFeatureIn(output, tool, program);
  return feature && usesNewer(tool, feature);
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
