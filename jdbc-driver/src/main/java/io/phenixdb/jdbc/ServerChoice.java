package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.url.ConnectionProperty;
import io.phenixdb.jdbc.url.ConnectionUrl;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connects to one of the servers of a cluster, by the part that it plays. While the cluster has no
 * leader it tries again, as long as a connection may take.
 */
final class ServerChoice {
  /** Most elections end within the first second, which therefore has the shorter pauses. */
  private static final long EARLY_MILLIS = 1_000;

  private static final long EARLY_PAUSE_MILLIS = 25;
  private static final long PAUSE_MILLIS = 100;
  private static final String READ_ONLY = "25006";

  private final List<ConnectionUrl.Server> servers;
  private final Target target;
  private final long patienceMillis;

  /** Which server is wanted; the names are those of the PostgreSQL driver. */
  private enum Target {
    ANY,
    PRIMARY,
    SECONDARY,
    PREFERSECONDARY;

    static Target of(Properties properties) throws SQLException {
      String text = ConnectionProperty.TARGET_SERVER_TYPE.in(properties).strip();
      for (Target target : values()) {
        if (target.name().equals(text.toUpperCase(Locale.ROOT))) {
          return target;
        }
      }
      if (text.isEmpty()) {
        return PRIMARY;
      }
      throw SqlErrors.of(
          "08001",
          "targetServerType is '" + text + "', not primary, secondary, preferSecondary or any");
    }
  }

  /** Connects to one server. */
  interface Connector {
    PhenixConnection connect(ConnectionUrl.Server server) throws SQLException;
  }

  ServerChoice(List<ConnectionUrl.Server> servers, Properties properties) throws SQLException {
    this.servers = servers;
    this.target = Target.of(properties);
    this.patienceMillis =
        ConnectionProperty.CONNECT_TIMEOUT.number(properties, 0, Integer.MAX_VALUE);
  }

  boolean wantsFollower() {
    return target == Target.SECONDARY || target == Target.PREFERSECONDARY;
  }

  PhenixConnection connect(Connector connector) throws SQLException {
    long start = System.nanoTime();
    while (true) {
      List<SQLException> failures = new ArrayList<>();
      PhenixConnection found = tryAll(connector, target, failures);
      if (found == null && target == Target.PREFERSECONDARY) {
        found = tryAll(connector, Target.ANY, failures);
      }
      if (found != null) {
        return found;
      }
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      if (waitedMillis >= patienceMillis
          || !pause(waitedMillis < EARLY_MILLIS ? EARLY_PAUSE_MILLIS : PAUSE_MILLIS)) {
        throw failure(failures);
      }
    }
  }

  private static boolean pause(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private SQLException failure(List<SQLException> failures) {
    SQLException first = failures.get(0);
    SQLException all =
        SqlErrors.of(
            "08001",
            "none of the "
                + servers.size()
                + " servers is "
                + (target == Target.PRIMARY ? "the leader of the cluster" : "what was asked for")
                + "; the first says: "
                + first.getMessage(),
            first);
    failures.subList(1, failures.size()).forEach(all::addSuppressed);
    return all;
  }

  private @Nullable PhenixConnection tryAll(
      Connector connector, Target wanted, List<SQLException> failures) throws SQLException {
    for (ConnectionUrl.Server server : servers) {
      PhenixConnection connection = null;
      try {
        connection = connector.connect(server);
        check(connection, wanted);
        return connection;
      } catch (SQLException e) {
        if (connection != null) {
          connection.close();
        }
        String state = String.valueOf(e.getSQLState());
        if (!state.startsWith("08") && !state.startsWith("57") && !state.equals(READ_ONLY)) {
          throw e; // Such as a wrong password: no server will take it.
        }
        failures.add(e);
      }
    }
    return null;
  }

  private static void check(PhenixConnection connection, Target wanted) throws SQLException {
    if (wanted == Target.ANY) {
      return;
    }
    try (Statement statement = connection.createStatement()) {
      if (wanted == Target.PRIMARY) {
        statement.execute("SET require_leader = on");
        return;
      }
      try (var follows = statement.executeQuery("SELECT pg_is_in_recovery()")) {
        if (!follows.next() || !follows.getBoolean(1)) {
          throw SqlErrors.of(READ_ONLY, "this server leads the cluster");
        }
      }
    }
  }
}
