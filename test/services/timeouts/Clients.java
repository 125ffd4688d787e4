import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Java's clients. `GET /NAME` makes one call with the client NAME, to the URL in the variable of that name. */
public class Clients {
  static HttpServer server;

  public static void main(String[] args) throws Exception {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 128);
    server.setExecutor(Executors.newCachedThreadPool());
    route("java_default", url -> http(HttpClient.newBuilder(), request(url)));
    route("java_set", url -> http(
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofMillis(700)),
        request(url).timeout(Duration.ofMillis(1200))));
    route("hikari_default", url -> jdbc(pool(url)));
    route("hikari_set", url -> {
      var config = pool(url + "&socketTimeout=1&connectTimeout=2");
      config.setMaximumPoolSize(2);
      config.setConnectionTimeout(2500);
      return jdbc(config);
    });
    server.start();
  }

  static void route(String name, Function<String, Callable<Boolean>> create) {
    if (System.getenv(name) == null) return;
    var call = create.apply(System.getenv(name));
    server.createContext("/" + name, exchange -> {
      boolean isGood;
      try {
        isGood = call.call();
      } catch (Exception failed) {
        isGood = false;
      }
      exchange.sendResponseHeaders(isGood ? 200 : 502, -1);
      exchange.close();
    });
  }

  static HttpRequest.Builder request(String url) {
    return HttpRequest.newBuilder(URI.create(url + "/item"));
  }

  static Callable<Boolean> http(HttpClient.Builder builder, HttpRequest.Builder request) {
    var client = builder.build();
    return () -> client.send(request.build(), HttpResponse.BodyHandlers.ofString()).statusCode() == 200;
  }

  static HikariConfig pool(String url) {
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    return config;
  }

  static Callable<Boolean> jdbc(HikariConfig config) {
    var pool = new HikariDataSource(config);
    return () -> {
      try (var connection = pool.getConnection(); var statement = connection.createStatement()) {
        return statement.executeQuery("SELECT 1 AS item").next();
      }
    };
  }
}
