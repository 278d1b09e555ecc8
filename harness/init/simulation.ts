/** Tells whether the simulator accepts the commands of a manifest. Runs none of the program's code. */
import { resolve } from 'node:path';
import type { Manifest } from '../contract/submission.ts';
import { launchOf } from '../guests/languages.ts';
import { Unsupported, UnsupportedInLanguage } from '../guests/machine.ts';
import { missingForNative } from '../guests/native/installation.ts';
import { unwrapped } from '../guests/wrappers.ts';
import { message, phraseOfError, type Phrase } from '../contract/messages/index.ts';
import { hasOwnClient } from '../targets/submission/adapter.ts';

export function simulationNotes(folder: string, manifest: Manifest): readonly Phrase[] {
  if (hasOwnClient({ folder, manifest }))
    return [message('init.not-simulated', { what: message('init.own-client') })];
  const { run, proxy, processes = [{}, { ...proxy }] } = manifest;
  try {
    for (const own of processes) {
      const env = { ...manifest.env, ...own.env };
      const origin = unwrapped({ command: own.run ?? run, folder: resolve(folder), env });
      if (origin.command.includes('gunicorn')) throw new UnsupportedInLanguage(message('init.gunicorn'));
      launchOf(origin);
    }
    return [];
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error;
    if (error instanceof UnsupportedInLanguage && missingForNative() === undefined) return [];
    return [message('init.not-simulated', { what: phraseOfError(error) })];
  }
}
