/** Spanish for what the harness says of programs that do not run, of requests, and in pictures. */
import type { Catalog } from './catalog.ts';
import { picturesEs } from './picturesEs.ts';

/** Programs that were not built, or did not start. */
const starting: Catalog = [
  ['node {a} listens on port {b} instead of {c}', 'el nodo {a} escucha en el puerto {b}, y no en {c}'],
  ['node {a} did not listen on {b} within {1} ms', 'el nodo {a} no escuchó en {b} en {1} ms'],
  ['node {a} could not be started: {b}', 'el nodo {a} no se pudo arrancar: {b}'],
  ['node {a} <b> before it listened on {c}', 'el nodo {a} <b> antes de escuchar en {c}'],
  ['the build of {a} timed out after {1} minutes', 'la compilación de {a} no acabó en {1} minutos'],
  ['the build of {a} <b>', 'la compilación de {a} <b>'],
  ['exited with code {1}', 'terminó con el código {1}'],
  ['exited with code {1}: {a}', 'terminó con el código {1}: {a}'],
  ['was killed by {a}', 'terminó por la señal {a}'],
  ['was killed for <a>', 'se detuvo por <a>'],
  ['using more than {1} MiB of memory', 'usar más de {1} MiB de memoria'],
  ['using more than {1} s of CPU time', 'usar más de {1} s de procesador'],
  ['having more than {1} processes', 'tener más de {1} procesos'],
  ['writing more than {1} MiB to disk', 'escribir más de {1} MiB en el disco'],
  ['writing a file of more than {1} MiB', 'escribir un archivo de más de {1} MiB'],
  ['command: {a}', 'orden: {a}'],
  ['in: {a}', 'en: {a}'],
  ['last lines of output ({a}):', 'últimas líneas de la salida ({a}):'],
  ['last lines that {a} printed:', 'últimas líneas que escribió {a}:'],
  ['(nothing)', '(nada)'],
  ['hint: <a>', 'pista: <a>'],
  [
    "the package '{a}' is not installed: run npm install in the program's folder, or set \"build\" to {b}",
    'el paquete \'{a}\' no está instalado: ejecuta npm install en la carpeta del programa, o pon en "build" {b}',
  ],
  [
    "the module '{a}' is not installed for this Python: install its package with pip",
    "el módulo '{a}' no está instalado para este Python: instala su paquete con pip",
  ],
  [
    'the class {a} has not been compiled: set "build", for example to {b}',
    'la clase {a} no está compilada: pon en "build", por ejemplo, {b}',
  ],
  [
    'the command must stay in the foreground until it is stopped; do not start the server in the background',
    'el comando debe seguir en primer plano hasta que se lo detenga; no arranques el servidor en segundo plano',
  ],
  [
    'run the command above in a shell to reproduce the failure',
    'ejecuta el comando de arriba en una terminal para reproducir el fallo',
  ],
  [
    'the program listens on port {a}, but on another address: bind to {b}',
    'el programa escucha en el puerto {a}, pero en otra dirección: usa {b}',
  ],
  [
    'the program must use the port that it is given in its arguments, environment or stdin, not {a}',
    'el programa debe usar el puerto que recibe en sus argumentos, su entorno o stdin, no el {a}',
  ],
  [
    'the program is running but not listening: check that it binds the given port on {a}. If it starts slowly, raise "readySeconds"',
    'el programa se ejecuta, pero no escucha: comprueba que abre el puerto indicado en {a}. Si tarda en arrancar, aumenta "readySeconds"',
  ],
  [
    '{a} does not exist in the working directory: check the file name in "run"',
    '{a} no existe en el directorio de trabajo: revisa el nombre del archivo en "run"',
  ],
  ["is '{a}' installed and on the PATH?", "¿está '{a}' instalado, y en el PATH?"],
  [
    'port {a} is taken by another program; stop it, or choose other ports',
    'el puerto {a} lo tiene otro programa; detenlo, o elige otros puertos',
  ],
  [
    'the program is never given its port: add {port} to "run", "env" or "stdin"',
    'el programa nunca recibe su puerto: añade {port} a "run", "env" o "stdin"',
  ],
  [
    'port {a} is free, so the conflict is on another port. Check whether every node binds the same extra port',
    'el puerto {a} está libre, así que el conflicto está en otro puerto. Comprueba si todos los nodos abren el mismo puerto adicional',
  ],
  [
    "port {a} is blocked by the node's own old connections (TIME_WAIT, up to a minute).",
    'el puerto {a} está bloqueado por conexiones anteriores del propio nodo (TIME_WAIT, hasta un minuto).',
  ],
  [
    'Set SO_REUSEADDR before binding, so that the node can restart immediately:',
    'Activa SO_REUSEADDR antes de bind para que el nodo pueda reiniciarse de inmediato:',
  ],
  ['with socketserver: {a} in the server class', 'con socketserver: {a} en la clase del servidor'],
  [
    'Node.js, Go and most web frameworks set it by default',
    'Node.js, Go y casi todos los frameworks lo activan por defecto',
  ],
  ['the run had no end, and was stopped', 'la prueba no acababa, y se detuvo'],
  ['the run ended with {a}, and told nothing', 'la prueba terminó con {a}, sin decir nada'],
];

/** Programs that answer otherwise than they say, or not at all. */
const answering: Catalog = [
  [
    '{a} started, but exited when it received a request (<b>)',
    '{a} arrancó, pero terminó solo cuando se le preguntó (<b>)',
  ],
  [
    '{a} started, but exited when it received a request',
    '{a} arrancó, pero terminó solo cuando se le preguntó',
  ],
  ['{a} accepts connections, but never responded', '{a} acepta conexiones, pero no respondió a nadie'],
  [
    '{a} accepts connections, but never responded (<b>)',
    '{a} acepta conexiones, pero no respondió a nadie (<b>)',
  ],
  ['{a} returned an error for every request', '{a} no respondió con éxito a ninguna solicitud'],
  ['{a} returned an error for every request (<b>)', '{a} no respondió con éxito a ninguna solicitud (<b>)'],
  ['connection broken: <a>', 'conexión rota: <a>'],
  ['connection refused', 'conexión rechazada'],
  [
    'the connection closed before a complete response',
    'la conexión se cerró antes de completar la respuesta',
  ],
  ['timeout', 'sin respuesta a tiempo'],
  ['{1} without a JSON object', '{1} sin un objeto JSON'],
  [
    'no <a> ({b}) ever succeeded; {1} of {2} ended with: <c>',
    '<a> ({b}): ninguna tuvo éxito; {1} de {2} acabaron con: <c>',
  ],
  [
    'no <a> ever succeeded; {1} of {2} ended with: <b>',
    '<a>: ninguna tuvo éxito; {1} de {2} acabaron con: <b>',
  ],
  ['no <a> ({b}) ever succeeded; {c}', '<a> ({b}): ninguna tuvo éxito; {c}'],
  ['{a} printed: {b}', '{a} escribió: {b}'],
  [
    'look for an uncaught error in the output above',
    'mira las líneas de arriba: un error que nadie captura termina el programa',
  ],
  [
    'check that every handler finishes its response. If nodes need longer to start, set "readySeconds" in submission.json',
    '¿termina cada función su respuesta? Si los nodos tardan más en responder, dilo con "readySeconds" en submission.json',
  ],
  [
    'send a request to a node with curl to see why it fails',
    'pregunta tú mismo a un nodo, con curl, para ver por qué rechaza',
  ],
  [
    '{a} does not handle <b> and <c> as submission.json describes',
    '{a} no responde a <b> ni a <c> como dice su submission.json',
  ],
  [
    '{a} does not handle <b> as submission.json describes',
    '{a} no responde a <b> como dice su submission.json',
  ],
  [
    'to reproduce, start a node on that port and run: {a}',
    'para reproducirlo, arranca un nodo en ese puerto y ejecuta: {a}',
  ],
  ['{a} returned nothing: {b}', '{a} no respondió nada: {b}'],
  ['{a} returned {1}', '{a} respondió {1}'],
  ['{a} returned {1} {b}', '{a} respondió {1} {b}'],
  ['<a>, or the key has not been written yet', '<a>, o la clave aún no se ha escrito'],
  ['the route does not exist', 'no existe esa ruta'],
  ['this route does not accept {a}', 'esta ruta no acepta {a}'],
  [
    '{1} does not count as success unless submission.json says so',
    '{1} no es un éxito, salvo que submission.json lo diga',
  ],
  [
    'the status {a} does not count as success unless submission.json says so',
    'el estado {a} no es un éxito, salvo que submission.json lo diga',
  ],
  ['the program rejected the request body', 'el programa rechazó el cuerpo de la petición'],
  [
    'the handler failed because the request body lacks {a}',
    'el manejador falló porque al cuerpo de la petición le falta {a}',
  ],
  ['the response must be a JSON object, such as {a}', 'una respuesta tiene que ser un objeto JSON, como {a}'],
  [
    'the result is not in the expected field of the response',
    'el resultado no está en el campo esperado de la respuesta',
  ],
  ['the program redirects to {a}', 'el programa redirige a {a}'],
  ['the program does not speak HTTP', 'no habla HTTP'],
  ['the program seems to speak gRPC', 'parece que habla gRPC'],
  ['the program does not speak gRPC', 'no habla gRPC'],
  ['suggested fix for submission.json:', 'corrección sugerida para submission.json:'],
  [
    'no other route for <a> was found. If the program has one, set it in submission.json:',
    'no se encontró otra ruta para <a>. Si el programa la tiene, indícala en submission.json:',
  ],
  [
    'no other route for <a> was found; the source code mentions {b}. If the program has one, set it in submission.json:',
    'no se encontró otra ruta para <a>; su código nombra {b}. Si el programa la tiene, indícala en submission.json:',
  ],
  [
    'otherwise add one: the program cannot be checked without it',
    'si no, añádela: sin ella no se puede comprobar el programa',
  ],
  [
    '{a} acknowledged {1} writes, but every read returned nothing',
    '{a} confirmó {1} escrituras, pero ninguna lectura devolvió un valor',
  ],
  [
    'write requests contain {a}, which the source code never mentions',
    'las peticiones de escritura contienen {a}, que no aparece en el código fuente',
  ],
  ['write: {a}', 'escritura: {a}'],
  ['read: {a}', 'lectura: {a}'],
  ['write', 'escrituras'],
  ['read', 'lecturas'],
  ['{a} exited with code {1}: {b}', '{a} terminó con el código {1}: {b}'],
  ['{a} exited with code {1}', '{a} terminó con el código {1}'],
  ['{a} was killed for <b>', '{a} se detuvo por <b>'],
];

/** Files that cannot be used. */
const files: Catalog = [
  ['submission.json: <a>', 'submission.json: <a>'],
  ['line {1}, column {2}: <a>', 'línea {1}, columna {2}: <a>'],
  ['JSON does not allow comments', 'JSON no tiene comentarios'],
  ['JSON does not allow a trailing comma', 'después del último no va ninguna coma'],
  ['the JSON is nested too deeply', 'el JSON tiene demasiados niveles de anidamiento'],
  ['the file is empty', 'el archivo está vacío'],
  ['unexpected end of file: a } or ] is missing', 'el archivo acaba demasiado pronto: falta un } o un ]'],
  [
    'field names and strings need straight double quotes (")',
    'los nombres y los textos van entre comillas dobles rectas: "',
  ],
  ['use true, false and null in JSON', 'JSON escribe true, false y null'],
  ['missing comma or colon before this position', 'antes de esto falta una coma o dos puntos'],
  ['{a} must be in double quotes', '{a} tiene que ir entre comillas dobles'],
  [
    'this string is not closed on its line, or has an invalid \\ escape',
    'este texto no acaba en su línea, o le sobra una \\',
  ],
  [
    'this string contains a tab; use \\t or a space',
    'este texto tiene un tabulador: escribe \\t, o un espacio',
  ],
  ['missing {a} before this position', 'antes de esto falta un {a}'],
  ['unexpected character {a}', 'aquí no va {a}'],
  ['example:', 'ejemplo:'],
  ['{a} has no submission.json; found: nothing', '{a} no tiene submission.json; está vacía'],
  ['{a} has no submission.json; found: {b}', '{a} no tiene submission.json; hay: {b}'],
  [
    'if you meant {a}, rename it to submission.json',
    'si te refieres a {a}, cámbiale el nombre a submission.json',
  ],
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
  ['it lacks {a}', 'falta {a}'],
  ['{a} lacks {b}', 'a {a} le falta {b}'],
  ['options: option "{a}" must be <b>, not {c}', 'options: la opción "{a}" tiene que ser <b>, no {c}'],
  ['options: model {a} has no option "{b}"; {c}', 'options: el modelo {a} no tiene la opción "{b}"; {c}'],
  ['a number from {1} to {2}', 'un número de {1} a {2}'],
  ['a number from {1} to {2} (ms, or with a unit: {a})', 'un número de {1} a {2} (ms, o con su unidad: {a})'],
  ['must be an object', 'tiene que ser un objeto'],
  ['{a} must be one of {b}', '{a} tiene que ser uno de {b}'],
  ['{a} must be <b>: {c}, without quotes', '{a} tiene que ser <b>: {c}, sin comillas'],
  ['{a} must be a list: {b}', '{a} tiene que ser una lista: {b}'],
  ['{a} must be <b>', '{a} tiene que ser <b>'],
  ['{a} must not be empty', '{a} no puede estar vacío'],
  ['{a} must have at least {1} <b>', '{a} tiene que tener al menos {1} <b>'],
  ['{a} must have at most {1} <b>', '{a} puede tener como mucho {1} <b>'],
  ['{a} must not contain duplicates', '{a} no puede tener dos veces lo mismo'],
  ['{a} must match pattern {b}', '{a} tiene que seguir el patrón {b}'],
  ['<a> or <b>', '<a> o <b>'],
  ['a string', 'un texto'],
  ['a number', 'un número'],
  ['a whole number', 'un número entero'],
  ['true', 'true'],
  ['false', 'false'],
  ['a list', 'una lista'],
  ['an object', 'un objeto'],
  ['at least {a}', 'al menos {a}'],
  ['at most {a}', 'como mucho {a}'],
  ['more than {a}', 'más de {a}'],
  ['items', 'elementos'],
  ['characters', 'caracteres'],
  ['properties', 'campos'],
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
    '{a} tiene un marcador desconocido {b}; hay {c}',
  ],
  ['ports lists {1} ports, but the cluster has {a} nodes', 'ports tiene {1} puertos, pero hay {a} nodos'],
  ['it cannot be unpacked: {a}', 'no se puede descomprimir: {a}'],
  [
    'it holds more than {1} files, or 2 GiB; a submission is the folder of one program',
    'tiene más de {1} archivos, o 2 GiB; una entrega es la carpeta de un programa',
  ],
  ['it has more than {1} files', 'tiene más de {1} archivos'],
  ['the link {a} leads out of the submission, to {b}', 'el enlace {a} lleva fuera de la entrega, a {b}'],
  [
    'there is no program for {a}: neither a folder {b}, nor a submission.json with {c}',
    'no hay ningún programa para {a}: ni una carpeta {b}, ni un submission.json con {c}',
  ],
  ['bubblewrap, network namespaces', 'bubblewrap, con una red propia para cada nodo'],
  ['none', 'ninguno'],
];

/** What a checker could not decide, or tells in its own words. */
const checking: Catalog = [
  ['<a>, so nothing is proved', '<a>, así que no se demuestra nada'],
  ['there are no operations', 'no hay operaciones'],
  ['no operation succeeded', 'ninguna operación tuvo éxito'],
  ['no read returned a value', 'ninguna lectura devolvió un valor'],

  ['the check ran out of budget', 'el presupuesto de cálculo se agotó antes de decidirlo'],
  [
    '{a}: the final reads returned {b} and {c}, but the replicas may still be converging: not every node was read again after a value last changed',
    '{a}: las últimas respuestas son {b} y {c}, y no todos los nodos la han repetido desde el último cambio',
  ],
  [
    '{a}: the final reads returned {b} and {c}, but there are too few rounds of reads to rule out that the replicas are still converging',
    '{a}: las últimas respuestas son {b} y {c}, y hubo muy pocas lecturas para saber si aún cambian',
  ],
  [
    'acknowledged writes cannot be read back: all final reads of {a} failed, although other keys could be read',
    'no se pueden leer escrituras confirmadas: fallaron todas las lecturas finales de {a}, y no las de otras claves',
  ],
  [
    'all final reads of {a} failed, so it is unknown whether acknowledged writes survived',
    'no se respondió a ninguna lectura final de {a}: no se sabe si siguen ahí las escrituras confirmadas',
  ],
  ['the test is inconclusive: <a> <b>', 'la prueba no muestra nada: <a> <b>'],
  [
    'the operations on {a} up to op {1} have no linearization.',
    'ningún orden explica las respuestas para {a} hasta el evento {1}.',
  ],
];

export const catalogEs: Catalog = [...starting, ...answering, ...files, ...checking, ...picturesEs];
