// Carries out orders with MongoDB's driver for Java. mongodb-drivers.test.ts describes them.
import com.mongodb.*;
import com.mongodb.client.*;
import com.mongodb.client.model.*;
import java.io.*;
import java.util.*;
import org.bson.Document;

public class Mongodb {
  static MongoClient client;
  static MongoCollection<Document> accounts;

  public static void main(String[] arguments) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      var fields = List.of(line.split("\t"));
      try {
        System.out.println("ok " + carryOut(fields.get(0), fields.subList(1, fields.size())));
      } catch (MongoBulkWriteException error) {
        System.out.println("error " + error.getWriteErrors().get(0).getCode());
      } catch (MongoException error) {
        System.out.println("error " + (error.getCode() > 0 ? error.getCode() : "network"));
      }
    }
  }

  static Object carryOut(String verb, List<String> fields) {
    switch (verb) {
      case "connect" -> {
        if (client != null) client.close();
        client = MongoClients.create(fields.get(1));
        accounts = client.getDatabase("app").getCollection("accounts");
      }
      case "close" -> client.close();
      case "clear" -> accounts.deleteMany(new Document());
      case "insert" -> accounts.insertMany(fields.stream().map(Mongodb::account).toList());
      case "send" -> accounts.withWriteConcern(WriteConcern.UNACKNOWLEDGED).insertOne(account(fields.get(0)));
      case "copy" -> accounts.aggregate(List.of(Aggregates.match(new Document()), Aggregates.out("copies"))).toCollection();
      case "add" -> {
        return accounts.updateOne(Filters.eq(fields.get(0)), Updates.inc("balance", Integer.parseInt(fields.get(1)))).getMatchedCount();
      }
      case "balances" -> {
        var all = accounts.find().sort(Sorts.ascending("_id")).batchSize(2);
        return String.join(",", all.map(one -> one.get("balance").toString()).into(new ArrayList<String>()));
      }
      case "transfer" -> {
        try (var session = client.startSession()) {
          session.withTransaction(() -> {
            accounts.updateOne(session, Filters.eq(fields.get(0)), Updates.inc("balance", -1));
            return accounts.updateOne(session, Filters.eq(fields.get(1)), Updates.inc("balance", 1));
          });
        }
      }
    }
    return "";
  }

  static Document account(String id) {
    return new Document("_id", id).append("balance", 0);
  }
}
