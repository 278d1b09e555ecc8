import com.sun.net.httpserver.*;
import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.LockSupport;

/** A grow-only counter on the JDK's HTTP server. Arguments: id, port, peer URLs, data folder. */
public class Counter {
  static final ConcurrentMap<String, Long> counts = new ConcurrentHashMap<>();
  static String id;
  static Path file;

  static void save(String writer, long count) throws IOException {
    try (var out = new FileOutputStream(file.toFile(), true)) {
      out.write((writer + " " + count + "\n").getBytes());
      out.getFD().sync();
    }
    counts.merge(writer, count, Math::max);
  }

  static void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String body = new String(exchange.getRequestBody().readAllBytes());
    if (path.equals("/increment")) {
      long amount = Long.parseLong(body.replaceAll(".*\"amount\": *(\\d+).*", "$1"));
      synchronized (counts) {
        long count = counts.getOrDefault(id, 0L) + amount;
        LockSupport.parkNanos(40_000_000); // Stands for slow work.
        save(id, count);
      }
    } else if (path.startsWith("/sync/")) {
      String[] words = path.split("/");
      if (Long.parseLong(words[3]) > counts.getOrDefault(words[2], 0L)) save(words[2], Long.parseLong(words[3]));
    }
    byte[] reply = ("{\"value\":" + counts.values().stream().mapToLong(n -> n).sum() + "}").getBytes();
    exchange.sendResponseHeaders(path.matches("/(value|increment|sync/.*)") ? 200 : 404, reply.length);
    exchange.getResponseBody().write(reply);
    exchange.close();
  }

  static void push(String peer) {
    try {
      var connection = URI.create(peer + "/sync/" + id + "/" + counts.getOrDefault(id, 0L)).toURL().openConnection();
      connection.setConnectTimeout(300);
      connection.setReadTimeout(300);
      try (var in = connection.getInputStream()) {
        in.readAllBytes();
      }
    } catch (IOException triedAgainLater) {
    }
  }

  public static void main(String[] args) throws IOException {
    id = args[0];
    file = Path.of(args[3], "counts");
    if (Files.exists(file))
      for (String line : Files.readAllLines(file))
        counts.merge(line.split(" ")[0], Long.parseLong(line.split(" ")[1]), Math::max);
    var timers = Executors.newScheduledThreadPool(4);
    for (String peer : args[2].split(","))
      timers.scheduleWithFixedDelay(() -> push(peer), 250, 250, TimeUnit.MILLISECONDS);
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[1])), 50);
    server.createContext("/", Counter::serve);
    server.setExecutor(Executors.newCachedThreadPool());
    server.start();
  }
}
