/** What a failing disk did to a node (harness/faults/badDisks.ts). */
import { entry, type Texts } from '../message.ts';

type Changed = Texts<'file'> & { at: number; bytes: number };

export const diskMessages = {
  'disk.label': entry({ en: () => 'Disk', es: () => 'Disco' }),
  'disk.failed': entry<Texts<'node' | 'what' | 'outcome'>>({
    en: ({ node, what, outcome }) => `at ${node}, ${what}, and the node ${outcome}`,
    es: ({ node, what, outcome }) => `en ${node}, ${what}, y el nodo ${outcome}`,
  }),
  'disk.then-went-on': entry({ en: () => 'went on', es: () => 'siguió adelante' }),
  'disk.then-stopped': entry<Texts<'why'>>({
    en: ({ why }) => `stopped (${why})`,
    es: ({ why }) => `se detuvo (${why})`,
  }),
  'disk.sync-failed': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) =>
      `a sync of ${file} failed with ${error}, so that its data never reached the disk`,
    es: ({ file, error }) =>
      `una sincronización de ${file} falló con ${error}, así que sus datos nunca llegaron al disco`,
  }),
  'disk.write-failed': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `a write to ${file} failed with ${error}`,
    es: ({ file, error }) => `una escritura en ${file} falló con ${error}`,
  }),
  'disk.read-failed': entry<Texts<'file' | 'error'>>({
    en: ({ file, error }) => `a read of ${file} failed with ${error}`,
    es: ({ file, error }) => `una lectura de ${file} falló con ${error}`,
  }),
  'disk.short': entry<Texts<'file'>>({
    en: ({ file }) => `the disk became full in the middle of a write to ${file}`,
    es: ({ file }) => `el disco se llenó en mitad de una escritura en ${file}`,
  }),
  'disk.flip': entry<Changed>({
    en: ({ file, at }) => `a bit of byte ${at} of ${file} was flipped`,
    es: ({ file, at }) => `se invirtió un bit del byte ${at} de ${file}`,
  }),
  'disk.zero': entry<Changed>({
    en: ({ file, at, bytes }) => `bytes ${at} to ${at + bytes - 1} of ${file} were zeroed`,
    es: ({ file, at, bytes }) => `los bytes ${at} a ${at + bytes - 1} de ${file} se pusieron a cero`,
  }),
  'disk.truncate': entry<Changed>({
    en: ({ file, at }) => `${file} lost its end from byte ${at}`,
    es: ({ file, at }) => `${file} perdió su final desde el byte ${at}`,
  }),
  'disk.errors-in-python': entry({
    en: () => 'failing reads and writes in Python',
    es: () => 'lecturas y escrituras que fallan en Python',
  }),
  'disk.invariants-ended': entry({
    en: () => "Raft's invariants were checked only until a node's data was corrupted",
    es: () => 'los invariantes de Raft solo se comprobaron hasta que se corrompieron los datos de un nodo',
  }),
};
