package io.phenixdb.torture.branch;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the databases of a {@link DatabasesCampaign} must hold. Each has a table {@code entry}.
 * Users are members of groups, and groups may read the table of some databases. Confined to one
 * thread.
 */
final class ServerModel {
  static final List<String> USERS = List.of("u0", "u1", "u2");
  static final List<String> GROUPS = List.of("g0", "g1", "g2", "g3");

  final Map<String, Content> databases = new TreeMap<>();

  /** Texts such as {@code g1 u0}. */
  private final Set<String> memberships = new TreeSet<>();

  /** The value of {@code journal_keep_days} that ALTER SYSTEM has set. */
  int keepDays = 30;

  /** The rows of a database, and the groups that may read them. */
  record Content(List<String> entries, Set<String> readers) {
    Content copy() {
      return new Content(new ArrayList<>(entries), new TreeSet<>(readers));
    }
  }

  /** A transaction that grants or revokes a membership, and inserts a row. */
  record Step(String database, String group, String user, boolean grants, int entry) {
    String[] statements() {
      return new String[] {
        (grants ? "GRANT %s TO %s" : "REVOKE %s FROM %s").formatted(group, user),
        "INSERT INTO entry VALUES (" + entry + ")"
      };
    }

    /** The one that undoes its change of the membership. */
    Step next() {
      return new Step(database, group, user, !grants, entry + 1);
    }
  }

  Content content(String database) {
    return Objects.requireNonNull(databases.get(database));
  }

  boolean isMember(String group, String user) {
    return memberships.contains(group + " " + user);
  }

  void commit(Step step) {
    content(step.database()).entries().add(Integer.toString(step.entry()));
    if (step.grants()) {
      memberships.add(step.group() + " " + step.user());
    } else {
      memberships.remove(step.group() + " " + step.user());
    }
  }

  /** Drops a group and creates it again, unless a database needs it. */
  boolean renew(String group) {
    if (databases.values().stream().anyMatch(content -> content.readers().contains(group))) {
      return false;
    }
    memberships.removeIf(each -> each.startsWith(group + " "));
    return true;
  }

  /** Compares a database, or a restored copy of it, with the model. */
  void compare(String database, Connection connection) throws SQLException {
    Content content = content(database);
    require(
        database,
        "rows",
        content.entries(),
        Items.query(connection, "SELECT n FROM entry ORDER BY n"));
    require(
        database,
        "memberships",
        List.copyOf(memberships),
        Items.query(
            connection,
            "SELECT pg_get_userbyid(roleid) || ' ' || pg_get_userbyid(member) FROM pg_auth_members WHERE pg_get_userbyid(member) LIKE 'u%' ORDER BY 1"));
    require(
        database,
        "setting",
        List.of("" + keepDays),
        Items.query(connection, "SHOW journal_keep_days"));
    for (String user : USERS) {
      require(
          database,
          "access of " + user,
          content.readers().stream().anyMatch(group -> isMember(group, user)),
          reads(user, connection));
    }
  }

  private static boolean reads(String user, Connection connection) throws SQLException {
    try {
      Items.execute(connection, "SET ROLE " + user, "SELECT n FROM entry");
      return true;
    } catch (SQLException e) {
      if (!"42501".equals(e.getSQLState())) {
        throw e;
      }
      return false;
    } finally {
      Items.execute(connection, "RESET ROLE");
    }
  }

  static void require(String database, String what, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError("%s of %s: %s, not %s".formatted(what, database, actual, expected));
    }
  }
}
