/** The interpreters and compilers of one grading. Each is identified once, and only if a program or the rubric names it. */
import { basename, isAbsolute } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { UsageError } from '../../contract/exit.ts';
import {
  toolLabel,
  type ProgramRules,
  type Rubric,
  type ToolName,
  type ToolVersion,
} from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import { FailedProgram } from '../blame/failedProgram.ts';
import type { GradableSubmission } from '../submissions/assignRubrics.ts';
import { programOf } from '../submissions/program.ts';
import { gradedManifest } from '../rubrics/gradedManifest.ts';
import { programsOf } from '../trials/plan.ts';
import { identify, installed } from './identify.ts';
import {
  isReleaseOf,
  toolKinds,
  toolNames,
  type EquippedProgram,
  type Identity,
  type Tool,
} from './tools.ts';
import { unreachablePaths } from '../rubrics/namedPaths.ts';
import type { Machine } from '../../runtime/sandbox/toolFolders.ts';

export interface EquippedSubmission extends GradableSubmission {
  /** By their names in the rubric. A program that cannot be read is absent. */
  readonly programs: ReadonlyMap<string | undefined, EquippedProgram>;
}

export class Toolchain {
  private readonly rubric: Rubric | undefined;
  private readonly isSandboxed: boolean;
  /** By command. */
  private readonly identities = new Map<string, Identity | undefined>();

  /** `rubric` is the teacher's. */
  constructor(rubric: Rubric | undefined, isSandboxed: boolean) {
    this.rubric = rubric;
    this.isSandboxed = isSandboxed;
  }

  /** Throws UsageError unless this machine has the versions that the rubric states. */
  requireStated(): void {
    for (const name of toolNames) {
      const version = this.rubric?.toolchain?.[name];
      if (version === undefined) continue;
      const command = this.commandFor(name, this.teachersWords);
      const tool = this.toolOf(name, command);
      const wanted = toolLabel({ name, version });
      if (tool === undefined) throw new UsageError(message('toolchain-absent', { wanted, command }));
      if (!tool.isStated)
        throw new UsageError(message('toolchain-unmet', { wanted, command, found: tool.version }));
    }
  }

  /** For a hand-out: the versions that the rubric states, or else all that this machine has. */
  announced(): readonly ToolVersion[] {
    const stated = this.rubric?.toolchain;
    return toolNames.flatMap((name) => {
      const command = this.commandFor(name, this.teachersWords);
      const version = stated === undefined ? installed(name, command)?.version : stated[name];
      return version === undefined ? [] : [{ name, version }];
    });
  }

  /** `machine` is what sandboxes are made from. Runs none of the student's code. Throws UsageError. */
  equip(submission: GradableSubmission, machine?: Machine): EquippedSubmission {
    const { rubric, teacher, problem, withheld } = submission;
    const programs = new Map<string | undefined, EquippedProgram>();
    if ((problem ?? withheld) !== undefined) return { ...submission, programs };
    for (const [name, rules] of programsOf(rubric)) {
      const item = rubric.items.find(({ program }) => program === name)!;
      const found = orElse(() => programOf(submission, item), undefined);
      if (found === undefined) continue;
      const program = new FailedProgram(found.folder, gradedManifest(found.manifest, rules, item, true));
      const unreachable =
        teacher && unreachablePaths(rules, found.folder, { source: teacher.source, machine });
      programs.set(name, { program, tools: this.toolsFor(program), unreachable });
    }
    return { ...submission, programs };
  }

  /** Those that the commands name or, behind a script or a Makefile, those of the source files. Throws UsageError. */
  private toolsFor({ commands, files }: FailedProgram): readonly Tool[] {
    const words = wordsOf(commands);
    const isNamed = (name: ToolName): boolean =>
      words.some((word) => isCommandOf(name, word) || toolKinds[name].users?.test(basename(word)) === true);
    const hasSource = (name: ToolName): boolean =>
      files.some((file) => toolKinds[name].sourceFile.test(file));
    const used = toolNames.filter(toolNames.some(isNamed) ? isNamed : hasSource);
    return used.flatMap((name) => this.toolOf(name, this.commandFor(name, words)) ?? []);
  }

  private get teachersWords(): readonly string[] {
    return this.rubric === undefined ? [] : [...programsOf(this.rubric).values()].flatMap(wordsOf);
  }

  /** A path that a student gives may be the student's own file, so the usual command is asked in its place. */
  private commandFor(name: ToolName, words: readonly string[]): string {
    const isTrusted = (word: string): boolean =>
      !word.includes('/') || (isAbsolute(word) && this.teachersWords.includes(word));
    return words.find((word) => isCommandOf(name, word) && isTrusted(word)) ?? toolKinds[name].command;
  }

  private toolOf(name: ToolName, command: string): Tool | undefined {
    if (!this.identities.has(command))
      this.identities.set(command, identify(name, command, this.isSandboxed));
    const identity = this.identities.get(command);
    const stated = this.rubric?.toolchain?.[name];
    return (
      identity && {
        name,
        ...identity,
        isStated: stated !== undefined && isReleaseOf(identity.version, stated),
      }
    );
  }
}

/** What a gradebook records. */
export function versionsOf({ programs }: EquippedSubmission): readonly ToolVersion[] {
  const all = [...programs.values()].flatMap(({ tools }) =>
    tools.map(({ name, version }) => ({ name, version })),
  );
  return [...new Map(all.map((tool) => [toolLabel(tool), tool])).values()];
}

/** What a journal's key includes. */
export function keyWordsOf(tools: readonly Tool[]): readonly string[] {
  // The simulator runs JavaScript on Ordeal's own Node.js.
  return tools.flatMap(({ name, description }) =>
    name === 'node' ? [description, process.version] : [description],
  );
}

/** The programs that the commands start. */
function wordsOf({ run = [''], build = [''] }: ProgramRules): readonly string[] {
  return [run[0] ?? '', build[0] ?? ''];
}

/** A compiled program is often called `./node`, so a path counts only in a `bin` folder of the machine, or for an alias. */
function isCommandOf(name: ToolName, word: string): boolean {
  const { command, aliases } = toolKinds[name];
  return (
    word === command ||
    (isAbsolute(word) && word.endsWith(`/bin/${command}`)) ||
    aliases?.test(basename(word)) === true
  );
}
