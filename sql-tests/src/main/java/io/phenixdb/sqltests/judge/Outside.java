package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.generator.Generator;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A temporary folder and an H2 database in memory, for the files and foreign tables of a schema.
 */
final class Outside implements AutoCloseable {
  private final Folder folder = new Folder();
  private final Generator.Surroundings surroundings;

  /** The database lives as long as this connection. */
  private final Connection source;

  Outside(Setup setup) {
    try {
      surroundings =
          new Generator.Surroundings(
              folder.path(),
              "jdbc:h2:mem:" + folder.path().getFileName(),
              setup.onDisk(),
              setup.shards());
      source = DriverManager.getConnection(surroundings.sourceUrl());
      try (Statement statement = source.createStatement()) {
        statement.execute(Generator.SOURCE_TABLE);
      }
    } catch (SQLException e) {
      throw new IllegalStateException("cannot create an H2 database", e);
    }
  }

  Generator.Surroundings surroundings() {
    return surroundings;
  }

  @Override
  public void close() {
    try (folder) {
      source.close();
    } catch (SQLException e) {
      throw new IllegalStateException("cannot close an H2 database", e);
    }
  }
}
