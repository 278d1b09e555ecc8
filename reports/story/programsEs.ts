/** Spanish for the diagnosis of programs that do not start or do not respond correctly. */
import type { Catalog } from './catalog.ts';

/** Build and start-up failures. */
const starting: Catalog = [
  ['node {a} listens on port {b} instead of {c}', 'el nodo {a} escucha en el puerto {b} en lugar de {c}'],
  [
    'no attempt is known to have hit the leader, since the other nodes went on at once',
    'no consta que algún intento alcanzara al líder, pues los demás nodos siguieron de inmediato',
  ],
  [
    'an operation that prepares it did not succeed in time',
    'una operación que la prepara no tuvo éxito a tiempo',
  ],
  ['the run ended before the test did', 'la ejecución terminó antes que la prueba'],
  ['node {a} was not ready within {1} ms', 'el nodo {a} no estuvo listo en {1} ms'],
  ['node {a} did not listen on {b} within {1} ms', 'el nodo {a} no empezó a escuchar en {b} en {1} ms'],
  ['node {a} could not be started: {b}', 'no se pudo arrancar el nodo {a}: {b}'],
  ['{a} could not be started: {b}', 'no se pudo arrancar {a}: {b}'],
  ['node {a} <b> before it listened on {c}', 'el nodo {a} <b> antes de escuchar en {c}'],
  ['the build of {a} timed out after {1} minutes', 'la compilación de {a} superó el límite de {1} minutos'],
  ['the build of {a} <b>', 'la compilación de {a} <b>'],
  ['exited with code {1}', 'terminó con el código {1}'],
  ['exited with code {1}: {a}', 'terminó con el código {1}: {a}'],
  ['was killed by {a}', 'terminó por la señal {a}'],
  ['was interrupted', 'se interrumpió'],
  ['was killed for <a>', 'se detuvo por <a>'],
  ['using more than {1} MiB of memory', 'usar más de {1} MiB de memoria'],
  ['using more than {1} s of CPU time', 'usar más de {1} s de CPU'],
  ['having more than {1} processes', 'tener más de {1} procesos'],
  ['writing more than {1} MiB to disk', 'escribir más de {1} MiB en el disco'],
  ['writing a file of more than {1} MiB', 'escribir un archivo de más de {1} MiB'],
  ['command: {a}', 'comando: {a}'],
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
    'the program is running but not listening: check that it binds the given TCP port (clients cannot use UDP) on {a}. If it starts slowly, raise "readySeconds"',
    'el programa se ejecuta, pero no escucha: comprueba que abre el puerto TCP indicado (los clientes no pueden usar UDP) en {a}. Si tarda en arrancar, aumenta "readySeconds"',
  ],
  [
    '{a} does not exist in the working directory: check the file name in "run"',
    '{a} no existe en el directorio de trabajo: revisa el nombre del archivo en "run"',
  ],
  ["is '{a}' installed and on the PATH?", "¿está '{a}' instalado y en el PATH?"],
  [
    'the script has Windows line endings: convert them to LF, or start "run" with {a}',
    'el script tiene finales de línea de Windows: conviértelos a LF, o empieza "run" con {a}',
  ],
  ['the command is empty; name a program', 'el comando está vacío; indica un programa'],
  [
    'too many open files: raise the limit with ulimit -n',
    'demasiados archivos abiertos: aumenta el límite con ulimit -n',
  ],
  [
    'too many processes: stop some, or raise the limit with ulimit -u',
    'demasiados procesos: detén algunos, o aumenta el límite con ulimit -u',
  ],
  [
    '{a} is a folder; give the path of the program inside it',
    '{a} es una carpeta; indica la ruta del programa que contiene',
  ],
  ['there is no file {a}', 'no existe el archivo {a}'],
  ['make it executable: chmod +x {a}', 'hazlo ejecutable: chmod +x {a}'],
  [
    'check that the interpreter in its #! line is installed',
    'comprueba que el intérprete de su línea #! está instalado',
  ],
  [
    'port {1} of {a} is taken by another program; stop that program, or choose other ports',
    'el puerto {1} de {a} está ocupado por otro programa; detén ese programa o elige otros puertos',
  ],
  [
    'port {a} is taken by another program; stop that program, or choose other ports',
    'el puerto {a} está ocupado por otro programa; detén ese programa o elige otros puertos',
  ],
  [
    'the program is never given its port: add {port} to "run", "env" or "stdin"',
    'el programa nunca recibe su puerto: añade {port} a "run", "env" o "stdin"',
  ],
  [
    'the node reported an address in use, but its own port {a} is free. Check whether all nodes try to bind the same additional port',
    'el nodo informó de una dirección en uso, pero su puerto {a} está libre. Comprueba si todos los nodos intentan abrir el mismo puerto adicional',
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
];

/** Missing and unexpected responses. */
const responses: Catalog = [
  [
    '{a} started, but exited when it received a request (<b>)',
    '{a} arrancó, pero terminó al recibir una solicitud (<b>)',
  ],
  [
    '{a} started, but exited when it received a request',
    '{a} arrancó, pero terminó al recibir una solicitud',
  ],
  ['{a} accepts connections, but never responded', '{a} acepta conexiones, pero nunca respondió'],
  ['{a} accepts connections, but never responded (<b>)', '{a} acepta conexiones, pero nunca respondió (<b>)'],
  ['{a} returned an error for every request', '{a} respondió con un error a todas las solicitudes'],
  [
    '{a} returned an error for every request (<b>)',
    '{a} respondió con un error a todas las solicitudes (<b>)',
  ],
  ['client error: <a>', 'error del cliente: <a>'],
  ['cannot connect: <a>', 'no se puede conectar: <a>'],
  ['connection broken: <a>', 'conexión interrumpida: <a>'],
  ['unusable response: <a>', 'respuesta inutilizable: <a>'],
  ['connection refused', 'conexión rechazada'],
  [
    'the connection closed before a complete response',
    'la conexión se cerró antes de completar la respuesta',
  ],
  ['timeout', 'tiempo de espera agotado'],
  ['{1} without a JSON object', '{1} sin un objeto JSON'],
  ['{1} with error: {a}', '{1} con el error: {a}'],
  ['{1} with status {a}', '{1} con el estado {a}'],
  ['{1} without the result{a}', '{1} sin el resultado{a}'],
  ['not an HTTP response', 'no es una respuesta HTTP'],
  ['the response was not HTTP/2, which gRPC requires', 'la respuesta no usa HTTP/2, que gRPC necesita'],
  [
    'HTTP {1}; only 200 counts as success, unless "statuses" in submission.json says otherwise',
    'HTTP {1}; solo 200 cuenta como éxito, salvo que "statuses" en submission.json indique otra cosa',
  ],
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
  ['look for an uncaught error in the output above', 'busca un error no capturado en la salida anterior'],
  [
    'check that every handler finishes its response. If nodes need longer to start or to respond, set "readySeconds" or "timeoutMs" in submission.json',
    'comprueba que cada manejador completa su respuesta. Si los nodos tardan más en arrancar o en responder, ajusta "readySeconds" o "timeoutMs" en submission.json',
  ],
  [
    'send a request to a node with curl to see why it fails',
    'envía una solicitud a un nodo con curl para ver por qué falla',
  ],
  [
    '{a} does not handle <b> and <c> as submission.json describes',
    '{a} no atiende <b> ni <c> como indica submission.json',
  ],
  ['{a} does not handle <b> as submission.json describes', '{a} no atiende <b> como indica submission.json'],
  [
    'to reproduce, run this with a node listening on the port in the URL: {a}',
    'para reproducirlo, arranca un nodo en el puerto de este comando y ejecuta: {a}',
  ],
  ['{a} returned nothing: <b>', '{a} no respondió: <b>'],
  ['{a} returned {1}', '{a} respondió {1}'],
  ['{a} returned {1} {b}', '{a} respondió {1} {b}'],
  ['<a>, or the key has not been written yet', '<a>, o la clave aún no se ha escrito'],
  ['the route does not exist', 'no existe esa ruta'],
  [
    'the .proto file declares this method, but the process that clients connect to does not implement it',
    'el archivo .proto declara este método, pero el proceso al que se conectan los clientes no lo implementa',
  ],
  [
    'the service has no such method; if the program has its own .proto file, set "proto" in submission.json',
    'el servicio no tiene ese método; si el programa tiene su propio archivo .proto, indica "proto" en submission.json',
  ],
  ['this route does not accept {a}', 'esta ruta no acepta {a}'],
  [
    '{1} does not count as success unless submission.json lists it',
    '{1} no cuenta como éxito, salvo que submission.json lo indique',
  ],
  [
    'the response body has "status": {a}, which submission.json does not list as a success',
    'el estado {a} no cuenta como éxito, salvo que submission.json lo indique',
  ],
  ['the program rejected the request body', 'el programa rechazó el cuerpo de la solicitud'],
  [
    'the handler failed because the request body is missing {a}',
    'el manejador falló porque al cuerpo de la solicitud le falta {a}',
  ],
  ['the response must be a JSON object, such as {a}', 'la respuesta debe ser un objeto JSON, como {a}'],
  [
    'the result is not in the expected field of the response',
    'el resultado no está en el campo esperado de la respuesta',
  ],
  ['the program redirects to {a}', 'el programa redirige a {a}'],
  ['the program does not speak HTTP', 'el programa no usa HTTP'],
  ['the program seems to speak gRPC', 'el programa parece usar gRPC'],
  ['the program does not speak gRPC', 'el programa no usa gRPC'],
  ['suggested fix for submission.json:', 'corrección sugerida para submission.json:'],
  [
    'no other route for <a> was found. If the program has such a route, set it in submission.json:',
    'no se encontró otra ruta para <a>. Si el programa la tiene, indícala en submission.json:',
  ],
  [
    'no other route for <a> was found; the source code mentions {b}. If the program has such a route, set it in submission.json:',
    'no se encontró otra ruta para <a>; su código nombra {b}. Si el programa la tiene, indícala en submission.json:',
  ],
  [
    'otherwise add the route to the program, or write a client adapter and set "client" to its file',
    'si no, añade la ruta al programa, o escribe un adaptador de cliente e indica su archivo en "client"',
  ],
  [
    '{a} acknowledged {1} writes, but every read returned nothing',
    '{a} confirmó {1} escrituras, pero ninguna lectura devolvió un valor',
  ],
  [
    'write requests contain {a}, which the source code never mentions',
    'las solicitudes de escritura contienen {a}, que no aparece en el código fuente',
  ],
  ['write: {a}', 'escritura: {a}'],
  ['read: {a}', 'lectura: {a}'],
  ['write', 'escrituras'],
  ['read', 'lecturas'],
  ['{a} exited with code {1}: {b}', '{a} terminó con el código {1}: {b}'],
  ['{a} exited with code {1}', '{a} terminó con el código {1}'],
  ['{a} was killed for <b>', '{a} se detuvo por <b>'],
];

export const programsEs: Catalog = [...starting, ...responses];
