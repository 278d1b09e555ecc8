/** The teacher's descriptions of submissions. */
import { entry, type Texts } from '../message.ts';

export const descriptionMessages = {
  'description.needs-model': entry({
    en: () => 'descriptions needs a "model" in the rubric, so that the same is demanded of every submission',
    es: () =>
      'descriptions necesita un "model" en la rúbrica, para que a todas las entregas se les exija lo mismo',
  }),
  'description.field-in-rubric': entry<Texts<'field'>>({
    en: ({ field }) =>
      `${field} cannot be used with "descriptions": each description says how to build, start and talk to its one program`,
    es: ({ field }) =>
      `${field} no se puede usar con "descriptions": cada descripción indica cómo compilar y arrancar su único programa, y cómo hablar con él`,
  }),
  'description.has-rubric': entry({
    en: () => '"descriptions" contains the rubric. Name a folder that holds only the descriptions',
    es: () => '"descriptions" contiene la rúbrica. Indica una carpeta que solo tenga las descripciones',
  }),
  'description.in-download': entry<Texts<'folder' | 'path'>>({
    en: ({ folder, path }) =>
      `the descriptions in ${folder} overlap with the submissions in ${path}. Adapters run with your permissions, so keep the two folders apart`,
    es: ({ folder, path }) =>
      `las descripciones de ${folder} se solapan con las entregas de ${path}. Los adaptadores se ejecutan con tus permisos, así que separa las dos carpetas`,
  }),
  'description.missing': entry<Texts<'folder' | 'command'>>({
    en: ({ folder, command }) => `there is no description in ${folder} yet. Draft it with: ${command}`,
    es: ({ folder, command }) => `aún no hay una descripción en ${folder}. Prepárala con: ${command}`,
  }),
  'description.unfinished': entry<Texts<'folder' | 'command'>>({
    en: ({ folder, command }) =>
      `the description in ${folder} is still a draft. Complete it, and try it with: ${command}`,
    es: ({ folder, command }) =>
      `la descripción de ${folder} aún es un borrador. Complétala y pruébala con: ${command}`,
  }),
  'description.invalid': entry<Texts<'folder' | 'error'>>({
    en: ({ folder, error }) => `the description in ${folder} cannot be used: ${error}`,
    es: ({ folder, error }) => `no se puede usar la descripción de ${folder}: ${error}`,
  }),
  'description.template': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} is not filled in. Replace each "throw unfinished(…)", or remove "client" from the manifest`,
    es: ({ file }) =>
      `${file} está sin rellenar. Sustituye cada "throw unfinished(…)", o quita "client" del manifiesto`,
  }),
  'description.demands': entry<Texts<'fields'>>({
    en: ({ fields }) => `only the rubric may set ${fields}. Remove that from the description`,
    es: ({ fields }) => `solo la rúbrica puede fijar ${fields}. Quítalo de la descripción`,
  }),
  'description.few-nodes': entry<Texts<'nodes' | 'needed'>>({
    en: ({ nodes, needed }) =>
      `"nodes" is ${nodes}. Describe at least ${needed}, or set "nodes" in the rubric`,
    es: ({ nodes, needed }) =>
      `"nodes" es ${nodes}. Describe al menos ${needed}, o fija "nodes" en la rúbrica`,
  }),
  'description.outside': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} is outside the description's folder. An adapter runs with your permissions, so it may use only that folder and installed packages`,
    es: ({ file }) =>
      `${file} está fuera de la carpeta de la descripción. Un adaptador se ejecuta con tus permisos, así que solo puede usar esa carpeta y los paquetes instalados`,
  }),
  'description.lacks-operation': entry<Texts<'operations'>>({
    en: ({ operations }) =>
      `this item needs an operation that the description lacks (${operations}). Add it, or add a decision if the program has none`,
    es: ({ operations }) =>
      `este criterio necesita una operación que falta en la descripción (${operations}). Añádela, o añade una decisión si el programa no la tiene`,
  }),
  'description.unfit': entry({
    en: () =>
      "the description's commands need a file that the submission lacks. Correct the description, or add a decision if the file was not handed in",
    es: () =>
      'los comandos de la descripción necesitan un archivo que falta en la entrega. Corrige la descripción, o añade una decisión si el archivo no se entregó',
  }),
  'description.no-export': entry({
    en: () =>
      'a rubric with "descriptions" cannot be exported: an autograder has no sandbox, so each team could read those of the others. Download the submissions and grade them here',
    es: () =>
      'una rúbrica con "descriptions" no se puede exportar: un autograder no tiene sandbox, así que cada equipo podría leer las de los demás. Descarga las entregas y califícalas aquí',
  }),
  'description.shards-differ': entry<Texts<'name'>>({
    en: ({ name }) =>
      `${name} was graded with two different descriptions. Give every shard the same folder, and grade again`,
    es: ({ name }) =>
      `${name} se calificó con dos descripciones distintas. Da a todas las partes la misma carpeta y vuelve a calificar`,
  }),
  'description.not-in-rubric': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} names no folder of descriptions. Add a line such as "descriptions: descriptions"`,
    es: ({ file }) =>
      `${file} no indica una carpeta de descripciones. Añade una línea como "descriptions: descriptions"`,
  }),
  'description.only-needs-rubric': entry({
    en: () => '--only names a submission of a class, so it needs --rubric',
    es: () => '--only indica una entrega de una clase, así que necesita --rubric',
  }),
  'description.which': entry<Texts<'names'>>({
    en: ({ names }) => `name one submission with --only: ${names}`,
    es: ({ names }) => `indica una sola entrega con --only: ${names}`,
  }),
  'description.no-sandbox': entry<Texts<'why'>>({
    en: ({ why }) => `a submission's commands run only in the sandbox, which is unavailable: ${why}`,
    es: ({ why }) =>
      `los comandos de una entrega solo se ejecutan en el sandbox, que no está disponible: ${why}`,
  }),
  'description.top-folder': entry<Texts<'names'>>({
    en: ({ names }) =>
      `Commands run in the sandbox, in a copy of the submission's folder, which has: ${names}`,
    es: ({ names }) =>
      `Los comandos se ejecutan en el sandbox, en una copia de la carpeta de la entrega, que contiene: ${names}`,
  }),
  'description.left-out': entry<Texts<'fields'>>({
    en: ({ fields }) => `Left out, since only the rubric may set it, for all submissions: ${fields}`,
    es: ({ fields }) => `Se omite, porque solo la rúbrica puede fijarlo, para todas las entregas: ${fields}`,
  }),
  'description.trying': entry<Texts<'file'>>({
    en: ({ file }) => `trying a write and a read with ${file}, under the rubric's rules`,
    es: ({ file }) => `probando una escritura y una lectura con ${file}, según las reglas de la rúbrica`,
  }),
  'description.works': entry<Texts<'file'>>({
    en: ({ file }) => `A write and a read worked. Grading will use ${file}`,
    es: ({ file }) => `Una escritura y una lectura funcionaron. La calificación usará ${file}`,
  }),
  'description.try-again': entry<Texts<'folder' | 'command'>>({
    en: ({ folder, command }) => `Complete the files in ${folder}, and try them with: ${command}`,
    es: ({ folder, command }) => `Completa los archivos de ${folder} y pruébalos con: ${command}`,
  }),
  'description.stays-draft': entry({
    en: () =>
      'The submission is withheld until then. If the program itself is at fault, rename draft.json to submission.json.',
    es: () =>
      'Hasta entonces, su nota queda retenida. Si el error es del propio programa, cambia el nombre de draft.json a submission.json.',
  }),
};
