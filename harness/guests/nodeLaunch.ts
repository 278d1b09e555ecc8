/** Finds the guest for the command of a node. */
import type { NodeId } from '../base/ids.ts';
import type { RunConfig } from '../contract/config.ts';
import { message } from '../contract/messages/index.ts';
import { withVariables, type Variables } from '../contract/variables.ts';
import { launchOf } from './languages.ts';
import { Unsupported, UnsupportedInLanguage, type Language, type Launch, type Origin } from './machine.ts';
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
export function nodeLaunchOf(
  program: VirtualProgram,
  node: NodeId,
  config: RunConfig,
  changes: Variables = {},
): NodeLaunch {
  const { folder, isFolderGuessed, runsInPlace, isNative } = program;
  const { command, env = {}, stdin, workingDirectory = dataDirectory } = program.programOf(node, config);
  const given = { command, folder, isFolderGuessed, runsInPlace, isNative, env: withVariables(env, changes) };
  // A database starts in its data folder. The other guests can start only in the program's.
  const startsElsewhere = runsInPlace === true && workingDirectory !== folder;
  const origin = startsElsewhere
    ? { ...given, subfolder: workingDirectory, isNative: true }
    : unwrapped(given);
  const [language, launch] = launchOf(origin);
  const hasFallback = language !== native && program.loadNode === undefined;
  return { ...launch, node, env: origin.env, stdin, language, origin, hasFallback };
}

/** A shell in the command may have put variables into the arguments. Throws Unsupported if it would run something else. */
export function changedLaunch(usual: NodeLaunch, changed: NodeLaunch): Pick<NodeLaunch, 'args' | 'env'> {
  const { language, script, subfolder, args, env } = changed;
  if (language === usual.language && script === usual.script && subfolder === usual.subfolder)
    return { args, env };
  throw new (usual.hasFallback ? UnsupportedInLanguage : Unsupported)(message('function.other-command'));
}
