/** Errors in the syntax, the fields and the options of a JSON file. */
import { entry, type Texts } from '../message.ts';

export const jsonMessages = {
  'not-a-pair': entry<Texts<'pair'>>({
    en: ({ pair }) => `"${pair}" is not of the form name=value`,
    es: ({ pair }) => `"${pair}" no tiene la forma nombre=valor`,
  }),
  'option-twice': entry<Texts<'name'>>({
    en: ({ name }) => `option "${name}" is given twice`,
    es: ({ name }) => `la opción "${name}" aparece dos veces`,
  }),
  'option-value': entry<Texts<'name' | 'expected' | 'given'>>({
    en: ({ name, expected, given }) => `option "${name}" must be ${expected}, not ${given}`,
    es: ({ name, expected, given }) => `la opción "${name}" debe ser ${expected}, no ${given}`,
  }),
  'one-of': entry<Texts<'choices'>>({
    en: ({ choices }) => `one of ${choices}`,
    es: ({ choices }) => `uno de ${choices}`,
  }),
  'in-ms': entry({
    en: () => ' (ms, or with a unit: 5s)',
    es: () => ' (ms, o con su unidad: 5s)',
  }),
  'number-between': entry<Texts<'min' | 'max' | 'unit'>>({
    en: ({ min, max, unit }) => `a number from ${min} to ${max}${unit}`,
    es: ({ min, max, unit }) => `un número de ${min} a ${max}${unit}`,
  }),
  'no-options': entry<Texts<'model' | 'name'>>({
    en: ({ model, name }) => `model ${model} has no options, but "${name}" was given`,
    es: ({ model, name }) => `el modelo ${model} no tiene opciones, pero se indicó "${name}"`,
  }),
  'it-has': entry<Texts<'names'>>({
    en: ({ names }) => `it has ${names}`,
    es: ({ names }) => `tiene ${names}`,
  }),
  'unknown-option': entry<Texts<'model' | 'name' | 'hint'>>({
    en: ({ model, name, hint }) => `model ${model} has no option "${name}"; ${hint}`,
    es: ({ model, name, hint }) => `el modelo ${model} no tiene la opción "${name}"; ${hint}`,
  }),
  'missing-fields': entry<Texts<'where' | 'names'>>({
    en: ({ where, names }) => `${where} is missing ${names}`,
    es: ({ where, names }) => `en ${where} falta ${names}`,
  }),
  'a-string': entry({
    en: () => 'a string',
    es: () => 'una cadena',
  }),
  'a-number': entry({
    en: () => 'a number',
    es: () => 'un número',
  }),
  'a-list': entry({
    en: () => 'a list',
    es: () => 'una lista',
  }),
  items: entry({
    en: () => 'items',
    es: () => 'elementos',
  }),
  characters: entry({
    en: () => 'characters',
    es: () => 'caracteres',
  }),
  fields: entry({
    en: () => 'fields',
    es: () => 'campos',
  }),
  'must-be-one-of': entry<Texts<'values'>>({
    en: ({ values }) => `must be one of ${values}`,
    es: ({ values }) => `debe ser uno de ${values}`,
  }),
  'must-be': entry<Texts<'what'>>({
    en: ({ what }) => `must be ${what}`,
    es: ({ what }) => `debe ser ${what}`,
  }),
  minimum: entry<Texts<'limit'>>({
    en: ({ limit }) => `must be at least ${limit}`,
    es: ({ limit }) => `debe ser al menos ${limit}`,
  }),
  maximum: entry<Texts<'limit'>>({
    en: ({ limit }) => `must be at most ${limit}`,
    es: ({ limit }) => `debe ser como máximo ${limit}`,
  }),
  'exclusive-minimum': entry<Texts<'limit'>>({
    en: ({ limit }) => `must be more than ${limit}`,
    es: ({ limit }) => `debe ser mayor que ${limit}`,
  }),
  'not-empty': entry({
    en: () => 'must not be empty',
    es: () => 'no puede estar vacío',
  }),
  'too-few': entry<Texts<'limit' | 'parts'>>({
    en: ({ limit, parts }) => `must have at least ${limit} ${parts}`,
    es: ({ limit, parts }) => `debe tener al menos ${limit} ${parts}`,
  }),
  'too-many': entry<Texts<'limit' | 'parts'>>({
    en: ({ limit, parts }) => `must have at most ${limit} ${parts}`,
    es: ({ limit, parts }) => `puede tener como máximo ${limit} ${parts}`,
  }),
  pattern: entry<Texts<'pattern'>>({
    en: ({ pattern }) => `must match the pattern ${pattern}`,
    es: ({ pattern }) => `debe seguir el patrón ${pattern}`,
  }),
  'no-duplicates': entry({
    en: () => 'must not contain duplicates',
    es: () => 'no puede contener duplicados',
  }),
  'nearest-field': entry<Texts<'nearest'>>({
    en: ({ nearest }) => `; did you mean '${nearest}'?`,
    es: ({ nearest }) => `; ¿querías decir '${nearest}'?`,
  }),
  'unknown-field': entry<Texts<'name' | 'hint'>>({
    en: ({ name, hint }) => `has an unknown field '${name}'${hint}`,
    es: ({ name, hint }) => `tiene un campo desconocido '${name}'${hint}`,
  }),
  'an-integer': entry({
    en: () => 'a whole number',
    es: () => 'un número entero',
  }),
  'a-boolean': entry({
    en: () => 'true or false',
    es: () => 'true o false',
  }),
  'an-object': entry({
    en: () => 'an object',
    es: () => 'un objeto',
  }),
  'at-position': entry<Texts<'line' | 'column' | 'why'>>({
    en: ({ line, column, why }) => `line ${line}, column ${column}: ${why}`,
    es: ({ line, column, why }) => `línea ${line}, columna ${column}: ${why}`,
  }),
  'json-comment': entry({
    en: () => 'JSON does not allow comments',
    es: () => 'JSON no admite comentarios',
  }),
  'trailing-comma': entry({
    en: () => 'JSON does not allow a trailing comma',
    es: () => 'JSON no admite una coma final',
  }),
  'empty-file': entry({
    en: () => 'the file is empty',
    es: () => 'el archivo está vacío',
  }),
  'nested-too-deeply': entry({
    en: () => 'the JSON is nested too deeply',
    es: () => 'el JSON tiene demasiados niveles de anidamiento',
  }),
  'end-of-file': entry({
    en: () => 'unexpected end of file: a } or ] is missing',
    es: () => 'fin de archivo inesperado: falta un } o un ]',
  }),
  'straight-quotes': entry({
    en: () => 'field names and strings need straight double quotes (")',
    es: () => 'los nombres de campo y las cadenas van entre comillas dobles rectas (")',
  }),
  'python-literal': entry({
    en: () => 'use true, false and null in JSON',
    es: () => 'en JSON se escribe true, false y null',
  }),
  'missing-bracket': entry<Texts<'bracket'>>({
    en: ({ bracket }) => `missing ${bracket} before this position`,
    es: ({ bracket }) => `falta ${bracket} antes de esta posición`,
  }),
  'missing-comma': entry({
    en: () => 'missing comma or colon before this position',
    es: () => 'falta una coma o dos puntos antes de esta posición',
  }),
  unquoted: entry<Texts<'word'>>({
    en: ({ word }) => `${word} must be in double quotes`,
    es: ({ word }) => `${word} debe ir entre comillas dobles`,
  }),
  'tab-in-string': entry({
    en: () => 'this string contains a tab; use \\t or a space',
    es: () => 'esta cadena contiene un tabulador; usa \\t o un espacio',
  }),
  'unclosed-string': entry({
    en: () => 'this string is not closed on its line, or has an invalid \\ escape',
    es: () => 'esta cadena no se cierra en su línea, o tiene un escape \\ no válido',
  }),
  'unexpected-character': entry<Texts<'character'>>({
    en: ({ character }) => `unexpected character ${character}`,
    es: ({ character }) => `carácter inesperado: ${character}`,
  }),
};
