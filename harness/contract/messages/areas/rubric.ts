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
  'rubric.run-without-model': entry({
    en: () => 'a rubric that sets "run" must also set "model", because submission.json is then ignored',
    es: () =>
      'una rúbrica que define "run" también debe definir "model", porque entonces se ignora submission.json',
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
};
