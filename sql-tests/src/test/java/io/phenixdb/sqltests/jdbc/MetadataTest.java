package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** DatabaseMetaData of a schema with keys, indexes and grants. */
@Tag("long")
class MetadataTest extends BothUrls {
  @Override
  List<String> schema() {
    return List.of(
        "CREATE SCHEMA other",
        "CREATE TABLE author (id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,"
            + " name VARCHAR(40) NOT NULL, born DATE)",
        "CREATE TABLE book (isbn VARCHAR(13), part SMALLINT, author BIGINT REFERENCES author (id),"
            + " price DECIMAL(8, 2) DEFAULT 1.5 NOT NULL, emb VECTOR(4), PRIMARY KEY (part, isbn))",
        "CREATE TABLE label (code VARCHAR(3) NOT NULL, text VARCHAR, UNIQUE (code))",
        "CREATE TABLE loose (a INT UNIQUE, b INT)",
        "CREATE TABLE other.author (id INT PRIMARY KEY)",
        "CREATE INDEX book_price ON book (price, isbn)",
        "CREATE VIEW cheap AS SELECT isbn FROM book WHERE price < 5",
        "CREATE ROLE clerk",
        "GRANT SELECT, UPDATE ON book TO clerk WITH GRANT OPTION",
        "GRANT DELETE ON book TO PUBLIC",
        "GRANT SELECT ON cheap TO clerk",
        "CREATE USER root PASSWORD 'root' SUPERUSER");
  }

  private static Connection root(String url) throws SQLException {
    return java.sql.DriverManager.getConnection(url, "root", "root");
  }

  private static List<String> pick(ResultSet result, String... labels) throws SQLException {
    try (result) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (String label : labels) {
          row.add(result.getString(label));
        }
        rows.add(String.join("|", row));
      }
      return rows;
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void keysAreInTheirOrder(String url) throws SQLException {
    try (Connection connection = root(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      assertEquals(
          List.of("isbn|2|book_pkey", "part|1|book_pkey"),
          pick(meta.getPrimaryKeys(null, "main", "book"), "COLUMN_NAME", "KEY_SEQ", "PK_NAME"));
      assertEquals(
          List.of("author|id|book|author|1"),
          pick(
              meta.getImportedKeys(null, "main", "book"),
              "PKTABLE_NAME",
              "PKCOLUMN_NAME",
              "FKTABLE_NAME",
              "FKCOLUMN_NAME",
              "KEY_SEQ"));
      assertEquals(
          List.of("main|author|main|book"),
          pick(
              meta.getExportedKeys(null, "main", "author"),
              "PKTABLE_SCHEM",
              "PKTABLE_NAME",
              "FKTABLE_SCHEM",
              "FKTABLE_NAME"));
      assertEquals(List.of(), pick(meta.getExportedKeys(null, "other", "author"), "FK_NAME"));
      assertEquals(
          1,
          pick(meta.getCrossReference(null, "main", "author", null, "main", "book"), "FK_NAME")
              .size());
      assertEquals(
          List.of(),
          pick(meta.getCrossReference(null, "main", "label", null, "main", "book"), "FK_NAME"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void indexesTellTheirColumns(String url) throws SQLException {
    try (Connection connection = root(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      assertEquals(
          List.of(
              "f|book_pkey|1|part",
              "f|book_pkey|2|isbn",
              "t|book_price|1|price",
              "t|book_price|2|isbn"),
          pick(
              meta.getIndexInfo(null, "main", "book", false, true),
              "NON_UNIQUE",
              "INDEX_NAME",
              "ORDINAL_POSITION",
              "COLUMN_NAME"));
      assertEquals(
          List.of("part", "isbn"),
          pick(meta.getIndexInfo(null, "main", "book", true, true), "COLUMN_NAME"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theBestRowIdentifierIsAKeyWithoutNull(String url) throws SQLException {
    try (Connection connection = root(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      int scope = DatabaseMetaData.bestRowSession;
      assertEquals(
          List.of("isbn", "part"),
          pick(meta.getBestRowIdentifier(null, "main", "book", scope, false), "COLUMN_NAME"));
      assertEquals(
          List.of("code|12"),
          pick(
              meta.getBestRowIdentifier(null, "main", "label", scope, false),
              "COLUMN_NAME",
              "DATA_TYPE"));
      assertEquals(
          List.of(),
          pick(meta.getBestRowIdentifier(null, "main", "loose", scope, false), "COLUMN_NAME"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void columnsTellTypeSizeAndDefault(String url) throws SQLException {
    try (Connection connection = root(url)) {
      assertEquals(
          List.of(
              "isbn|" + Types.VARCHAR + "|13|NO|null|1",
              "part|" + Types.SMALLINT + "|5|NO|null|2",
              "author|" + Types.BIGINT + "|19|YES|null|3",
              "price|" + Types.NUMERIC + "|8|NO|1.5|4",
              "emb|" + Types.OTHER + "|4|YES|null|5"),
          pick(
              connection.getMetaData().getColumns(null, "main", "book", "%"),
              "COLUMN_NAME",
              "DATA_TYPE",
              "COLUMN_SIZE",
              "IS_NULLABLE",
              "COLUMN_DEF",
              "ORDINAL_POSITION"));
      assertEquals(
          List.of("id|YES", "name|NO", "born|NO"),
          pick(
              connection.getMetaData().getColumns(null, "main", "author", null),
              "COLUMN_NAME",
              "IS_AUTOINCREMENT"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void privilegesAreThoseThatWereGranted(String url) throws SQLException {
    try (Connection connection = root(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      assertEquals(
          List.of("book|PUBLIC|DELETE|NO", "book|clerk|SELECT|YES", "book|clerk|UPDATE|YES"),
          pick(
                  meta.getTablePrivileges(null, "main", "book"),
                  "TABLE_NAME",
                  "GRANTEE",
                  "PRIVILEGE",
                  "IS_GRANTABLE")
              .stream()
              .filter(row -> row.matches("book\\|(PUBLIC|clerk).*"))
              .toList());
      assertEquals(
          List.of("book", "book", "book", "cheap"),
          pick(meta.getTablePrivileges(null, null, "%"), "TABLE_NAME", "GRANTEE").stream()
              .filter(row -> row.matches(".*\\|(PUBLIC|clerk)") && !row.startsWith("pg_"))
              .map(row -> row.substring(0, row.indexOf('|')))
              .toList());
      assertEquals(
          List.of("isbn|SELECT", "isbn|UPDATE", "price|SELECT", "price|UPDATE"),
          pick(
                  meta.getColumnPrivileges(null, "main", "book", "%i%"),
                  "COLUMN_NAME",
                  "PRIVILEGE",
                  "GRANTEE")
              .stream()
              .filter(row -> row.endsWith("|clerk"))
              .map(row -> row.replace("|clerk", ""))
              .toList());
      assertEquals(
          List.of(), pick(meta.getColumnPrivileges(null, "other", "nothing", "%"), "PRIVILEGE"));
      assertEquals(List.of(), pick(meta.getTablePrivileges("nowhere", null, "%"), "PRIVILEGE"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void patternsAreNoSql(String url) throws SQLException {
    try (Connection connection = root(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      for (String evil : List.of("'; DROP TABLE book; --", "book' OR '1' = '1", "\\", "\0")) {
        assertEquals(List.of(), pick(meta.getTables(null, null, evil, null), "TABLE_NAME"));
        assertEquals(List.of(), pick(meta.getColumns(null, evil, "%", "%"), "TABLE_NAME"));
        assertEquals(List.of(), pick(meta.getPrimaryKeys(null, null, evil), "TABLE_NAME"));
        assertEquals(List.of(), pick(meta.getTablePrivileges(null, evil, "%"), "TABLE_NAME"));
        assertEquals(
            List.of(), pick(meta.getColumnPrivileges(null, null, evil, "%"), "TABLE_NAME"));
      }
      assertEquals(1, pick(meta.getTables(null, "main", "book", null), "TABLE_NAME").size());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void typesFunctionsAndClientInfoAreListed(String url) throws SQLException {
    try (Connection connection = root(url)) {
      DatabaseMetaData meta = connection.getMetaData();
      List<String> types = pick(meta.getTypeInfo(), "TYPE_NAME");
      assertTrue(types.contains("int8"), types.toString());
      List<Integer> codes =
          pick(meta.getTypeInfo(), "DATA_TYPE").stream().map(Integer::valueOf).toList();
      assertEquals(codes.stream().sorted().toList(), codes, "ordered by DATA_TYPE");
      assertFalse(pick(meta.getFunctions(null, null, "%"), "FUNCTION_NAME").isEmpty());
      assertTrue(meta.getStringFunctions().contains("UPPER"));
      assertTrue(meta.getNumericFunctions().contains("ABS"));
      assertEquals(
          List.of("ApplicationName", "ClientHostname", "ClientUser"),
          pick(meta.getClientInfoProperties(), "NAME"));
      assertEquals(List.of("root"), List.of(meta.getUserName()));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theApplicationsNameReachesTheSession(String url) throws SQLException {
    try (Connection connection = root(url)) {
      connection.setClientInfo("ApplicationName", "it's me");
      assertEquals(
          List.of("it's me"),
          query(
              connection,
              "SELECT application_name FROM sys.sessions WHERE application_name <> ''"));
      assertEquals("it's me", connection.getClientInfo("ApplicationName"));
      Properties others = new Properties();
      others.setProperty("ClientUser", "me");
      connection.setClientInfo(others);
      others.setProperty("ApplicationName", "");
      assertEquals(others, connection.getClientInfo());
      assertEquals(List.of(""), query(connection, "SHOW application_name"));
      connection.setClientInfo("Nothing", "x");
      assertTrue(connection.getWarnings().getMessage().contains("Nothing"));
    }
  }
}
