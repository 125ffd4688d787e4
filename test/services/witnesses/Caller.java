// Calls the store once for each request, without a timeout.
import com.sun.net.httpserver.HttpServer;
import java.io.*;
import java.net.*;
import java.util.concurrent.Executors;

public class Caller {
  public static void main(String[] arguments) throws IOException {
    var notes = new PrintStream(new FileOutputStream("java.jsonl", true), true);
    var store = URI.create(System.getenv("STORE") + "/item").toURL();
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", exchange -> {
      long atMs = System.currentTimeMillis();
      var ending = "answer";
      try (var answer = store.openStream()) {
        answer.readAllBytes();
      } catch (IOException error) {
        ending = "error";
      }
      long tookMs = System.currentTimeMillis() - atMs;
      notes.println("{\"atMs\":" + atMs + ",\"tookMs\":" + tookMs + ",\"attempt\":1,\"ending\":\"" + ending + "\"}");
      exchange.sendResponseHeaders(ending.equals("answer") ? 200 : 502, -1);
      exchange.close();
    });
    server.start();
  }
}
