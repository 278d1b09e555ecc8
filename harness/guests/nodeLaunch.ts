/** Finds the guest for the command of a node. */
import type { NodeId } from '../base/ids.ts';
import type { RunConfig } from '../contract/config.ts';
import { launchOf } from './languages.ts';
import type { Language, Launch, Origin } from './machine.ts';
import { native } from './native/language.ts';
import type { VirtualProgram } from './transport.ts';
import { dataDirectory } from './virtualProcess.ts';
import { unwrapped } from './wrappers.ts';

export interface NodeLaunch extends Launch {
  readonly node: NodeId;
  readonly env: Origin['env'];
  readonly stdin: string | undefined;
  readonly language: Language;
  readonly origin: Origin;
  readonly hasFallback: boolean;
}

/** Runs none of the program's code. Throws Unsupported. */
export function nodeLaunchOf(program: VirtualProgram, node: NodeId, config: RunConfig): NodeLaunch {
  const { folder, isFolderGuessed, runsInPlace, isNative } = program;
  const { command, env = {}, stdin, workingDirectory = dataDirectory } = program.programOf(node, config);
  const given = { command, folder, isFolderGuessed, runsInPlace, isNative, env };
  // A database starts in its data folder. The other guests can start only in the program's.
  const startsElsewhere = runsInPlace === true && workingDirectory !== folder;
  const origin = startsElsewhere
    ? { ...given, subfolder: workingDirectory, isNative: true }
    : unwrapped(given);
  const [language, launch] = launchOf(origin);
  const hasFallback = language !== native && program.loadNode === undefined;
  return { ...launch, node, env: origin.env, stdin, language, origin, hasFallback };
}
