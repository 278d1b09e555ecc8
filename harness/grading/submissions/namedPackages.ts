/** Reads which third-party packages a program declares or imports. Runs none of its code. */
import { isBuiltin } from 'node:module';
import { basename, dirname, extname, join } from 'node:path';
import { isObject, type Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import { ownFilesIn, ownText } from './ownFiles.ts';

export interface NamedPackage {
  readonly name: string;
  /** The file that names it, relative to the program's folder. */
  readonly file: string;
  /** It is declared for some platforms or versions only. */
  readonly isConditional?: true;
}

type Distribution = Omit<NamedPackage, 'file'>;

/** The distributions in requirements.txt and pyproject.toml. */
export function declaredForPython(folder: string): readonly NamedPackage[] {
  const requirements = ownText(folder, 'requirements.txt').split('\n');
  return [
    ...requirements.flatMap(distributionOf).map((one) => ({ ...one, file: 'requirements.txt' })),
    ...dependenciesIn(ownText(folder, 'pyproject.toml')).map((one) => ({ ...one, file: 'pyproject.toml' })),
  ];
}

function distributionOf(requirement: string): readonly Distribution[] {
  const [line = ''] = requirement.trim().split(/\s+#/, 1);
  const [, name] = /^([A-Za-z0-9][\w.-]*)\s*(?:$|[[(<>=!~@;])/.exec(line) ?? [];
  return name === undefined ? [] : [{ name, ...(line.includes(';') && { isConditional: true }) }];
}

/** The standard `[project]` table, and Poetry's own. */
function dependenciesIn(toml: string): readonly Distribution[] {
  const tables = toml.split(/^(?=\[)/m);
  const table = (name: string): string => tables.find((text) => text.startsWith(`[${name}]`)) ?? '';
  const [, rest = ''] = table('project').split(/^dependencies\s*=\s*\[/m, 2);
  const tokens = [...rest.matchAll(/"([^"\n]*)"|'([^'\n]*)'|#.*|\]/g)];
  const end = tokens.findIndex(([token]) => token === ']');
  const listed = tokens.slice(0, Math.max(0, end)).map(([, double, single]) => double ?? single ?? '');
  const keys = [...table('tool.poetry.dependencies').matchAll(/^([\w.-]+)\s*=/gm)].map(([, key]) => key!);
  return [
    ...listed.flatMap(distributionOf),
    ...keys.filter((key) => key !== 'python').map((name) => ({ name })),
  ];
}

/** The `dependencies` in package.json. */
export function declaredForNode(folder: string): readonly NamedPackage[] {
  const parsed = orElse(() => JSON.parse(ownText(folder, 'package.json')) as Json, null);
  const dependencies = isObject(parsed) ? parsed['dependencies'] : undefined;
  const names = isObject(dependencies) ? Object.keys(dependencies) : [];
  return names.map((name) => ({ name, file: 'package.json' }));
}

/** Tests and their helpers need packages that the program does not. */
const testFile =
  /(^|\/)(tests?|__tests__)\/|(^|\/)(test_[^/]*|conftest\.py|setup\.py)$|[._](test|spec)\.\w+$/;

export function isTestFile(file: string): boolean {
  return testFile.test(file);
}

/** The top-level modules that are imported unconditionally and are not the program's own. Includes the standard library. */
export function importedByPython(folder: string): readonly NamedPackage[] {
  const files = ownFilesIn(folder);
  const own = new Set(files.flatMap((file) => file.split('/').map((part) => part.split('.', 1)[0])));
  return files
    .filter((file) => extname(file) === '.py' && !testFile.test(file))
    .flatMap((file) => pythonImports(ownText(folder, file)).map((name) => ({ name, file })))
    .filter(({ name }) => !own.has(name));
}

function pythonImports(source: string): readonly string[] {
  const code = source.replace(/("""|''')[^]*?\1/g, '');
  return [...code.matchAll(/^(?:from +(\w+)[\w.]* +import\b|import +([^#;\n]+))/gm)].flatMap(
    ([, from, list = '']) => from ?? list.split(',').flatMap((part) => /^\s*(\w+)/.exec(part)?.[1] ?? []),
  );
}

const nodeImport =
  /^(?:(?:import|export)(?! type\b)[^'";=]{0,2000}?\bfrom|import|(?:const|let|var) [^=;]{1,2000}= *require *\() *['"]((?:@[\w.-]+\/)?\w[\w.-]*)(?:\/[^'"]*)?['"]/gm;

/** The packages that are imported unconditionally, apart from Node's own. */
export function importedByNode(folder: string): readonly NamedPackage[] {
  return ownFilesIn(folder)
    .filter(
      (file) => /\.[cm]?[jt]s$/.test(file) && !testFile.test(file) && !/\.config\./.test(basename(file)),
    )
    .flatMap((file) =>
      [...ownText(folder, file).matchAll(nodeImport)].map(([, name]) => ({ name: name!, file })),
    )
    .filter(({ name }) => !isBuiltin(name));
}

/** The folders in which Node looks for a package that this file imports. */
export function packageFoldersOf(file: string): readonly string[] {
  const parent = dirname(file);
  return parent === file ? [] : [join(parent, 'node_modules'), ...packageFoldersOf(parent)];
}
