/** Linux is the oracle: every file in programs/ prints the same for real and in the simulator. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { itLongUnless } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import { assertConforms, missingFor, programsFolder, withBuilt } from './running.ts';

describe('a Linux program prints the same for real and simulated:', () => {
  for (const name of readdirSync(programsFolder).filter((file) => !file.endsWith('.h')))
    itLongUnless(!['Main.java', 'http.go', 'panics.rs'].includes(name))(name, async function () {
      needs(this, await missingFor(name));
      await withBuilt(name, readFileSync(join(programsFolder, name), 'utf8'), assertConforms);
    });
});
