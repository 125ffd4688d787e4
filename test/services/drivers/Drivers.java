import java.io.*;
import java.sql.*;
import java.util.*;

/** Carries out orders with JDBC drivers. test/integration/tap/drivers.ts describes the orders. */
public class Drivers {
  static final Map<String, String> URLS = Map.of(
      "pgjdbc", "jdbc:postgresql://127.0.0.1:%s/app?prepareThreshold=1",
      "connector-j", "jdbc:mysql://127.0.0.1:%s/app?sslMode=DISABLED&allowPublicKeyRetrieval=true",
      "connector-j-cursors",
      "jdbc:mysql://127.0.0.1:%s/app?sslMode=DISABLED&allowPublicKeyRetrieval=true&useCursorFetch=true&defaultFetchSize=500",
      "mariadb-j", "jdbc:mariadb://127.0.0.1:%s/app?useServerPrepStmts=true&allowPublicKeyRetrieval=true");

  /** A longer value is given as a stream, which a driver for MySQL sends ahead of the execution. */
  static final int STREAMED_FROM = 10_000;

  static Connection connection;
  static final Map<String, PreparedStatement> prepared = new HashMap<>();

  public static void main(String[] arguments) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      try {
        System.out.println("ok " + carryOut(line.split("\t")));
      } catch (SQLException error) {
        var code = error.getErrorCode() > 0 ? "" + error.getErrorCode() : error.getSQLState();
        System.out.println("error " + error.getClass().getSimpleName() + " " + code);
      }
    }
    System.exit(0);
  }

  static String carryOut(String[] fields) throws SQLException {
    switch (fields[0]) {
      case "connect":
        if (connection != null) connection.abort(Runnable::run);
        prepared.clear();
        connection = null;
        connection = DriverManager.getConnection(String.format(URLS.get(fields[1]), fields[2]), "app", "faultline");
        return "";
      case "begin":
        connection.setAutoCommit(false);
        return "";
      case "commit":
      case "rollback":
        if (fields[0].equals("commit")) connection.commit();
        else connection.rollback();
        connection.setAutoCommit(true);
        return "";
      case "plain":
        try (var statement = connection.createStatement()) {
          return statement.execute(fields[1]) ? textOf(statement.getResultSet()) : "";
        }
    }
    if (!prepared.containsKey(fields[1])) prepared.put(fields[1], connection.prepareStatement(fields[1]));
    var statement = prepared.get(fields[1]);
    var isBatch = fields[0].equals("batch");
    for (int at = 2; at < fields.length; at++) {
      var value = fields[at];
      if (value.length() < STREAMED_FROM) statement.setString(isBatch ? 1 : at - 1, value);
      else statement.setCharacterStream(at - 1, new StringReader(value));
      if (isBatch) statement.addBatch();
    }
    if (isBatch) statement.executeBatch();
    return !isBatch && statement.execute() ? textOf(statement.getResultSet()) : "";
  }

  static String textOf(ResultSet rows) throws SQLException {
    var all = new StringJoiner(";");
    while (rows.next()) {
      var row = new StringJoiner(",");
      for (int at = 1; at <= rows.getMetaData().getColumnCount(); at++) row.add(rows.getString(at));
      all.add(row.toString());
    }
    return all.toString();
  }
}
