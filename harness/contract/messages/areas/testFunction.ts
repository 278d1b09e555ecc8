/** Tests that users write as functions. */
import { entry, type Texts } from '../message.ts';

type Compared = Texts<'expected' | 'actual'>;
type Placed = Texts<'place' | 'detail'>;

const endings = {
  'function.meaning': entry({
    en: () => "the test's assertions hold",
    es: () => 'se cumplen las aserciones de la prueba',
  }),
  'function.assertion': entry({
    en: () => 'an assertion failed',
    es: () => 'falló una aserción',
  }),
  // Without a message, an anomaly would be described by its kind, and lose the test's sentence.
  'function.called-from': entry<Texts<'place' | 'caller'>>({
    en: ({ place, caller }) => `${place}, called from ${caller}`,
    es: ({ place, caller }) => `${place}, llamada desde ${caller}`,
  }),
  'function.at': entry<Texts<'what' | 'place'>>({
    en: ({ what, place }) => `${what} (${place})`,
    es: ({ what, place }) => `${what} (en ${place})`,
  }),
  'function.equal': entry<Compared>({
    en: ({ expected, actual }) => `expected ${expected}, but got ${actual}`,
    es: ({ expected, actual }) => `se esperaba ${expected}, pero se obtuvo ${actual}`,
  }),
  'function.unequal': entry<Compared>({
    en: ({ expected, actual }) => `expected anything but ${expected}, and got ${actual}`,
    es: ({ expected, actual }) => `se esperaba algo distinto de ${expected}, y se obtuvo ${actual}`,
  }),
  'function.match': entry<Compared>({
    en: ({ expected, actual }) => `expected a match of ${expected}, but got ${actual}`,
    es: ({ expected, actual }) =>
      `se esperaba algo que coincidiera con ${expected}, pero se obtuvo ${actual}`,
  }),
  'function.mismatch': entry<Compared>({
    en: ({ expected, actual }) => `expected no match of ${expected}, but got ${actual}`,
    es: ({ expected, actual }) =>
      `se esperaba algo que no coincidiera con ${expected}, pero se obtuvo ${actual}`,
  }),
  'function.threw': entry<Placed>({
    en: ({ place, detail }) => `the test threw an error at ${place} that is no failed assertion: ${detail}`,
    es: ({ place, detail }) =>
      `la prueba lanzó en ${place} un error que no es una aserción fallida: ${detail}`,
  }),
  'function.uncaught': entry<Placed>({
    en: ({ place, detail }) =>
      `the test threw an error at ${place} in the background, so an await may be missing: ${detail}`,
    es: ({ place, detail }) =>
      `la prueba lanzó en ${place} un error en segundo plano, así que puede faltar un await: ${detail}`,
  }),
  'function.not-awaited': entry<Placed>({
    en: ({ place, detail }) => `the test did not wait for its call of ${detail} at ${place}: add an await`,
    es: ({ place, detail }) => `la prueba no esperó a su llamada a ${detail} en ${place}: añade un await`,
  }),
  'function.time-limit': entry<Placed>({
    en: ({ place, detail }) =>
      `the test did not end within ${detail} s, and was last seen at ${place}. If it needs longer, call t.timeout(ms)`,
    es: ({ place, detail }) =>
      `la prueba no terminó en ${detail} s, y se la vio por última vez en ${place}. Si necesita más, llama a t.timeout(ms)`,
  }),
  'function.call-limit': entry<Placed>({
    en: ({ place, detail }) => `the test did not end within ${detail} calls, the last of them at ${place}`,
    es: ({ place, detail }) => `la prueba no terminó en ${detail} llamadas, la última de ellas en ${place}`,
  }),
  'function.not-injectable': entry<Placed>({
    en: ({ place, detail }) => `the fault that the test asks for at ${place} cannot be injected: ${detail}`,
    es: ({ place, detail }) => `no se puede inyectar el fallo que la prueba pide en ${place}: ${detail}`,
  }),
  'function.endless-loop': entry<Texts<'place'>>({
    en: ({ place }) =>
      `the test keeps running at ${place} without waiting for anything: look for an endless loop`,
    es: ({ place }) => `la prueba sigue ejecutándose en ${place} sin esperar nada: busca un bucle infinito`,
  }),
  'function.out-of-memory': entry<Texts<'place'>>({
    en: ({ place }) => `the test ran out of memory at ${place}: look for an endless loop`,
    es: ({ place }) => `la prueba agotó la memoria en ${place}: busca un bucle infinito`,
  }),
  'function.cut-short': entry({
    en: () => 'the run ended before the test did',
    es: () => 'la ejecución terminó antes que la prueba',
  }),
};

const steps = {
  'function.failed': entry<Texts<'test'>>({
    en: ({ test }) => `Fails the test ${test}`,
    es: ({ test }) => `No supera la prueba ${test}`,
  }),
  'function.step': entry<{ number: number }>({
    en: ({ number }) => `Step ${number}`,
    es: ({ number }) => `Paso ${number}`,
  }),
  'function.start-kill': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `kill ${nodes}`,
    es: ({ nodes }) => `mata a ${nodes}`,
  }),
  'function.start-pause': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `pause ${nodes}`,
    es: ({ nodes }) => `pausa ${nodes}`,
  }),
  'function.stop-pause': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `resume ${nodes}`,
    es: ({ nodes }) => `reanuda ${nodes}`,
  }),
  'function.start-partition': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `cut off ${nodes}`,
    es: ({ nodes }) => `aísla ${nodes}`,
  }),
  'function.stop-partition': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `reconnect ${nodes}`,
    es: ({ nodes }) => `reconecta ${nodes}`,
  }),
  'function.started': entry<Texts<'nodes' | 'env'> & { emptyDisk: boolean }>({
    en: ({ nodes, env, emptyDisk }) =>
      `start ${nodes}${emptyDisk ? ' on an empty disk' : ''}${env && ` with the variables ${env}`}`,
    es: ({ nodes, env, emptyDisk }) =>
      `arranca ${nodes}${emptyDisk ? ' sobre un disco vacío' : ''}${env && ` con las variables ${env}`}`,
  }),
  'function.slept': entry<{ ms: number }>({
    en: ({ ms }) => `wait ${ms} ms`,
    es: ({ ms }) => `espera ${ms} ms`,
  }),
  'function.no-response': entry({
    en: () => '→ no response',
    es: () => '→ sin respuesta',
  }),
  'function.headers': entry<Texts<'headers'>>({
    en: ({ headers }) => `(sent with the headers ${headers})`,
    es: ({ headers }) => `(enviada con las cabeceras ${headers})`,
  }),
  'function.overlapping': entry<Texts<'text'>>({
    en: ({ text }) => `${text} (overlaps the next step)`,
    es: ({ text }) => `${text} (se solapa con el paso siguiente)`,
  }),
  'function.repeated': entry<Texts<'text'> & { times: number; steps: number }>({
    en: ({ text, times, steps }) => `${text} (${steps > 1 ? `the last ${steps} steps, ` : ''}${times} times)`,
    es: ({ text, times, steps }) =>
      `${text} (${steps > 1 ? `los últimos ${steps} pasos, ` : ''}${times} veces)`,
  }),
  'function.more-steps': entry<{ count: number }>({
    en: ({ count }) => (count === 1 ? '1 more step' : `${count} more steps`),
    es: ({ count }) => (count === 1 ? '1 paso más' : `${count} pasos más`),
  }),
};

const usage = {
  'function.missing': entry<Texts<'file' | 'name' | 'names'>>({
    en: ({ file, name, names }) => `${file} exports no function '${name}'. Its functions: ${names}`,
    es: ({ file, name, names }) => `${file} no exporta ninguna función '${name}'. Sus funciones: ${names}`,
  }),
  'function.unnamed': entry<Texts<'file'>>({
    en: ({ file }) => `--test needs the name of a function too: ${file}:NAME`,
    es: ({ file }) => `--test necesita también el nombre de una función: ${file}:NOMBRE`,
  }),
  'function.needs-no-flag': entry<Texts<'flag'>>({
    en: ({ flag }) => `a test function has its own requests, faults and assertions: omit ${flag}`,
    es: ({ flag }) =>
      `una función de prueba tiene sus propias solicitudes, fallos y aserciones: omite ${flag}`,
  }),
  'function.no-model': entry<Texts<'name'>>({
    en: ({ name }) =>
      `${name} has no model, so only a function can test it: add --test FILE:NAME, or name a "model" in submission.json`,
    es: ({ name }) =>
      `${name} no tiene modelo, así que solo una función puede probarlo: añade --test ARCHIVO:NOMBRE, o indica un "model" en submission.json`,
  }),
  'function.no-address': entry({
    en: () => 'a test function needs nodes that listen on a port, which those of a Maelstrom program do not',
    es: () =>
      'una función de prueba necesita nodos que escuchen en un puerto, y los de un programa de Maelstrom no lo hacen',
  }),
  'function.not-our-nodes': entry({
    en: () => 'Ordeal did not start these nodes',
    es: () => 'Ordeal no arrancó estos nodos',
  }),
  'function.without-namespaces': entry({
    en: () =>
      'without network namespaces, each node knows its peers by other ports than the test does, and this test failed after it had used addresses or ports. Run it with sim, or with --network netns',
    es: () =>
      'sin espacios de nombres de red, cada nodo conoce a los demás por otros puertos que la prueba, y esta prueba falló después de usar direcciones o puertos. Ejecútala con sim, o con --network netns',
  }),
  'function.other-command': entry({
    en: () => 'variables that change which program a node runs',
    es: () => 'variables que cambian qué programa ejecuta un nodo',
  }),
  'function.model-route': entry<Texts<'path'>>({
    en: ({ path }) => `a request to ${path}, which is not in the client API of this reference model`,
    es: ({ path }) =>
      `una solicitud a ${path}, que no está en la API de cliente de este modelo de referencia`,
  }),
  'function.model-sockets': entry({
    en: () => "a test's own connections to a reference model",
    es: () => 'conexiones propias de una prueba a un modelo de referencia',
  }),
};

export const testFunctionMessages = { ...endings, ...steps, ...usage };
