/** Cuts a program's text to a length that fits into a message. */
export function truncate(text: string, lengthMax = 200): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)} …` : text;
}

/** The same without a space before the ellipsis, as histories and gaps record it. */
export function shortened(text: string, lengthMax = 200): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
}
