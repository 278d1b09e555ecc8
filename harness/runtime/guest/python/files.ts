/** The files of a Python node. They are real, in a copy of the program's folder that lasts for one run. */
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Machine } from '../machine.ts';
import { dataDirectory } from '../virtualProcess.ts';
import type { EffectHandlers, ServerSettings } from './protocol.ts';

const notCopied = /^(\.git|\.?venv|node_modules|runs|__pycache__)$/;

/** One is created for each life. */
export class NodeFiles {
  /** The node's copy of the program's folder, and its working directory. */
  readonly folder: string;
  /** For `files.start` in ordeal_guest/files.py. */
  readonly settings: unknown = null;
  /** For the effects that ordeal_guest/files.py emits. */
  readonly effects: EffectHandlers = {};
  private readonly data: string;

  constructor(machine: Machine, { scratch, folder }: ServerSettings) {
    const root = join(scratch, machine.hostname);
    this.folder = join(root, 'program');
    this.data = join(root, 'data');
    if (machine.incarnation > 1) return;
    rmSync(root, { recursive: true, force: true });
    mkdirSync(this.data, { recursive: true });
    const filter = (path: string): boolean => path === folder || !notCopied.test(basename(path));
    cpSync(folder, this.folder, { recursive: true, filter });
  }

  /** An argument or a variable, as the program gets it. */
  translate(text: string): string {
    return text.replace(new RegExp(`(?<![\\w.-])${dataDirectory}(?![\\w.-])`, 'g'), this.data);
  }

  /** The process has ended. */
  ended(): void {}
}
