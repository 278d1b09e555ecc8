/* Just enough HTTP and JSON for Ordeal's own requests, on libuv. */
#include <stdlib.h>
#include <string.h>
#include <uv.h>

#include "server.h"

struct client {
  uv_tcp_t socket;
  /* It always ends with a zero. */
  char request[2048];
  size_t length;
};

static void on_closed(uv_handle_t *client) { free(client); }

static void respond(struct client *client, int status, char *body) {
  char head[64];
  int length = sprintf(head, "HTTP/1.0 %d \r\nContent-Length: %zu\r\n\r\n", status, strlen(body));
  uv_try_write((uv_stream_t *)client, (uv_buf_t[]){{head, length}, {body, strlen(body)}}, 2);
  uv_close((uv_handle_t *)client, on_closed);
}

void answer(struct client *client, struct answer answer) {
  char body[48] = "{\"value\":null}";
  if (answer.value != NOTHING) sprintf(body, "{\"value\":%ld}", answer.value);
  respond(client, answer.status, answer.status == 200 ? body : "{}");
}

static void respond_with_state(struct client *client) {
  char *body;
  size_t size;
  FILE *out = open_memstream(&body, &size);
  describe(out);
  fclose(out);
  respond(client, 200, body);
  free(body);
}

static long number_after(const char *label, const char *body) {
  const char *found = strstr(body, label);
  long number;
  return found && sscanf(found + strlen(label), "%ld", &number) == 1 ? number : NOTHING;
}

static int starts_with(const char *text, const char *start) { return strncmp(text, start, strlen(start)) == 0; }

static void route(struct client *client, const char *body) {
  const char *request = client->request, *key = strstr(body, "\"key\":");
  struct operation operation = {GET};
  if (starts_with(request, "GET /state ")) return respond_with_state(client);
  if (sscanf(request, "GET /get/%27[^? ]", operation.key) == 1) return submit(client, operation);
  if (starts_with(request, "POST /put")) operation.kind = PUT;
  else if (starts_with(request, "POST /cas")) operation.kind = CAS;
  else return respond(client, 404, "{}");
  if (!key || sscanf(key, "\"key\":\"%27[^\"]", operation.key) != 1) return respond(client, 400, "{}");
  operation.from = number_after("\"from\":", body);
  operation.to = number_after(operation.kind == CAS ? "\"to\":" : "\"value\":", body);
  submit(client, operation);
}

static void on_readable(uv_handle_t *socket, size_t wanted, uv_buf_t *room) {
  struct client *client = (struct client *)socket;
  *room = uv_buf_init(client->request + client->length, sizeof client->request - 1 - client->length);
}

static void on_read(uv_stream_t *socket, ssize_t count, const uv_buf_t *room) {
  struct client *client = (struct client *)socket;
  if (count < 0) return uv_close((uv_handle_t *)client, on_closed);
  client->length += count;
  const char *body = strstr(client->request, "\r\n\r\n");
  if (!body || (starts_with(client->request, "POST") && !strchr(body, '}'))) return;
  uv_read_stop(socket);
  route(client, body);
}

static void on_connection(uv_stream_t *listener, int status) {
  struct client *client = calloc(1, sizeof *client);
  uv_tcp_init(listener->loop, &client->socket);
  uv_accept(listener, (uv_stream_t *)client);
  uv_read_start((uv_stream_t *)client, on_readable, on_read);
}

int listen_for_clients(const char *host, int port) {
  static uv_tcp_t listener;
  struct sockaddr_in address;
  uv_ip4_addr(host, port, &address);
  uv_tcp_init(uv_default_loop(), &listener);
  uv_tcp_bind(&listener, (struct sockaddr *)&address, 0);
  return uv_listen((uv_stream_t *)&listener, 128, on_connection);
}
