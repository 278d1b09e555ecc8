/**
 * Every kind of anomaly that a built-in checker reports, with its Spanish name and definition. In English, the kind is the name,
 * and the checker's proof needs no definition.
 */

export interface KindWords {
  readonly name: string;
  readonly meaning: string;
}

const garbageRead = {
  name: 'lectura de un valor nunca escrito',
  meaning: 'se obtuvo un valor que ninguna operación había llegado a escribir',
};
const abortedRead = {
  name: 'lectura de una escritura fallida',
  meaning: 'se leyó un valor que solo escribió una operación fallida o abortada',
};
const duplicate = { name: 'elemento duplicado', meaning: 'un mismo elemento aparece más de una vez' };
const nonmonotonicSend = {
  name: 'envío que retrocede',
  meaning: 'un envío no recibió un offset mayor que el envío anterior del mismo cliente',
};

const spanish = {
  'non-linearizable': {
    name: 'historial no linealizable',
    meaning: 'ningún orden de las operaciones que respete el tiempo real explica sus resultados',
  },
  'wrong-refusal': {
    name: 'rechazo incorrecto',
    meaning: 'una operación se rechazó por un motivo que no fue cierto en ningún momento de su ejecución',
  },
  'non-sequential': {
    name: 'historial no secuencial',
    meaning: 'ningún orden de las operaciones que respete el de cada cliente explica sus resultados',
  },
  'non-coherent': {
    name: 'clave incoherente',
    meaning:
      'ningún orden de las operaciones sobre esta clave que respete el de cada cliente explica sus resultados',
  },
  CyclicOrder: {
    name: 'orden cíclico',
    meaning:
      'el orden de los clientes y las listas leídas exigen un orden de las operaciones que forma un ciclo',
  },
  'fractured-read': {
    name: 'lectura fracturada',
    meaning: 'una transacción no vio todas las escrituras de otra de la que depende directamente',
  },
  stale: { name: 'lectura obsoleta', meaning: 'a una lectura le faltó un elemento que ya se había añadido' },
  'stale-read': {
    name: 'lectura obsoleta',
    meaning: 'una lectura no refleja una escritura que ya debía ver',
  },
  'staler-than-delta': {
    name: 'lectura demasiado antigua',
    meaning: 'una lectura devolvió un valor sobrescrito hacía más tiempo del permitido',
  },
  'not-k-atomic': {
    name: 'lectura demasiado atrasada',
    meaning: 'una lectura quedó más versiones atrás de lo permitido',
  },
  'future-read': { name: 'lectura del futuro', meaning: 'se leyó un valor antes de que se escribiera' },
  'garbage-read': garbageRead,
  ThinAirRead: garbageRead,
  'invented-value': garbageRead,
  'never-written': garbageRead,
  phantom: garbageRead,
  unexpected: garbageRead,
  'aborted-read': abortedRead,
  G1a: abortedRead,
  G1b: { name: 'lectura intermedia', meaning: 'una transacción leyó un estado intermedio de otra' },
  CyclicCO: {
    name: 'ciclo causal',
    meaning:
      'el orden de los clientes y los valores leídos forman un ciclo, así que una operación dependería de sí misma',
  },
  CyclicCF: {
    name: 'órdenes de escritura incompatibles',
    meaning: 'ningún orden único de las escrituras explica lo que leyeron todos los clientes',
  },
  CyclicHB: {
    name: 'vista contradictoria',
    meaning: 'ningún orden de las escrituras explica lo que leyó un mismo cliente',
  },
  WriteCOInitRead: {
    name: 'lectura del valor inicial',
    meaning: 'una lectura devolvió el valor inicial, aunque una escritura la precede causalmente',
  },
  WriteHBInitRead: {
    name: 'lectura del valor inicial',
    meaning:
      'una lectura devolvió el valor inicial, aunque las lecturas de su cliente implican que una escritura la precede',
  },
  WriteCORead: {
    name: 'lectura de un valor sobrescrito',
    meaning: 'una lectura no refleja una escritura posterior que la precede causalmente',
  },
  'read-your-writes': { name: 'escritura propia no vista', meaning: 'un cliente no vio su propia escritura' },
  'monotonic-reads': {
    name: 'lectura que retrocede',
    meaning: 'un cliente leyó un estado más antiguo que otro que ya había leído',
  },
  'monotonic-writes': {
    name: 'escrituras desordenadas',
    meaning: 'las escrituras de un cliente no se vieron en el orden en que las hizo',
  },
  'writes-follow-reads': {
    name: 'escritura sin su causa',
    meaning: 'una escritura se vio sin que la precediera lo que su autor había leído',
  },
  diverged: {
    name: 'réplicas divergentes',
    meaning:
      'después de la última actualización, las lecturas finales siguieron devolviendo valores distintos',
  },
  'lost-write': {
    name: 'escritura perdida',
    meaning: 'el estado final no corresponde a las escrituras confirmadas',
  },
  'rolled-back': {
    name: 'escritura deshecha',
    meaning: 'un cas encontró un valor que una escritura confirmada ya había sustituido',
  },
  lost: { name: 'elemento perdido', meaning: 'desapareció un elemento que ya se había añadido' },
  resurrected: {
    name: 'valor resucitado',
    meaning: 'un valor reapareció después de que se confirmara su borrado',
  },
  'missing-write': {
    name: 'escritura ausente',
    meaning: 'una lectura incluye una escritura, pero no otra que se confirmó antes',
  },
  'applied-twice': {
    name: 'operación aplicada dos veces',
    meaning: 'una lectura contiene un elemento más veces de las que se añadió',
  },
  'replaced-sibling': {
    name: 'versión no reemplazada',
    meaning: 'una lectura devolvió una versión junto con la que debía reemplazarla',
  },
  'out-of-bounds': {
    name: 'contador fuera de rango',
    meaning: 'el valor leído queda fuera de lo que permiten las actualizaciones confirmadas y las intentadas',
  },
  'impossible-amount': {
    name: 'cantidad imposible',
    meaning: 'el saldo o las existencias que se leyeron quedan fuera de lo que permiten las actualizaciones',
  },
  oversold: { name: 'sobreventa', meaning: 'se vendieron más unidades de las que había' },
  'negative-stock': { name: 'inventario negativo', meaning: 'una lectura devolvió un inventario negativo' },
  'wrong-total': { name: 'total incorrecto', meaning: 'los saldos leídos no suman el total esperado' },
  'negative-balance': { name: 'saldo negativo', meaning: 'una lectura devolvió un saldo negativo' },
  'nil-balance': { name: 'saldo ausente', meaning: 'una lectura no devolvió el saldo de una cuenta' },
  'unexpected-account': {
    name: 'cuenta inesperada',
    meaning: 'una lectura devolvió una cuenta que no debía existir',
  },
  'two-holders': { name: 'dos dueños', meaning: 'dos clientes tuvieron el mismo lock a la vez' },
  'token-reused': {
    name: 'token repetido',
    meaning: 'dos adquisiciones recibieron el mismo token de fencing',
  },
  'token-regression': {
    name: 'token que retrocede',
    meaning: 'una adquisición recibió un token de fencing menor que el de otra anterior',
  },
  'two-leaders': {
    name: 'dos líderes',
    meaning: 'dos respuestas nombraron líderes distintos para el mismo término',
  },
  'version-reused': { name: 'versión repetida', meaning: 'dos operaciones recibieron la misma versión' },
  'duplicate-id': { name: 'id repetido', meaning: 'dos operaciones recibieron el mismo id' },
  'other-echo': { name: 'eco distinto', meaning: 'la respuesta no repite lo que se envió' },
  duplicate,
  'duplicate-elements': duplicate,
  duplicated: {
    name: 'entrega duplicada',
    meaning: 'un elemento salió de la cola más veces de las que entró',
  },
  overtaking: {
    name: 'adelantamiento',
    meaning: 'un elemento salió de la cola antes que otro que había entrado primero',
  },
  'inconsistent-offsets': { name: 'offsets incoherentes', meaning: 'un mismo offset contiene dos mensajes' },
  'nonmonotonic-send': nonmonotonicSend,
  'int-nonmonotonic-send': nonmonotonicSend,
  'nonmonotonic-poll': {
    name: 'sondeo que retrocede',
    meaning: 'un sondeo devolvió un offset anterior a la posición ya alcanzada',
  },
  'nonmonotonic-commit': { name: 'commit que retrocede', meaning: 'el offset confirmado retrocedió' },
  'never-committed': {
    name: 'offset nunca confirmado',
    meaning: 'se obtuvo como offset confirmado uno que ningún commit había podido guardar',
  },
  'poll-skip': { name: 'mensaje omitido', meaning: 'un sondeo se saltó un mensaje' },
  'precommitted-read': {
    name: 'lectura antes del commit',
    meaning: 'un sondeo devolvió un mensaje de su propia transacción, que aún no estaba confirmada',
  },
  'incompatible-order': {
    name: 'órdenes incompatibles',
    meaning: 'las lecturas no concuerdan con un único orden de los elementos',
  },
  'cyclic-versions': {
    name: 'versiones cíclicas',
    meaning: 'el orden de las versiones de una clave forma un ciclo',
  },
  'dirty-update': {
    name: 'actualización sucia',
    meaning: 'una transacción escribió sobre el resultado de otra que abortó',
  },
  internal: {
    name: 'incoherencia interna',
    meaning: 'una lectura contradice lo que su propia transacción había leído o escrito',
  },
  'lost-update': {
    name: 'actualización perdida',
    meaning: 'dos transacciones leyeron la misma versión, y ambas la sobrescribieron',
  },
  'long-fork': {
    name: 'bifurcación larga',
    meaning: 'dos transacciones vieron dos escrituras en órdenes opuestos',
  },
  G0: { name: 'G0', meaning: 'el orden de las escrituras de estas transacciones forma un ciclo' },
  G1c: {
    name: 'G1c',
    meaning:
      'estas transacciones forman un ciclo de dependencias, en el que al menos una leyó lo que escribió otra',
  },
  'G-single': {
    name: 'G-single',
    meaning: 'una transacción no vio la escritura de otra que debe precederla',
  },
  'G-nonadjacent': {
    name: 'G-nonadjacent',
    meaning: 'ningún orden de estas transacciones explica sus lecturas, ni siquiera si leen de instantáneas',
  },
  'G2-item': {
    name: 'G2-item',
    meaning: 'ningún orden en serie de estas transacciones explica sus lecturas',
  },
  unanswered: { name: 'solicitud fallida', meaning: 'no se atendió una solicitud que debía tener éxito' },
  'not-refused': {
    name: 'solicitud no rechazada',
    meaning: 'se confirmó una solicitud que debía rechazarse',
  },
  'not-repaired': {
    name: 'réplica no reparada',
    meaning: 'una réplica nunca recibió la escritura que se perdió',
  },
  'wrong-value': {
    name: 'valor incorrecto',
    meaning: 'una lectura devolvió un valor que las actualizaciones anteriores descartan',
  },
  'wrong-clock': {
    name: 'reloj incorrecto',
    meaning: 'el reloj vectorial de una escritura no refleja su orden respecto a otra',
  },
  'wrong-status': { name: 'estado incorrecto', meaning: 'una respuesta no tuvo el código de estado exigido' },
  'repeated-value': {
    name: 'valor repetido',
    meaning: 'una actualización con un valor repetido o menor no surtió efecto',
  },
  'added-again': {
    name: 'elemento añadido de nuevo',
    meaning: 'un elemento eliminado no se pudo volver a añadir',
  },
  'cas-on-missing-key': {
    name: 'cas en una clave inexistente',
    meaning: 'un cas que esperaba un valor coincidió con una clave inexistente',
  },
  'cas-from-null': {
    name: 'cas desde null',
    meaning: 'un cas desde null coincidió con una clave que tenía valor',
  },
  'release-by-another': { name: 'liberación ajena', meaning: 'un cliente liberó el cerrojo de otro' },
  'transfer-to-self': {
    name: 'transferencia a la misma cuenta',
    meaning: 'una transferencia de una cuenta a sí misma cambió su saldo',
  },
  'broken-promise': { name: 'promesa incumplida', meaning: 'una solicitud incumplió el enunciado' },
  assertion: { name: 'aserción fallida', meaning: 'no se cumplió una aserción de la prueba' },
  'too-slow': { name: 'solicitud demasiado lenta', meaning: 'una solicitud superó su tiempo límite' },
} satisfies Record<string, KindWords>;

/** A suffix says that the contradiction also rests on the order of each client's operations, or on real time. */
export type AnomalyKind = `${keyof typeof spanish}${'' | '-process' | '-realtime'}` | `not-${number}-atomic`;

export function isBuiltInKind(kind: string): boolean {
  return kindInSpanish(kind) !== undefined;
}

/** Undefined for the kinds of users' checkers. */
export function kindInSpanish(kind: string): KindWords | undefined {
  if (/^not-\d+-atomic$/.test(kind)) return spanish['not-k-atomic'];
  const base = kind.replace(/-(process|realtime)$/, '');
  if (!Object.hasOwn(spanish, base)) return undefined;
  const { name, meaning } = spanish[base as keyof typeof spanish];
  if (base === kind) return { name, meaning };
  const order = kind.endsWith('-process') ? 'el orden de cada cliente' : 'el tiempo real';
  return { name: name === base ? kind : name, meaning: `si se respeta ${order}, ${meaning}` };
}
