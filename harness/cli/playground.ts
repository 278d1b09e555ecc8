/** `ordeal playground`: writes the page. */
import { statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Command } from 'commander';
import { messageOf, UsageError } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import { inEnglish } from '../contract/messages/index.ts';
import { playgroundPage } from '../playground/index.ts';
import { makeFolder } from '../store/makeFolder.ts';
import { languageFlag } from './language.ts';
import { flag } from './sharedFlags.ts';
import { print } from './terminal.ts';
import { purposes } from './purposes.ts';

interface Flags {
  readonly out?: string;
  readonly language?: Language;
}

const defaultFile = 'playground.html';

const examples = `
Open the file in a browser. It needs no server and no network.

Examples:
  npm run playground
  npm run playground -- --out site/index.html

Manual: harness/docs/models.md`;

export function playgroundCommand(): Command {
  return new Command('playground')
    .description(purposes.playground)
    .addOption(flag('out', { value: 'file', help: 'where to write the page', byDefault: defaultFile }))
    .addOption(languageFlag("language in which the page opens (default: the browser's)").default(undefined))
    .addHelpText('after', examples)
    .action(writePage);
}

async function writePage({ out = defaultFile, language }: Flags): Promise<void> {
  const file = resolve(out);
  const page = await playgroundPage(language);
  try {
    if (out.endsWith('/') || statSync(file, { throwIfNoEntry: false })?.isDirectory())
      throw new UsageError('--out must name a file, not a folder');
    makeFolder(dirname(file), (folder, why) => `${folder}: ${inEnglish(why)}`);
    writeFileSync(file, page);
  } catch (error) {
    throw new UsageError(`cannot write ${file}: ${messageOf(error)}`);
  }
  print(file);
}
