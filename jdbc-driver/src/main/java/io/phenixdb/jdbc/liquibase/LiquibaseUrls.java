package io.phenixdb.jdbc.liquibase;

import io.phenixdb.jdbc.PhenixDriver;
import io.phenixdb.jdbc.url.ConnectionUrl;
import liquibase.database.DatabaseConnection;
import liquibase.database.core.PostgresDatabase;
import org.jspecify.annotations.Nullable;

/**
 * Names the driver of a {@code jdbc:phenix:} URL for Liquibase. It claims no connection, so
 * Liquibase's own {@link PostgresDatabase} does all the work. Found by ServiceLoader.
 */
public final class LiquibaseUrls extends PostgresDatabase {
  @Override
  public String getShortName() {
    return "phenix-url";
  }

  @Override
  public @Nullable String getDefaultDriver(String url) {
    return url.startsWith(ConnectionUrl.PREFIX) ? PhenixDriver.class.getName() : null;
  }

  @Override
  public boolean isCorrectDatabaseImplementation(DatabaseConnection connection) {
    return false;
  }
}
