import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.*;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** A service on Hibernate and PostgreSQL. truth.yaml describes its cases, and MENDED=true turns each bug into its twin. */
public class School {
  @Entity @Table(name = "meal_cards")
  public static class MealCard { @Id long id; long balance; @Version long version; }

  @Entity @Table(name = "meals")
  public static class Meal { @Id String id; long price; }

  @Entity @Table(name = "students")
  public static class Student { @Id long id; String name; }

  @Entity @Table(name = "courses")
  public static class Course { @Id long id; String title; @Version long version; }

  static final boolean IS_MENDED = "true".equals(System.getenv("MENDED"));
  static final String DONE = "{\"ok\":true}";
  static SessionFactory sessions;

  static String payMeal(Map<String, String> form) {
    return withRetry(session -> {
      long price = Long.parseLong(form.get("price"));
      if (IS_MENDED) {
        if (session.find(Meal.class, form.get("meal")) != null) return;
        var meal = new Meal();
        meal.id = form.get("meal");
        meal.price = price;
        session.persist(meal);
      }
      session.find(MealCard.class, 1L).balance -= price;
    });
  }

  static String viewStudent(Map<String, String> form) {
    Student student = null;
    try {
      student = sessions.fromSession(session -> session.find(Student.class, 1L));
    } catch (PersistenceException error) {
      if (IS_MENDED) throw error;
    }
    if (student == null) throw new NoSuchElementException();
    return "{\"name\":\"" + student.name + "\"}";
  }

  static String renameCourse(Map<String, String> form) {
    return withRetry(session -> session.find(Course.class, 1L).title = form.get("title"));
  }

  static String withRetry(Consumer<Session> work) {
    try {
      sessions.inTransaction(work);
    } catch (RuntimeException error) {
      sessions.inTransaction(work);
    }
    return DONE;
  }

  static void answer(HttpExchange exchange, Function<Map<String, String>, String> handler) throws IOException {
    var form = new HashMap<String, String>();
    for (var field : new String(exchange.getRequestBody().readAllBytes()).split("&")) {
      var parts = field.split("=", 2);
      if (parts.length == 2) form.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    int status = 200;
    String body = "{\"ok\":false}";
    try {
      body = handler.apply(form);
    } catch (RuntimeException error) {
      status = error instanceof NoSuchElementException ? 404 : 500;
      System.err.println(error);
    }
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, body.getBytes().length);
    exchange.getResponseBody().write(body.getBytes());
    exchange.close();
  }

  public static void main(String[] arguments) throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    var pool = new HikariDataSource();
    pool.setJdbcUrl(System.getenv("JDBC_URL"));
    pool.setMaximumPoolSize(1);
    var configuration = new Configuration().addAnnotatedClasses(MealCard.class, Meal.class, Student.class, Course.class);
    configuration.getProperties().put("jakarta.persistence.nonJtaDataSource", pool);
    sessions = configuration.buildSessionFactory();

    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
    server.createContext("/meals", exchange -> answer(exchange, School::payMeal));
    server.createContext("/student", exchange -> answer(exchange, School::viewStudent));
    server.createContext("/course", exchange -> answer(exchange, School::renameCourse));
    server.start();
  }
}
