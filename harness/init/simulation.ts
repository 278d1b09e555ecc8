/** Tells whether the simulator accepts the commands of a manifest. Runs none of the program's code. */
import { resolve } from 'node:path';
import type { Manifest } from '../contract/submission.ts';
import { launchOf } from '../runtime/guest/languages.ts';
import { Unsupported } from '../runtime/guest/machine.ts';
import { unwrapped } from '../runtime/guest/wrappers.ts';

export function simulationNotes(folder: string, manifest: Manifest): readonly string[] {
  const { run, proxy, processes = [{}, { ...proxy }] } = manifest;
  try {
    for (const own of processes) {
      const env = { ...manifest.env, ...own.env };
      const { command, subfolder } = unwrapped({ command: own.run ?? run, folder: resolve(folder), env });
      if (command.includes('gunicorn')) throw new Unsupported('gunicorn, which forks');
      launchOf(command, resolve(folder), subfolder);
    }
    return [];
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    return [`test it with jepsen or grade: sim does not support ${error.message}`];
  }
}
