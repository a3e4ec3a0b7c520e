package io.phenixdb.server.scripted;

import io.phenixdb.executor.EmbeddedConnections;
import io.phenixdb.executor.connection.avatica.ConnectionLimits;
import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.jdbc.spi.DatabaseMeta;
import io.phenixdb.jdbc.spi.EmbeddedMetaFactory;
import io.phenixdb.jdbc.url.ConnectionUrl;
import java.sql.SQLException;

/** Lets the driver's embedded side reach a scripted database at {@code mem:script}. */
public final class ScriptedDatabases implements EmbeddedMetaFactory {
  /** The database of this JVM's tests. */
  public static final ScriptedDatabase DATABASE = new ScriptedDatabase();

  private final EmbeddedMetaFactory real = new EmbeddedConnections();

  @Override
  public DatabaseMeta open(ConnectionUrl.Embedded url) throws SQLException {
    return url instanceof ConnectionUrl.Memory memory && "script".equals(memory.name())
        ? new PhenixMeta(DATABASE, LoginRule.SERVER, ConnectionLimits.NONE)
        : real.open(url);
  }
}
