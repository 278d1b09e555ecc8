/**
 * Writes harness/grading/toolchain/additions.json by comparing real toolchains. The arguments are the paths of each release of
 * `python3` and `node`, oldest first, and of the newest `go` and `java`, which know their earlier releases.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { projectFile } from '../../../../../harness/build/projectFile.ts';

type Release = readonly [version: string, names: readonly string[]];

const oldestGo = 18;
const javaReleases = ['11', '17', '21', '25'];

const given = (name: string): string[] => process.argv.slice(2).filter((path) => basename(path) === name);
const script = (name: string): string => projectFile(`test/harness/grading/toolchain/additions/${name}`);

function linesOf(command: string, ...args: string[]): string[] {
  return execFileSync(command, args, { encoding: 'utf8', maxBuffer: 2 ** 26, stdio: 'pipe' })
    .trim()
    .split('\n');
}

function releasesOf(name: string, version: RegExp, lister: string): Release[] {
  return given(name).map((path) => [
    version.exec(linesOf(path, '--version')[0]!)![0],
    linesOf(path, script(lister)),
  ]);
}

/** `path/package`, `package.Name` and `Type.Member`, from the lists that Go ships. */
function goReleases(go: string): Release[] {
  const [root = '', version = ''] = linesOf(go, 'env', 'GOROOT', 'GOVERSION');
  const declaration =
    /^pkg (?!syscall|debug|go\/)([\w/]+), \w+ (?:\(\*?(\w+)\S*\) |(\w+) (?:struct|interface), )?(\w+)/gm;
  const names: string[] = [];
  const releases: Release[] = [];
  for (let minor = 0; minor <= Number(version.split('.')[1]); minor++) {
    const text = readFileSync(join(root, 'api', minor === 0 ? 'go1.txt' : `go1.${minor}.txt`), 'utf8');
    for (const [, path = '', receiver, type, name] of text.matchAll(declaration))
      names.push(path, `${receiver ?? type ?? basename(path)}.${name}`);
    if (minor >= oldestGo) releases.push([`1.${minor}`, [...names]]);
  }
  return releases;
}

/** By version. The members of a new owner are left out, since a program fails on the owner first. */
function additionsIn(releases: readonly Release[]): Record<string, string[]> {
  const ownerOf = (name: string): string => name.slice(0, name.lastIndexOf('.') + 1);
  const additions = releases.slice(1).map(([version, names], at): [string, string[]] => {
    const earlier = new Set(releases.slice(0, at + 1).flatMap(([, known]) => known));
    const owners = new Set([...earlier].flatMap((name) => [ownerOf(name), `${name}.`]));
    const added = names.filter(
      (name) => !earlier.has(name) && owners.has(ownerOf(name)) && !name.includes('._'),
    );
    return [
      version,
      [...new Set(added)]
        .sort()
        .join(' ')
        .match(/\S.{0,99}(?= |$)/g) ?? [],
    ];
  });
  return Object.fromEntries(additions);
}

const table = {
  python: additionsIn(releasesOf('python3', /\d+\.\d+/, 'names.py')),
  node: additionsIn(releasesOf('node', /\d+/, 'names.cjs')),
  go: additionsIn(goReleases(given('go')[0]!)),
  java: additionsIn(
    javaReleases.map((release) => [release, linesOf(given('java')[0]!, script('Names.java'), release)]),
  ),
};
writeFileSync(projectFile('harness/grading/toolchain/additions.json'), `${JSON.stringify(table, null, 2)}\n`);
