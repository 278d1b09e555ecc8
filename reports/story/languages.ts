/** The languages in which violations are explained, by ISO 639 code. */
import type { ByLanguage } from '../../harness/contract/language.ts';
import { en } from './en.ts';
import { es } from './es.ts';
import type { Sentences } from './sentences.ts';

export const languages: ByLanguage<Sentences> = { en, es };
