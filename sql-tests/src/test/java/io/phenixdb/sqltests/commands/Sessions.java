package io.phenixdb.sqltests.commands;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** A session of the engine and one of PostgreSQL that get the same statements. */
record Sessions(Connection engine, Connection postgres) implements AutoCloseable {
  /** The superuser of both. It has this password once a sequence turns authentication on. */
  static final String USER = "phenix";

  private static final Pattern ORDERED = Pattern.compile("FETCH .*|.* ORDER BY [^()]*");

  private static final Pattern READ =
      Pattern.compile("(?!.*(val\\(| INTO ))(SELECT|SHOW|DESCRIBE) .*");

  /** A difference between the two. */
  static final class Finding extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Whether the two databases are still equal, so that the sequence can go on. */
    final boolean harmless;

    Finding(String text, boolean harmless) {
      super(text);
      this.harmless = harmless;
    }

    Finding(String text) {
      this(text, false);
    }
  }

  static Connection connect(String url, String user, String password) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    properties.setProperty("preferQueryMode", "simple");
    properties.setProperty("sslmode", "disable");
    properties.setProperty("socketTimeout", "60");
    Connection connection = DriverManager.getConnection(url.replaceAll("\\?.*", ""), properties);
    // A body that is a string is bound when it runs.
    var _ = Answer.of(connection, "SET TIME ZONE 'UTC'; SET check_function_bodies = off");
    return connection;
  }

  static Sessions open(String engineUrl, String postgresUrl) throws SQLException {
    return new Sessions(connect(engineUrl, USER, USER), connect(postgresUrl, USER, USER));
  }

  TransactionState state() {
    return ((BaseConnection) postgres).getTransactionState();
  }

  /**
   * Has PostgreSQL judge an answer of the engine, and returns its own.
   *
   * @param plain the statement itself, or its equivalent
   * @param knownErrors finds the pairs of errors that may differ in "state state message"
   */
  Answer judge(String own, Answer actual, String plain, Pattern knownErrors) {
    Answer expected = Answer.of(postgres, plain.isEmpty() ? "SHOW port" : plain);
    if (plain.isEmpty() && !expected.failed()) {
      expected = new Answer("", "", 0, List.of(), List.of(), List.of());
    }
    boolean ordered = ORDERED.matcher(plain).matches();
    List<String> wanted = new ArrayList<>(expected.lines(ordered));
    List<String> given =
        new ArrayList<>((own.equals(plain) ? actual : actual.narrowedTo(expected)).lines(ordered));
    if (actual.failed()
        && expected.failed()
        && knownErrors
            .matcher(actual.state() + " " + expected.state() + " " + expected.message())
            .matches()) {
      given.set(0, expected.state());
    }
    wanted.add(state().toString());
    given.add(((BaseConnection) engine).getTransactionState().toString());
    if (!given.equals(wanted)) {
      throw new Finding(
          "%s\n--   PhenixDB: %s %s\n--   PostgreSQL: %s %s"
              .formatted(
                  own,
                  without(given, wanted),
                  actual.message(),
                  without(wanted, given),
                  expected.message()),
          given.getLast().equals(wanted.getLast())
              && ((actual.failed() && expected.failed()) || READ.matcher(own).matches()));
    }
    return expected;
  }

  private static List<String> without(List<String> lines, List<String> others) {
    return lines.stream().filter(line -> !others.contains(line)).limit(6).toList();
  }

  /** Compares the notifications that have arrived. */
  void judgeNotifications() throws SQLException {
    List<String> given = notifications(engine);
    List<String> wanted = notifications(postgres);
    if (!given.equals(wanted)) {
      throw new Finding("notifications " + given + ", not " + wanted);
    }
  }

  private static List<String> notifications(Connection connection) throws SQLException {
    return Stream.of(((BaseConnection) connection).getNotifications())
        .map(each -> each.getName() + ": " + each.getParameter())
        .toList();
  }

  @Override
  public void close() throws SQLException {
    // The server drops temporary tables only some time after a client has left.
    for (Connection connection : List.of(engine, postgres)) {
      var _ = Answer.of(connection, "ROLLBACK");
      var _ = Answer.of(connection, "DISCARD ALL");
      connection.close();
    }
  }
}
