/** Why the playground cannot open a link, or use a setting. */
import { entry, type Texts } from '../message.ts';

export const playgroundMessages = {
  'link-too-long': entry<Texts<'max'>>({
    en: ({ max }) => `it has more than ${max} characters`,
    es: ({ max }) => `tiene más de ${max} caracteres`,
  }),
  'link-unpacks-too-long': entry<Texts<'max'>>({
    en: ({ max }) => `it unpacks to more than ${max} characters`,
    es: ({ max }) => `descomprimido tiene más de ${max} caracteres`,
  }),
  'session-seed': entry({ en: () => 'the seed', es: () => 'la semilla' }),
  'session-integer': entry<Texts<'what' | 'min' | 'max'>>({
    en: ({ what, min, max }) => `${what} must be an integer from ${min} to ${max}`,
    es: ({ what, min, max }) => `${what} debe ser un entero entre ${min} y ${max}`,
  }),
  'link-damaged': entry({
    en: () => 'it is damaged, or was cut short when it was copied',
    es: () => 'está dañado, o se cortó al copiarlo',
  }),
  'link-of-other-version': entry({
    en: () => 'it is from another version of Ordeal',
    es: () => 'es de otra versión de Ordeal',
  }),
};
