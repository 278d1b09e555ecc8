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
};
