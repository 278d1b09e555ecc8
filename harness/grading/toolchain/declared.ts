/** Reads the oldest version of its language that a program says it needs. */
import { basename } from 'node:path';
import type { ToolName } from '../../contract/grading.ts';
import type { FailedProgram } from '../blame/failedProgram.ts';
import { ownText } from '../submissions/ownFiles.ts';
import { isNewer } from './tools.ts';

export interface Declaration {
  readonly version: string;
  /** Relative to the program's folder. */
  readonly file: string;
}

/** The name of a file, and a pattern whose group is a version or a range in it. */
type Place = readonly [RegExp, RegExp];

const versionFile = /^(?:[a-z]+[-@]|v)?(\d[\d.]*)/m;
const managedAs = (name: string): Place => [
  /^(\.tool-versions|\.?mise\.toml)$/,
  new RegExp(`^(?:${name})[ ="']+(?:[a-z]+-)?(\\d[\\d.]*)`, 'm'),
];

const places: Readonly<Record<ToolName, readonly Place[]>> = {
  python: [
    [/^(pyproject\.toml|Pipfile)$/, /^(?:requires-python|python|python_version) *= *["']([^"'\n]+)/m],
    [/^setup\.(py|cfg)$/, /\bpython_requires *= *["']?([^"'\n]+)/],
    [/\.py$/, /^# requires-python *= *["']([^"'\n]+)/m],
    [/^environment\.ya?ml$/, /- python *([=>].*)/],
    [/^(\.python-version|runtime\.txt)$/, versionFile],
    managedAs('python'),
  ],
  node: [
    [/^package\.json$/, /"(?:engines|volta)"\s*:\s*\{[^{}]*"node"\s*:\s*"([^"]+)/],
    [/^\.(nvmrc|node-version)$/, versionFile],
    managedAs('node|nodejs'),
  ],
  go: [[/^go\.(mod|work)$/, /^go[ \t]+([\d.]+)/m], [/^\.go-version$/, versionFile], managedAs('go|golang')],
  java: [
    [/^pom\.xml$/, /<(?:(?:maven\.compiler\.)?(?:release|source)|java\.version)>\s*([\d.]+)/],
    [
      /^build\.gradle(\.kts)?$/,
      /(?:JavaLanguageVersion\.of\(|JavaVersion\.VERSION_|sourceCompatibility *= *["']?)(\d+)/,
    ],
    [/^\.java-version$/, versionFile],
    managedAs('java'),
  ],
  rust: [
    [/^(Cargo|rust-toolchain)\.toml$/, /^(?:rust-version|channel) *= *["'](1\.[\d.]+)/m],
    [/^rust-toolchain$/, /^(1\.[\d.]+)/],
    managedAs('rust'),
  ],
};

export function declarationsOf(name: ToolName, { folder, files }: FailedProgram): readonly Declaration[] {
  return places[name].flatMap(([fileName, pattern]) =>
    files
      .filter((file) => fileName.test(basename(file)))
      .flatMap((file) => {
        const [, range] = pattern.exec(ownText(folder, file)) ?? [];
        return range === undefined ? [] : [{ version: lowestIn(range), file }];
      }),
  );
}

/** For a range of npm or Python, such as `^20 || >=22` or `<4,>=3.12`. It is 0 if there is no lower bound. */
function lowestIn(range: string): string {
  const bounds = range.split('||').map((alternative) => {
    const withoutLimits = alternative.replace(/(?:<=?|!=) *v?[\d.]+/g, '');
    return /\d{1,4}(?:\.\d{1,4})?/.exec(withoutLimits)?.[0] ?? '0';
  });
  return bounds.reduce((lowest, bound) => (isNewer(lowest, bound) ? bound : lowest));
}
