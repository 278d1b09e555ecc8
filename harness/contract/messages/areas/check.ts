/** Why `check` withholds a verdict on an ambiguous file, and which flags settle it. */
import { entry, type Texts } from '../message.ts';

export const checkMessages = {
  'check.valid': entry({
    en: () => 'valid',
    es: () => 'válido',
  }),
  'check.violated': entry<Texts<'proof'>>({
    en: ({ proof }) => `invalid: ${proof}`,
    es: ({ proof }) => `inválido: ${proof}`,
  }),
  'check.undecided': entry<Texts<'why'>>({
    en: ({ why }) => `undecided (${why})`,
    es: ({ why }) => `indeterminado (${why})`,
  }),
  'check.as-read': entry<Texts<'result'>>({
    en: ({ result }) => `as read, the history is ${result}`,
    es: ({ result }) => `tal como se leyó, el historial es ${result}`,
  }),
  'check.read-otherwise': entry<Texts<'result'>>({
    en: ({ result }) => `read the other way, it is ${result}`,
    es: ({ result }) => `leído de la otra forma, es ${result}`,
  }),
  'check.unreadable-record': entry<Texts<'file'>>({
    en: ({ file }) => `${file} cannot be read, so it is unknown how the run ended`,
    es: ({ file }) => `no se puede leer ${file}, así que no se sabe cómo terminó la ejecución`,
  }),
  'check.history-cut-short': entry({
    en: () => 'the stored history is shorter than the one that the run recorded',
    es: () => 'el historial guardado es más corto que el que registró la ejecución',
  }),
  'check.no-record': entry({
    en: () =>
      'the folder has neither recorded.json nor results.json, so only its configuration and history were judged; they need not show a crash, a broken invariant or a fault without effect',
    es: () =>
      'la carpeta no tiene recorded.json ni results.json, así que solo se evaluaron su configuración y su historial, que pueden no mostrar una caída, un invariante roto o un fallo sin efecto',
  }),
  'check.two-orders': entry({
    en: () =>
      'the events were read in file order, but their times give another; pass --sort file or --sort time',
    es: () =>
      'los eventos se leyeron en el orden del archivo, pero sus tiempos dan otro; usa --sort file o --sort time',
  }),
  'check.skipped-operation': entry<Texts<'skipped'>>({
    en: ({ skipped }) =>
      `${skipped}: what may be an operation could not be read; if it is one, write it like the others; if not, delete it and check again`,
    es: ({ skipped }) =>
      `${skipped}: no se pudo leer algo que puede ser una operación; si lo es, escríbela como las demás; si no, elimínalo y vuelve a comprobar`,
  }),
  'check.uninvoked-update': entry<{ f: string; index: number }>({
    en: ({ f, index }) =>
      `event ${index} is the info of a ${f} without an invocation. The history is invalid unless such an operation took effect; add its invocation, or remove the event`,
    es: ({ f, index }) =>
      `el evento ${index} es el info de un ${f} sin invocación. El historial no es válido salvo que una operación así haya surtido efecto; añade su invocación o elimina el evento`,
  }),
  'check.codes-or-booleans': entry<Texts<'column' | 'codes' | 'booleans'>>({
    en: ({ column, codes, booleans }) =>
      `column '${column}' may hold exit codes or booleans, which give different verdicts; pass ${codes} or ${booleans}`,
    es: ({ column, codes, booleans }) =>
      `la columna '${column}' puede contener códigos de salida o booleanos, que dan veredictos distintos; usa ${codes} o ${booleans}`,
  }),
  'check.error-column': entry<Texts<'column'>>({
    en: ({ column }) =>
      `column '${column}' may hold errors, which would change the verdict; if it does, pass --columns error=${column}`,
    es: ({ column }) =>
      `la columna '${column}' puede contener errores, lo que cambiaría el veredicto; si es así, usa --columns error=${column}`,
  }),
  'check.key-column': entry<Texts<'name' | 'key'>>({
    en: ({ name, key }) =>
      `column '${name}' may be part of the key, which would change the verdict; if it is, pass --columns key=${key}`,
    es: ({ name, key }) =>
      `la columna '${name}' puede formar parte de la clave, lo que cambiaría el veredicto; si es así, usa --columns key=${key}`,
  }),
  'check.initial-or-null': entry<Texts<'value'>>({
    en: ({ value }) =>
      `a read returned ${value}, which was never written; if that is the initial value, pass --initial '${value}'; if not, pass --initial null`,
    es: ({ value }) =>
      `una lectura devolvió ${value}, que nunca se escribió; si es el valor inicial, usa --initial '${value}'; si no, usa --initial null`,
  }),
  'check.initial-values': entry<Texts<'value' | 'ifSo'>>({
    en: ({ value, ifSo }) =>
      `reads returned several values that were never written, such as ${value}; if those are the keys' initial values, pass ${ifSo}; if not, pass --initial null`,
    es: ({ value, ifSo }) =>
      `las lecturas devolvieron varios valores que nunca se escribieron, como ${value}; si son los valores iniciales de las claves, usa ${ifSo}; si no, usa --initial null`,
  }),
  'check.omitted-zero': entry<Texts<'value' | 'ifSo' | 'otherwise'>>({
    en: ({ value, ifSo, otherwise }) =>
      `some operations have no value, which may stand for ${value}, as with Go's omitempty; if so, record it, or pass ${ifSo} to treat ${value} as null; if not, pass ${otherwise}`,
    es: ({ value, ifSo, otherwise }) =>
      `algunas operaciones no tienen valor, lo que puede significar ${value}, como con omitempty de Go; si es así, regístralo, o usa ${ifSo} para tratar ${value} como null; si no, usa ${otherwise}`,
  }),
  'check.cas-without-result': entry({
    en: () =>
      "no cas has a result, and the history is valid if all were refused, as Go's omitempty would write it; record true or false for each cas",
    es: () =>
      'ningún cas tiene resultado, y el historial es válido si todos fueron rechazados, como lo escribiría omitempty de Go; registra true o false en cada cas',
  }),
  'check.cas-status': entry<Texts<'status' | 'otherwise'>>({
    en: ({ status, otherwise }) =>
      `false in column '${status}' may mean that a cas was refused, which would change the verdict; if it does, pass --columns swapped=${status}; if its outcome is unknown, pass ${otherwise}`,
    es: ({ status, otherwise }) =>
      `false en la columna '${status}' puede significar que un cas fue rechazado, lo que cambiaría el veredicto; si es así, usa --columns swapped=${status}; si su resultado se desconoce, usa ${otherwise}`,
  }),
  'check.empty-token': entry<Texts<'f' | 'value' | 'ifEmpty' | 'otherwise'>>({
    en: ({ f, value, ifEmpty, otherwise }) =>
      `${f} returned ${value}, which was never added; if that value means "empty", pass ${ifEmpty}; if not, pass ${otherwise}`,
    es: ({ f, value, ifEmpty, otherwise }) =>
      `${f} devolvió ${value}, que nunca se añadió; si ese valor significa "vacío", usa ${ifEmpty}; si no, usa ${otherwise}`,
  }),
  'check.returned': entry<Texts<'f' | 'value' | 'at'>>({
    en: ({ f, value, at }) => `${f} returned ${value} (op ${at})`,
    es: ({ f, value, at }) => `${f} devolvió ${value} (op. ${at})`,
  }),
  'check.unclear-result': entry<Texts<'returned' | 'advice'>>({
    en: ({ returned, advice }) => `${returned}, and it is unclear what that means; ${advice}`,
    es: ({ returned, advice }) => `${returned}, y no queda claro qué significa; ${advice}`,
  }),
  'check.record-boolean': entry({
    en: () => 'record true or false instead, or record the operation as info if its outcome is unknown',
    es: () =>
      'registra true o false en su lugar, o registra la operación como info si se desconoce el resultado',
  }),
  'check.record-outcome': entry({
    en: () => 'if it failed, record it as fail, or as info if the outcome is unknown',
    es: () => 'si falló, regístralo como fail, o como info si se desconoce el resultado',
  }),
  'check.record-bare-value': entry({
    en: () =>
      'record only the value, or null if there was none. If it is an error, record it as fail or info',
    es: () =>
      'registra solo el valor, o null si no había ninguno. Si es un error, regístralo como fail o info',
  }),
  'check.suspect-value': entry<Texts<'returned' | 'advice'>>({
    en: ({ returned, advice }) => `${returned}, which was never written; ${advice}`,
    es: ({ returned, advice }) => `${returned}, que nunca se escribió; ${advice}`,
  }),
  'check.indefinite-error': entry<Texts<'f' | 'type' | 'error' | 'at'>>({
    en: ({ f, type, error, at }) =>
      `${f} is recorded as ${type} with error '${error}' (op ${at}), but after such an error it may or may not have taken effect; record such outcomes as info, and use fail only for operations that definitely had no effect`,
    es: ({ f, type, error, at }) =>
      `${f} consta como ${type} con el error '${error}' (op. ${at}), pero tras un error así pudo tener efecto o no; registra esos resultados como info, y usa fail solo para las operaciones que con certeza no tuvieron efecto`,
  }),
  'check.unstated-refusal': entry<Texts<'f' | 'error' | 'at'>>({
    en: ({ f, error, at }) =>
      `${f} is recorded as refused with '${error}' (op ${at}), but the file does not say whether that was stated or guessed; check its run folder instead, or remove the error from the refusals that are certain`,
    es: ({ f, error, at }) =>
      `${f} consta como rechazado con '${error}' (op. ${at}), pero el archivo no dice si eso se declaró o se supuso; comprueba la carpeta de su ejecución, o quita el error de los rechazos que sean seguros`,
  }),
  'check.false-result': entry<Texts<'returned'>>({
    en: ({ returned }) =>
      `${returned}; if that means it failed, record it as fail, or as info if the outcome is unknown`,
    es: ({ returned }) =>
      `${returned}; si eso significa que falló, regístralo como fail, o como info si se desconoce el resultado`,
  }),
  'check.unclear-grant': entry<Texts<'returned'>>({
    en: ({ returned }) =>
      `${returned}, so it is unclear whether the lock was granted; record true or false instead`,
    es: ({ returned }) =>
      `${returned}, así que no queda claro si se concedió el lock; registra true o false en su lugar`,
  }),
  'check.record-as-fail': entry({
    en: () => 'if it is an error, record the outcome as fail',
    es: () => 'si es un error, registra el resultado como fail',
  }),
  'check.record-in-invocation': entry({
    en: () =>
      'if the write that returned this value also stored it, record the value in that write’s invocation',
    es: () =>
      'si la escritura que devolvió este valor también lo guardó, registra el valor en la invocación de esa escritura',
  }),
  'check.was-refused': entry({
    en: () => 'was refused or found nothing',
    es: () => 'fue rechazada o no encontró nada',
  }),
  'check.may-have-failed': entry({
    en: () => 'may have failed',
    es: () => 'pudo fallar',
  }),
  'check.flag-column': entry<Texts<'value' | 'name' | 'meaning' | 'ifSo' | 'otherwise'>>({
    en: ({ value, name, meaning, ifSo, otherwise }) =>
      `${value} in column '${name}' may mean that an operation ${meaning}, which would change the verdict; if it does, pass ${ifSo}; if the column is irrelevant, pass ${otherwise}`,
    es: ({ value, name, meaning, ifSo, otherwise }) =>
      `${value} en la columna '${name}' puede significar que una operación ${meaning}, lo que cambiaría el veredicto; si es así, usa ${ifSo}; si la columna no importa, usa ${otherwise}`,
  }),
  'check.denied-release': entry<Texts<'client'>>({
    en: ({ client }) =>
      `release returned false while the lock was held; if only the holder may release the lock, pass --columns value=${client} to use each client as the owner`,
    es: ({ client }) =>
      `release devolvió false mientras el lock estaba tomado; si solo puede liberarlo quien lo tiene, usa --columns value=${client} para que cada cliente sea el dueño`,
  }),
  'check.spec-matters': entry<Texts<'rejecting' | 'accepting'>>({
    en: ({ rejecting, accepting }) =>
      `the history is invalid for ${rejecting} but valid for ${accepting}; choose one with --spec`,
    es: ({ rejecting, accepting }) =>
      `el historial es inválido para ${rejecting}, pero válido para ${accepting}; elige con --spec`,
  }),
  'check.slow-reading': entry<Texts<'budget'>>({
    en: ({ budget }) => `reading the file took more than the budget of ${budget} s; raise --budget`,
    es: ({ budget }) => `leer el archivo llevó más que el límite de ${budget} s; aumenta --budget`,
  }),
  'check.raise-budget': entry<Texts<'file' | 'seconds'>>({
    en: ({ file, seconds }) => `${file}: the time limit of ${seconds} s was not enough; raise --budget`,
    es: ({ file, seconds }) => `${file}: no bastó el límite de ${seconds} s; aumenta --budget`,
  }),
  'check.coarse-times': entry({
    en: () =>
      'some operations start at exactly the time at which others end; finer timestamps are needed to order them',
    es: () =>
      'algunas operaciones empiezan justo cuando terminan otras; hacen falta marcas de tiempo más precisas para ordenarlas',
  }),
  'check.needs-times': entry({
    en: () => 'this guarantee needs invocation times, which the file does not have',
    es: () => 'esta garantía necesita los tiempos de invocación, y el archivo no los tiene',
  }),
  'check.whole-rows': entry({
    en: () => 'reads of the set return whole rows, so Ordeal checked only the column that holds the element',
    es: () =>
      'las lecturas del conjunto devuelven filas enteras, así que Ordeal solo comprobó la columna que contiene el elemento',
  }),
  'check.untimed-default': entry<Texts<'levels'>>({
    en: ({ levels }) => `the file has no invocation times, so the guarantee defaults to ${levels}`,
    es: ({ levels }) =>
      `el archivo no tiene tiempos de invocación, así que la garantía por defecto es ${levels}`,
  }),
  'check.final-reads': entry({
    en: () =>
      'only the reads marked as final were checked, as in Maelstrom; pass --guarantee linearizable to check every read',
    es: () =>
      'solo se comprobaron las lecturas marcadas como finales, igual que en Maelstrom; usa --guarantee linearizable para comprobarlas todas',
  }),
  'check.failed-inside': entry<Texts<'kind' | 'explanation'>>({
    en: ({ kind, explanation }) =>
      `this run failed inside the cluster (${kind}: ${explanation}); the verdict covers only the history`,
    es: ({ kind, explanation }) =>
      `esta ejecución falló dentro del clúster (${kind}: ${explanation}); el veredicto solo abarca el historial`,
  }),
  'check.unclear-start': entry({
    en: () =>
      'the history is valid only if registers start at 0, but each read of 0 may have seen a write; pass --initial 0 or --initial nil',
    es: () =>
      'el historial solo es válido si los registros empiezan en 0, pero cada lectura de 0 pudo ver una escritura; usa --initial 0 o --initial nil',
  }),
  'check.starts-at-zero': entry<Texts<'path'>>({
    en: ({ path }) => `${path}: registers start at 0, since a read returned 0 before any write of 0`,
    es: ({ path }) =>
      `${path}: los registros empiezan en 0, porque una lectura devolvió 0 antes de que se escribiera 0`,
  }),
  'check.write-order': entry<Texts<'log' | 'merged'>>({
    en: ({ log, merged }) =>
      `only a leaderless system may let an acknowledged write lose to an earlier one; if this is one, pass ${merged}; if it has a leader or a single log, pass ${log}`,
    es: ({ log, merged }) =>
      `solo un sistema sin líder puede dejar que una escritura confirmada pierda frente a otra anterior; si es el caso, usa ${merged}; si tiene un líder o un único log, usa ${log}`,
  }),
  'check.maybe-initial': entry<Texts<'value'>>({
    en: ({ value }) =>
      `a read returned ${value}, which was never written; if that is the initial value, pass --initial '${value}'`,
    es: ({ value }) =>
      `una lectura devolvió ${value}, que nunca se escribió; si es el valor inicial, usa --initial '${value}'`,
  }),
  'check.nil-reads': entry({
    en: () =>
      'reads that returned nil were ignored, as in Knossos; if nil means that the key was empty, pass --nil-read value; if it says nothing, pass --nil-read unknown',
    es: () =>
      'se ignoraron las lecturas que devolvieron nil, como en Knossos; si nil significa que la clave estaba vacía, usa --nil-read value; si no dice nada, usa --nil-read unknown',
  }),
  'check.lifetime-needs-spec': entry<Texts<'name' | 'otherwise'>>({
    en: ({ name, otherwise }) =>
      `column '${name}' may mean that data expires; if it does, pass your own --spec, since no built-in one has expiry; if nothing expires, pass ${otherwise}`,
    es: ({ name, otherwise }) =>
      `la columna '${name}' puede significar que los datos caducan; si es así, usa tu propia --spec, porque ninguna de las incluidas tiene caducidad; si nada caduca, usa ${otherwise}`,
  }),
  'check.without-field': entry({
    en: () => 'a file without it',
    es: () => 'un archivo que no la tenga',
  }),
  'check.lifetime-column': entry<Texts<'name' | 'otherwise'>>({
    en: ({ name, otherwise }) =>
      `column '${name}' may mean that data expires; if it does, pass --nil-read unknown to ignore empty reads, or your own --spec; if nothing expires, pass ${otherwise}`,
    es: ({ name, otherwise }) =>
      `la columna '${name}' puede significar que los datos caducan; si es así, usa --nil-read unknown para ignorar las lecturas vacías, o tu propia --spec; si nada caduca, usa ${otherwise}`,
  }),
};
