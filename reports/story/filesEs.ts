/** Spanish for errors in the files of a submission. */
import type { Catalog } from './catalog.ts';

/** The `api` mapping and .proto files. */
const api: Catalog = [
  ['api {a} is unknown; <b>', 'api {a} no existe; <b>'],
  ['api.{a} is not a known operation; <b>', 'api.{a} no es una operación conocida; <b>'],
  ['did you mean {a}?', '¿querías decir {a}?'],
  ['expected one of {a}', 'se esperaba uno de {a}'],
  [
    'api.{a} needs a "{b}", because {c} has no default for this operation',
    'api.{a} necesita "{b}", porque {c} no define un valor por defecto para esta operación',
  ],
  [
    'api.{a} must use {b} in its path or body; otherwise the program never receives it',
    'api.{a} debe usar {b} en su ruta o en su cuerpo; si no, el programa nunca lo recibe',
  ],
  [
    'api.{a} needs "result": the response field that holds the result, such as "value", or "" for the whole body',
    'api.{a} necesita "result": el campo de la respuesta que contiene el resultado, como "value", o "" para todo el cuerpo',
  ],
  [
    'api.{a} applies only to HTTP. With gRPC, api can only remove operations (set them to null). To use your own service, set "proto"',
    'api.{a} solo se aplica a HTTP. Con gRPC puedes poner una operación a null para quitarla, o indicar "proto" para usar tu propio servicio',
  ],
  ['api.leader applies only to HTTP; remove it', 'api.leader solo se aplica a HTTP; quítalo'],
  [
    'api.{a} applies only to HTTP; use "answers" to classify gRPC responses',
    'api.{a} solo se aplica a HTTP; usa "answers" para clasificar las respuestas gRPC',
  ],
  ['proto implies gRPC; remove "transport": "http"', 'proto implica gRPC; quita "transport": "http"'],
  [
    'api cannot name an HTTP profile when proto is set; map operations to methods instead: {a}',
    'api no puede nombrar un perfil HTTP si hay proto; asigna un método a cada operación: {a}',
  ],
  [
    'api must map operations to the methods of {a}, for example: {b}',
    'api debe asignar a cada operación un método de {a}, por ejemplo: {b}',
  ],
  ['api.operations.{a}: <b>', 'api.operations.{a}: <b>'],
  ['proto: <a>', 'proto: <a>'],
  ['{a} has no service with methods', '{a} no tiene ningún servicio con métodos'],
  [
    '{a} is a streaming method; only unary methods are supported',
    '{a} es un método de streaming; solo se admiten métodos unarios',
  ],
  [
    'there is no method {a} (did you mean {b}?); available methods: {c}',
    'no existe el método {a} (¿querías decir {b}?); métodos disponibles: {c}',
  ],
  ['there is no method {a}; available methods: {b}', 'no existe el método {a}; métodos disponibles: {b}'],
  ['must name one field of {a}, not the whole message', 'debe nombrar un campo de {a}, no el mensaje entero'],
  [
    '{a} has type {b}, which cannot hold a written value',
    '{a} es de tipo {b}, que no puede contener un valor escrito',
  ],
  ['{a} has type {b}, which has no field {c}', '{a} es de tipo {b}, que no tiene el campo {c}'],
  [
    '{a} has no field {b} (did you mean {c}?); it has {d}',
    '{a} no tiene el campo {b} (¿querías decir {c}?); tiene {d}',
  ],
  ['{a} has no field {b}; it has {c}', '{a} no tiene el campo {b}; tiene {c}'],
  [
    '{a} must be an object, because its protobuf type is {b}',
    '{a} es un mensaje de tipo {b}, así que necesita un objeto',
  ],
  ['{a} is a map, so it needs an object', '{a} es un map, así que necesita un objeto'],
  ['{a} is a repeated field, so it needs a list', '{a} es un campo repeated, así que necesita una lista'],
  ['{a} is <b>, which cannot hold {c}', '{a} es <b>, que no puede contener {c}'],
  ['{a} imports more than {1} files', '{a} importa más de {1} archivos'],
  ['{a}, line {1}: <b>', '{a}, línea {1}: <b>'],
  ['cannot find the import {a}', 'no se encuentra el archivo importado {a}'],
  ['there is no type {a}; did you mean {b}?', 'no existe el tipo {a}; ¿querías decir {b}?'],
  ['there is no type {a}', 'no existe el tipo {a}'],
  [
    '{a} ends unexpectedly: a } or ; may be missing',
    '{a} termina de forma inesperada: puede faltar un } o un ;',
  ],
];

/** The syntax and fields of submission.json. */
const manifest: Catalog = [
  ['submission.json: <a>', 'submission.json: <a>'],
  ['line {1}, column {2}: <a>', 'línea {1}, columna {2}: <a>'],
  ['JSON does not allow comments', 'JSON no admite comentarios'],
  ['JSON does not allow a trailing comma', 'JSON no admite una coma final'],
  ['the JSON is nested too deeply', 'el JSON tiene demasiados niveles de anidamiento'],
  ['the file is empty', 'el archivo está vacío'],
  ['unexpected end of file: a } or ] is missing', 'fin de archivo inesperado: falta un } o un ]'],
  [
    'field names and strings need straight double quotes (")',
    'los nombres de campo y las cadenas van entre comillas dobles rectas (")',
  ],
  ['use true, false and null in JSON', 'en JSON se escribe true, false y null'],
  ['missing comma or colon before this position', 'falta una coma o dos puntos antes de esta posición'],
  ['{a} must be in double quotes', '{a} debe ir entre comillas dobles'],
  [
    'this string is not closed on its line, or has an invalid \\ escape',
    'esta cadena no se cierra en su línea, o tiene un escape \\ no válido',
  ],
  [
    'this string contains a tab; use \\t or a space',
    'esta cadena contiene un tabulador; usa \\t o un espacio',
  ],
  ['missing {a} before this position', 'falta {a} antes de esta posición'],
  ['unexpected character {a}', 'carácter inesperado: {a}'],
  ['example:', 'ejemplo:'],
  [
    "to write one, run ordeal init in the program's folder",
    'para crearlo, ejecuta ordeal init en la carpeta del programa',
  ],
  ['{a} has no {b}; found: nothing', '{a} no tiene {b}; la carpeta está vacía'],
  ['{a} has no {b}; found: {c} … and {1} more', '{a} no tiene {b}; contiene: {c} … y {1} más'],
  ['{a} has no {b}; found: {c}', '{a} no tiene {b}; contiene: {c}'],
  [
    '{a} has no {b}, but several of its subfolders do. Choose one, such as {c}',
    '{a} no tiene {b}, pero varias de sus subcarpetas sí. Elige una, por ejemplo con {c}',
  ],
  [
    '{a} is too large: {1} bytes, and the limit is {2}',
    '{a} es demasiado grande: {1} bytes, y el límite es {2}',
  ],
  ['{a} cannot be read: {b}', 'no se puede leer {a}: {b}'],
  [
    '{a}: Maelstrom programs cannot be graded or benchmarked. To test this program, run: {b}',
    '{a}: los programas de Maelstrom no se pueden calificar ni medir. Para probar este programa, ejecuta: {b}',
  ],
  ['if you meant {a}, rename it to {b}', 'si te refieres a {a}, cámbiale el nombre a {b}'],
  [
    "has an unknown field '{a}'; did you mean '{b}'?",
    "tiene un campo desconocido '{a}'; ¿querías decir '{b}'?",
  ],
  ["has an unknown field '{a}'", "tiene un campo desconocido '{a}'"],
  [
    "{c} has an unknown field '{a}'; did you mean '{b}'?",
    "{c} tiene un campo desconocido '{a}'; ¿querías decir '{b}'?",
  ],
  ["{c} has an unknown field '{a}'", "{c} tiene un campo desconocido '{a}'"],
  ['the object', 'el objeto'],
  ["<a> is missing '{b}", "en <a> falta '{b}"],
  ['options: option "{a}" must be <b>, not {c}', 'options: la opción "{a}" debe ser <b>, no {c}'],
  ['options: model {a} has no option "{b}"; <c>', 'options: el modelo {a} no tiene la opción "{b}"; <c>'],
  ['it has {a}', 'tiene {a}'],
  ['one of {a}', 'uno de {a}'],
  ['a number from {1} to {2}', 'un número de {1} a {2}'],
  ['a number from {1} to {2} (ms, or with a unit: {a})', 'un número de {1} a {2} (ms, o con su unidad: {a})'],
  ['must be <a>', 'debe ser <a>'],
  ['{a} must be one of {b}', '{a} debe ser uno de {b}'],
  ['{a} must be <b>: {c}, without quotes', '{a} debe ser <b>: {c}, sin comillas'],
  ['{a} must be a list: {b}', '{a} debe ser una lista: {b}'],
  ['{a} must be <b> or <c> or <d> or <e>', '{a} debe ser <b>, <c>, <d> o <e>'],
  ['{a} must be <b> or <c> or <d>', '{a} debe ser <b>, <c> o <d>'],
  ['{a} must be <b> or <c>', '{a} debe ser <b> o <c>'],
  ['{a} must be <b>', '{a} debe ser <b>'],
  ['{a} must not be empty', '{a} no puede estar vacío'],
  ['{a} must have at least {1} <b>', '{a} debe tener al menos {1} <b>'],
  ['{a} must have at most {1} <b>', '{a} puede tener como máximo {1} <b>'],
  ['{a} must not contain duplicates', '{a} no puede contener duplicados'],
  ['{a} must match the pattern {b}', '{a} debe seguir el patrón {b}'],
  ['true or false', 'true o false'],
  ['a string', 'una cadena'],
  ['a number', 'un número'],
  ['a whole number', 'un número entero'],
  ['true', 'true'],
  ['false', 'false'],
  ['a list', 'una lista'],
  ['an object', 'un objeto'],
  ['at least {a}', 'al menos {a}'],
  ['at most {a}', 'como máximo {a}'],
  ['more than {a}', 'más de {a}'],
  ['items', 'elementos'],
  ['characters', 'caracteres'],
  ['fields', 'campos'],
  [
    'model "{a}" is unknown; did you mean "{b}"? available models: {c}',
    'el modelo "{a}" no existe; ¿querías decir "{b}"? modelos disponibles: {c}',
  ],
  ['model "{a}" is unknown; available models: {b}', 'el modelo "{a}" no existe; modelos disponibles: {b}'],
  [
    '{a} has an unknown placeholder {b}; did you mean {c}?',
    '{a} tiene un marcador desconocido {b}; ¿querías decir {c}?',
  ],
  [
    '{a} has an unknown placeholder {b}; expected one of {c}',
    '{a} tiene un marcador desconocido {b}; se esperaba uno de {c}',
  ],
  [
    '{a} has length {1}, but needs one entry for each of {2} nodes and {3} proxies',
    '{a} tiene longitud {1}, pero necesita una entrada por cada uno de los {2} nodos y {3} proxies',
  ],
  [
    '{a} has length {1}, but needs one entry for each of {2} nodes',
    '{a} tiene longitud {1}, pero necesita una entrada por cada uno de los {2} nodos',
  ],
  [
    'env.{a} cannot be set: Ordeal uses it to find its processes',
    'no se puede definir env.{a}: Ordeal la usa para encontrar sus procesos',
  ],
];

export const filesEs: Catalog = [...api, ...manifest];
