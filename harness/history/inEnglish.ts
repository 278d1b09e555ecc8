/**
 * Translates common words in tables to English: `Éxito`, `fehlgeschlagen` and `valeur` mean ok, failed and value.
 * Only unambiguous words are listed.
 */

/**
 * Translations of each English word: Spanish, Portuguese, French, German and Italian without accents, then other
 * scripts.
 */
const translations: Readonly<Record<string, string>> = {
  // Columns.
  client: 'cliente klient',
  process: 'proceso processo processus prozess',
  thread: 'hilo',
  operation: 'operacion operacao operazione vorgang',
  key: 'clave llave chave cle chiave schlussel schluessel',
  value: 'valor valeur valore wert',
  result: 'resultado respuesta resposta resultat reponse risultato risposta ergebnis antwort',
  start: 'inicio comienzo debut inizio beginn',
  end: 'fin fim fine ende',
  status: 'estado etat statut stato zustand',
  node: 'nodo noeud knoten',
  transaction: 'transaccion transacao transazione transaktion',
  product: 'producto produto produit prodotto produkt',
  amount: 'cantidad quantidade quantite quantita menge monto importe betrag',
  // Outcomes.
  ok: 'exito exitoso sucesso succes successo reussi riuscito erfolg erfolgreich 成功 успех успешно',
  failed: 'fallido falhou echec echoue fallito fehlgeschlagen gescheitert 失败 失敗 неудача',
  error: 'fallo falla erro erreur errore fehler 错误 エラー ошибка',
  // Operations.
  read: 'leer lectura ler leitura lire lecture leggere lettura lesen',
  write: 'escribir escritura escrever escrita ecrire ecriture scrivere scrittura schreiben',
  enqueue: 'encolar enfileirar enfiler einreihen',
  dequeue: 'desencolar desenfileirar defiler',
  lock: 'bloquear verrouiller sperren',
  unlock: 'desbloquear deverrouiller entsperren',
  increment: 'incrementar incrementer erhohen erhoehen',
  transfer: 'transferir transferer uberweisen ueberweisen',
  sell: 'vender vendre verkaufen',
  restock: 'reponer repor reabastecer auffullen auffuellen',
};

const english = new Map(
  Object.entries(translations).flatMap(([word, list]) =>
    list.split(' ').map((other) => [plain(other), word] as const),
  ),
);

/** Lowercases, and keeps only unaccented letters and digits. */
function plain(text: string): string {
  return text
    .toLowerCase()
    .normalize('NFD')
    .replace(/[^\p{L}\p{N}]/gu, '');
}

/** Normalizes case, accents and punctuation, then translates the word to English if it is listed. */
export function inEnglish(text: string): string {
  const word = plain(text);
  return english.get(word) ?? word;
}
