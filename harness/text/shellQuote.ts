/** Quoting for POSIX shells, used for every command that Ordeal prints or passes to a shell. */

/** Single quotes are the only quotes in which a shell expands nothing. Plain words stay unquoted, for readability. */
export function shellQuote(word: string): string {
  return /^[\w.,:=/+-]+(@[\d.]+)?$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

export function shellCommand(words: readonly string[]): string {
  return words.map(shellQuote).join(' ');
}

/** The words of a command as they are typed: with their quotes, and with the spaces before them. */
export function typedWords(command: string): string[] {
  return command.match(/ *(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^ ])+/g) ?? [];
}
