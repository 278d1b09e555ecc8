/**
 * The named pipes between the worker and the Python processes of one host. Its sandbox shows the folder read-only, so the program
 * can open a pipe, but cannot put anything else in its place.
 */
import { randomUUID } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { makePipes } from '../pipePair.ts';
import { scratchFolder } from '../scratch.ts';

export class PipeFolder {
  readonly path = join(scratchFolder('pipes'), randomUUID());
  /** By node. */
  private readonly pairs = new Map<string, string>();

  constructor() {
    // Temporary files may lie where every sandbox sees them. So the folder cannot be listed, and its names cannot be guessed.
    mkdirSync(this.path, { mode: 0o300 });
  }

  /** A path for `PipePair.offer`. Throws HarnessError. */
  pipesFor(node: string): string {
    const known = this.pairs.get(node);
    if (known !== undefined) return known;
    const path = join(this.path, randomUUID());
    makePipes(path);
    this.pairs.set(node, path);
    return path;
  }

  remove(): void {
    if (!existsSync(this.path)) return;
    chmodSync(this.path, 0o700);
    rmSync(this.path, { recursive: true });
  }
}
