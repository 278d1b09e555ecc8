/** The names of the stored failures, and the files that belong to each. */
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

export const scenarioFolder = 'test/failures/scenarios';

/** The environment variable with the names that are being regenerated, separated by commas. */
export const regenerateVariable = 'ORDEAL_REGENERATE';

/** If this environment variable is set, every failure is searched for, and none is stored. */
export const searchVariable = 'ORDEAL_SEARCH';

export function isBeingRegenerated(name: string): boolean {
  return process.env[regenerateVariable]?.split(',').includes(name) ?? false;
}

export function pathOf(name: string): string {
  return join(scenarioFolder, `${name}.json`);
}

export function storedNames(): readonly string[] {
  return readdirSync(scenarioFolder).map((file) => basename(file, '.json'));
}

export function testFilesNaming(name: string): readonly string[] {
  return readdirSync('test', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.test\.tsx?$/.test(file))
    .map((file) => join('test', file))
    .filter((file) => {
      const text = readFileSync(file, 'utf8');
      return text.includes('storedFailure(') && text.includes(`'${name}'`);
    });
}
