/** What happened to a run from outside. */
import { entry, type Texts } from '../message.ts';

export const disturbanceMessages = {
  'disturbance.suspended': entry<Texts<'seconds'>>({
    en: ({ seconds }) => `Ordeal was suspended for ${seconds} s`,
    es: ({ seconds }) => `Ordeal estuvo suspendido ${seconds} s`,
  }),
  'disturbance.node-killed': entry<Texts<'node' | 'signal'>>({
    en: ({ node, signal }) => `${node} was killed by a ${signal} that Ordeal did not send`,
    es: ({ node, signal }) => `${node} murió por un ${signal} que Ordeal no envió`,
  }),
  'disturbance.nodes-killed': entry<Texts<'nodes' | 'signal'>>({
    en: ({ nodes, signal }) => `${nodes} were killed by a ${signal} that Ordeal did not send`,
    es: ({ nodes, signal }) => `${nodes} murieron por un ${signal} que Ordeal no envió`,
  }),
  'disturbance.worker-killed': entry<Texts<'signal'>>({
    en: ({ signal }) => `one of Ordeal's own processes was killed by ${signal}`,
    es: ({ signal }) => `uno de los procesos de Ordeal murió por ${signal}`,
  }),
  'disturbance.after-pause': entry({
    en: () => 'a suspension uses up time limits, so this run cannot be judged. Run it again without one',
    es: () =>
      'una suspensión agota los plazos, así que esta ejecución no puede juzgarse. Repítela sin suspenderla',
  }),
  'disturbance.after-kill': entry({
    en: () =>
      'check that the machine has enough memory, and that the program does not send the signal itself',
    es: () =>
      'comprueba que la máquina tiene memoria suficiente y que el programa no envía él mismo la señal',
  }),
  'disturbance.scratch-full': entry<Texts<'folder'>>({
    en: ({ folder }) =>
      `${folder} is full, and the simulated nodes keep their files there. Free some space, or set TMPDIR to another folder`,
    es: ({ folder }) =>
      `${folder} está llena, y los nodos simulados guardan ahí sus archivos. Libera espacio, o indica otra carpeta en TMPDIR`,
  }),
  'disturbance.harmless': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, which cannot explain this verdict`,
    es: ({ what }) => `${what}, lo que no puede explicar este veredicto`,
  }),
  'disturbance.repeated': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, so the run was started again`,
    es: ({ what }) => `${what}, así que la ejecución se inició de nuevo`,
  }),
  'disturbance.first-attempt': entry<Texts<'repeated' | 'folder'>>({
    en: ({ repeated, folder }) => `${repeated}. The first attempt is in ${folder}`,
    es: ({ repeated, folder }) => `${repeated}. El primer intento está en ${folder}`,
  }),
  'disturbance.before-error': entry<Texts<'what' | 'error'>>({
    en: ({ what, error }) => `${what}, which may explain this error: ${error}`,
    es: ({ what, error }) => `${what}, lo que puede explicar este error: ${error}`,
  }),
  'disturbance.lost-twice': entry({
    en: () =>
      'the simulator lost one of its processes twice, as if to a SIGKILL from outside. Check that the machine has enough memory',
    es: () =>
      'el simulador perdió uno de sus procesos dos veces, como por un SIGKILL externo. Comprueba que la máquina tiene memoria suficiente',
  }),
};
