/** The process of one unit. Its arguments are the unit's compiled module, its name, and the mark of its processes. */
import { pathToFileURL } from 'node:url';
import { endProcesses } from './endProcesses.ts';
import { unitIn, type Outcome } from './unit.ts';

const [module = '', name = '', mark = ''] = process.argv.slice(2);

// The runner has been killed.
process.once('disconnect', () => void endProcesses(mark).then(() => process.exit(1)));

async function run(): Promise<Outcome> {
  const unit = unitIn((await import(pathToFileURL(module).href)) as object, name);
  if (unit === undefined) throw new Error('its module does not export it');
  return unit.run();
}

process.send!(await run().catch((error: unknown) => ({ passed: false, figure: String(error) })), () =>
  process.exit(0),
);
