/** The messages between nodes that the account of a failure quotes. */
import { entry, type Texts } from '../message.ts';

export const callMessages = {
  'call.label': entry({ en: () => 'Messages', es: () => 'Mensajes' }),
  'call.answered': entry<Texts<'node' | 'request' | 'error'>>({
    en: ({ node, request, error }) => `${node} answered ${request} with "${error}"`,
    es: ({ node, request, error }) => `${node} respondió a «${request}» con "${error}"`,
  }),
  'call.lost': entry<Texts<'content'>>({
    en: ({ content }) => `${content} (did not arrive)`,
    es: ({ content }) => `${content} (no llegó)`,
  }),
  'call.held': entry<Texts<'content'>>({
    en: ({ content }) => `${content} (held back)`,
    es: ({ content }) => `${content} (retenido)`,
  }),
  'call.late': entry<Texts<'content' | 'seconds'>>({
    en: ({ content, seconds }) => `${content} (arrived at ${seconds} s)`,
    es: ({ content, seconds }) => `${content} (llegó a los ${seconds} s)`,
  }),
  'call.reply': entry<Texts<'reply'>>({
    en: ({ reply }) => `; reply: ${reply}`,
    es: ({ reply }) => `; respuesta: ${reply}`,
  }),
  'call.unanswered': entry({
    en: () => '; no reply within a second',
    es: () => '; sin respuesta en un segundo',
  }),
  'call.repeated': entry<Texts<'count' | 'seconds'>>({
    en: ({ count, seconds }) => ` (at least ${count} times until ${seconds} s)`,
    es: ({ count, seconds }) => ` (al menos ${count} veces hasta los ${seconds} s)`,
  }),
};
