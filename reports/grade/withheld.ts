/** Groups the submissions that have withheld items by cause, and says what to do about each. */
import { pendingItems } from '../../harness/contract/decisions.ts';
import type { Cause } from '../../harness/contract/cause.ts';
import {
  textIn,
  type SubmissionGrade,
  type Text,
  type WithheldGroup,
} from '../../harness/contract/grading.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import { headline, truncated } from '../data/text.ts';

/** In the order in which they first occur. Items without a known cause are grouped by their reason. */
export function withheldGroups(submissions: readonly SubmissionGrade[]): readonly WithheldGroup[] {
  const groups = new Map<string, WithheldGroup>();
  for (const grade of submissions)
    for (const { cause, coded, why = '' } of pendingItems(grade)) {
      const key = JSON.stringify(cause ?? headline(textIn(why, 'en')));
      const group = groups.get(key) ?? {
        ...(cause && { cause }),
        why,
        ...(coded && { coded }),
        submissions: [],
      };
      groups.set(key, { ...group, submissions: [...new Set([...group.submissions, grade.name])] });
    }
  return [...groups.values()];
}

/** What follows "because". Without one, the reason of the items is shown. */
type Because = (name: string) => Text;

const causes: Readonly<Record<Cause['kind'], { readonly because?: Because; readonly remedy: Text }>> = {
  missing: {
    because: (name) => ({ en: `this machine lacks ${name}`, es: `a esta máquina le falta ${name}` }),
    remedy: { en: 'Install it, and grade again', es: 'Instálalo y vuelve a calificar' },
  },
  import: {
    remedy: {
      en: 'If the course allows that package or version, install it and grade again. Otherwise add a decision',
      es: 'Si el curso permite ese paquete o esa versión, instálalo y vuelve a calificar. Si no, añade una decisión',
    },
  },
  toolchain: {
    because: (name) => ({ en: `the program may need ${name}`, es: `el programa puede necesitar ${name}` }),
    remedy: {
      en: 'Put that version or a later one first on the PATH, or state the versions of the course in the "toolchain" of the rubric. Then grade again',
      es: 'Pon esa versión o una posterior al principio del PATH, o indica las versiones del curso en el campo "toolchain" de la rúbrica. Después vuelve a calificar',
    },
  },
  rename: {
    remedy: {
      en: 'If --out is under /tmp, choose another. Otherwise read the program and, if you trust it, grade it with --only and --unsafe-no-sandbox',
      es: 'Si --out está dentro de /tmp, elige otra carpeta. Si no, lee el programa y, si confías en él, califícalo con --only y --unsafe-no-sandbox',
    },
  },
  disk: {
    because: (name) => ({
      en: name === '' ? 'a disk was full' : `the disk of ${name} was full`,
      es: name === '' ? 'un disco estaba lleno' : `el disco de ${name} estaba lleno`,
    }),
    remedy: { en: 'Free some space, and grade again', es: 'Libera espacio y vuelve a calificar' },
  },
  folder: {
    because: (name) => ({
      en: `programs could not be written or run in ${name}`,
      es: `no se pudieron escribir o ejecutar programas en ${name}`,
    }),
    remedy: {
      en: 'Make it writable, mount it without noexec, and grade again',
      es: 'Permite escribir en esa carpeta, móntala sin noexec y vuelve a calificar',
    },
  },
  limit: {
    because: () => ({
      en: 'this machine may have run out of memory, processes, files or quota',
      es: 'esta máquina puede haberse quedado sin memoria, procesos, archivos o cuota',
    }),
    remedy: {
      en: 'Raise its limits (ulimit -a) or lower --jobs, and grade again',
      es: 'Aumenta sus límites (ulimit -a) o reduce --jobs y vuelve a calificar',
    },
  },
  network: {
    because: () => ({ en: 'a download failed', es: 'falló una descarga' }),
    remedy: {
      en: 'A sandboxed build needs the package passt, and cannot use a proxy or mirror on this machine. Check that and the connection, or install the packages beforehand, and grade again',
      es: 'Una compilación aislada necesita el paquete passt y no puede usar un proxy ni una réplica de esta máquina. Comprueba eso y la conexión, o instala antes los paquetes, y vuelve a calificar',
    },
  },
  sandbox: {
    because: () => ({ en: 'the sandbox failed', es: 'el aislamiento falló' }),
    remedy: {
      en: 'Run ordeal jepsen doctor, and grade again',
      es: 'Ejecuta ordeal jepsen doctor y vuelve a calificar',
    },
  },
  overload: {
    because: () => ({ en: 'this machine was overloaded', es: 'esta máquina estaba sobrecargada' }),
    remedy: { en: 'Lower --jobs, and grade again', es: 'Reduce --jobs y vuelve a calificar' },
  },
  disturbance: {
    because: () => ({
      en: 'Ordeal was suspended, or a process was killed or stopped',
      es: 'Ordeal estuvo suspendido, o un proceso murió o se detuvo',
    }),
    remedy: {
      en: 'Grade again, with fewer --jobs if memory is short. If the program itself is the cause, add a decision',
      es: 'Vuelve a calificar, con menos --jobs si falta memoria. Si la causa es el propio programa, añade una decisión',
    },
  },
  build: {
    remedy: {
      en: "Read the build's output in the report. Repair this machine and grade again, or add a decision",
      es: 'Lee la salida de la compilación en el informe. Repara esta máquina y vuelve a calificar, o añade una decisión',
    },
  },
  link: {
    because: () => ({
      en: 'of a link into another submission',
      es: 'hay un enlace a otra entrega',
    }),
    remedy: {
      en: 'Check whose work it is. Add a decision, or remove the link and grade again',
      es: 'Comprueba de quién es el trabajo. Añade una decisión, o quita el enlace y vuelve a calificar',
    },
  },
  adapter: {
    remedy: {
      en: 'Read the adapter. If you trust it, make it the "client" of a copy of the rubric, and grade this submission with that',
      es: 'Lee el adaptador. Si confías en él, ponlo como "client" en una copia de la rúbrica y califica con ella esta entrega',
    },
  },
  grant: {
    remedy: {
      en: 'If your assignment allows that, grade this submission with --only and a copy of the rubric that has the line. In the rubric itself, it applies to every program. "grade init" writes a built-in rubric to a file. Otherwise add a decision',
      es: 'Si tu enunciado lo permite, califica esta entrega con --only y una copia de la rúbrica que tenga esa línea. En la propia rúbrica, vale para todos los programas. «grade init» escribe una rúbrica integrada en un archivo. Si no, añade una decisión',
    },
  },
  undeclared: {
    remedy: {
      en: 'If your assignment does not ask for it, remove that field from the rubric and grade again ("grade init" writes a built-in rubric to a file). Otherwise add a decision',
      es: 'Si tu enunciado no lo pide, quita ese campo de la rúbrica y vuelve a calificar («grade init» escribe una rúbrica integrada en un archivo). Si no, añade una decisión',
    },
  },
  search: {
    remedy: {
      en: 'If the program could not be simulated, let "run" start the program itself, compile it in "build", and grade again. Otherwise read the report, and add a decision',
      es: 'Si el programa no se pudo simular, haz que "run" inicie el propio programa, compílalo en "build" y vuelve a calificar. Si no, lee el informe y añade una decisión',
    },
  },
  path: {
    because: (name) => ({
      en: `the rubric names ${name}, which the nodes cannot reach`,
      es: `la rúbrica nombra ${name}, que los nodos no pueden alcanzar`,
    }),
    remedy: {
      en: `If the course supplies it, put it in the rubric's "overlay" and grade again. Otherwise add a decision`,
      es: 'Si lo proporciona el curso, ponlo en el "overlay" de la rúbrica y vuelve a calificar. Si no, añade una decisión',
    },
  },
  description: {
    because: () => ({
      en: 'the description of the program is missing or incomplete',
      es: 'la descripción del programa falta o está incompleta',
    }),
    remedy: {
      en: 'The report and --dry-run give the command that drafts it, or say what to correct. Then grade again',
      es: 'El informe y --dry-run dan el comando que la prepara, o indican qué corregir. Después vuelve a calificar',
    },
  },
  overlay: {
    because: () => ({
      en: "the overlay replaces all the program's source",
      es: '"overlay" sustituye todo el código del programa',
    }),
    remedy: {
      en: `--dry-run lists the files. If students are meant to edit them, move them to the rubric's "starter" and grade again`,
      es: '--dry-run enumera los archivos. Si los estudiantes deben editarlos, muévelos al "starter" de la rúbrica y vuelve a calificar',
    },
  },
  function: {
    remedy: {
      en: 'Correct the test, and grade again. If the program is at fault, make the test assert what it relies on',
      es: 'Corrige la prueba y vuelve a calificar. Si el error es del programa, haz que la prueba compruebe con una aserción lo que da por supuesto',
    },
  },
  assumed: {
    remedy: {
      en: 'The command in the report prints the counterexample, and the line that states the assumption. If your assignment says so too, put that line in the rubric and grade again. Otherwise add a decision',
      es: 'El comando del informe muestra el contraejemplo y la línea que declara la suposición. Si tu enunciado también lo dice, pon esa línea en la rúbrica y vuelve a calificar. Si no, añade una decisión',
    },
  },
  unserved: {
    because: (name) => ({
      en: `the program did not serve a request that the test ${name} needs`,
      es: `el programa no atendió una solicitud que necesita la prueba ${name}`,
    }),
    remedy: {
      en: 'The report names that request. Judge the item by reading the program, and add a decision',
      es: 'El informe indica esa solicitud. Evalúa el criterio leyendo el programa, y añade una decisión',
    },
  },
  crash: {
    because: () => ({
      en: 'a node crashed or seemed to hang in a generated run',
      es: 'un nodo se cayó o pareció colgarse en una ejecución generada',
    }),
    remedy: {
      en: 'The report has a command that repeats the run. Decide whether the program is at fault',
      es: 'El informe incluye un comando que repite la ejecución. Decide si el fallo es del programa',
    },
  },
  storm: {
    because: () => ({
      en: 'the program caused a storm of requests or threads',
      es: 'el programa provocó una avalancha de solicitudes o de hilos',
    }),
    remedy: {
      en: 'The report says what was seen. Ask for a corrected program, or read this one and add a decision',
      es: 'El informe indica qué se observó. Pide un programa corregido, o lee este y añade una decisión',
    },
  },
  machine: {
    remedy: { en: 'Repair that, and grade again', es: 'Corrígelo y vuelve a calificar' },
  },
};

const otherRemedy: Text = {
  en: 'Grade again. If that does not decide it, read the report and add a decision',
  es: 'Vuelve a calificar. Si eso no lo resuelve, lee el informe y añade una decisión',
};

const reasonLengthMax = 300;

/** The label is sanitised, since it may quote a program. */
export function withheldWords(
  group: WithheldGroup,
  language: string,
): { readonly label: string; readonly remedy: string } {
  const { cause, why } = localized(group, language);
  const { because, remedy = otherRemedy } = (cause && causes[cause.kind]) ?? {};
  const reason = textIn(because?.(cause?.name ?? '') ?? why, language);
  const shown = truncated(headline(reason).replace(/\.$/, ''), reasonLengthMax);
  const hasCause = because !== undefined;
  const label = {
    en: hasCause ? `Withheld, because ${shown}` : `Withheld (${shown})`,
    es: hasCause ? `Nota retenida, porque ${shown}` : `Nota retenida (${shown})`,
  };
  return { label: textIn(label, language), remedy: textIn(remedy, language) };
}
