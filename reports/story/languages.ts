/** The languages in which violations are explained, by ISO 639 code. */
import { en } from './en.ts';
import { es } from './es.ts';
import type { Sentences } from './sentences.ts';

export const languages: Readonly<Record<string, Sentences>> = { en, es };
