/** Why `--schedule` would inject less than its file holds, or than the run that the file came from. */
import { entry, type Texts } from '../message.ts';

export const scheduleMessages = {
  'schedule-unplayable': entry<Texts<'file' | 'why' | 'advice'>>({
    en: ({ file, why, advice }) => `--schedule cannot play ${file}: ${why}. ${advice}`,
    es: ({ file, why, advice }) => `--schedule no puede reproducir ${file}: ${why}. ${advice}`,
  }),
  'schedule-is-folder': entry({
    en: () => 'it is a folder',
    es: () => 'es una carpeta',
  }),
  'schedule-is-scenario': entry({
    en: () => 'it is a scenario of the simulator',
    es: () => 'es un escenario del simulador',
  }),
  'schedule-of-test': entry<Texts<'test'>>({
    en: ({ test }) => `the faults of that run were steps of the directed test ${test}`,
    es: ({ test }) => `los fallos de esa ejecución eran pasos de la prueba dirigida ${test}`,
  }),
  'schedule-of-script': entry({
    en: () =>
      "that run had faults, but its schedule is empty, as after the simulator's rounds or a session in the playground",
    es: () =>
      'esa ejecución tenía fallos, pero su plan de fallos está vacío, como tras las rondas del simulador o una sesión del playground',
  }),
  'schedule-has-triggers': entry({
    en: () => 'some of its faults wait for a message, which they can do only in a scenario of the simulator',
    es: () =>
      'algunos de sus fallos esperan a un mensaje, lo que solo es posible en un escenario del simulador',
  }),
  'schedule-play-with': entry<Texts<'command'>>({
    en: ({ command }) => `This command plays it:\n  ${command}`,
    es: ({ command }) => `Este comando lo reproduce:\n  ${command}`,
  }),
  'schedule-find-folder': entry({
    en: () =>
      "Give the run's folder, which has its scenario.json, to `npm run sim -- --replay`. For a run without faults, use --faults none",
    es: () =>
      'Pasa la carpeta de la ejecución, que contiene su scenario.json, a `npm run sim -- --replay`. Para una ejecución sin fallos, usa --faults none',
  }),
  'schedule-give-file': entry({
    en: () => "Give a file with a list of faults, or a run's config.json",
    es: () => 'Indica un archivo con una lista de fallos, o el config.json de una ejecución',
  }),
  'schedule-give-config': entry<Texts<'config'>>({
    en: ({ config }) => `Use --schedule ${config}`,
    es: ({ config }) => `Usa --schedule ${config}`,
  }),
  'unused-parameters': entry<Texts<'parameters'>>({
    en: ({ parameters }) =>
      `these parameters of faults do nothing: ${parameters}. The fault does not have them, or another parameter already chooses its nodes. Correct or remove them`,
    es: ({ parameters }) =>
      `estos parámetros de fallos no hacen nada: ${parameters}. El fallo no los tiene, u otro parámetro ya elige sus nodos. Corrígelos o quítalos`,
  }),
  'schedule-cut-off': entry<Texts<'seconds' | 'needed'>>({
    en: ({ seconds, needed }) =>
      `the time limit of ${seconds} s left out some faults of the schedule; --time-limit ${needed} plays them all`,
    es: ({ seconds, needed }) =>
      `el límite de ${seconds} s dejó fuera algunos fallos del plan; con --time-limit ${needed} se reproducen todos`,
  }),
};
