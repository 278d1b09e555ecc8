/** The languages whose versions grading knows, and how versions compare. Pure. */
import type { ToolName, ToolVersion } from '../../contract/grading.ts';
import type { FailedProgram } from '../blame/failedProgram.ts';
import type { UnreachablePath } from '../rubrics/namedPaths.ts';

export interface Identity {
  readonly version: string;
  /** All that the command said about itself, on one line. */
  readonly description: string;
}

export interface Tool extends ToolVersion, Identity {
  /** The rubric states this version, so a program that needs another is at fault. */
  readonly isStated: boolean;
}

export interface EquippedProgram {
  readonly program: FailedProgram;
  readonly tools: readonly Tool[];
  /** What the rubric names, and the program cannot reach. */
  readonly unreachable?: readonly UnreachablePath[] | undefined;
}

interface ToolKind {
  /** Its usual command, and the arguments that make it print its version before any other number. */
  readonly command: string;
  readonly question: readonly string[];
  /** The commands that take the same question. */
  readonly aliases?: RegExp;
  /** Other commands that use it. */
  readonly users?: RegExp;
  readonly sourceFile: RegExp;
}

export const toolKinds: Readonly<Record<ToolName, ToolKind>> = {
  python: {
    command: 'python3',
    // The prefix tells environments of one version apart.
    question: ['-c', 'import sys; print(sys.version); print(sys.prefix)'],
    aliases: /^(python|pypy)[\d.]*t?$/,
    sourceFile: /\.py$/,
  },
  node: {
    command: 'node',
    question: ['--version'],
    aliases: /^nodejs$/,
    users: /^np[mx]$/,
    sourceFile: /\.[cm]?[jt]s$/,
  },
  go: { command: 'go', question: ['version'], sourceFile: /\.go$/ },
  java: {
    command: 'java',
    question: ['-fullversion'],
    users: /^(javac|mvnw?|gradlew?)$/,
    sourceFile: /\.java$/,
  },
  rust: { command: 'rustc', question: ['--version'], users: /^cargo$/, sourceFile: /\.rs$/ },
};

export const toolNames = Object.keys(toolKinds) as readonly ToolName[];

/** Compares the first two numbers, since a patch release adds no features. */
export function isNewer(version: string, than: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [otherMajor = 0, otherMinor = 0] = than.split('.').map(Number);
  return major === otherMajor ? minor > otherMinor : major > otherMajor;
}

/** 3.12.4 is a release of 3.12, but not of 3.1. */
export function isReleaseOf(version: string, series: string): boolean {
  return `${version}.`.startsWith(`${series}.`);
}
