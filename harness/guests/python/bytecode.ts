/** Keeps the bytecode of ordeal_guest for sandboxes, which can only read it. Elsewhere, main.py keeps it by itself. */
import { execFile } from 'node:child_process';
import { projectFile } from '../../build/projectFile.ts';

const timeoutMs = 60_000;

let keeping: Promise<void> | undefined;

/** Uses the machine's interpreter, because a program's may be its own code. A failure only makes starts slower. */
export function keepBytecode(): Promise<void> {
  const args = ['-B', '-I', '-S', projectFile('harness/guests/python/main.py'), 'compile'];
  return (keeping ??= new Promise((resolve) => {
    execFile('python3', args, { cwd: '/', timeout: timeoutMs }, () => resolve());
  }));
}
