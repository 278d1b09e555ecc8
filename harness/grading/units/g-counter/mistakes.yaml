- name: merge-adds
  description:
    en: adds the counts that arrive to its own
    es: suma las cuentas recibidas a las suyas
  must: [once]
  may: [sum, catches-up]
  edits:
    - replace: max(counts[node], count)
      with: counts[node] + count

- name: merge-replaces
  description:
    en: replaces its counts with those that arrive
    es: reemplaza sus cuentas por las recibidas
  must: [sum]
  may: [once, catches-up]
  edits:
    - replace: max(counts[node], count)
      with: count

- name: one-total
  description:
    en: keeps a single total, and takes the greater of two
    es: guarda un solo total y se queda con el mayor de los dos
  must: [sum]
  edits:
    - replace: counts[args.id] +=
      with: counts[0] +=

- name: sends-once
  description:
    en: sends its counts after an increment, and never again
    es: envía sus cuentas tras un incremento y nunca las reenvía
  must: [catches-up]
  may: [sum]
  edits:
    - replace: web.every(2, sync_with, peer)
      with: pass
    - replace: request.body.get("amount", 1)
      with: |-
        request.body.get("amount", 1)
            for peer in peers:
                sync_with(peer)
