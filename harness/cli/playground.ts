/** `ordeal playground`: writes the page. */
import { statSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { Command } from 'commander';
import { messageOf, UsageError } from '../contract/exit.ts';
import { playgroundPage } from '../playground/page.ts';
import { makeFolder } from '../store/makeFolder.ts';

const defaultFile = 'playground.html';

const examples = `
Open the file in a browser. It needs no server and no network.

Examples:
  npm run playground
  npm run playground -- --out site/index.html

Manual: harness/docs/playground.md`;

export function playgroundCommand(): Command {
  return new Command('playground')
    .description('Write a web page with a live cluster that you can break by hand')
    .option('--out <file>', `where to write the page (default: ${defaultFile})`)
    .addHelpText('after', examples)
    .action(writePage);
}

async function writePage({ out = defaultFile }: { readonly out?: string }): Promise<void> {
  const file = resolve(out);
  const page = await playgroundPage();
  try {
    if (out.endsWith('/') || statSync(file, { throwIfNoEntry: false })?.isDirectory())
      throw new UsageError('--out must name a file, not a folder');
    makeFolder(dirname(file), (folder, why) => `${folder}: ${why}`);
    writeFileSync(file, page);
  } catch (error) {
    throw new UsageError(`cannot write ${file}: ${messageOf(error)}`);
  }
  process.stdout.write(`${file}\n`);
}
