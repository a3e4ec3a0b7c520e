package io.phenixdb.benchmarks.catalog;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;

/** A way in which a catalog grows. In its statements, # stands for a number. */
enum CatalogShape {
  TABLES(
      5_000,
      "CREATE TABLE item_# (id SERIAL PRIMARY KEY, n INT DEFAULT 1)",
      "CREATE VIEW items_# AS SELECT id FROM item_#"),
  SCHEMAS(
      1_300,
      "CREATE SCHEMA s#",
      "CREATE TABLE s#.item (id SERIAL PRIMARY KEY, n INT)",
      "CREATE VIEW s#.items AS SELECT id FROM s#.item",
      "GRANT SELECT ON s#.item TO reader"),
  PARTITIONS(5_000, "CREATE TABLE event_# PARTITION OF event FOR VALUES FROM (#) TO (# + 1)");

  private static final List<String> COMMON =
      List.of(
          "SET catalog_names = 'postgresql'",
          "CREATE ROLE boss SUPERUSER",
          "CREATE ROLE reader",
          "SET ROLE boss",
          "CREATE TABLE event (n INT) PARTITION BY RANGE (n)",
          "CREATE TABLE customer (id INT PRIMARY KEY)",
          "CREATE TABLE sales_order (id SERIAL PRIMARY KEY, customer INT REFERENCES customer, note TEXT DEFAULT '')");

  private final int fullSize;

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> statements;

  CatalogShape(int fullSize, String... statements) {
    this.fullSize = fullSize;
    this.statements = List.of(statements);
  }

  int fullSize() {
    return fullSize;
  }

  /** A new database in memory in which the statements have run a number of times. */
  Connection open(int size) throws SQLException {
    Connection connection = DriverManager.getConnection("jdbc:phenix:mem:" + UUID.randomUUID());
    try (Statement statement = connection.createStatement()) {
      for (String sql : COMMON) {
        statement.execute(sql);
      }
      for (int i = 0; i < size; i++) {
        for (String sql : statements) {
          statement.execute(sql.replace("#", Integer.toString(i)));
        }
      }
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }
}
