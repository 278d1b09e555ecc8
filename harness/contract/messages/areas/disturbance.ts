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
  'disturbance.worker-killed': entry<Texts<'signal'>>({
    en: ({ signal }) => `one of Ordeal's own processes was killed by ${signal}`,
    es: ({ signal }) => `uno de los procesos de Ordeal murió por ${signal}`,
  }),
  'disturbance.after-pause': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, which may explain what the run showed. Run it again without interruption`,
    es: ({ what }) => `${what}, lo que puede explicar lo observado. Repite la ejecución sin interrumpirla`,
  }),
  'disturbance.after-kill': entry<Texts<'what'>>({
    en: ({ what }) =>
      `${what}. Check that the machine has enough memory, and that the program does not send the signal itself`,
    es: ({ what }) =>
      `${what}. Comprueba que la máquina tiene memoria suficiente y que el programa no envía él mismo la señal`,
  }),
  'disturbance.harmless': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, which cannot explain this verdict`,
    es: ({ what }) => `${what}, lo que no puede explicar este veredicto`,
  }),
  'disturbance.repeated': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, so the run was started again`,
    es: ({ what }) => `${what}, así que la ejecución se inició de nuevo`,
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
