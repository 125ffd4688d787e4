// MongoDB's driver for Java, with the routes of mongodb.mjs.
import com.mongodb.client.MongoClients;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.Executors;
import org.bson.Document;

public class Mongodb {
  public static void main(String[] arguments) throws Exception {
    var items = MongoClients.create(System.getenv("db")).getDatabase("app").getCollection("items");
    Map<String, Runnable> routes =
        Map.of("/read", () -> items.find(new Document("_id", 1)).first(), "/write", () -> items.insertOne(new Document()));
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 128);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", exchange -> {
      int status = 200;
      try {
        routes.getOrDefault(exchange.getRequestURI().getPath(), () -> {}).run();
      } catch (RuntimeException error) {
        status = 502;
      }
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
    });
    server.start();
  }
}
