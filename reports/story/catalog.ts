/**
 * Translates messages that the rest of the harness writes in English, using a catalog of templates. Text that matches no
 * template, such as a program's own output, is left unchanged.
 */

/**
 * Pairs of English and translated templates, most specific first. `{a}` matches any text and `{1}` a number, and both
 * are copied unchanged; `<a>` matches a phrase that is translated recursively.
 */
export type Catalog = readonly (readonly [english: string, other: string])[];

/** Longer lines are assumed to be data, and are not translated. */
const lengthMax = 1000;
const placeholder = /\{([a-z])\}|\{(\d)\}|<([a-z])>/g;

/** A heading and the lines indented under it, which are a program's own output. */
const quotedOutput = /^( *)last lines .*:\n(?!\1 +\(nothing\)$)((?:\1 .*(?:\n|$))+)/gm;

/** Translates line by line, keeping the indentation. */
export function translator(catalog: Catalog): (text: string) => string {
  const entries = catalog.map(([english, other]) => ({ pattern: patternOf(english), other }));
  const phrase = (text: string): string => {
    for (const { pattern, other } of entries) {
      const found = pattern.exec(text);
      if (found === null) continue;
      const { groups = {} } = found;
      return other.replace(placeholder, (_, verbatim?: string, number?: string, nested?: string) =>
        nested === undefined ? (groups[verbatim ?? `n${number}`] ?? '') : phrase(groups[nested] ?? ''),
      );
    }
    return text;
  };
  const lines = (text: string): string =>
    text
      .split('\n')
      .map((line) => (line.length > lengthMax ? line : line.replace(/\S.*$/, phrase)))
      .join('\n');
  return (text) => {
    let translated = '';
    let from = 0;
    for (const { 0: whole, 2: output = '', index } of text.matchAll(quotedOutput)) {
      const end = index + whole.length;
      translated += lines(text.slice(from, end - output.length)) + output;
      from = end;
    }
    return translated + lines(text.slice(from));
  };
}

function patternOf(english: string): RegExp {
  let source = '';
  let from = 0;
  for (const { 0: whole, 1: verbatim, 2: number, 3: nested, index } of english.matchAll(placeholder)) {
    source += literal(english.slice(from, index));
    source += number === undefined ? `(?<${verbatim ?? nested}>.*?)` : `(?<n${number}>\\d+)`;
    from = index + whole.length;
  }
  return new RegExp(`^${source}${literal(english.slice(from))}$`, 'u');
}

function literal(text: string): string {
  return text.replace(/[.*+?^$(){}|[\]\\/]/g, '\\$&');
}
