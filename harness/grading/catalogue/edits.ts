/** Changes to the sources of a Python program. Each throws unless the text that it changes occurs exactly once. */
import { readFileSync } from 'node:fs';
import { projectFile } from '../../build/projectFile.ts';

/** The text of each file, by its name. */
export type Sources = Readonly<Record<string, string>>;
export type Edit = (sources: Sources) => Sources;

export function programSource(file: string): string {
  return readFileSync(projectFile(`harness/grading/catalogue/programs/${file}`), 'utf8');
}

/** Searches all files. */
function change(target: string | RegExp, changed: (found: string) => string): Edit {
  return (sources) => {
    const places = Object.entries(sources).flatMap(([file, text]) =>
      text
        .split(target)
        .slice(1)
        .map(() => file),
    );
    if (places.length !== 1) throw new Error(`expected ${target} once, but found it ${places.length} times`);
    const file = places[0]!;
    return { ...sources, [file]: sources[file]!.replace(target, changed) };
  };
}

export function replace(text: string, replacement: string): Edit {
  return change(text, () => replacement);
}

export function remove(text: string): Edit {
  return replace(text, '');
}

/** Inserts lines above the line that starts with `start`, with the same indentation. */
export function above(start: string, ...lines: readonly string[]): Edit {
  return change(lineStarting(start), (line) => [...indentedAs(line, lines), line].join('\n'));
}

/** Inserts lines below the line that starts with `start`, with the same indentation. */
export function below(start: string, ...lines: readonly string[]): Edit {
  return change(lineStarting(start), (line) => [line, ...indentedAs(line, lines)].join('\n'));
}

/** Gives a constant another value, written in Python. */
export function constant(name: string, value: string | number): Edit {
  return change(new RegExp(`^${name}\\b[^=\\n]*= .*$`, 'm'), (line) => line.replace(/= .*/, `= ${value}`));
}

/** Replaces the top-level function of the same name. */
export function redefine(definition: string): Edit {
  const [, name] = /def (\w+)/.exec(definition) ?? [];
  const wholeFunction = new RegExp(`^def ${name}\\(.*(?:\\n+ .*)*`, 'm');
  return change(wholeFunction, () => definition.trim());
}

/** Adds top-level definitions to `node.py`. */
export function define(definitions: string): Edit {
  return change('def main(', (main) => `${definitions.trim()}\n\n\n${main}`);
}

export function imports(file: string, ...statements: readonly string[]): Edit {
  return (sources) => {
    const lines = sources[file]!.split('\n');
    const first = lines.findIndex((line) => /^(import|from) /.test(line));
    const missing = statements.filter((statement) => !lines.includes(statement));
    return { ...sources, [file]: lines.toSpliced(first, 0, ...missing).join('\n') };
  };
}

/** Replaces a module by another file of `programs/` that has the same interface. */
export function swap(module: string, file: string): Edit {
  return (sources) => ({ ...sources, [module]: programSource(file) });
}

function lineStarting(start: string): RegExp {
  return new RegExp(`^ *${RegExp.escape(start)}.*$`, 'm');
}

function indentedAs(line: string, lines: readonly string[]): readonly string[] {
  const indentation = ' '.repeat(line.search(/\S/));
  return lines.map((each) => indentation + each);
}
