/** The license notices of the third-party packages that are compiled into the package. */
import type { Metafile } from 'esbuild';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Maps packages that declare Apache-2.0 but ship no copy of it to a package that ships the unmodified text. That text
 * names no copyright holder, so any copy will do.
 */
const licenseSources: Readonly<Record<string, string>> = { '@assemblyscript/loader': '@grpc/grpc-js' };

/** One notice for each package among the inputs, whose paths are relative to `root`. Throws if a package has no license text. */
export function licenseNotices(root: string, builds: readonly Pick<Metafile, 'inputs'>[]): string {
  const folders = builds
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((input) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input) ?? []);
  const notices = [...new Set(folders)].sort().map((folder) => {
    const name = folder.replace(/^.*node_modules\//, '');
    const source = licenseSources[name];
    const text = licenseIn(join(root, source === undefined ? folder : `node_modules/${source}`));
    if (text === undefined) throw new Error(`cannot bundle ${name}: no license text in ${folder}`);
    return `${name}\n\n${text}\n`;
  });
  return notices.join(`\n${'-'.repeat(80)}\n\n`);
}

function licenseIn(folder: string): string | undefined {
  const read = (pattern: RegExp): string =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && pattern.test(entry.name))
      .map(({ name }) => readFileSync(join(folder, name), 'utf8').trim())
      .join('\n\n');
  const license = read(/^(licen[cs]e|copying)/i);
  if (license !== '') return `${license}\n\n${read(/^notice/i)}`.trim();
  // Some packages include the MIT license at the end of their README. The license's name alone is not enough.
  return /^Copyright.*\s+Permission is hereby granted[^]*/m.exec(read(/^readme/i))?.[0];
}
