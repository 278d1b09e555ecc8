/** Why a submission or one of its trials could not be graded. */
import { entry, type Texts } from '../message.ts';

export const gradingMessages = {
  'temporary-folder-full': entry({
    en: () => "the grading machine's temporary folder is full",
    es: () => 'la carpeta temporal de la máquina de evaluación está llena',
  }),
  'simulated-undecided': entry<Texts<'why'>>({
    en: ({ why }) => `a simulated run had no verdict: ${why}`,
    es: ({ why }) => `una ejecución simulada no tuvo veredicto: ${why}`,
  }),
  unrepeatable: entry({
    en: () => 'two runs of one seed differed: the program depends on something that is not simulated',
    es: () => 'dos ejecuciones de una misma semilla difirieron: el programa depende de algo que no se simula',
  }),
  'language-not-simulated': entry({
    en: () => 'only Python, JavaScript and TypeScript can be simulated',
    es: () => 'solo se pueden simular Python, JavaScript y TypeScript',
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
  'archives-too-deep': entry({
    en: () => 'archives are nested too deeply. Submit the folder itself',
    es: () => 'hay demasiados archivos comprimidos anidados. Entrega la carpeta directamente',
  }),
  'too-many-files': entry<Texts<'filesMax'>>({
    en: ({ filesMax }) => `the submission has more than ${filesMax} files`,
    es: ({ filesMax }) => `la entrega tiene más de ${filesMax} archivos`,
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
  'invalid-link': entry<Texts<'name'>>({
    en: ({ name }) => `${name} is not a valid symbolic link`,
    es: ({ name }) => `${name} no es un enlace simbólico válido`,
  }),
  'rubric-conflict': entry<Texts<'nodes' | 'model' | 'named' | 'problems'>>({
    en: ({ nodes, model, named, problems }) =>
      `the rubric runs ${nodes} nodes of the model ${model}${named}, which submission.json does not allow: ${problems}. Change either file, and grade again`,
    es: ({ nodes, model, named, problems }) =>
      `la rúbrica ejecuta ${nodes} nodos del modelo ${model}${named}, y submission.json no lo permite (${problems}). Cambia uno de los dos archivos y evalúa de nuevo`,
  }),
};
