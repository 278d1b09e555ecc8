/** The locale that a program needs to read its own path. Without one, Java finds no class in a folder such as `Ana Pérez`. */

/** Empty if the path is ASCII. */
export function localeFor(path: string): Readonly<Record<string, string>> {
  return /\P{ASCII}/u.test(path) ? { LANG: 'C.UTF-8' } : {};
}
