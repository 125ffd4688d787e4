import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.Executors;

/** Answers each request, after a call to BACK if that is set. */
public class Service {
  public static void main(String[] args) throws IOException {
    String back = System.getenv("BACK");
    HttpClient client = back == null ? null : HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", exchange -> {
      exchange.sendResponseHeaders(client == null ? 200 : call(client, back), -1);
      exchange.close();
    });
    server.start();
  }

  static int call(HttpClient client, String address) {
    try {
      HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address)).timeout(Duration.ofSeconds(1)).build();
      return client.send(request, BodyHandlers.discarding()).statusCode();
    } catch (IOException | InterruptedException error) {
      return 502;
    }
  }
}
