// Java's threads, sockets, selectors and files.
import java.io.*;
import java.net.*;
import java.nio.channels.*;
import java.nio.file.*;
import java.util.concurrent.*;

public class Main {
  public static void main(String[] args) throws Exception {
    var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    var pool = Executors.newCachedThreadPool();
    var received = pool.submit(() -> listener.accept().getInputStream().readAllBytes());
    try (var client = SocketChannel.open(listener.getLocalSocketAddress()); var selector = Selector.open()) {
      FileChannel.open(Path.of("Main.java")).transferTo(0, 17, client);
      client.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      System.out.println(selector.select(5));
    }
    try (var file = new FileOutputStream("next")) {
      file.write(received.get());
      file.getFD().sync();
    }
    System.out.println(Files.readString(Files.move(Path.of("next"), Path.of("state"))));

    pool.submit(listener::accept);
    Thread.sleep(20);
    listener.close();
    pool.shutdown();
    System.out.println(pool.awaitTermination(1, TimeUnit.HOURS));
  }
}
