/** What exporting an autograder checks, and what it tells the teacher. */
import { entry, type Texts } from '../message.ts';

export const autograderMessages = {
  'export.starter-fails': entry<Texts<'why'>>({
    en: ({ why }) => `the starter does not build or start in this image: ${why}`,
    es: ({ why }) => `el código inicial no compila o no arranca en esta imagen: ${why}`,
  }),
  'export.solution-fails': entry<Texts<'score' | 'id' | 'why'>>({
    en: ({ score, id, why }) =>
      `no autograder was written, because it would give the solution ${score}. Correct the solution or the rubric. Item ${id}: ${why}`,
    es: ({ score, id, why }) =>
      `no se creó el autograder, porque daría ${score} a la solución. Corrige la solución o la rúbrica. Criterio ${id}: ${why}`,
  }),
  'export.no-solution': entry({
    en: () =>
      'The rubric names no solution, so the autograder is untested. Submit a correct program in Gradescope before your students do.',
    es: () =>
      'La rúbrica no indica una solución, así que el autograder está sin probar. Entrega un programa correcto en Gradescope antes que tus estudiantes.',
  }),
  'export.unchecked': entry<Texts<'why'>>({
    en: ({ why }) =>
      `The autograder is untested, so submit the solution in Gradescope before your students do. This machine cannot run it: ${why}`,
    es: ({ why }) =>
      `El autograder está sin probar, así que entrega la solución en Gradescope antes que tus estudiantes. Esta máquina no puede ejecutarla: ${why}`,
  }),
  'export.unnamed-imports': entry<Texts<'names'>>({
    en: ({ names }) =>
      `The rubric's files import packages that the image will lack. Add them to packages.npm: ${names}`,
    es: ({ names }) =>
      `Los archivos de la rúbrica importan paquetes que la imagen no tendrá. Añádelos a packages.npm: ${names}`,
  }),
  'export.hidden-functions': entry<Texts<'names'>>({
    en: ({ names }) =>
      `Gradescope has no sandbox, so a submission could read these hidden test functions: ${names}. Grade on your own machine if they must stay secret.`,
    es: ({ names }) =>
      `Gradescope no tiene sandbox, así que una entrega podría leer estas funciones de prueba ocultas: ${names}. Califica en tu máquina si deben seguir siendo secretas.`,
  }),
  'export.packing': entry({
    en: () => 'Packing Ordeal. In a clone, that takes a minute or two.',
    es: () => 'Empaquetando Ordeal. En un clon, tarda uno o dos minutos.',
  }),
  'export.container': entry<Texts<'size'>>({
    en: ({ size }) => `In Gradescope's Autograder Settings, choose “${size}”.`,
    es: ({ size }) => `En Autograder Settings de Gradescope, elige «${size}».`,
  }),
};
