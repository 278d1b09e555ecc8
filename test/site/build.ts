/** `npm run site` writes the manual and the playground to `.ci/site/dist`, and fails if a link there is dead. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { $ } from '../../harness/build/shell.ts';
import { deadLinks } from './deadLinks.ts';
import { sitePages } from './pages.ts';
import { redirectPages } from './redirects.ts';

const generator = '.ci/site';
const pages = join(generator, 'pages');
const site = join(generator, 'dist');
const base = `${process.env['ORDEAL_SITE_PATH'] ?? ''}/`;

function writeFiles(folder: string, files: ReadonlyMap<string, string | Buffer>): void {
  for (const [path, contents] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), contents);
  }
}

const inGenerator = $({ cwd: generator, stdio: 'inherit' });
await inGenerator`npm ci --ignore-scripts --no-audit --no-fund`;
rmSync(pages, { recursive: true, force: true });
writeFiles(pages, sitePages());
await inGenerator`npx vitepress build`;
await $`npm run --silent playground -- --out ${join(site, 'playground.html')}`;
writeFiles(site, redirectPages(base));

const dead = deadLinks(site, base);
for (const link of dead) process.stderr.write(`dead link in ${link}\n`);
process.stdout.write(`${site}: ${dead.length} dead links\n`);
process.exitCode = dead.length === 0 ? 0 : 1;
