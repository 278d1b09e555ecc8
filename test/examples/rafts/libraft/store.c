/* The state machine: a table of keys, which is its own snapshot. */
#include <stddef.h>
#include <string.h>

#include "server.h"

enum { KEYS_MAX = 1000 };

static struct table {
  long count;
  struct {
    char key[32];
    long value;
  } rows[KEYS_MAX];
} table;

static struct answer execute(const struct operation *operation) {
  long at = 0;
  while (at < table.count && strcmp(table.rows[at].key, operation->key) != 0) at++;
  if (at == KEYS_MAX) return (struct answer){507, NOTHING};
  if (at == table.count) {
    strcpy(table.rows[at].key, operation->key);
    table.rows[table.count++].value = NOTHING;
  }
  long *value = &table.rows[at].value;
  if (operation->kind == CAS && *value != operation->from) return (struct answer){409, NOTHING};
  if (operation->kind != GET) *value = operation->to;
  return (struct answer){200, *value};
}

static int apply(struct raft_fsm *fsm, const struct raft_buffer *entry, void **result) {
  static struct answer latest;
  latest = execute(entry->base);
  *result = &latest;
  return 0;
}

static int snapshot(struct raft_fsm *fsm, struct raft_buffer *buffers[], unsigned *count) {
  size_t size = offsetof(struct table, rows) + table.count * sizeof *table.rows;
  *count = 1;
  *buffers = raft_malloc(sizeof **buffers);
  **buffers = (struct raft_buffer){memcpy(raft_malloc(size), &table, size), size};
  return 0;
}

static int restore(struct raft_fsm *fsm, struct raft_buffer *buffer) {
  memcpy(&table, buffer->base, buffer->len);
  raft_free(buffer->base);
  return 0;
}

struct raft_fsm store = {.version = 1, .apply = apply, .snapshot = snapshot, .restore = restore};
