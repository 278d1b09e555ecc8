/** Lists what an installed Python module offers. Imports nothing, since a student chooses the module. */
import { spawnSync } from 'node:child_process';
import type { Commands } from '../submissions/missingPackages.ts';

const listMembers = `
import sys
sys.path[:] = [path for path in sys.path if path]
import ast, pkgutil
from importlib.machinery import PathFinder
folders = sys.path
for part in sys.argv[1].split("."):
    spec = PathFinder.find_spec(part, folders)
    folders = list(spec.submodule_search_locations or [])
for module in pkgutil.iter_modules(folders):
    print(module.name)
with open(spec.origin, "rb") as source:
    for statement in ast.parse(source.read()).body:
        if isinstance(statement, (ast.ClassDef, ast.FunctionDef, ast.AsyncFunctionDef)):
            print(statement.name)
        elif isinstance(statement, ast.ImportFrom):
            for alias in statement.names:
                print(alias.asname or alias.name)
`;

const timeoutMs = 20_000;

/** Its submodules, classes and functions, as far as its files show them. */
export function membersOf({ run: [command = ''] }: Commands, module: string): readonly string[] {
  // An interpreter that is given by its path may be the student's own file.
  const interpreter = /^(python|pypy)[\d.]*t?$/.test(command) ? command : 'python3';
  const options = { cwd: '/', encoding: 'utf8', timeout: timeoutMs } as const;
  const { error, stdout } = spawnSync(interpreter, ['-c', listMembers, module], options);
  return error === undefined ? stdout.split('\n') : [];
}
