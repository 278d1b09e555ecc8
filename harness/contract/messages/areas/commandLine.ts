/** Mistakes in the arguments of a command. */
import { entry, type Texts } from '../message.ts';

export const commandLineMessages = {
  'cli.two-targets': entry<{ path: string; other: string }>({
    en: ({ path, other }) =>
      `both ${path} and ${other} say what to test: omit one. A program names its model in submission.json`,
    es: ({ path, other }) =>
      `tanto ${path} como ${other} indican qué probar: quita uno. Un programa declara su modelo en submission.json`,
  }),
  'cli.not-a-target': entry<{ path: string }>({
    en: ({ path }) =>
      `${path} is neither a folder with a submission.json nor a file that exports a test. For a server, give its folder (npm run init writes the submission.json). For a Maelstrom program, use --maelstrom ${path}`,
    es: ({ path }) =>
      `${path} no es una carpeta con un submission.json ni un archivo que exporte una prueba. Si es un servidor, indica su carpeta (npm run init escribe el submission.json). Si es un programa de Maelstrom, usa --maelstrom ${path}`,
  }),
  'cli.needs-manifest': entry<{ path: string }>({
    en: ({ path }) =>
      `${path} is neither a folder with a submission.json nor a file that exports a test. Give the program's folder. For a server, npm run init writes the submission.json. That of a Maelstrom program has "transport": "maelstrom" (harness/docs/maelstrom.md)`,
    es: ({ path }) =>
      `${path} no es una carpeta con un submission.json ni un archivo que exporte una prueba. Indica la carpeta del programa. Si es un servidor, npm run init escribe el submission.json. El de un programa de Maelstrom lleva "transport": "maelstrom" (harness/docs/maelstrom.md)`,
  }),
  'cli.stored-run': entry<{ path: string; command: string }>({
    en: ({ path, command }) => `${path} is a stored run, not a program. To repeat it: ${command}`,
    es: ({ path, command }) =>
      `${path} es una ejecución guardada, no un programa. Para repetirla: ${command}`,
  }),
  'cli.history-as-target': entry<{ path: string; command: string }>({
    en: ({ path, command }) => `${path} is a history, not a program. To check it: ${command}`,
    es: ({ path, command }) => `${path} es un historial, no un programa. Para comprobarlo: ${command}`,
  }),
  'cli.not-a-history': entry<{ path: string; command: string }>({
    en: ({ path, command }) =>
      `${path} is a program or a test, and check reads histories. To test it: ${command}`,
    es: ({ path, command }) =>
      `${path} es un programa o una prueba, y check lee historiales. Para probarlo: ${command}`,
  }),
  'cli.pasted-dash': entry<Texts<'word' | 'flag'>>({
    en: ({ word, flag }) =>
      `'${word}' starts with a dash that is not the keyboard's hyphen, as happens in text copied from a web page. Type ${flag} instead. If it is meant for your program, put it after --`,
    es: ({ word, flag }) =>
      `'${word}' empieza por una raya que no es el guion del teclado, como ocurre al copiar texto de una página web. Escribe ${flag} en su lugar. Si es para tu programa, ponlo después de --`,
  }),
  'cli.stray-word': entry<{ word: string; nearest: string | null }>({
    en: ({ word, nearest }) =>
      `too many arguments: '${word}' is not the value of any flag, and no such file or folder exists. ` +
      (nearest === null ? '' : `Did you mean '${nearest}'? `) +
      'Values follow their flags, as in --model raft, and lists have no spaces, as in a,b',
    es: ({ word, nearest }) =>
      `sobran argumentos: '${word}' no es el valor de ninguna opción, y no existe ese archivo ni esa carpeta. ` +
      (nearest === null ? '' : `¿Querías decir '${nearest}'? `) +
      'Cada valor va tras su opción, como en --model raft, y las listas no llevan espacios, como en a,b',
  }),
  'cli.guessed-command': entry<{ name: string; commands: string }>({
    en: ({ name, commands }) => `unknown command '${name}'. Try:\n${commands}`,
    es: ({ name, commands }) => `no existe el comando '${name}'. Prueba con:\n${commands}`,
  }),
  'cli.forgotten-dashes': entry<{ command: string }>({
    en: ({ command }) => `npm did not pass the flags on, because '--' is missing. Run:\n  ${command}`,
    es: ({ command }) => `npm no pasó las opciones, porque falta '--'. Ejecuta:\n  ${command}`,
  }),
  'cli.inapplicable-flag': entry<{ flag: string; command: string }>({
    en: ({ flag, command }) => `${flag} does not apply to ${command}: omit it`,
    es: ({ flag, command }) => `la opción ${flag} no se aplica a ${command}: quítala`,
  }),
  'cli.two-bugs': entry<{ first: string; second: string }>({
    en: ({ first, second }) => `a run has one planted bug: choose ${first} or ${second}`,
    es: ({ first, second }) => `una ejecución tiene un solo error plantado: elige ${first} o ${second}`,
  }),
  'cli.no-sandbox': entry<{ why: string }>({
    en: ({ why }) =>
      `the sandbox is unavailable: ${why}\nIf you trust the program, run it without --sandbox, with your own permissions`,
    es: ({ why }) =>
      `el aislamiento no está disponible: ${why}\nSi confías en el programa, ejecútalo sin --sandbox, con tus propios permisos`,
  }),
  'cli.one-file': entry<{ flag: string; files: number }>({
    en: ({ flag, files }) => `${flag} takes one input file, not ${files}`,
    es: ({ flag, files }) => `${flag} admite un solo archivo de entrada, no ${files}`,
  }),
  'cli.no-report': entry<{ path: string }>({
    en: ({ path }) =>
      `there is no report in ${path}. Name a run's folder, or the folder that you passed to --out`,
    es: ({ path }) =>
      `no hay ningún informe en ${path}. Indica la carpeta de una ejecución, o la que pasaste a --out`,
  }),
  'cli.no-module': entry<Texts<'file'>>({
    en: ({ file }) => `${file} does not exist`,
    es: ({ file }) => `${file} no existe`,
  }),
  'cli.module-failed': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `${file} cannot be loaded: ${error}`,
    es: ({ file, error }) => `no se puede cargar ${file}: ${error}`,
  }),
  'cli.no-target': entry<Texts<'models'>>({
    en: ({ models }) =>
      `--model is missing. Choose one of ${models}, or test your own program with --submission DIR, or a database with --system NAME`,
    es: ({ models }) =>
      `falta --model. Elige uno de ${models}, o prueba tu programa con --submission DIR, o una base de datos con --system NOMBRE`,
  }),
  'cli.no-model': entry<Texts<'models'>>({
    en: ({ models }) => `--model is missing. Choose one of ${models}`,
    es: ({ models }) => `falta --model. Elige uno de ${models}`,
  }),
  'cli.nothing-to-replay': entry<Texts<'error'>>({
    en: ({ error }) => `--replay needs a run folder that sim wrote, or a scenario file: ${error}`,
    es: ({ error }) =>
      `--replay necesita una carpeta de ejecución escrita por sim, o un archivo de escenario: ${error}`,
  }),
  'cli.replay-other-kind': entry<Texts<'stored' | 'given'>>({
    en: ({ stored, given }) =>
      `this scenario was stored for ${stored}, and takes only a program of the same kind: omit ${given}`,
    es: ({ stored, given }) =>
      `este escenario se guardó para ${stored}, y solo admite un programa del mismo tipo: omite ${given}`,
  }),
  'cli.replay-malformed': entry<Texts<'part' | 'error'>>({
    en: ({ part, error }) => `this scenario cannot be played: ${error}. Correct ${part} in its file`,
    es: ({ part, error }) => `no se puede reproducir este escenario: ${error}. Corrige ${part} en su archivo`,
  }),
  'cli.replay-other-workload': entry<Texts<'stored' | 'workload'>>({
    en: ({ stored, workload }) =>
      `this scenario has the workload ${stored}, but the program has ${workload}: give a program with the same workload`,
    es: ({ stored, workload }) =>
      `este escenario tiene la carga ${stored}, pero el programa tiene ${workload}: indica un programa con la misma carga`,
  }),
  'cli.replay-which-program': entry<Texts<'commands'>>({
    en: ({ commands }) => `this scenario could mean more than one program. Name the one to test:${commands}`,
    es: ({ commands }) =>
      `este escenario puede referirse a más de un programa. Indica cuál probar:${commands}`,
  }),
  'cli.replay-lost-program': entry<Texts<'path' | 'flag'>>({
    en: ({ path, flag }) =>
      `this scenario names ${path}, which does not exist: say where it is now with ${flag} PATH`,
    es: ({ path, flag }) =>
      `este escenario nombra ${path}, que no existe: indica dónde está ahora con ${flag} RUTA`,
  }),
  'cli.no-history': entry<Texts<'path'>>({
    en: ({ path }) => `${path} does not exist; expected a history file or a run folder`,
    es: ({ path }) => `${path} no existe; se esperaba un archivo de historial o una carpeta de ejecución`,
  }),
  'cli.not-a-run': entry<Texts<'folder'>>({
    en: ({ folder }) => `${folder} is not a run folder: it has no history.jsonl, history.edn or history.txt`,
    es: ({ folder }) =>
      `${folder} no es una carpeta de ejecución: no contiene history.jsonl, history.edn ni history.txt`,
  }),
  'cli.unknown-name': entry<{ kind: string; name: string; nearest: string | null; names: string }>({
    en: ({ kind, name, nearest, names }) =>
      `unknown ${kind} '${name}'.${nearest === null ? '' : ` Did you mean '${nearest}'?`} Choose from: ${names}`,
    // `kind` is English, and the choices show what is meant.
    es: ({ name, nearest, names }) =>
      `no se reconoce '${name}'.${nearest === null ? '' : ` ¿Querías decir '${nearest}'?`} Elige entre: ${names}`,
  }),
};
