package io.phenixdb.flyway;

import java.sql.Connection;
import java.sql.Types;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.base.BaseDatabaseType;
import org.flywaydb.core.internal.database.base.Database;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

/** Connects Flyway to {@code jdbc:phenix:} URLs; found by ServiceLoader. */
public final class PhenixDatabaseType extends BaseDatabaseType {
  @Override
  public String getName() {
    return "PhenixDB";
  }

  @Override
  public int getNullType() {
    return Types.VARCHAR;
  }

  @Override
  public boolean handlesJDBCUrl(String url) {
    return url.startsWith("jdbc:phenix:") || url.startsWith("jdbc:postgresql:/phenix:");
  }

  @Override
  public String getDriverClass(String url, ClassLoader classLoader) {
    return "io.phenixdb.jdbc.PhenixDriver";
  }

  @Override
  public boolean handlesDatabaseProductNameAndVersion(
      String productName, String productVersion, Connection connection) {
    return productName.startsWith("PhenixDB") || productVersion.contains("PhenixDB");
  }

  /** Before PostgreSQL, whose name a connection may give. */
  @Override
  public int getPriority() {
    return 1;
  }

  @Override
  public Database<?> createDatabase(
      Configuration configuration,
      JdbcConnectionFactory connections,
      StatementInterceptor interceptor) {
    return new PhenixDatabase(configuration, connections, interceptor);
  }

  @Override
  public Parser createParser(
      Configuration configuration, ResourceProvider resources, ParsingContext context) {
    return new PhenixScriptParser(configuration, context);
  }
}
