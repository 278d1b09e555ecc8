/** The languages in which Ordeal speaks to people, by ISO 639 code. JSON is always in English. */

export const languageCodes = ['en', 'es'] as const;

export type Language = (typeof languageCodes)[number];

/** One value for each language, so that a missing translation fails the type check. */
export type ByLanguage<T> = Readonly<Record<Language, T>>;

export function isLanguage(code: string): code is Language {
  return (languageCodes as readonly string[]).includes(code);
}
