/*
 * A key-value server on libraft 0.15, the Raft of dqlite. Reads go through the log.
 *
 * Needs: apt-get install libraft-dev libuv1-dev
 * Usage: node ID PEER_ADDRESSES HOST PORT DATA_DIR. The addresses include this node's.
 */
#include <raft/uv.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "server.h"

static struct raft node;

static void on_applied(struct raft_apply *request, int error, void *result) {
  answer(request->data, error ? (struct answer){503, NOTHING} : *(struct answer *)result);
  free(request);
}

void submit(struct client *client, struct operation operation) {
  if (raft_state(&node) != RAFT_LEADER) return answer(client, (struct answer){421, NOTHING});
  struct raft_buffer entry = {memcpy(raft_malloc(sizeof operation), &operation, sizeof operation), sizeof operation};
  struct raft_apply *request = calloc(1, sizeof *request);
  request->data = client;
  if (raft_apply(&node, request, &entry, 1, on_applied)) answer(client, (struct answer){503, NOTHING});
}

void describe(FILE *out) {
  const char *roles[] = {"unavailable", "follower", "candidate", "leader"};
  const struct raft_log *log = &node.log;
  fprintf(out, "{\"role\":\"%s\",\"term\":%llu,\"votedFor\":%llu,", roles[node.state], node.current_term, node.voted_for);
  fprintf(out, "\"commit\":%llu,\"logFrom\":%llu,\"log\":[", node.commit_index, log->offset + 1);
  for (size_t at = log->front; at != log->back; at = (at + 1) % log->size)
    fprintf(out, at == log->front ? "%llu" : ",%llu", log->entries[at].term);
  fputs("]}", out);
}

static void check(int error, const char *call) {
  if (!error) return;
  fprintf(stderr, "%s failed with %d: %s\n", call, error, raft_errmsg(&node));
  exit(1);
}

static void start(int id, char *addresses, const char *folder) {
  static struct raft_uv_transport transport;
  static struct raft_io io;
  struct raft_configuration members;
  raft_configuration_init(&members);
  for (char *address = strtok(addresses, ","); address; address = strtok(NULL, ","))
    raft_configuration_add(&members, members.n + 1, address, RAFT_VOTER);
  check(raft_uv_tcp_init(&transport, uv_default_loop()), "raft_uv_tcp_init");
  check(raft_uv_init(&io, uv_default_loop(), folder, &transport), "raft_uv_init");
  check(raft_init(&node, &io, &store, id, members.servers[id - 1].address), "raft_init");

  /* Short enough for a test to see elections, snapshots and new segments. */
  raft_set_election_timeout(&node, 400);
  raft_set_install_snapshot_timeout(&node, 1000);
  raft_set_snapshot_threshold(&node, 8);
  raft_set_snapshot_trailing(&node, 4);
  raft_uv_set_segment_size(&io, 16384);
  raft_uv_set_connect_retry_delay(&io, 200);

  int error = raft_bootstrap(&node, &members);
  if (error != RAFT_CANTBOOTSTRAP) check(error, "raft_bootstrap");
  check(raft_start(&node), "raft_start");
}

int main(int argc, char **argv) {
  int id = atoi(argv[1]);
  signal(SIGPIPE, SIG_IGN);
  /* The library draws its election timeouts with `rand`. */
  srand(uv_hrtime() + id);
  start(id, argv[2], argv[5]);
  check(listen_for_clients(argv[3], atoi(argv[4])), "listen");
  return uv_run(uv_default_loop(), UV_RUN_DEFAULT);
}
