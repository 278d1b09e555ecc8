/** Mistakes in a rubric. Those in a field start with the field's path. */
import { entry, type Texts } from '../message.ts';

export const rubricMessages = {
  'rubric.line': entry<Texts<'line' | 'problem'>>({
    en: ({ line, problem }) => `line ${line}: ${problem}`,
    es: ({ line, problem }) => `línea ${line}: ${problem}`,
  }),
  'rubric.no-anchor': entry<Texts<'where'>>({
    en: ({ where }) => `${where} refers to no anchor; put text that starts with * in quotes`,
    es: ({ where }) =>
      `${where} no se refiere a ninguna ancla; pon entre comillas el texto que empiece por *`,
  }),
  'rubric.anchor-uses': entry<{ max: number }>({
    en: ({ max }) =>
      `its aliases repeat one value more than ${max} times. Use fewer, above all inside values that have an anchor themselves`,
    es: ({ max }) =>
      `sus alias repiten un valor más de ${max} veces. Usa menos, sobre todo dentro de valores que tienen su propia ancla`,
  }),
  'rubric.circular': entry<Texts<'where'>>({
    en: ({ where }) => `${where} refers to a value that contains it`,
    es: ({ where }) => `${where} se refiere a un valor que lo contiene`,
  }),
  'rubric.invalid': entry<Texts<'name'>>({
    en: ({ name }) => `${name} is not a valid rubric:`,
    es: ({ name }) => `${name} no es una rúbrica válida:`,
  }),
  'rubric.duplicate': entry<Texts<'path' | 'id'>>({
    en: ({ path, id }) => `${path}.id is a duplicate: '${id}'`,
    es: ({ path, id }) => `${path}.id está repetido: '${id}'`,
  }),
  'rubric.a-model': entry({
    en: () => 'a known model',
    es: () => 'un modelo conocido',
  }),
  'rubric.a-test': entry({
    en: () => 'a directed test',
    es: () => 'una prueba dirigida',
  }),
  'rubric.a-workload': entry({
    en: () => 'a known workload',
    es: () => 'una carga de trabajo conocida',
  }),
  'rubric.a-fault': entry({
    en: () => 'a known fault',
    es: () => 'un fallo conocido',
  }),
  'rubric.a-guarantee': entry({
    en: () => 'a known guarantee',
    es: () => 'una garantía conocida',
  }),
  'rubric.a-program': entry({
    en: () => 'listed under programs',
    es: () => 'uno de los programas de "programs"',
  }),
  'rubric.an-item': entry({
    en: () => 'an earlier item',
    es: () => 'un criterio anterior',
  }),
  'rubric.not-granted': entry<Texts<'line'>>({
    en: ({ line }) => `the program needs what the rubric grants only with the line ${line}`,
    es: ({ line }) => `el programa necesita algo que la rúbrica solo concede con la línea ${line}`,
  }),
  'rubric.not-checked': entry<Texts<'line'>>({
    en: ({ line }) => `the program can take all this item's checks only if the rubric has: ${line}`,
    es: ({ line }) =>
      `el programa solo puede pasar por todas las comprobaciones de este criterio si la rúbrica tiene: ${line}`,
  }),
  'rubric.in-program': entry<Texts<'line' | 'program'>>({
    en: ({ line, program }) => `${line}, under programs.${program}`,
    es: ({ line, program }) => `${line}, dentro de programs.${program}`,
  }),
  'rubric.lacks-proxy': entry({
    en: () => 'the rubric asks for a proxy, but submission.json has no "proxy" that says how to start it',
    es: () => 'la rúbrica pide un proxy, pero submission.json no tiene un "proxy" que indique cómo iniciarlo',
  }),
  'rubric.lacks-state': entry<Texts<'line'>>({
    en: ({ line }) =>
      `the invariants were not all checked: the rubric has "state", but submission.json has nothing like ${line}`,
    es: ({ line }) =>
      `no se comprobaron todos los invariantes: la rúbrica tiene "state", pero submission.json no tiene nada como ${line}`,
  }),
  'rubric.run-without-model': entry({
    en: () =>
      'a rubric that sets "run" must also set "model", because submission.json is then ignored. Only functions need no model',
    es: () =>
      'una rúbrica que define "run" también debe definir "model", porque entonces se ignora submission.json. Solo las funciones no necesitan modelo',
  }),
  'rubric.none-defined': entry({
    en: () => 'none is defined',
    es: () => 'no hay ninguno definido',
  }),
  'rubric.expected': entry<Texts<'names'>>({
    en: ({ names }) => `expected one of ${names}`,
    es: ({ names }) => `valores posibles: ${names}`,
  }),
  'rubric.unknown-name': entry<Texts<'path' | 'name' | 'kind' | 'hint'>>({
    en: ({ path, name, kind, hint }) => `${path} refers to '${name}', which is not ${kind}; ${hint}`,
    es: ({ path, name, kind, hint }) => `${path} se refiere a '${name}', que no es ${kind}; ${hint}`,
  }),
  'rubric.no-trials': entry<Texts<'path'>>({
    en: ({ path }) => `${path} has no trials: add tests, random or both`,
    es: ({ path }) => `${path} no tiene pruebas: añade tests, random o ambos`,
  }),
  'rubric.few-seeds': entry<Texts<'path' | 'runs' | 'seeds'>>({
    en: ({ path, runs, seeds }) =>
      `${path}.random.runs is ${runs}, but the rubric has only ${seeds} ${seeds === 1 ? 'seed' : 'seeds'}`,
    es: ({ path, runs, seeds }) =>
      `${path}.random.runs es ${runs}, pero la rúbrica solo tiene ${seeds} ${seeds === 1 ? 'semilla' : 'semillas'}`,
  }),
  'rubric.few-trials': entry<Texts<'path' | 'needed' | 'trials'>>({
    en: ({ path, needed, trials }) =>
      `${path}.policy.atLeast is ${needed}, but the item has only ${trials} ${trials === 1 ? 'trial' : 'trials'}`,
    es: ({ path, needed, trials }) =>
      `${path}.policy.atLeast es ${needed}, pero el criterio solo tiene ${trials} ${trials === 1 ? 'prueba' : 'pruebas'}`,
  }),
  'rubric.file-outside': entry<Texts<'path' | 'folder'>>({
    en: ({ path, folder }) =>
      `${path} must be a relative path to a file inside the rubric's folder, ${folder}`,
    es: ({ path, folder }) =>
      `${path} debe ser una ruta relativa a un archivo de la carpeta de la rúbrica, ${folder}`,
  }),
  'rubric.no-adapter': entry<Texts<'file'>>({
    en: ({ file }) => `the rubric's adapter ${file} does not exist`,
    es: ({ file }) => `no existe el adaptador de la rúbrica, ${file}`,
  }),
  'unit.lacks': entry<Texts<'file'>>({
    en: ({ file }) => `the unit lacks ${file}`,
    es: ({ file }) => `a la unidad le falta ${file}`,
  }),
  'unit.no-item': entry<Texts<'where' | 'id'>>({
    en: ({ where, id }) => `${where}: the rubric has no item '${id}'`,
    es: ({ where, id }) => `${where}: la rúbrica no tiene el criterio '${id}'`,
  }),
  'unit.name-taken': entry<Texts<'where'>>({
    en: ({ where }) => `${where}: another program of the unit has this name`,
    es: ({ where }) => `${where}: otro programa de la unidad tiene este nombre`,
  }),
  'unit.edit-misses': entry<Texts<'where' | 'text'>>({
    en: ({ where, text }) => `${where}: this text must occur exactly once in the solution: ${text}`,
    es: ({ where, text }) => `${where}: este texto debe aparecer exactamente una vez en la solución: ${text}`,
  }),
  'unit.own-starter': entry({
    en: () => 'a unit has its own starter, so --model and --template change nothing',
    es: () => 'una unidad tiene su propio código inicial, así que --model y --template no cambian nada',
  }),
  'unit.one-of-course': entry<Texts<'model'>>({
    en: ({ model }) =>
      `this hand-out has only the starter for ${model}. For all four units, in Python, omit --model and --template`,
    es: ({ model }) =>
      `este material solo trae el código inicial de ${model}. Para las cuatro unidades, en Python, omite --model y --template`,
  }),
  'rubric.other-model': entry<Texts<'expected' | 'model'>>({
    en: ({ expected, model }) => `the rubric is for ${expected}, not ${model}. Omit --model`,
    es: ({ expected, model }) => `la rúbrica es para ${expected}, no para ${model}. Omite --model`,
  }),
  'overlay.ignored': entry({
    en: () =>
      "the program's own overlay is ignored in a sandbox. To use one that you trust, name it with --manifest or --rules",
    es: () =>
      'el "overlay" del propio programa se ignora en el sandbox. Para usar uno de confianza, indícalo con --manifest o --rules',
  }),
  'overlay.too-large': entry<{ files: number; mebibytes: number }>({
    en: ({ files, mebibytes }) => `it has more than ${files} files or ${mebibytes} MiB`,
    es: ({ files, mebibytes }) => `tiene más de ${files} archivos o ${mebibytes} MiB`,
  }),
  'overlay.unreadable': entry<Texts<'folder' | 'error'>>({
    en: ({ folder, error }) => `cannot use the files in ${folder}: ${error}`,
    es: ({ folder, error }) => `no se pueden usar los archivos de ${folder}: ${error}`,
  }),
  'rubric.no-function-file': entry<Texts<'test' | 'file'>>({
    en: ({ test, file }) =>
      `the rubric names the test ${test}, but ${file} does not exist. Give its path relative to the rubric`,
    es: ({ test, file }) =>
      `la rúbrica nombra la prueba ${test}, pero no existe ${file}. Indica su ruta relativa a la rúbrica`,
  }),
  'rubric.no-folder': entry<Texts<'field' | 'folder'>>({
    en: ({ field, folder }) =>
      `"${field}" must name a folder, relative to the rubric, but ${folder} is not one`,
    es: ({ field, folder }) =>
      `"${field}" debe nombrar una carpeta, relativa a la rúbrica, pero ${folder} no lo es`,
  }),
  'rubric.mixed-file': entry<Texts<'test' | 'file'>>({
    en: ({ test, file }) =>
      `${test} is hidden, but students get ${file}, because a visible item or the adapter needs it. Move the hidden functions to a file of their own`,
    es: ({ test, file }) =>
      `${test} está oculta, pero los estudiantes reciben ${file}, porque lo necesita un criterio visible o el adaptador. Mueve las funciones ocultas a un archivo aparte`,
  }),
  'rubric.secret-handed-out': entry<Texts<'file'>>({
    en: ({ file }) =>
      `students would get ${file}, which belongs to the solution or to the hidden functions. Keep those outside the overlay and the starter`,
    es: ({ file }) =>
      `los estudiantes recibirían ${file}, que pertenece a la solución o a las funciones ocultas. Mantenlas fuera de "overlay" y del código inicial`,
  }),
  'rubric.file-in-solution': entry<Texts<'file'>>({
    en: ({ file }) =>
      `the tests need ${file}, but hand-outs and exports hold nothing from the solution's folder. Move the file out of that folder`,
    es: ({ file }) =>
      `las pruebas necesitan ${file}, pero el material y las exportaciones no incluyen nada de la carpeta de la solución. Saca el archivo de esa carpeta`,
  }),
  'rubric.defines-hidden': entry<Texts<'file' | 'test'>>({
    en: ({ file, test }) =>
      `students would get ${file}, which defines the hidden function ${test}. Move that file out, or rename the function if it is another one`,
    es: ({ file, test }) =>
      `los estudiantes recibirían ${file}, que define la función oculta ${test}. Saca ese archivo, o cambia el nombre de la función si se trata de otra`,
  }),
  'rubric.checking-handout': entry({
    en: () => 'Checking that the files that students get do not earn every item',
    es: () => 'Comprobando que los archivos que reciben los estudiantes no superan todos los criterios',
  }),
  'rubric.no-work-left': entry<Texts<'folders'>>({
    en: ({ folders }) =>
      `the files that students get (${folders}) earn every item with no work of theirs. Take the solution out of the overlay or the starter, or add an item that tests the students' part`,
    es: ({ folders }) =>
      `los archivos que reciben los estudiantes (${folders}) superan todos los criterios sin ningún trabajo suyo. Saca la solución de "overlay" o de "starter", o añade un criterio que pruebe la parte de los estudiantes`,
  }),
  'rubric.handout-unchecked': entry<Texts<'why'>>({
    en: ({ why }) =>
      `The files that students get could not be graded here, so check yourself that they hold no solution: ${why}`,
    es: ({ why }) =>
      `Los archivos que reciben los estudiantes no se pudieron calificar aquí, así que comprueba tú que no contienen una solución: ${why}`,
  }),
  'rubric.replaces-source': entry<Texts<'files'>>({
    en: ({ files }) =>
      `the rubric's overlay replaces all the program's source (${files}), so none of it would be tested`,
    es: ({ files }) =>
      `el "overlay" de la rúbrica sustituye todo el código del programa (${files}), así que no se probaría nada de él`,
  }),
  'rubric.replaces-class': entry<Texts<'files'>>({
    en: ({ files }) =>
      `nobody was graded, because the overlay replaces all the source of every submission (${files}). Move the files that students edit to a folder of their own, and name it in the rubric as "starter"`,
    es: ({ files }) =>
      `no se calificó a nadie, porque "overlay" sustituye todo el código de todas las entregas (${files}). Mueve los archivos que editan los estudiantes a una carpeta aparte, e indícala en la rúbrica como "starter"`,
  }),
  'rubric.replaces-solution': entry<Texts<'files'>>({
    en: ({ files }) =>
      `the overlay replaces all the solution's source (${files}), and would do the same to a student's. Move the files that students edit to a folder of their own, and name it in the rubric as "starter"`,
    es: ({ files }) =>
      `"overlay" sustituye todo el código de la solución (${files}), y haría lo mismo con el de un estudiante. Mueve los archivos que editan los estudiantes a una carpeta aparte, e indícala en la rúbrica como "starter"`,
  }),
  'rubric.replaces-files': entry<Texts<'files'> & { count: number; total: number }>({
    en: ({ files, count, total }) =>
      `The overlay replaces files with other content, such as ${files} (submissions: ${count} of ${total}). What was written in them is not graded. --dry-run lists them`,
    es: ({ files, count, total }) =>
      `"overlay" sustituye archivos con otro contenido, como ${files} (entregas: ${count} de ${total}). Lo escrito en ellos no se califica. --dry-run los enumera`,
  }),
  'rubric.starter-in-overlay': entry<Texts<'path'>>({
    en: ({ path }) =>
      `${path} is both in the starter and in the overlay, which would undo what students write in it. Keep it in only one of them`,
    es: ({ path }) =>
      `${path} está en "starter" y en "overlay", que desharía lo que los estudiantes escriban en él. Déjalo solo en uno de los dos`,
  }),
  'rubric.starter-clashes': entry<Texts<'path'>>({
    en: ({ path }) =>
      `${path} is both in the starter and among the files of the tests, and a hand-out can hold only one of them. Rename one`,
    es: ({ path }) =>
      `${path} está en "starter" y entre los archivos de las pruebas, y el material solo puede incluir uno de los dos. Cambia el nombre de uno`,
  }),
  'rubric.starter-has-rubric': entry({
    en: () =>
      'the starter contains the rubric, which students would then get in full. Put their files in a subfolder',
    es: () =>
      '"starter" contiene la rúbrica, así que los estudiantes la recibirían entera. Pon sus archivos en una subcarpeta',
  }),
  'rubric.overlay-has-rubric': entry({
    en: () =>
      'the overlay contains the rubric, which every submission could then read. Put the files for the nodes in a subfolder',
    es: () =>
      '"overlay" contiene la rúbrica, así que todas las entregas podrían leerla. Pon los archivos para los nodos en una subcarpeta',
  }),
  'rubric.overlay-clashes': entry<Texts<'path'>>({
    en: ({ path }) =>
      `${path} is both in the overlay and among the files of the tests, and a hand-out can hold only one of them. Rename one`,
    es: ({ path }) =>
      `${path} está en "overlay" y entre los archivos de las pruebas, y el material solo puede incluir uno de los dos. Cambia el nombre de uno`,
  }),
  'rubric.path-missing': entry<Texts<'path'>>({
    en: ({ path }) =>
      `the rubric names ${path}, which does not exist on the grading machine. Put it in a folder beside the rubric, name that folder as "overlay", and use its path within that folder`,
    es: ({ path }) =>
      `la rúbrica nombra ${path}, que no existe en la máquina de evaluación. Ponlo en una carpeta junto a la rúbrica, indica esa carpeta en "overlay" y usa su ruta dentro de ella`,
  }),
  'rubric.path-outside': entry<Texts<'path'>>({
    en: ({ path }) =>
      `the rubric names ${path}, which the nodes cannot reach from their copy of a submission. Put it in a folder beside the rubric, name that folder as "overlay", and use its path within that folder`,
    es: ({ path }) =>
      `la rúbrica nombra ${path}, que los nodos no pueden alcanzar desde su copia de la entrega. Ponlo en una carpeta junto a la rúbrica, indica esa carpeta en "overlay" y usa su ruta dentro de ella`,
  }),
  'rubric.path-not-in-overlay': entry<Texts<'path'>>({
    en: ({ path }) =>
      `the rubric names ${path}, which is beside the rubric but not in the submission. If the course supplies it, move it to the folder that "overlay" names. Otherwise move it away from the rubric`,
    es: ({ path }) =>
      `la rúbrica nombra ${path}, que está junto a la rúbrica pero no en la entrega. Si lo proporciona el curso, muévelo a la carpeta indicada en "overlay". Si no, apártalo de la rúbrica`,
  }),
  'rubric.path-withholds': entry<Texts<'why'> & { count: number; total: number }>({
    en: ({ why, count, total }) =>
      `${why}. Until then, a program that does not start is withheld (this concerns ${count} of ${total})`,
    es: ({ why, count, total }) =>
      `${why}. Hasta entonces, un programa que no arranque queda sin calificar (afecta a ${count} de ${total})`,
  }),
  'rubric.no-solution': entry({
    en: () =>
      'the rubric names no "solution", so a wrong assertion in one of its functions would cost students points. Name a folder with a correct program',
    es: () =>
      'la rúbrica no indica "solution", así que una aserción errónea en una de sus funciones costaría puntos a los estudiantes. Indica una carpeta con un programa correcto',
  }),
  'rubric.checking-solution': entry({
    en: () => "Checking the rubric's functions against its solution",
    es: () => 'Comprobando las funciones de la rúbrica con su solución',
  }),
  'rubric.solution-fails': entry({
    en: () =>
      "nobody was graded, because the rubric's solution does not pass every function. Correct the test or the solution:",
    es: () =>
      'no se calificó a nadie, porque la solución de la rúbrica no supera todas las funciones. Corrige la prueba o la solución:',
  }),
  'rubric.solution-run': entry<Texts<'folder'>>({
    en: ({ folder }) => `its run: ${folder}`,
    es: ({ folder }) => `su ejecución: ${folder}`,
  }),
  'rubric.files-differ': entry<Texts<'name' | 'other'>>({
    en: ({ name, other }) =>
      `${name} and ${other} were graded with different functions or overlays. Grade all shards with the same files`,
    es: ({ name, other }) =>
      `${name} y ${other} se calificaron con distintas funciones o distinto "overlay". Califica todas las partes con los mismos archivos`,
  }),
  'rubric.function-form': entry<Texts<'path' | 'name'>>({
    en: ({ path, name }) =>
      `${path} has '${name}', but a function is named as FILE:NAME, where FILE is JavaScript or TypeScript, such as tests.mjs:restarts`,
    es: ({ path, name }) =>
      `${path} tiene '${name}', pero una función se nombra como ARCHIVO:NOMBRE, con un archivo de JavaScript o TypeScript, como tests.mjs:restarts`,
  }),
  'rubric.overlay-empty': entry<Texts<'folder'>>({
    en: ({ folder }) => `the overlay ${folder} has no files. Add them, or remove "overlay" from the rubric`,
    es: ({ folder }) => `la carpeta ${folder} no tiene archivos. Añádelos, o quita "overlay" de la rúbrica`,
  }),
  'rubric.without-namespaces': entry({
    en: () =>
      'this machine has no network namespaces, so real nodes know their peers by other ports than the rubric\'s functions do. If a function compares or passes on addresses, give its item "runtime: sim"',
    es: () =>
      'esta máquina no tiene espacios de nombres de red, así que los nodos reales conocen a los demás por otros puertos que las funciones de la rúbrica. Si una función compara o transmite direcciones, pon "runtime: sim" en su criterio',
  }),
};
