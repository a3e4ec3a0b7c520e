package io.phenixdb.flyway;

import java.sql.SQLException;
import org.flywaydb.core.internal.database.InsertRowLock;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/**
 * A table. The history is locked by a row of its own, so that programs that start at the same time
 * migrate one after the other; a lock whose owner has died expires after ten minutes.
 */
final class PhenixTable extends Table<PhenixDatabase, PhenixSchema> {
  /** The database's clock in UTC: programs differ in their time zones and in their clocks. */
  private static final String NOW = "(CURRENT_TIMESTAMP AT TIME ZONE 'UTC')";

  private static final String INSERT_LOCK =
      """
      INSERT INTO %s ("installed_rank", "version", "description", "type", "script", "checksum",
        "installed_by", "execution_time", "success", "installed_on")
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, %s)
      """;
  private static final String RENEW_LOCK =
      """
      UPDATE %s SET "installed_on" = %s WHERE "version" = '?' AND "description" = 'flyway-lock'
      """;
  private static final String DELETE_EXPIRED_LOCK =
      """
      DELETE FROM %s
      WHERE "description" = 'flyway-lock' AND "installed_on" < %s - INTERVAL '%s' MINUTE
      """;

  private final InsertRowLock lock;

  PhenixTable(JdbcTemplate template, PhenixDatabase database, PhenixSchema schema, String name) {
    super(template, database, schema, name);
    this.lock = new InsertRowLock(template);
  }

  @Override
  protected boolean doExists() throws SQLException {
    return exists(null, schema, name);
  }

  @Override
  protected void doLock() throws SQLException {
    if (lockDepth > 0) {
      return; // held by this connection
    }
    lock.doLock(
        INSERT_LOCK.formatted(this, NOW),
        RENEW_LOCK.formatted(this, NOW),
        DELETE_EXPIRED_LOCK.formatted(this, NOW, InsertRowLock.LOCK_TIMEOUT_MINS),
        database.getBooleanTrue());
  }

  @Override
  protected void doUnlock() throws SQLException {
    if (lockDepth > 1) {
      return;
    }
    lock.doUnlock(
        "DELETE FROM " + this + " WHERE \"version\" = '?' AND \"description\" = 'flyway-lock'");
  }

  @Override
  protected void doDrop() throws SQLException {
    jdbcTemplate.execute("DROP TABLE " + this + " CASCADE");
  }
}
