/** Why a submission or one of its trials could not be graded. */
import { entry, type Texts } from '../message.ts';

export const gradingMessages = {
  'temporary-folder-full': entry({
    en: () => "the grading machine's temporary folder is full",
    es: () => 'la carpeta temporal de la máquina de evaluación está llena',
  }),
  'failed-only-simulated': entry<Texts<'why'>>({
    en: ({ why }) => `the program passed one run on real processes, but not its simulated runs: ${why}`,
    es: ({ why }) => `el programa superó una ejecución con procesos reales, pero no las simuladas: ${why}`,
  }),
  'simulated-undecided': entry<Texts<'why'>>({
    en: ({ why }) => `a simulated run had no verdict: ${why}`,
    es: ({ why }) => `una ejecución simulada no tuvo veredicto: ${why}`,
  }),
  unrepeatable: entry({
    en: () => 'two runs of one seed differed: the program depends on something that is not simulated',
    es: () => 'dos ejecuciones de una misma semilla difirieron: el programa depende de algo que no se simula',
  }),
  'outage-proven': entry<Texts<'trial'>>({
    en: ({ trial }) =>
      `The item earns nothing, because ${trial} showed that the program stops serving requests.`,
    es: ({ trial }) =>
      `El criterio no obtiene puntos, porque ${trial} mostró que el programa deja de atender solicitudes.`,
  }),
  'stopped-in-storm': entry<Texts<'trial' | 'storm'>>({
    en: ({ trial, storm }) => `testing stopped at ${trial}, because of ${storm}`,
    es: ({ trial, storm }) => `las pruebas se detuvieron en ${trial} por ${storm}`,
  }),
  'run-too-costly': entry<Texts<'limit'>>({
    en: ({ limit }) => `real processes are much faster: a run made over ${limit} calls a second`,
    es: ({ limit }) =>
      `los procesos reales son mucho más rápidos: una ejecución hizo más de ${limit} llamadas por segundo`,
  }),
  'seed-too-costly': entry<Texts<'limit'>>({
    en: ({ limit }) => `real processes are much faster: a seed made over ${limit} calls`,
    es: ({ limit }) => `los procesos reales son mucho más rápidos: una semilla hizo más de ${limit} llamadas`,
  }),
  'seeds-too-costly': entry<Texts<'calls' | 'limit'>>({
    en: ({ calls, limit }) =>
      `real processes are much faster: a seed averaged ${calls} calls (limit: ${limit})`,
    es: ({ calls, limit }) =>
      `los procesos reales son mucho más rápidos: cada semilla hizo ${calls} llamadas de media (límite: ${limit})`,
  }),
  'starts-with-build-tool': entry({
    en: () => '"run" starts a build tool (compile the program in "build", and run the result)',
    es: () =>
      '"run" inicia una herramienta de compilación (compila el programa en "build" y ejecuta el resultado)',
  }),
  'machine-cannot-simulate': entry<Texts<'feature'>>({
    en: ({ feature }) => `the grading machine cannot simulate ${feature}`,
    es: ({ feature }) => `la máquina de evaluación no puede simular ${feature}`,
  }),
  'run-timed-out': entry({
    en: () => 'the run timed out',
    es: () => 'la prueba superó el tiempo límite',
  }),
  'port-in-use': entry<Texts<'port'>>({
    en: ({ port }) => `port ${port} is taken by another program`,
    es: ({ port }) => `el puerto ${port} está ocupado por otro programa`,
  }),
  'machine-at-fault': entry<Texts<'error'>>({
    en: ({ error }) => `the grading machine may be at fault (${error})`,
    es: ({ error }) => `el fallo puede deberse a la máquina de evaluación (${error})`,
  }),
  'trial-disturbed': entry<Texts<'what'>>({
    en: ({ what }) => `a trial was disturbed: ${what}`,
    es: ({ what }) => `una prueba sufrió una perturbación: ${what}`,
  }),
  'loss.host-ended': entry({
    en: () => 'the process that simulates the program was killed, or the program ended it',
    es: () => 'el proceso que simula el programa murió por una señal, o el programa lo terminó',
  }),
  'loss.host-stopped': entry<Texts<'exceeded'>>({
    en: ({ exceeded }) => `the simulated program was stopped for ${exceeded}`,
    es: ({ exceeded }) => `el programa simulado se detuvo por ${exceeded}`,
  }),
  'loss.own-signal': entry<Texts<'call'>>({
    en: ({ call }) => `the simulated program tried to stop itself or to signal its parent, with ${call}`,
    es: ({ call }) =>
      `el programa simulado intentó detenerse o enviar una señal a su proceso padre, con ${call}`,
  }),
  'loss.killed': entry<Texts<'signal'>>({
    en: ({ signal }) => `the program or its build was killed by a ${signal} that Ordeal did not send`,
    es: ({ signal }) => `el programa o su compilación murió por un ${signal} que Ordeal no envió`,
  }),
  'archives-too-deep': entry({
    en: () => 'archives are nested too deeply. Submit the folder itself',
    es: () => 'hay demasiados archivos comprimidos anidados. Entrega la carpeta directamente',
  }),
  'too-many-files': entry<Texts<'filesMax'>>({
    en: ({ filesMax }) =>
      `the submission exceeds ${filesMax} files or 2 GiB. Submit only the folder of your program`,
    es: ({ filesMax }) =>
      `la entrega supera los ${filesMax} archivos o los 2 GiB. Entrega solo la carpeta de tu programa`,
  }),
  'link-outside': entry<Texts<'link' | 'target'>>({
    en: ({ link, target }) => `${link} links to ${target}, outside the submission. Submit the file itself`,
    es: ({ link, target }) =>
      `${link} es un enlace a ${target}, fuera de la entrega. Incluye el archivo en lugar del enlace`,
  }),
  'program-missing': entry<Texts<'program' | 'model'>>({
    en: ({ program, model }) =>
      `the ${program} program is missing: expected a folder named ${program}, or a submission.json with "model": "${model}"`,
    es: ({ program, model }) =>
      `falta el programa ${program}: se esperaba una carpeta llamada ${program} o un submission.json con "model": "${model}"`,
  }),
  'archive-too-large': entry<Texts<'filesMax'>>({
    en: ({ filesMax }) =>
      `the archive exceeds ${filesMax} files or 2 GiB. Submit only the folder of your program`,
    es: ({ filesMax }) =>
      `el archivo comprimido supera los ${filesMax} archivos o los 2 GiB. Entrega solo la carpeta de tu programa`,
  }),
  'archive-format': entry({
    en: () => 'unsupported archive format. Submit a .zip, .tar or .tar.gz file',
    es: () => 'formato no admitido. Entrega un archivo .zip, .tar o .tar.gz',
  }),
  'cannot-unpack': entry<Texts<'error'>>({
    en: ({ error }) => `cannot unpack the archive: ${error}`,
    es: ({ error }) => `no se puede descomprimir el archivo: ${error}`,
  }),
  'sparse-file': entry<Texts<'archive' | 'name'>>({
    en: ({ archive, name }) =>
      `${archive} stores ${name} as a sparse file, which Ordeal cannot unpack. Unpack the archive with tar -xf, move it away, and grade its contents`,
    es: ({ archive, name }) =>
      `${archive} guarda ${name} como archivo disperso (sparse), que Ordeal no puede descomprimir. Descomprime el archivo con tar -xf, retíralo y califica su contenido`,
  }),
  'invalid-link': entry<Texts<'name'>>({
    en: ({ name }) => `${name} is not a valid link`,
    es: ({ name }) => `${name} no es un enlace válido`,
  }),
  'rubric-conflict': entry<Texts<'nodes' | 'model' | 'named' | 'problems'>>({
    en: ({ nodes, model, named, problems }) =>
      `the rubric runs ${nodes} nodes of the model ${model}${named}, which submission.json does not allow: ${problems}. Change either file, and grade again`,
    es: ({ nodes, model, named, problems }) =>
      `la rúbrica ejecuta ${nodes} nodos del modelo ${model}${named}, y submission.json no lo permite (${problems}). Cambia uno de los dos archivos y vuelve a calificar`,
  }),
  'no-submissions-given': entry({
    en: () => 'no submissions given. Example: npm run grade -- submissions/*',
    es: () => 'no se indicó ninguna entrega. Ejemplo: npm run grade -- submissions/*',
  }),
  'no-submissions-found': entry({
    en: () => 'no submissions found',
    es: () => 'no se encontraron entregas',
  }),
  'not-handed-in': entry<Texts<'name'>>({
    en: ({ name }) => `${name} is not a submission`,
    es: ({ name }) => `${name} no es una entrega`,
  }),
  'nothing-to-grade': entry<Texts<'found'>>({
    en: ({ found }) =>
      `nothing to grade: ${found}. A submission is a folder or archive with a program and its submission.json. To write that file, run ordeal init in the program's folder, then grade the folder`,
    es: ({ found }) =>
      `nada que calificar: ${found}. Una entrega es una carpeta o un archivo comprimido con un programa y su submission.json. Para crear ese archivo, ejecuta ordeal init en la carpeta del programa, y después califica la carpeta`,
  }),
  'no-sandbox': entry<Texts<'why'>>({
    en: ({ why }) =>
      `the sandbox is unavailable: ${why}. If you trust the submissions, add --unsafe-no-sandbox to run them with your own permissions`,
    es: ({ why }) =>
      `el aislamiento no está disponible: ${why}. Si confías en las entregas, añade --unsafe-no-sandbox para ejecutarlas con tus propios permisos`,
  }),
  'cannot-read': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `cannot read ${file}: ${error}`,
    es: ({ file, error }) => `no se puede leer ${file}: ${error}`,
  }),
  'invalid-gradebook': entry<Texts<'file' | 'problems'>>({
    en: ({ file, problems }) => `${file} is not a valid gradebook: ${problems}`,
    es: ({ file, problems }) => `${file} no es un libro de notas válido: ${problems}`,
  }),
  'unreadable-roster': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `cannot read the roster ${file}: ${error}`,
    es: ({ file, error }) => `no se puede leer la lista de clase ${file}: ${error}`,
  }),
  'roster-syntax': entry<Texts<'file' | 'line' | 'error'>>({
    en: ({ file, line, error }) => `the roster ${file}, line ${line}: ${error}`,
    es: ({ file, line, error }) => `la lista de clase ${file}, línea ${line}: ${error}`,
  }),
  'empty-roster': entry<Texts<'file'>>({
    en: ({ file }) => `the roster ${file} has no students: expected a header row, then one row per student`,
    es: ({ file }) =>
      `la lista de clase ${file} no tiene estudiantes: se esperaba una fila de encabezado, y después una fila por estudiante`,
  }),
  'no-assignment': entry({
    en: () =>
      'the roster has no assignment. Create and publish it in Canvas, then export the gradebook again. Or name its column with --column',
    es: () =>
      'la lista de clase no tiene ninguna tarea. Créala y publícala en Canvas, y vuelve a exportar las calificaciones. O indica su columna con --column',
  }),
  'several-assignments': entry({
    en: () => 'the roster has several assignments',
    es: () => 'la lista de clase tiene varias tareas',
  }),
  'ambiguous-column': entry<Texts<'chosen'>>({
    en: ({ chosen }) => `--column ${chosen} does not match exactly one assignment in the roster`,
    es: ({ chosen }) => `--column ${chosen} no corresponde a una única tarea de la lista de clase`,
  }),
  'choose-column': entry<Texts<'problem' | 'candidates'>>({
    en: ({ problem, candidates }) => `${problem}. Choose one with --column: ${candidates}`,
    es: ({ problem, candidates }) => `${problem}. Elige una con --column: ${candidates}`,
  }),
  'shard-without-book': entry<Texts<'folder'>>({
    en: ({ folder }) =>
      `the grading in ${folder} is unfinished: it has no gradebook.json. Run its command again to resume it`,
    es: ({ folder }) =>
      `la calificación en ${folder} no ha terminado: no tiene gradebook.json. Repite su comando para reanudarla`,
  }),
  'no-gradebook': entry<Texts<'folder'>>({
    en: ({ folder }) => `${folder} has no gradebook.json. Pass the --out folder of each shard`,
    es: ({ folder }) => `${folder} no tiene gradebook.json. Indica la carpeta --out de cada parte`,
  }),
  'unreadable-rubric': entry<Texts<'given' | 'error' | 'names'>>({
    en: ({ given, error, names }) => `cannot read the rubric ${given}: ${error}. Built-in rubrics: ${names}`,
    es: ({ given, error, names }) =>
      `no se puede leer la rúbrica ${given}: ${error}. Rúbricas incluidas: ${names}`,
  }),
  'no-rubric': entry<Texts<'model'>>({
    en: ({ model }) => `there is no built-in rubric for ${model}. Pass one with --rubric FILE`,
    es: ({ model }) => `no hay una rúbrica incluida para ${model}. Indica una con --rubric FILE`,
  }),
  'nothing-to-merge': entry({
    en: () => 'there is no gradebook to merge',
    es: () => 'no hay ningún libro de notas que combinar',
  }),
  'releases-differ': entry<Texts<'release' | 'otherRelease'>>({
    en: ({ release, otherRelease }) =>
      `these gradebooks come from different releases (${release}, ${otherRelease}), whose verdicts may differ. Grade all shards with one release`,
    es: ({ release, otherRelease }) =>
      `estos libros de notas vienen de versiones distintas (${release}, ${otherRelease}), cuyos veredictos pueden diferir. Califica todas las partes con la misma versión`,
  }),
  'handout-version-differs': entry<Texts<'written' | 'running'>>({
    en: ({ written, running }) =>
      `warning: this hand-out is for Ordeal ${written}, but you have ${running}, so results may differ. Install the file that the hand-out's README names or, if you are the instructor, write the hand-out again`,
    es: ({ written, running }) =>
      `aviso: este material es para Ordeal ${written}, pero tienes la versión ${running}, así que los resultados pueden diferir. Instala el archivo que indica su README o, si eres docente, vuelve a generar el material`,
  }),
  'graded-twice': entry<Texts<'name'>>({
    en: ({ name }) => `${name} was graded twice, with different files or rubrics`,
    es: ({ name }) => `${name} se calificó dos veces, con archivos o rúbricas distintos`,
  }),
  'shard-unfinished': entry<Texts<'folder' | 'unfinished'>>({
    en: ({ folder, unfinished }) =>
      `the grading in ${folder} is unfinished: it lacks ${unfinished}. Run its command again to resume it`,
    es: ({ folder, unfinished }) =>
      `la calificación en ${folder} no ha terminado: le falta ${unfinished}. Repite su comando para reanudarla`,
  }),
  'shards-differ': entry<Texts<'folder'>>({
    en: ({ folder }) =>
      `${folder} and another shard were graded with different submissions or numbers of shards, so students may be left out. Run the command of each shard again; finished trials are reused`,
    es: ({ folder }) =>
      `${folder} y otra parte se calificaron con entregas o números de partes distintos, así que pueden faltar estudiantes. Repite el comando de cada parte; las pruebas terminadas se reutilizan`,
  }),
  'more-shards': entry<Texts<'more'>>({
    en: ({ more }) => `, and ${more} more`,
    es: ({ more }) => `, y ${more} más`,
  }),
  'shard-missing': entry<Texts<'absent' | 'count' | 'more'>>({
    en: ({ absent, count, more }) =>
      `shard ${absent}/${count} is missing${more}. Pass the --out folder of each shard`,
    es: ({ absent, count, more }) =>
      `falta la parte ${absent}/${count}${more}. Indica la carpeta --out de cada parte`,
  }),
  'no-such-path': entry<Texts<'path'>>({
    en: ({ path }) => `no such file or folder: ${path}`,
    es: ({ path }) => `no existe el archivo o la carpeta: ${path}`,
  }),
  'unpack-yourself': entry<Texts<'path' | 'error'>>({
    en: ({ path, error }) => `${path}: ${error}. Unpack it yourself and pass its folder`,
    es: ({ path, error }) => `${path}: ${error}. Descomprímelo tú e indica su carpeta`,
  }),
  'class-not-whole': entry<Texts<'path' | 'error'>>({
    en: ({ path, error }) =>
      `${path} may hold a class, and cannot be read whole, so no mark was changed. If it is incomplete, download it again. Otherwise unpack it yourself and pass its folder.\n  ${error}`,
    es: ({ path, error }) =>
      `${path} puede contener una clase y no se puede leer entero, así que no se cambió ninguna nota. Si está incompleto, descárgalo de nuevo. Si no, descomprímelo tú e indica su carpeta.\n  ${error}`,
  }),
  'archive-cut-short': entry({
    en: () => 'the archive lacks the block that marks its end',
    es: () => 'al archivo comprimido le falta el bloque que marca su final',
  }),
  'reading-interrupted': entry({
    en: () => 'interrupted while reading the submissions. No mark was changed',
    es: () => 'interrumpido al leer las entregas. No se cambió ninguna nota',
  }),
  'cannot-unpack-class': entry<Texts<'path' | 'error'>>({
    en: ({ path, error }) => `cannot unpack ${path}: ${error}`,
    es: ({ path, error }) => `no se puede descomprimir ${path}: ${error}`,
  }),
  'journal-unwritable': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `cannot write ${file}: ${error}. Earlier results are saved`,
    es: ({ file, error }) =>
      `no se puede escribir ${file}: ${error}. Los resultados anteriores están guardados`,
  }),
  'choose-out': entry({
    en: () => 'choose another folder with --out',
    es: () => 'elige otra carpeta con --out',
  }),
  'choose-tmpdir': entry({
    en: () => 'name another temporary folder in TMPDIR',
    es: () => 'indica otra carpeta temporal en TMPDIR',
  }),
  'toolchain-differs': entry<Texts<'command' | 'outside' | 'inside'>>({
    en: ({ command, outside, inside }) =>
      `programs would not get your ${command}. Here it says "${outside}", but where they run it says "${inside}". Put the bin folder of its installation first on the PATH`,
    es: ({ command, outside, inside }) =>
      `los programas no usarían tu ${command}. Aquí dice "${outside}", pero donde se ejecutan dice "${inside}". Pon la carpeta bin de su instalación al principio del PATH`,
  }),
  'toolchain-absent': entry<Texts<'wanted' | 'command'>>({
    en: ({ wanted, command }) =>
      `the rubric's toolchain has ${wanted}, but ${command} does not run on this machine. Install that version`,
    es: ({ wanted, command }) =>
      `el campo toolchain de la rúbrica indica ${wanted}, pero ${command} no funciona en esta máquina. Instala esa versión`,
  }),
  'toolchain-unmet': entry<Texts<'wanted' | 'command' | 'found'>>({
    en: ({ wanted, command, found }) =>
      `the rubric's toolchain has ${wanted}, but ${command} is ${found} on this machine. Put ${wanted} first on the PATH, or change the rubric`,
    es: ({ wanted, command, found }) =>
      `el campo toolchain de la rúbrica indica ${wanted}, pero en esta máquina ${command} es ${found}. Pon ${wanted} al principio del PATH o cambia la rúbrica`,
  }),
  'disk-full': entry<Texts<'folder' | 'free' | 'needed' | 'another'>>({
    en: ({ folder, free, needed, another }) =>
      `the disk of ${folder} is full: ${free} can be written, and grading needs at least ${needed}. Free some space, or ${another}`,
    es: ({ folder, free, needed, another }) =>
      `el disco de ${folder} está lleno: se pueden escribir ${free}, y la calificación necesita al menos ${needed}. Libera espacio, o ${another}`,
  }),
  'folder-unwritable': entry<Texts<'folder' | 'error' | 'another'>>({
    en: ({ folder, error, another }) =>
      `cannot write to ${folder} (${error}). Make it writable, or ${another}`,
    es: ({ folder, error, another }) =>
      `no se puede escribir en ${folder} (${error}). Dale permiso de escritura, o ${another}`,
  }),
  'folder-noexec': entry<Texts<'folder' | 'error' | 'another'>>({
    en: ({ folder, error, another }) =>
      `programs cannot be executed in ${folder} (${error}), probably because it is mounted with noexec. Mount it without, or ${another}`,
    es: ({ folder, error, another }) =>
      `no se pueden ejecutar programas en ${folder} (${error}), probablemente porque está montada con noexec. Móntala sin esa opción, o ${another}`,
  }),
  'cannot-fork': entry<Texts<'error'>>({
    en: ({ error }) =>
      `cannot start a process (${error}). Stop other programs, or raise the limits that ulimit -a shows`,
    es: ({ error }) =>
      `no se puede iniciar un proceso (${error}). Detén otros programas, o aumenta los límites que muestra ulimit -a`,
  }),
  'folder-not-empty': entry<Texts<'folder'>>({
    en: ({ folder }) => `${folder} is not empty. Choose a new folder with --out DIR`,
    es: ({ folder }) => `la carpeta ${folder} no está vacía. Elige una nueva con --out DIR`,
  }),
  'gradescope-needs-one': entry<Texts<'count'>>({
    en: ({ count }) => `--reporter gradescope needs exactly one submission, but got ${count}`,
    es: ({ count }) => `--reporter gradescope necesita exactamente una entrega, pero hay ${count}`,
  }),
  'no-such-submission': entry<Texts<'name' | 'names'>>({
    en: ({ name, names }) => `--only ${name}: no such submission. Available: ${names}`,
    es: ({ name, names }) => `--only ${name}: no existe esa entrega. Entregas disponibles: ${names}`,
  }),
  'roster-gone': entry<Texts<'file'>>({
    en: ({ file }) =>
      `these grades were entered in the class list ${file}, which is no longer there. Name the list with --roster`,
    es: ({ file }) =>
      `estas notas se registraron en la lista ${file}, que ya no existe. Indica la lista con --roster`,
  }),
  'column-gone': entry<Texts<'column'>>({
    en: ({ column }) =>
      `these grades were entered in the column "${column}", which the class list no longer has. Name the column with --column`,
    es: ({ column }) =>
      `estas notas se registraron en la columna "${column}", que ya no está en la lista. Indica la columna con --column`,
  }),
  'needs-roster': entry<Texts<'flag'>>({
    en: ({ flag }) => `${flag} needs --roster`,
    es: ({ flag }) => `${flag} necesita --roster`,
  }),
  'grades-unwritable': entry<Texts<'folder' | 'why'>>({
    en: ({ folder, why }) => `cannot create ${folder}: ${why}. Choose another folder with --out`,
    es: ({ folder, why }) => `no se puede crear ${folder}: ${why}. Elige otra carpeta con --out`,
  }),
};
