/** Finds the executable of a command. */
import { basename, resolve } from 'node:path';
import { message } from '../../../contract/messages/index.ts';
import { findProgram } from '../../netns/systemPath.ts';
import { Unsupported, type Launch } from '../machine.ts';

/** They would compile the program again at each start of each node, without their caches. */
const buildTools = /^(go|cargo|rustc|cc|gcc|g\+\+|clang|javac|mvnw?|gradlew?|sbt|lein)$/;

/** The executable need not exist yet, since a build may create it. */
export function parseCommand([program = '', ...args]: readonly string[], folder: string): Launch {
  refuseBuildTool(program);
  const onPath = program.includes('/') ? null : findProgram(program);
  return { script: resolve(folder, onPath ?? program), args };
}

export function refuseBuildTool(path: string): void {
  const program = basename(path);
  if (buildTools.test(program)) throw new Unsupported(message('build-tool-in-node', { program }));
}
