/** Checks whether a program needs something that is neither part of it nor on this machine. */
import { existsSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { isAbsolute } from 'node:path';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { lacksModule, missingPackages } from '../submissions/missingPackages.ts';
import { declaredForNode, declaredForPython } from '../submissions/namedPackages.ts';
import type { Complaint } from './complaints.ts';
import type { FailedProgram } from './failedProgram.ts';

/** Whether what the complaint names is really needed, and really missing from the machine. */
export function isUnmet({ kind, words: name }: Complaint, output: string, program: FailedProgram): boolean {
  if (kind === 'tool')
    return isAbsolute(name) ? !existsSync(name) : findProgram(name) === null && !program.has(name);
  if (kind === 'header') return !program.spells(`"${name}"`) && !program.has(name);
  return kind === 'python' ? isUnmetInPython(name, output, program) : isUnmetInNode(name, output, program);
}

/** A package or tool that the program names and this machine lacks, although the failure does not mention it. */
export function unmetDeclaration(
  program: FailedProgram,
  complaints: readonly Complaint[],
  isBuild: boolean,
): string | undefined {
  const { folder, commands } = program;
  const { build, env } = commands;
  // A build needs none of the other commands, and may be what creates them.
  const used = isBuild && build !== undefined ? { build, run: build, ...(env && { env }) } : commands;
  const missing = missingPackages(folder, used);
  // A module may have nothing of its distribution's name, as with bs4 and beautifulsoup4.
  const lacksImport = complaints.some(
    ({ kind, words }) =>
      kind === 'python' && missing.some(({ name, file }) => name === words && file?.endsWith('.py') === true),
  );
  const isUsed = ({ kind, name, file = '' }: (typeof missing)[number]): boolean => {
    if (kind === 'tool') return true;
    if (kind === 'npm') return file === 'package.json' && program.importsInNode(name);
    return !file.endsWith('.py') && (lacksImport || program.importsInPython(moduleOf(name)));
  };
  return missing.find(isUsed)?.name;
}

/** Whether Python failed to import a module that this machine has, because the sandbox does not show it. */
export function isHiddenModule(
  { kind, words: name }: Complaint,
  output: string,
  program: FailedProgram,
): boolean {
  if (kind !== 'python' || name.includes('.') || program.spells('No module named')) return false;
  const quotesImport = new RegExp(`\\b(?:from|import) ${name}\\b`).test(output);
  return quotesImport && !lacksModule(program.commands, name);
}

function isUnmetInPython(dotted: string, output: string, program: FailedProgram): boolean {
  const [name = ''] = dotted.split('.', 1);
  if (name === dotted && !lacksModule(program.commands, name)) return false;
  // Python itself or an installed package may be incomplete.
  if (/File "[^"\n]*\/lib\/(?:python|pypy)[^"\n]*", line/.test(output) && !program.spells(name)) return true;
  // Python names a submodule only after it has found the package.
  if (name !== dotted) return false;
  return declaredForPython(program.folder).some((one) => moduleOf(one.name) === name.toLowerCase());
}

/** A name without a path is a package, unless the `./` before a file that nothing else uses was forgotten. */
function isUnmetInNode(name: string, output: string, program: FailedProgram): boolean {
  if (isBuiltin(name)) return false;
  if (declaredForNode(program.folder).some((one) => one.name === name)) return true;
  const isUnusedFile = (file: string): boolean =>
    program.has(file) && !program.commands.run.includes(file) && !program.spells(`/${name}`);
  if (['', '.js', '.mjs', '.cjs', '.ts'].some((extension) => isUnusedFile(name + extension))) return false;
  return program.importsInNode(name) || (output.includes('node_modules/') && !program.spells(name));
}

function moduleOf(distribution: string): string {
  return distribution.toLowerCase().replace(/\W/g, '_');
}
