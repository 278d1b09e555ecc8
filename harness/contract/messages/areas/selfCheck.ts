/** What `sim --test all` says about the tests that it chose for a student's program. */
import { entry, type Texts } from '../message.ts';

export const selfCheckMessages = {
  'self-check.rubric': entry<Texts<'file'>>({
    en: ({ file }) => `These are the directed tests of ${file}.`,
    es: ({ file }) => `Estas son las pruebas dirigidas de ${file}.`,
  }),
  'self-check.unused': entry<Texts<'file' | 'why'>>({
    en: ({ file, why }) => `${file} was not used: ${why}`,
    es: ({ file, why }) => `No se usó ${file}: ${why}`,
  }),
  'self-check.no-rubric': entry<Texts<'file'>>({
    en: ({ file }) => `--item needs your teacher's ${file}. Put it in the program's folder or its parent`,
    es: ({ file }) =>
      `--item necesita el ${file} de tu docente. Ponlo en la carpeta del programa o en la que la contiene`,
  }),
  'self-check.no-item': entry<Texts<'file' | 'item'>>({
    en: ({ file, item }) =>
      `${file} has no item ${item} with promises for this --test. Copy the whole command from your report`,
    es: ({ file, item }) =>
      `${file} no tiene un criterio ${item} con promesas para este --test. Copia el comando completo de tu informe`,
  }),
  'self-check.overridden': entry<Texts<'flag'>>({
    en: ({ flag }) => `${flag} changes what is tested`,
    es: ({ flag }) => `${flag} cambia lo que se prueba`,
  }),
  'self-check.no-tests': entry({
    en: () => 'none of its directed tests can run on this program',
    es: () => 'ninguna de sus pruebas dirigidas se puede ejecutar con este programa',
  }),
  'self-check.item-not-run': entry<Texts<'title' | 'why'>>({
    en: ({ title, why }) => `“${title}” cannot earn its points yet: ${why}`,
    es: ({ title, why }) => `«${title}» aún no puede obtener sus puntos: ${why}`,
  }),
  'self-check.random': entry<Texts<'title'>>({
    en: ({ title }) => `“${title}” also has random runs, which only grade makes.`,
    es: ({ title }) => `«${title}» tiene también ejecuciones aleatorias, que solo hace grade.`,
  }),
  'self-check.left-out': entry<Texts<'why' | 'tests'>>({
    en: ({ why, tests }) => `Left out (${why}): ${tests}`,
    es: ({ why, tests }) => `Sin ejecutar (${why}): ${tests}`,
  }),
};
