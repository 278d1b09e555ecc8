/** Runs a program from this folder in new namespaces, and parses its output as JSON. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { isolatedCommand } from '../../../../harness/runtime/netns/isolation.ts';

export async function inNamespaces(file: string, ...args: readonly string[]): Promise<unknown> {
  const main = fileURLToPath(new URL(file, import.meta.url));
  const [program = '', ...rest] = isolatedCommand([process.execPath, '--import', 'tsx', main, ...args]);
  const { stdout } = await promisify(execFile)(program, rest);
  return JSON.parse(stdout);
}
