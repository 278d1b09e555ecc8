/** What narrows down a violation whose cause is not known. */
import { entry, type Texts } from '../message.ts';

export const decidingFactMessages = {
  'fact.writer-was-replaced': entry<Texts<'node'>>({
    en: ({ node }) => `${node} acknowledged the write only after other nodes had gone on without it`,
    es: ({ node }) => `${node} confirmó la escritura cuando otros nodos ya habían seguido sin él`,
  }),
  'fact.two-leaders': entry<Texts<'one' | 'other'>>({
    en: ({ one, other }) => `Both ${one} and ${other} still took themselves for the leader`,
    es: ({ one, other }) => `Tanto ${one} como ${other} seguían considerándose el líder`,
  }),
  // A history does not show whether a node took a write itself or passed it on, so this says neither.
  'fact.two-writers': entry<Texts<'one' | 'other'>>({
    en: ({ one, other }) =>
      `Both ${one} and ${other} acknowledged a write to their clients, and each kept its own value`,
    es: ({ one, other }) =>
      `Tanto ${one} como ${other} confirmaron una escritura a sus clientes, y cada uno conservó su propio valor`,
  }),
};
