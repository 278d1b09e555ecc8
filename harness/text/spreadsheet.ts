/** Writes CSV (RFC 4180) that spreadsheets can open without evaluating untrusted text. */

/** Spreadsheets evaluate cells that look like formulas. A leading apostrophe prevents that. */
export function plainText(text: string): string {
  return /^\s*[=+\-@]/.test(text) ? `'${text}` : text;
}

/** Formats a row, without a line terminator. */
export function csvLine(cells: readonly string[], separator = ','): string {
  return cells
    .map((cell) =>
      cell.includes(separator) || /["\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell,
    )
    .join(separator);
}
