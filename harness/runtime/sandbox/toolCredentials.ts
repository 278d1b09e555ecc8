/** Hides the credentials that package managers keep inside their installations, which a sandbox shows. */
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';

/** Cargo's, which hold nothing else. */
const credentialFiles = ['credentials', 'credentials.toml'];
/** Cargo's and npm's. A build may need their other settings, so they are hidden only if they hold a credential. */
const settingFiles = ['config', 'config.toml', 'etc/npmrc'];
const credential = /(?:token|_auth|password)\s*=|:\/\/[^/\s]*@/i;

/** What Maven needs of its configuration folder. The settings.xml beside these holds passwords. */
export const mavenFiles: readonly string[] = ['m2.conf', 'logging', 'toolchains.xml'];

/** The arguments of bubblewrap that cover the credentials in an installation. They go after its mount. */
export function credentialMasks(installation: string, emptyFile: string): readonly string[] {
  const pathsOf = (names: readonly string[]): readonly string[] =>
    names.map((name) => join(installation, name));
  const files = [
    ...pathsOf(credentialFiles).filter((file) => existsSync(file)),
    ...pathsOf(settingFiles).filter(holdsCredential),
  ];
  return [...files.flatMap((file) => ['--ro-bind', emptyFile, file]), ...mavenMask(installation)];
}

function holdsCredential(file: string): boolean {
  return orElse(() => lstatSync(file).isFile() && credential.test(readFileSync(file, 'utf8')), false);
}

/** Maven stops at settings that it cannot read, so their folder is put together without them. */
function mavenMask(installation: string): readonly string[] {
  const folder = join(installation, 'conf');
  if (!existsSync(join(installation, 'bin', 'mvn'))) return [];
  // Debian's is a link into /etc, of which a sandbox shows only `mavenFiles`.
  if (lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  const shown = mavenFiles.map((name) => join(folder, name)).filter((path) => existsSync(path));
  return ['--tmpfs', folder, ...shown.flatMap((path) => ['--ro-bind', path, path]), '--remount-ro', folder];
}
