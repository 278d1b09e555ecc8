/** Spanish for the descriptions of commands, arguments and flags. translate.ts explains the keys. */

export const descriptionsEs: Readonly<Record<string, string>> = {
  // Defaults
  '{text} (choices: {}, default: {})': '{} (valores: {}; por defecto: {})',
  '{text} (choices: {})': '{} (valores: {})',
  '{text} (default: {}, env: {})': '{} (por defecto: {}; variable: {})',
  '{text} (env: {})': '{} (variable: {})',
  '{text} (default: {text})': '{} (por defecto: {})',
  none: 'ninguno',
  all: 'todos',
  random: 'al azar',
  'random; for a submission its "nodes" or 3, and also 4 and 5 if it elects leaders':
    'al azar; en una entrega, su "nodes" o 3, y también 4 y 5 si elige líderes',
  inferred: 'se deduce',
  detected: 'se detecta',
  best: 'la mejor ubicación',
  'the nearest submission.json': 'el submission.json más cercano',
  'what the system claims': 'la que promete el sistema',
  'links; netns for databases': 'links; netns para bases de datos',
  '{}; 1 with --test': '{}; 1 con --test',
  '{}, if the system claims to survive them. From {} s on, built-in models add {}':
    '{}, si el sistema promete tolerarlos. A partir de {} s, los modelos incluidos añaden {}',
  'only if needed': 'solo si hace falta',
  '{}; {} for your Python or compiled servers, and defineReplicas':
    '{}; {} para tus servidores en Python o compilados, y para defineReplicas',
  'each in turn': 'todas, por turnos',
  'one per core': 'uno por núcleo',
  "the run's claim, or else the spec's strictest guarantee":
    'la que promete la ejecución o, si no, la más estricta de la especificación',
  'empty; for EDN registers, tries both nil and 0': 'vacío; con registros en EDN, prueba nil y 0',
  'depends on the format': 'depende del formato',
  "the one for each submission's model": 'la del modelo de cada entrega',
  'enough for all cores': 'las necesarias para ocupar todos los núcleos',
  'as the roster states it': 'la que indique la lista',
  "the model's": 'el del modelo',
  "the model's built-in rubric": 'la rúbrica incluida para el modelo',
  "the rubric's model": 'el modelo de la rúbrica',
  "the rubric's, or quorum": 'el de la rúbrica, o quorum',
  'lnkd-disk, measured at LinkedIn; exponential:2ms for --system and for your program':
    'lnkd-disk, medida en LinkedIn; exponential:2ms para --system y para tu programa',
  'all quorum sizes, one-round and ABD': 'todos los tamaños de quórum, con una ronda y con ABD',
  'in all regions equally': 'en todas las regiones por igual',
  'as a majority does, at least 1': 'tantos como tolera una mayoría, y al menos 1',
  'one per node failure': 'uno por cada nodo caído',
  "the browser's": 'el del navegador',
  'any free ports': 'cualquier puerto libre',
  'a temporary one': 'una temporal',

  // Several commands
  'show this help': 'muestra esta ayuda',
  'display help for command': 'muestra la ayuda del comando',
  'language of messages and reports': 'idioma de los mensajes y los informes',
  'cluster size': 'número de nodos',
  'cluster size, or several such as 3,5': 'número de nodos, o varios como 3,5',
  'set an option, such as r=1; repeatable': 'fija una opción, como r=1; repetible',
  'plant a known bug in the model, and set what it needs':
    'planta un error conocido en el modelo, con las opciones que necesita',
  "comma-separated faults, 'all' or 'none'": "fallos separados por comas, 'all' o 'none'",
  'length of a run, such as 90s or 2m': 'duración de una ejecución, como 90s o 2m',
  'the first seed': 'la primera semilla',
  'your program; the same as giving its path': 'tu programa; equivale a indicar su ruta',
  'read this file instead of submission.json': 'lee este archivo en vez de submission.json',
  'override fields of submission.json': 'sustituye campos de submission.json',
  'with --test: check the promises of this item of rubric.yaml':
    'con --test: comprueba las promesas de este criterio de rubric.yaml',
  'the operations that clients run': 'las operaciones que hacen los clientes',
  'the guarantee to check': 'la garantía que se comprueba',
  'number of clients': 'número de clientes',
  'operations per second; 0 is unlimited': 'operaciones por segundo; 0 es sin límite',
  'mean time between random faults, which then replace the situations':
    'tiempo medio entre fallos aleatorios, que entonces sustituyen a las situaciones',
  'mean time between faults': 'tiempo medio entre fallos',
  'a disk fault keeps some unsynced sectors and loses others':
    'un fallo de disco conserva algunos sectores sin sincronizar y pierde otros',
  "a fault schedule file, or a past run's config.json":
    'un archivo con un plan de fallos, o el config.json de una ejecución anterior',
  'delay between nodes, such as 5ms, wan or a file': 'retardo entre nodos, como 5ms, wan o un archivo',
  "a Maelstrom program; put its arguments after '--'":
    "un programa de Maelstrom; pon sus argumentos después de '--'",
  'use the settings of a Gossip Glomers challenge': 'usa los ajustes de un reto de Gossip Glomers',
  'the neighbours of broadcast nodes': 'los vecinos de cada nodo en broadcast',
  'where results are stored': 'dónde se guardan los resultados',
  'also report to a CI system: {} or github; repeatable':
    'informa también a un sistema de CI: {} o github; repetible',
  'print the results as JSON': 'imprime los resultados en JSON',
  'isolate a program that you do not trust': 'aísla un programa en el que no confías',
  'worker processes': 'procesos de trabajo',
  'do only part i of n; combine the parts with merge': 'hace solo la parte i de n; une las partes con merge',
  'Combine the results of several shards': 'Une los resultados de varias partes',

  // init
  'Create a submission.json for your program, then try a write and a read':
    'Crea el submission.json de tu programa, y prueba una escritura y una lectura',
  "the program's folder": 'la carpeta del programa',
  'command with which you start a node or the cluster; repeatable':
    'comando con el que arrancas un nodo o el clúster; repetible',
  'the reply that acknowledges a write': 'la respuesta que confirma una escritura',
  "where a reply has the value: 'VALUE (\\S+)'": "dónde tiene el valor una respuesta: 'VALUE (\\S+)'",
  'the reply to a read of a missing key': 'la respuesta al leer una clave inexistente',
  'commands that write a key, then read it; repeatable':
    'comandos que escriben una clave y luego la leen; repetible',
  'the reference model that your program implements': 'el modelo de referencia que implementa tu programa',
  'command with placeholders that starts any one node':
    'comando con marcadores que arranca un nodo cualquiera',
  "the compose file, relative to the program's folder":
    'el archivo de Compose, relativo a la carpeta del programa',
  'command to run once, before the nodes start':
    'comando que se ejecuta una vez, antes de arrancar los nodos',
  'ports that your program hard-codes': 'puertos que tu programa fija en su código',
  'hosts that your program hard-codes': 'hosts que tu programa fija en su código',
  'the program loses its data in a crash': 'el programa pierde sus datos al caerse',
  "draft a submission's description for this rubric, in the sandbox":
    'prepara en el sandbox la descripción de una entrega para esta rúbrica',
  'with --rubric: the submission, student or team in the class':
    'con --rubric: la entrega, el estudiante o el equipo de la clase',
  'overwrite an existing submission.json': 'sobrescribe el submission.json que ya exista',

  // jepsen
  'Test a cluster of real processes under faults': 'Prueba un clúster de procesos reales sometido a fallos',
  "your program's folder, or a file with your own test":
    'la carpeta de tu programa, o un archivo con tu propia prueba',
  'a database, or a file with your own test': 'una base de datos, o un archivo con tu propia prueba',
  "run a directed test (a scripted scenario), your function FILE:NAME, or 'all' that apply":
    "ejecuta una prueba dirigida (un escenario con guion), tu función ARCHIVO:NOMBRE o, con 'all', todas las aplicables",
  'try n seeds, and stop at the first violation': 'prueba n semillas, y se detiene en la primera violación',
  "number of clients, such as 5, or '2n' for two per node":
    "número de clientes, como 5, o '2n' para dos por nodo",
  'allow faults on the hosts that your test lists':
    'permite provocar fallos en los hosts que enumera tu prueba',
  'links (proxies), netns (namespaces) or, for databases, loopback':
    'links (proxies), netns (espacios de nombres) o, para bases de datos, loopback',
  'isolate each node and limit its resources; needs --network netns':
    'aísla cada nodo y limita sus recursos; necesita --network netns',
  "exit 99 on a condition such as '{}'": "termina con 99 si se cumple una condición como '{}'",
  "print results.json, with the run folder's path added":
    'imprime results.json, junto con la ruta de la carpeta de la ejecución',

  // sim
  'Simulate many runs in virtual time, each exactly reproducible':
    'Simula muchas ejecuciones en tiempo virtual, todas reproducibles con exactitud',
  'the folder of your program, or a file with your own test':
    'la carpeta de tu programa, o un archivo con tu propia prueba',
  'stop at the first seed that fails': 'se detiene en la primera semilla que falla',
  'how many seeds to try': 'cuántas semillas probar',
  'test the current code against a run folder, a scenario file or a folder of runs':
    'prueba el código actual con una ejecución guardada, un archivo de escenario o una carpeta de ejecuciones',
  'simulate Python and JavaScript at their system calls':
    'simula Python y JavaScript al nivel de sus llamadas al sistema',
  'virtual time per run': 'tiempo virtual de cada ejecución',
  'mix of faults, as NAME or NAME@RELEASE: {}': 'mezcla de fallos, como NOMBRE o NOMBRE@VERSIÓN: {}',
  'with --replay: do not try the original seed and other timings':
    'con --replay: no intenta la semilla original ni otros tiempos',
  'with --replay: run this node under gdb, or under pdb for Python':
    'con --replay: ejecuta este nodo con gdb, o con pdb si es Python',
  'where the first failure is stored': 'dónde se guarda la primera ejecución fallida',
  'store the first failure without shrinking it': 'guarda la primera ejecución fallida sin reducirla',
  'do not shrink or store the first failure': 'no reduce ni guarda la primera ejecución fallida',
  'the --json output of each shard': 'la salida de --json de cada parte',

  // check
  'Check recorded histories for consistency violations':
    'Busca violaciones de consistencia en historiales registrados',
  'history files, run folders, or - for stdin':
    'archivos de historial, carpetas de ejecución, o - para la entrada estándar',
  'the kind of object, such as queue, or a file with your own spec or test':
    'el tipo de objeto, como queue, o un archivo con tu propia especificación o prueba',
  "the guarantee to check, or 'strongest' to list the strongest that hold":
    "la garantía que se comprueba, o 'strongest' para ver las más fuertes que se cumplen",
  'search for this long, such as 10m, and print the seeds that were covered':
    'busca durante este tiempo, como 10m, e indica las semillas que cubrió',
  'time limit per file': 'tiempo máximo por archivo',
  'print only the verdicts, which is faster': 'imprime solo los veredictos, lo que es más rápido',
  'also write an HTML report': 'escribe también un informe HTML',
  'initial value of every key, as JSON': 'valor inicial de todas las claves, en JSON',
  'file format, such as jsonl, csv or edn': 'formato del archivo, como jsonl, csv o edn',
  'how to read the columns and values of a table (a JSON file or inline JSON)':
    'cómo leer las columnas y los valores de una tabla (JSON, en un archivo o en línea)',
  'which column has which role, such as start=t0,end=t1':
    'qué papel tiene cada columna, como start=t0,end=t1',
  'check per-client files as one history, in order of time':
    'comprueba los archivos de cada cliente como un solo historial, en orden cronológico',
  'order events as in the file (default) or by timestamp':
    'ordena los eventos como en el archivo (por defecto) o por su marca de tiempo',
  'ignore null reads, or treat null as a value': 'ignora las lecturas nulas, o trata null como un valor',
  'ignore a failed cas (default), or infer that the key did not hold the expected value':
    'ignora un cas fallido (por defecto), o deduce que la clave no tenía el valor esperado',
  'whether a transaction sees its own writes': 'si una transacción ve sus propias escrituras',
  'print the results as a JSON array': 'imprime los resultados como una lista JSON',
  "also write the history in Jepsen's EDN format": 'escribe también el historial en el formato EDN de Jepsen',
  'list the specs, formats and guarantees': 'enumera las especificaciones, los formatos y las garantías',

  // grade
  'Grade submissions against a rubric and explain every lost point':
    'Califica entregas con una rúbrica y explica cada punto perdido',
  'folders or archives (.zip, .tar, .tar.gz), a folder of them, or a download from Moodle, Canvas or Gradescope':
    'carpetas o archivos comprimidos (.zip, .tar, .tar.gz), una carpeta que los contenga, o una descarga de Moodle, Canvas o Gradescope',
  "a YAML or JSON file, a unit's folder, or a built-in rubric: {}":
    'un archivo YAML o JSON, la carpeta de una unidad o una rúbrica incluida: {}',
  'class list as CSV; grades.csv keeps its rows and columns':
    'lista de la clase en CSV; grades.csv conserva sus filas y columnas',
  'only show whose each file is, the grade column, missing packages and the estimated time':
    'solo muestra de quién es cada archivo, la columna de la nota, los paquetes que faltan y el tiempo estimado',
  'grade only these comma-separated submissions, students or teams and keep the other grades':
    'califica solo estas entregas, estudiantes o equipos, separados por comas, y conserva las demás notas',
  'when resuming, rerun trials that failed without a counterexample, such as by timing out':
    'al reanudar, repite las pruebas que fallaron sin contraejemplo, como las que agotaron su tiempo',
  'submissions to grade in parallel': 'entregas que se califican en paralelo',
  'fit grading into about this time, such as 90m, by giving every submission fewer random runs':
    'ajusta la calificación a este tiempo aproximado, como 90m, con menos ejecuciones aleatorias por entrega',
  'stop after this time and leave unfinished rubric items ungraded':
    'se detiene pasado este tiempo y deja sin calificar los criterios pendientes',
  'run submissions with your own permissions': 'ejecuta las entregas con tus propios permisos',
  "the roster's column for the grade, such as a Canvas assignment":
    'la columna de la lista donde va la nota, como una tarea de Canvas',
  "the maximum of the roster's grade column": 'la nota máxima de esa columna de la lista',
  'replace grades that the roster already has': 'sustituye las notas que ya tenga la lista',
  'Apply your own points to a graded class, without running anything':
    'Aplica tus propios puntos a una clase calificada, sin ejecutar nada',
  'CSV with the columns submission, item, points and reason':
    'CSV con las columnas entrega, criterio, puntos y motivo',
  'CSV with your own points; later gradings into the same folder remember it':
    'CSV con tus propios puntos; se recuerda al volver a calificar en la misma carpeta',
  'the --out folder of each shard': 'la carpeta --out de cada parte',
  'Test a rubric against correct and buggy programs':
    'Pone a prueba una rúbrica con programas correctos y con errores',
  'your own correct program, to use instead of the reference model':
    'tu propio programa correcto, en lugar del modelo de referencia',
  'rubric to test': 'rúbrica que se pone a prueba',
  'reference model to test, with and without its bugs':
    'modelo de referencia que se prueba, con y sin sus errores',
  'the same as giving its path': 'equivale a indicar su ruta',
  'runs of the correct program': 'ejecuciones del programa correcto',
  'how many correct programs in other styles to grade, or their comma-separated names':
    'cuántos programas correctos de otros estilos calificar, o sus nombres separados por comas',
  "instead, grade this many small random changes to a unit's solution":
    'en su lugar, califica este número de pequeños cambios al azar en la solución de una unidad',
  "instead, grade this many pairs of a unit's known mistakes":
    'en su lugar, califica este número de pares de errores conocidos de una unidad',
  'with --mutants or --pairs: which sample to draw': 'con --mutants o --pairs: qué muestra se extrae',
  'with --mutants: only show the changes': 'con --mutants: solo muestra los cambios',
  'runs in parallel': 'ejecuciones en paralelo',
  'output folder; an interrupted calibration resumes from it':
    'carpeta de salida; una calibración interrumpida se reanuda desde ella',
  'Write a hand-out: a starter node, its README and the public rubric':
    'Crea el material para los estudiantes: el código inicial, su enunciado y la rúbrica pública',
  'model that students implement: {}': 'modelo que implementan los estudiantes: {}',
  'programming language of the starter node': 'lenguaje de programación del código inicial',
  'rubric or unit to hand out': 'rúbrica o unidad que se reparte',
  'output folder; must be new or empty': 'carpeta de salida; debe ser nueva o estar vacía',
  "Build an autograder, or the students' package":
    'Crea un calificador automático, o el paquete para estudiantes',
  'Write a package of Ordeal for students, without solutions or solved examples':
    'Crea un paquete de Ordeal para estudiantes, sin soluciones ni ejemplos resueltos',
  'Build and start the starter of an unpacked autograder':
    'Compila y arranca el código inicial de un autograder descomprimido',
  'Build a Gradescope autograder that contains the rubric and this Ordeal version':
    'Crea un calificador para Gradescope con la rúbrica y esta versión de Ordeal',
  'rubric to grade by': 'rúbrica con la que se califica',
  'the timeout that is set in Gradescope': 'el tiempo límite configurado en Gradescope',
  'output file': 'archivo de salida',

  // bench
  'Compare latency, throughput, staleness and availability':
    'Compara latencia, rendimiento, lecturas obsoletas y disponibilidad',
  'your program or test; add --model or --compare to compare it with reference models':
    'tu programa o prueba; añade --model o --compare para compararlo con los modelos de referencia',
  'several models, comma-separated': 'varios modelos, separados por comas',
  'try several values, such as r=1,3 or r=1..3; several sweeps try every combination':
    'prueba varios valores, como r=1,3 o r=1..3; con varios barridos, prueba todas las combinaciones',
  'only in virtual time: fast and deterministic': 'solo en tiempo virtual: rápido y determinista',
  'only on real processes': 'solo con procesos reales',
  'where the clients are, such as tokyo=80%,ireland=20%':
    'dónde están los clientes, como tokyo=80%,ireland=20%',
  'where the nodes are, such as tokyo=2,ireland=1; repeatable':
    'dónde están los nodos, como tokyo=2,ireland=1; repetible',
  'where the leader is; repeatable': 'dónde está el líder; repetible',
  'the guarantee needed, or none': 'la garantía necesaria, o none',
  'node failures to survive': 'nodos caídos que hay que tolerar',
  'lost regions to survive': 'regiones perdidas que hay que tolerar',
  'lost disks that a write has to survive': 'discos perdidos a los que debe sobrevivir una escritura',
  'the lowest availability, such as 99.99%': 'la disponibilidad mínima, como 99.99%',
  'the highest mean latency, such as 80ms': 'la latencia media máxima, como 80ms',
  'share of reads: a percentage, {}': 'proporción de lecturas: un porcentaje, {}',
  'key distribution: {}': 'distribución de las claves: {}',
  'the probability that a node is down': 'la probabilidad de que un nodo esté caído',
  'the long benchmark: all mixes, all key distributions and 12 repetitions':
    'la medición larga: todas las mezclas, todas las distribuciones de claves y 12 repeticiones',
  "exit 99 on a condition such as '{}'; repeatable":
    "termina con 99 si se cumple una condición como '{}'; repetible",
  'exit 99 on a regression against this bench.json':
    'termina con 99 si hay una regresión respecto a este bench.json',
  'resume the latest benchmark, or the one in --out': 'reanuda la última medición, o la de --out',
  'print all tables': 'imprime todas las tablas',
  'print bench.json': 'imprime bench.json',

  // open, runs, list, doctor, heal and playground
  'Show a report in the browser, by default the latest':
    'Muestra un informe en el navegador; por defecto, el último',
  'the folder of a run, a benchmark or a grading, or a folder of runs':
    'la carpeta de una ejecución, una medición o una calificación, o una carpeta de ejecuciones',
  'List past runs, and write a sortable index.html next to them':
    'Enumera las ejecuciones anteriores, y crea junto a ellas un index.html ordenable',
  'the folder that holds the runs': 'la carpeta que contiene las ejecuciones',
  'print all runs as JSON, newest first':
    'imprime todas las ejecuciones en JSON, empezando por la más reciente',
  'List models, options, bugs, workloads, faults and guarantees':
    'Enumera modelos, opciones, errores, cargas de trabajo, fallos y garantías',
  'show the details of this name, or of: {}': 'muestra los detalles de este nombre, o de: {}',
  'Check which features this machine supports, or the connection to a program':
    'Comprueba qué funciones admite esta máquina, o la conexión con un programa',
  "Undo any fault that remains on a test's hosts": 'Deshace los fallos que queden en los hosts de una prueba',
  'a test with hosts': 'una prueba con hosts',
  'an option of the test, if its hosts depend on it':
    'una opción de la prueba, si sus hosts dependen de ella',
  'Write a web page with a live cluster that you can break by hand':
    'Crea una página web con un clúster en marcha que puedes averiar a mano',
  'where to write the page': 'dónde escribir la página',
  'language in which the page opens': 'idioma en que se abre la página',

  // cluster and node
  'Start a reference cluster with an interactive console':
    'Arranca un clúster de referencia con una consola interactiva',
  'port of n1; n2 uses the next port, and so on': 'puerto de n1; n2 usa el siguiente, y así sucesivamente',
  'Run one reference node in the foreground': 'Ejecuta un nodo de referencia en primer plano',
  'same as --set {}': 'equivale a --set {}',
  'node id, starting at 1': 'identificador del nodo, a partir de 1',
  "the cluster's lowest id; 0 only for crdt": 'el menor identificador del clúster; 0 solo para crdt',
  'port to listen on, at 127.0.0.1': 'puerto en el que escucha, en 127.0.0.1',
  'comma-separated ports of the other nodes, in id order':
    'puertos de los demás nodos, separados por comas y en orden de identificador',
  'cluster size; must equal the number of peers plus one':
    'número de nodos; debe ser el número de pares más uno',
  'folder for the journal': 'carpeta para el diario del nodo',
  'random seed': 'semilla aleatoria',
};
