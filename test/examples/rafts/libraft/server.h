/* What the three parts of the server share. */
#include <raft.h>
#include <stdio.h>

/* Values are integers that are not negative. This one stands for null. */
enum { NOTHING = -1 };

/* A client's request, and an entry of the log, whose size must be a multiple of 8. */
struct operation {
  enum { GET, PUT, CAS } kind;
  char key[28];
  long from, to;
};

struct answer {
  int status;
  long value;
};

/* store.c: the state machine. The result of an entry is a `struct answer`, which lasts until the next one. */
extern struct raft_fsm store;

/* http.c: Ordeal's default API, with one request for each connection. */
struct client;
int listen_for_clients(const char *host, int port);
void answer(struct client *client, struct answer answer);

/* node.c */
void submit(struct client *client, struct operation operation);
void describe(FILE *out);
