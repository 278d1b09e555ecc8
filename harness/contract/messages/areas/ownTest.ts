/** A user's test in virtual time, and tests of replicas. */
import { entry, type Texts } from '../message.ts';

/** Each completes "sim does not support …". */
const unsupported = {
  'own.running-cluster': entry({
    en: () => 'a cluster that is already running',
    es: () => 'un clúster que ya está en marcha',
  }),
  'own.database': entry<Texts<'name'>>({
    en: ({ name }) => `the database ${name}`,
    es: ({ name }) => `la base de datos ${name}`,
  }),
  'own.role': entry<Texts<'role' | 'what'>>({
    en: ({ role, what }) => `the role ${role}, which needs ${what}`,
    es: ({ role, what }) => `el rol ${role}, que necesita ${what}`,
  }),
  'own.hook': entry<Texts<'role' | 'hook'>>({
    en: ({ role, hook }) => `the hook ${hook} of the role ${role}`,
    es: ({ role, hook }) => `la función ${hook} del rol ${role}`,
  }),
  'own.fault': entry<Texts<'fault'>>({
    en: ({ fault }) => `the fault ${fault}, which runs the test's own code (--faults can leave it out)`,
    es: ({ fault }) => `el fallo ${fault}, que ejecuta código de la prueba (--faults permite omitirlo)`,
  }),
  'own.import': entry<Texts<'why'>>({
    en: ({ why }) => `something that the test file loads (${why})`,
    es: ({ why }) => `algo que carga el archivo de la prueba (${why})`,
  }),
  'own.socket': entry({
    en: () => 'a socket that the test file opens while it loads (open it in connect)',
    es: () => 'un socket que el archivo de la prueba abre al cargarse (ábrelo en connect)',
  }),
};

export const ownTestMessages = {
  ...unsupported,
  'own.no-rounds': entry({
    en: () =>
      'the profile rounds needs a test with one role, a built-in workload, and partition, kill or pause among faults that have no parameters',
    es: () =>
      'el perfil rounds necesita una prueba con un solo rol, una carga integrada, y partition, kill o pause entre fallos sin parámetros',
  }),
  'own.crash-loses-messages': entry<Texts<'fault'>>({
    en: ({ fault }) =>
      `the fault ${fault} loses the messages of a replica: set transport: { loses: true }, or leave the fault out`,
    es: ({ fault }) =>
      `el fallo ${fault} pierde los mensajes de una réplica: define transport: { loses: true } u omite el fallo`,
  }),
};
