package io.phenixdb.jdbc.flyway;

import io.phenixdb.jdbc.PhenixDriver;
import io.phenixdb.jdbc.url.ConnectionUrl;
import java.sql.Connection;
import java.sql.Types;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

/**
 * Lets Flyway open a {@code jdbc:phenix:} URL, which it refuses unless a database type claims it.
 * It claims no connection, so Flyway's PostgreSQL module does all the work. Found by ServiceLoader.
 */
public final class FlywayUrls extends BaseDatabaseType {
  @Override
  public String getName() {
    return "PhenixDB";
  }

  @Override
  public int getNullType() {
    return Types.NULL;
  }

  @Override
  public boolean handlesJDBCUrl(String url) {
    return url.startsWith(ConnectionUrl.PREFIX);
  }

  @Override
  public String getDriverClass(String url, ClassLoader classLoader) {
    return PhenixDriver.class.getName();
  }

  @Override
  public boolean handlesDatabaseProductNameAndVersion(
      String name, String version, Connection connection) {
    return false;
  }

  @Override
  public Database<?> createDatabase(
      Configuration configuration,
      JdbcConnectionFactory connections,
      StatementInterceptor interceptor) {
    throw needsPostgresModule();
  }

  @Override
  public Parser createParser(
      Configuration configuration, ResourceProvider resources, ParsingContext context) {
    throw needsPostgresModule();
  }

  private static FlywayException needsPostgresModule() {
    return new FlywayException("PhenixDB needs Flyway's module flyway-database-postgresql");
  }
}
