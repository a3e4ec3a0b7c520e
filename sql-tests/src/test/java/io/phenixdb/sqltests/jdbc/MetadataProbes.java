package io.phenixdb.sqltests.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Calls every method of {@link DatabaseMetaData}, and notes each column of its result. */
record MetadataProbes(Connection connection, Observations seen) {
  private static final String SCHEMA =
      """
      CREATE SCHEMA shop;
      CREATE DOMAIN shop.amount AS int NOT NULL;
      CREATE TABLE shop.t (id serial PRIMARY KEY, code bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
        name varchar(9) DEFAULT 'new', paid boolean DEFAULT false, n shop.amount, at timestamptz(3),
        price numeric(6, 2), twice int GENERATED ALWAYS AS (id * 2) STORED, note text,
        parent int REFERENCES shop.t ON DELETE CASCADE DEFERRABLE);
      COMMENT ON TABLE shop.t IS 'things';
      COMMENT ON COLUMN shop.t.name IS 'short';
      CREATE INDEX t_note ON shop.t (upper(note), price DESC) WHERE id > 5;
      CREATE VIEW shop.t_view AS SELECT id FROM shop.t;
      CREATE FUNCTION shop.t_count(n int, OUT total bigint) LANGUAGE sql AS 'SELECT 1';
      CREATE PROCEDURE shop.t_touch(INOUT n int) LANGUAGE sql AS 'SELECT n'\
      """;

  /** The calls that take the name of a table; the others take a pattern. */
  private static final String BY_NAME =
      "get(.*Keys|CrossReference|IndexInfo|BestRowIdentifier|VersionColumns|ColumnPrivileges)";

  private static final Map<Class<?>, Object> OTHER_ARGUMENTS =
      Map.of(int.class, ResultSet.TYPE_SCROLL_INSENSITIVE, boolean.class, false);

  /** The calls and columns that the manual lists as different from pgjdbc. */
  private static final String DOCUMENTED =
      String.join(
          "|",
          // Names and versions of the product, the database, its objects and their owner
          "get(URL|UserName|Driver.*|Database(Product|Minor)Version|JDBCMinorVersion|Catalogs|.*Term)/.*",
          ".*(_CAT|_CATALOG|SPECIFIC_NAME|GRANTOR|GRANTEE)",
          // Its own limits, words, types and features
          "get(Max.*|SQLKeywords|.+Functions|TypeInfo|ClientInfoProperties)/.*|getSchemas/0.*",
          "supports(Convert|CoreSQLGrammar|ANSI92IntermediateSQL|OpenCursorsAcrossCommit|MultipleOpenResults|StatementPooling)/.",
          "ownInsertsAreVisible/1",
          // Storage
          "getIndexInfo/5 (CARDINALITY|PAGES)|getVersionColumns.*",
          // Where pgjdbc departs from JDBC, or leaves a value out
          "getColumnPrivileges.*|getBestRowIdentifier/5 SCOPE|getIndexInfo/5 REMARKS|.*[?]",
          "get(Procedure|Function)Columns/4 (PRECISION|SCALE|RADIX)");

  void run() throws SQLException {
    BothUrls.run(connection, SCHEMA);
    for (Method method : DatabaseMetaData.class.getDeclaredMethods()) {
      if (method.getReturnType() != Connection.class) {
        String name = method.getName() + "/" + method.getParameterCount();
        seen.note(
            name,
            () -> {
              Object answer = method.invoke(connection.getMetaData(), arguments(method));
              return answer instanceof ResultSet rows ? noteColumns(name, rows) : answer;
            });
      }
    }
    seen.outcomes.keySet().removeIf(call -> call.matches(DOCUMENTED));
  }

  /** The texts are a catalog, a schema and an object, and then a column or these three again. */
  private static Object[] arguments(Method method) {
    if (method.getName().equals("supportsResultSetConcurrency")) {
      return new Object[] {ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE};
    }
    if (method.getName().matches("supports(ResultSetHoldability|TransactionIsolationLevel)")) {
      return new Object[] {2}; // CLOSE_CURSORS_AT_COMMIT, and TRANSACTION_READ_COMMITTED
    }
    List<String> texts = Arrays.asList(null, "shop", method.getName().matches(BY_NAME) ? "t" : "%");
    Object[] arguments = new Object[method.getParameterCount()];
    Arrays.setAll(
        arguments,
        i ->
            method.getParameterTypes()[i] == String.class
                ? texts.get(i % texts.size())
                : OTHER_ARGUMENTS.get(method.getParameterTypes()[i]));
    return arguments;
  }

  private int noteColumns(String call, ResultSet rows) throws SQLException {
    List<List<String>> all = new ArrayList<>();
    int width = rows.getMetaData().getColumnCount();
    while (rows.next()) {
      all.add(new ArrayList<>());
      for (int column = 1; column <= width; column++) {
        all.getLast().add(String.valueOf(rows.getObject(column)));
      }
    }
    all.removeIf(row -> row.contains("TRIGGER")); // There is no such privilege here.
    for (int i = 0; i < width; i++) {
      int column = i;
      seen.note(
          call + " " + rows.getMetaData().getColumnLabel(i + 1).toUpperCase(Locale.ROOT),
          () -> all.stream().map(row -> row.get(column)).toList().toString());
    }
    return all.size();
  }
}
