/**
 * A producer or a consumer on Kafka's own client library. Each answers a request only after a round trip to the broker.
 * The consumer writes down each message that it gets.
 */
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class App {
  static final String TOPIC = "orders";
  static final Duration PATIENCE = Duration.ofSeconds(1);

  public static void main(String[] args) throws Exception {
    Map<String, Object> config = new HashMap<>(Map.of("bootstrap.servers", System.getenv("BROKERS")));
    Callable<?> work = args[0].equals("producer") ? producer(config) : consumer(config);
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", exchange -> {
      int status = 200;
      try {
        work.call();
      } catch (Exception error) {
        status = 503;
      }
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
    });
    server.start();
  }

  static Callable<?> producer(Map<String, Object> config) throws Exception {
    var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.send(new ProducerRecord<>(TOPIC, "first")).get();
    return () -> producer.send(new ProducerRecord<>(TOPIC, "tea")).get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  static Callable<?> consumer(Map<String, Object> config) throws Exception {
    config.putAll(Map.of("group.id", "shipping", "auto.offset.reset", "earliest"));
    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of(TOPIC));
    while (consumer.poll(PATIENCE).isEmpty()) {}
    return () -> {
      synchronized (consumer) {
        for (var record : consumer.poll(Duration.ZERO))
          Files.writeString(Path.of("consumed"), record.value() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return consumer.committed(Set.of(new TopicPartition(TOPIC, 0)), PATIENCE);
      }
    };
  }
}
