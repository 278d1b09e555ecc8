/** Spanish for the help's headings and closing notes, and for the parser's complaints. translate.ts explains the keys. */

export const notesEs: Readonly<Record<string, string>> = {
  // Headings
  'Usage:': 'Uso:',
  '[options]': '[opciones]',
  '[command]': '[comando]',
  'Arguments:': 'Argumentos:',
  'Options:': 'Opciones:',
  'Commands:': 'Comandos:',
  'Example:': 'Ejemplo:',
  'Examples:': 'Ejemplos:',
  'Common options:': 'Opciones habituales:',
  'System under test:': 'Sistema que se prueba:',
  'Workload:': 'Carga de trabajo:',
  'Faults and network:': 'Fallos y red:',
  'Maelstrom:': 'Programas de Maelstrom:',
  'Output:': 'Salida:',
  'Execution:': 'Ejecución:',
  'How to read the files:': 'Cómo leer los archivos:',
  'What to grade:': 'Qué calificar:',
  'Across regions:': 'Entre regiones:',
  'What the recommendation has to meet:': 'Qué debe cumplir la recomendación:',
  'How to measure:': 'Cómo medir:',
  'Pass or fail:': 'Umbrales:',
  'Model:': 'Modelo:',
  'Cluster:': 'Clúster:',
  'Node:': 'Nodo:',

  // The list of commands
  'Usage: npm run COMMAND -- [path] [options]': 'Uso: npm run COMANDO -- [ruta] [opciones]',
  '# Describe your program once, then test it under faults':
    '# Describe tu programa una vez, y luego pruébalo con fallos',
  '# Simulate a thousand runs of the reference Raft': '# Simula mil ejecuciones del Raft de referencia',
  '# Check a recorded history': '# Comprueba un historial registrado',
  '# Show the flags of a command': '# Muestra las opciones de un comando',

  // Closing notes
  [`Without --start or --run, it goes on through the manifest's adapter, reads the
compose file, or asks on a terminal.
--run may use the placeholders in harness/docs/your-program.md.`]: `Sin --start ni --run, continúa con el adaptador del manifiesto, lee el
archivo de Compose, o pregunta en la terminal.
--run admite los marcadores de harness/docs/your-program.md.`,
  [`Exit codes: 0 valid, 1 violation, 2 unknown, 3 the program could not be tested,
99 --fail-if, 130 interrupted, 254 usage error, 255 harness error.
Models, options and bugs: npm run list`]: `Códigos de salida: 0 válido, 1 violación, 2 desconocido, 3 no se pudo probar el
programa, 99 --fail-if, 130 interrumpido, 254 error de uso, 255 error de Ordeal.
Modelos, opciones y errores: npm run list`,
  [`Exit codes: 0 no violation, 1 violation, 2 unknown, 3 the program does not start,
99 --fail-if, 130 interrupted, 254 usage error, 255 internal error.
Models, options and bugs: npm run list
Manual: harness/docs/simulation.md`]: `Códigos de salida: 0 sin violaciones, 1 violación, 2 desconocido, 3 el programa
no arranca, 99 --fail-if, 130 interrumpido, 254 error de uso, 255 error de Ordeal.
Modelos, opciones y errores: npm run list
Manual: harness/docs/simulation.md`,
  'Record one line per event, or one row per operation (see {}):':
    'Registra una línea por evento, o una fila por operación (consulta {}):',
  [`Exit codes: 0 valid, 1 violation, 2 unknown, 3 the run's program could not be
tested, 130 interrupted, 254 usage error or rejected file, 255 harness error.`]: `Códigos de salida: 0 válido, 1 violación, 2 desconocido, 3 no se pudo probar el
programa de la ejecución, 130 interrumpido, 254 error de uso o archivo
rechazado, 255 error de Ordeal.`,
  'Grading into the same folder again runs only what has changed.':
    'Al volver a calificar en la misma carpeta, solo se ejecuta lo que cambió.',
  [`Exit codes: 0 all graded, 2 some grades are withheld or missing, 130 interrupted,
254 usage error or nothing to grade, 255 harness error.
Manual: harness/docs/grading.md`]: `Códigos de salida: 0 todo calificado, 2 hay notas pendientes o que faltan,
130 interrumpido, 254 error de uso o nada que calificar, 255 error de Ordeal.
Manual: harness/docs/grading.md`,
  [`Exit codes:
  0  passed                              99   a failed threshold or regression
  1  a claimed guarantee was violated    130  interrupted
  2  no data for a threshold             254  usage error
  3  the program cannot be measured      255  Ordeal failed`]: `Códigos de salida:
  0  superado                            99   umbral incumplido o regresión
  1  se violó una garantía prometida     130  interrumpido
  2  faltan datos para un umbral         254  error de uso
  3  no se puede medir el programa       255  error de Ordeal`,
  'Results: {}': 'Resultados: {}',
  "The environment variable BROWSER names another browser than the system's.":
    'La variable de entorno BROWSER elige un navegador distinto al del sistema.',
  [`Exit codes:
  0  every host is healthy               254  usage error
  2  a host could not be confirmed`]: `Códigos de salida:
  0  todos los hosts están bien          254  error de uso
  2  no se pudo confirmar un host`,
  'Open the file in a browser. It needs no server and no network.':
    'Abre el archivo en un navegador. No necesita servidor ni red.',
  'Use one terminal per node, or npm run cluster to start them all.':
    'Usa una terminal por nodo, o npm run cluster para arrancarlos todos.',
  'A crdt node. Its ids may start at 0, which is detected from its journal, its peers or the order of the ports:':
    'Un nodo crdt. Sus identificadores pueden empezar en 0, lo que se deduce de su diario, de sus pares o del orden de los puertos:',
  'A proxy for three nodes that run with --set proxy=on:':
    'Un proxy para tres nodos que se ejecutan con --set proxy=on:',
  [`A leader-follower node also reads NODE_ID, ES_LIDER, SEGUIDORES, URL_LIDER,
PUERTO, MIN_CONFIRMACIONES_REQUERIDAS, HEARTBEAT_INTERVAL, HEARTBEAT_TIMEOUT and
ARCHIVO_LOG from the environment. Flags take precedence.`]: `Un nodo leader-follower también lee del entorno NODE_ID, ES_LIDER, SEGUIDORES,
URL_LIDER, PUERTO, MIN_CONFIRMACIONES_REQUERIDAS, HEARTBEAT_INTERVAL,
HEARTBEAT_TIMEOUT y ARCHIVO_LOG. Las opciones tienen prioridad.`,

  // The console of a cluster
  'Console commands:': 'Comandos de la consola:',
  'write as a client would (through a proxy, if there is one); prompts for missing arguments':
    'escribe como un cliente (a través de un proxy, si lo hay); pide los argumentos que falten',
  'read as a client would': 'lee como un cliente',
  'read a key from the leader, or from NODE': 'lee una clave del líder, o de NODE',
  'write a key; VALUE is JSON or plain text': 'escribe una clave; VALUE es JSON o texto',
  'compare-and-set': 'compara y asigna',
  'append to a list': 'añade a una lista',
  'delete a key': 'borra una clave',
  'add to the counter; a negative amount subtracts': 'suma al contador; una cantidad negativa resta',
  'read the counter': 'lee el contador',
  'send SIGKILL': 'envía SIGKILL',
  'send SIGTERM, then SIGKILL': 'envía SIGTERM, y luego SIGKILL',
  'restart a node with its data': 'reinicia un nodo con sus datos',
  'send SIGSTOP': 'envía SIGSTOP',
  'send SIGCONT': 'envía SIGCONT',
  'partition two groups (cut 1 2,3); oneway blocks only traffic from the first to the second':
    'separa dos grupos (cut 1 2,3); oneway solo bloquea el tráfico del primero al segundo',
  'remove all partitions': 'quita todas las particiones',
  'start a new node and add it to the cluster': 'arranca un nodo nuevo y lo añade al clúster',
  'remove a node from the cluster': 'quita un nodo del clúster',
  'transfer leadership to a node': 'cede el liderazgo a un nodo',
  "show each node's state and leader, and the cut links":
    'muestra el estado y el líder de cada nodo, y los enlaces cortados',
  'show this list': 'muestra esta lista',
  'stop the cluster (or press Ctrl-D or Ctrl-C)': 'detiene el clúster (o pulsa Ctrl-D o Ctrl-C)',

  // Complaints
  '(--help shows all options, with examples)': '(--help muestra todas las opciones, con ejemplos)',
  '(Did you mean one of {}?)': '(¿Querías decir alguna de estas: {}?)',
  '(Did you mean {}?)': '(¿Querías decir {}?)',
  'a command is missing.': 'falta el comando.',
  "error: unknown option '{}'": "error: no existe la opción '{}'",
  "error: unknown command '{}'": "error: no existe el comando '{}'",
  "error: missing required argument '{}'": "error: falta el argumento '{}'",
  "error: option '{}' argument missing": "error: falta el valor de la opción '{}'",
  "error: option '{}' cannot be used with option '{}'": "error: la opción '{}' no se puede usar con '{}'",
  "error: option '{}' argument '{}' is invalid. {text}": "error: la opción '{}' no admite el valor '{}'. {}",
  "error: too many arguments: '{}' is not the value of any flag. {text}":
    "error: sobran argumentos: '{}' no es el valor de ninguna opción. {}",
  'This command takes no path; jepsen, sim, bench and grade run your program':
    'Este comando no admite una ruta; jepsen, sim, bench y grade ejecutan tu programa',
  'Write lists without spaces, as in a,b': 'Escribe las listas sin espacios, como en a,b',
  'Allowed choices are {}.': 'Elige entre: {}.',
  'Expected a whole number from {} to {}.': 'Se esperaba un número entero entre {} y {}.',
  'Expected a positive number.': 'Se esperaba un número positivo.',
  'Expected a time such as 500ms, 30s or 2m, above 0 and at most {} seconds.':
    'Se esperaba un tiempo como 500ms, 30s o 2m, mayor que 0 y de {} segundos como máximo.',
  'Expected a time such as 90m or 2h, above 0 and at most {}h.':
    'Se esperaba un tiempo como 90m o 2h, mayor que 0 y de {}h como máximo.',
  'Expected i/n with i from 1 to n, such as 1/3.': 'Se esperaba i/n, con i entre 1 y n, como 1/3.',
  'Expected a probability of at least 0 and below 1, such as 0.01 or 1%.':
    'Se esperaba una probabilidad desde 0 y menor que 1, como 0.01 o 1%.',
  'Expected the name of a file, not of a folder.':
    'Se esperaba el nombre de un archivo, no el de una carpeta.',
  '{} cannot be written: {}.': 'No se puede escribir {}: {}.',
  'Expected {} or github.': 'Se esperaba {} o github.',
};
