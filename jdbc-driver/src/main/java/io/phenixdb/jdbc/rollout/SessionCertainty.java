package io.phenixdb.jdbc.rollout;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether replaying the recorded settings reproduces the primary's session. Confined to one
 * thread.
 *
 * <p>The text of a statement does not show what triggers, defaults, policies and views do. In
 * PostgreSQL, where they can change settings, the catalog tells whether any of them might.
 */
final class SessionCertainty {
  /** Returns whether reads, and whether writes, may reach code that changes a setting. */
  private static final String HIDDEN_CHANGES =
      """
      WITH setter AS (
        SELECT FROM pg_catalog.pg_proc WHERE oid >= 16384
        AND CASE prosrc WHEN '' THEN pg_catalog.pg_get_functiondef(oid) ELSE prosrc END
          ~* 'set_config|pg_settings|create[[:space:]]+temp|(^|[;''$/]|--.*|begin|then|else|loop)[[:space:]]*(re)?set[[:space:]]'),
      caller AS (
        SELECT classid::regclass::text IN ('pg_rewrite', 'pg_policy') AND provolatile = 'v' AS reads
        FROM pg_catalog.pg_depend JOIN pg_catalog.pg_proc p ON p.oid = refobjid
        WHERE refclassid = 'pg_proc'::regclass AND p.oid >= 16384 AND probin IS NULL AND EXISTS (TABLE setter))
      SELECT EXISTS (SELECT FROM caller WHERE reads) OR EXISTS (SELECT FROM pg_catalog.pg_rewrite
          WHERE oid >= 16384 AND ev_action::text LIKE '%:funcid ' || 'pg_catalog.set_config'::regproc::oid || ' %'),
        EXISTS (TABLE caller)
      """;

  private record HiddenChanges(boolean inReads, boolean inWrites) {}

  private @Nullable HiddenChanges hidden;
  private @Nullable Link pinnedTo;
  private boolean hasWritten;
  private boolean hasSqlSettings;

  /** Notes that the session of a link may have state that was not recorded. */
  void pin(Link primary) {
    pinnedTo = pinnedTo == null ? primary : pinnedTo;
  }

  /** Notes a statement of the primary that is not a read. */
  void ran(SqlTraits statement) {
    hasWritten |= statement.kind() == SqlTraits.Kind.WRITE;
    hasSqlSettings |= statement.kind() == SqlTraits.Kind.SETTING;
    if (statement.hiddenCommit() == SqlTraits.HiddenCommit.AS_DDL) {
      hidden = null;
    }
  }

  /** Whether the recorded settings are the whole session of the old database. */
  boolean isKnown(Link old) {
    if (pinnedTo == null) {
      try {
        hidden = hidden == null ? readCatalog(old.connection()) : hidden;
      } catch (SQLException e) {
        return false;
      }
      if (hidden.inReads() || (hidden.inWrites() && hasWritten)) {
        pin(old);
      }
    }
    return pinnedTo == null;
  }

  private static HiddenChanges readCatalog(Connection old) throws SQLException {
    if (!old.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      return new HiddenChanges(false, false);
    }
    try (Statement statement = old.createStatement();
        ResultSet row = statement.executeQuery(HIDDEN_CHANGES)) {
      row.next();
      return new HiddenChanges(row.getBoolean(1), row.getBoolean(2));
    }
  }

  /** Whether a link that becomes the primary could get settings that are no longer current. */
  boolean isOutdatedOn(Link primary) {
    return hasSqlSettings && pinnedTo != null && !pinnedTo.equals(primary);
  }
}
