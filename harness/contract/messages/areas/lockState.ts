/** The states of a lock, as its specs name them. Linearizations hold them as text, which reports/data/stateText.ts reads back. */
import { entry, type Texts } from '../message.ts';

export const lockStateMessages = {
  'lock.free': entry({
    en: () => 'free',
    es: () => 'libre',
  }),
  'lock.held': entry({
    en: () => 'held',
    es: () => 'tomado',
  }),
  'lock.held-by': entry<Texts<'owner'>>({
    en: ({ owner }) => `held by ${owner}`,
    es: ({ owner }) => `lo tiene ${owner}`,
  }),
  'lock.held-by-process': entry<Texts<'process'>>({
    en: ({ process }) => `held by process ${process}`,
    es: ({ process }) => `lo tiene el proceso ${process}`,
  }),
  'lock.held-by-unknown': entry({
    en: () => 'held by an unknown owner',
    es: () => 'lo tiene un dueño desconocido',
  }),
  'lock.no-token': entry({
    en: () => 'no token',
    es: () => 'sin token',
  }),
  'lock.held-times': entry<Texts<'owner' | 'count'>>({
    en: ({ owner, count }) => `held by ${owner} ${count} times`,
    es: ({ owner, count }) => `lo tiene ${owner} ${count} veces`,
  }),
};
