package io.phenixdb.sqltests.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/** Runs scripts, transactions, calls and metadata calls. */
record BehaviourProbes(Connection connection, Observations seen) {
  static final List<String> SCHEMA =
      List.of(
          "CREATE DOMAIN price AS numeric(5,2)",
          "CREATE TYPE spot AS (x int, label varchar(5))",
          "CREATE TABLE item (id serial PRIMARY KEY, name text DEFAULT 'new', cost price, parent int REFERENCES item)",
          "CREATE INDEX item_order ON item (name DESC, cost)",
          "CREATE TABLE log (n int PRIMARY KEY)",
          "CREATE PROCEDURE stamp(a int, INOUT b text, OUT c numeric) LANGUAGE plpgsql AS 'BEGIN b := b || a; c := 1.5; END'",
          "CREATE PROCEDURE note(a int) LANGUAGE sql AS 'INSERT INTO log VALUES (a)'",
          "CREATE FUNCTION triple(n int) RETURNS int LANGUAGE sql AS 'SELECT n * 3'",
          "CREATE FUNCTION halves(OUT low int, n int, OUT high int) LANGUAGE sql AS 'SELECT n / 2, n - n / 2'",
          "CREATE FUNCTION upto(n int) RETURNS TABLE (i int) LANGUAGE sql AS 'SELECT generate_series(1, n)'");

  static List<String> pick(ResultSet rows, String columns) throws SQLException {
    List<String> picked = new ArrayList<>();
    while (rows.next()) {
      StringJoiner row = new StringJoiner("|");
      for (String column : columns.split(" ", -1)) {
        row.add(String.valueOf(rows.getObject(column)));
      }
      picked.add(row.toString());
    }
    return picked;
  }

  /** All results of an execution. */
  static List<Object> results(Statement statement, boolean first) throws SQLException {
    List<Object> results = new ArrayList<>();
    for (boolean rows = first;
        rows || statement.getUpdateCount() != -1;
        rows = statement.getMoreResults()) {
      results.add(rows ? BothUrls.rows(statement.getResultSet()) : statement.getUpdateCount());
    }
    return results;
  }

  void run() throws SQLException {
    BothUrls.run(connection, String.join(";", SCHEMA));
    scripts();
    transactions();
    statements();
    metadata();
  }

  private void execute(String... texts) {
    for (String sql : texts) {
      seen.note(
          seen.outcomes.size() + " " + sql,
          () -> {
            try (Statement statement = connection.createStatement()) {
              return results(statement, statement.execute(sql));
            }
          });
    }
  }

  private void scripts() {
    execute(
        "",
        "-- nothing",
        "SELECT ';', $a$;$a$, E'\\';' /* ; */;; INSERT INTO log VALUES (1); SELECT 7 / 2.0",
        "INSERT INTO log VALUES (2); SELECT 1 / 0",
        "INSERT INTO log VALUES (3); COMMIT; INSERT INTO log VALUES (4); SELECT nothing",
        "INSERT INTO log VALUES (5); BEGIN; INSERT INTO log VALUES (6)",
        "INSERT INTO log VALUES (7); SELECT 1",
        "ROLLBACK; SELECT n FROM log ORDER BY n",
        "BEGIN",
        "INSERT INTO log VALUES (8); SELECT 1",
        "ROLLBACK",
        "BEGIN; SELECT 1 / 0",
        "SELECT 1",
        "COMMIT",
        "SELECT current_schema(); SHOW search_path; SHOW timezone; SHOW transaction_isolation",
        "SET timezone = 'UTC'",
        "DISCARD ALL",
        "SELECT current_schema(); SHOW search_path; SHOW timezone; SHOW transaction_isolation");
  }

  private void transactions() throws SQLException {
    connection.setAutoCommit(false);
    try (PreparedStatement lookup = connection.prepareStatement("SELECT n FROM log WHERE n = 1")) {
      for (String failing :
          List.of("SELECT nothing", "INSERT INTO log VALUES (1)", "SELECT 1 / (n - 1) FROM log")) {
        execute(failing, "SELECT 1");
        seen.note("lookup after " + failing, lookup::executeQuery);
        connection.rollback();
        execute("INSERT INTO log VALUES (10)", failing);
        connection.commit();
        execute("INSERT INTO log SELECT max(n) + 1 FROM log");
        Savepoint savepoint = connection.setSavepoint();
        execute(failing);
        connection.rollback(savepoint);
        connection.commit();
      }
    }
    execute("DELETE FROM log", "SELECT nothing");
    connection.setAutoCommit(true);
    execute("SELECT n FROM log ORDER BY n");
  }

  private void statements() {
    seen.note(
        "keys",
        () -> {
          var insert =
              connection.prepareStatement(
                  "INSERT INTO item (cost) VALUES (?) -- one", Statement.RETURN_GENERATED_KEYS);
          insert.setInt(1, 2);
          insert.executeUpdate();
          return insert.getGeneratedKeys();
        });
    seen.note(
        "prepared script",
        () -> {
          var script =
              connection.prepareStatement(
                  "CREATE TABLE fresh (n int); INSERT INTO fresh VALUES (?); SELECT n + ?, '{\"a\":1}'::jsonb ?? 'a' FROM fresh");
          script.setInt(1, 2);
          script.setInt(2, 3);
          return results(script, script.execute());
        });
    seen.note(
        "empty",
        () -> connection.createStatement().executeQuery("SELECT 1 WHERE false").isBeforeFirst());
    seen.note(
        "function",
        () -> {
          var call = connection.prepareCall("{call halves(?, ?, ?)}");
          call.registerOutParameter(1, Types.INTEGER);
          call.setInt(2, 5);
          call.registerOutParameter(3, Types.INTEGER);
          return new Object[] {
            call.execute(), call.getUpdateCount(), call.getInt(1), call.getObject(3)
          };
        });
    seen.note(
        "procedure",
        () -> {
          var call = connection.prepareCall("CALL stamp(1, ?, ?)");
          call.setString(1, "x");
          call.registerOutParameter(1, Types.VARCHAR);
          call.registerOutParameter(2, Types.NUMERIC);
          return new Object[] {call.execute(), call.getString(1), call.getObject(2)};
        });
  }

  private void metadata() throws SQLException {
    DatabaseMetaData meta = connection.getMetaData();
    seen.note(
        "session",
        () ->
            new Object[] {
              meta.getDatabaseProductName(),
              meta.getDefaultTransactionIsolation(),
              connection.getTransactionIsolation(),
              connection.getSchema()
            });
    seen.note("schemas", () -> pick(meta.getSchemas(null, "pub%"), "TABLE_SCHEM"));
    for (String schema : Arrays.asList(null, "public", "pu%", "ma%")) {
      seen.note(
          "tables " + schema,
          () ->
              pick(
                  meta.getTables(null, schema, "item", null), "TABLE_SCHEM TABLE_NAME TABLE_TYPE"));
    }
    seen.note(
        "columns",
        () ->
            pick(
                meta.getColumns(null, "public", "item", null),
                "TABLE_SCHEM COLUMN_NAME DATA_TYPE TYPE_NAME COLUMN_SIZE NULLABLE ORDINAL_POSITION SOURCE_DATA_TYPE IS_AUTOINCREMENT"));
    seen.note(
        "primary key",
        () ->
            pick(
                meta.getPrimaryKeys(null, "public", "item"),
                "TABLE_SCHEM COLUMN_NAME KEY_SEQ PK_NAME"));
    seen.note(
        "foreign key",
        () ->
            pick(
                meta.getCrossReference(null, "public", "item", null, "public", "item"),
                "PKTABLE_SCHEM FKTABLE_SCHEM FKCOLUMN_NAME UPDATE_RULE DELETE_RULE FK_NAME PK_NAME DEFERRABILITY"));
    seen.note(
        "indexes",
        () ->
            pick(
                meta.getIndexInfo(null, "public", "item", false, true),
                "INDEX_NAME NON_UNIQUE TYPE COLUMN_NAME ASC_OR_DESC"));
    seen.note(
        "types",
        () ->
            pick(
                meta.getUDTs(null, "public", "%", null),
                "TYPE_SCHEM TYPE_NAME DATA_TYPE BASE_TYPE"));
    seen.note(
        "type info",
        () ->
            pick(meta.getTypeInfo(), "TYPE_NAME DATA_TYPE AUTO_INCREMENT").stream()
                .filter(row -> row.matches("(serial|_int4|jsonb|timestamptz|price)\\|.*"))
                .sorted()
                .toList());
    seen.note(
        "procedures",
        () -> pick(meta.getProcedures(null, "public", "%"), "PROCEDURE_SCHEM PROCEDURE_NAME"));
    seen.note(
        "parameters",
        () ->
            pick(
                meta.getProcedureColumns(null, "public", "stamp", null),
                "COLUMN_NAME COLUMN_TYPE DATA_TYPE TYPE_NAME ORDINAL_POSITION"));
    for (String name : List.of("triple", "upto")) {
      seen.note(
          name,
          () ->
              pick(
                  meta.getFunctions(null, "public", name),
                  "FUNCTION_SCHEM FUNCTION_NAME FUNCTION_TYPE"));
    }
    seen.note(
        "arguments",
        () ->
            pick(
                meta.getFunctionColumns(null, "public", "triple", null),
                "COLUMN_NAME COLUMN_TYPE DATA_TYPE TYPE_NAME ORDINAL_POSITION"));
  }
}
