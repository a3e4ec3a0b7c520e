package io.phenixdb.server.mcp;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.server.console.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Describes the tables of a database, and searches them by their indexes. */
final class Tables {
  private static final String ALL =
      "SELECT schema_name, table_name, table_type, estimated_rows, remarks FROM sys.tables"
          + " WHERE table_type <> 'SYSTEM TABLE' ORDER BY schema_name, table_name";

  private static final String KIND =
      "SELECT table_type FROM sys.tables WHERE table_name = ? AND schema_name = ?"
          + " AND table_type IN ('VIEW', 'MATERIALIZED VIEW')";

  private static final String INDEXES =
      "SELECT schema_name, index_name, index_kind FROM sys.indexes"
          + " WHERE table_name = ? AND schema_name = ? AND index_kind <> 'KEY'"
          + " ORDER BY schema_name, index_name";

  private static final String COLUMNS =
      "SELECT column_name FROM sys.index_columns WHERE schema_name = ? AND index_name = ?"
          + " ORDER BY ordinal_position";

  private final Reading reading;

  Tables(Reading reading) {
    this.reading = reading;
  }

  private record Index(String schema, String name, String kind) {
    String sql() {
      return Identifiers.quoted(schema) + '.' + Identifiers.quoted(name);
    }
  }

  String list() throws SQLException {
    return reading.answer(ALL, List.of());
  }

  /** The statements that make a table or view, and its indexes. */
  String describe(String table) throws SQLException {
    try (Connection connection = reading.connect()) {
      TableName name = TableName.of(table, connection.getSchema());
      StringBuilder text =
          new StringBuilder(statement(connection, kind(connection, name) + " " + name.toSql()));
      for (Index index : indexes(connection, name)) {
        text.append(";\n").append(statement(connection, "INDEX " + index.sql()));
      }
      return text.append(';').toString();
    }
  }

  private static String kind(Connection connection, TableName table) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(KIND)) {
      query.setString(1, table.table());
      query.setString(2, table.schema());
      try (ResultSet rows = query.executeQuery()) {
        return rows.next() ? rows.getString(1) : "TABLE";
      }
    }
  }

  private static String statement(Connection connection, String object) throws SQLException {
    try (PreparedStatement show = connection.prepareStatement("SHOW CREATE " + object);
        ResultSet rows = show.executeQuery()) {
      rows.next();
      return rows.getString(1);
    }
  }

  private static List<Index> indexes(Connection connection, TableName table) throws SQLException {
    List<Index> indexes = new ArrayList<>();
    try (PreparedStatement query = connection.prepareStatement(INDEXES)) {
      query.setString(1, table.table());
      query.setString(2, table.schema());
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          indexes.add(new Index(rows.getString(1), rows.getString(2), rows.getString(3)));
        }
      }
    }
    return indexes;
  }

  /** The rows of a table that fit some words best. */
  String search(String table, String words, long limit) throws SQLException {
    TableName name;
    String columns;
    String shown;
    try (Connection connection = reading.connect()) {
      name = TableName.of(table, connection.getSchema());
      columns = searchable(connection, name);
      shown = readable(connection, name);
    }
    String match = "MATCH (" + columns + ") AGAINST (?)";
    return reading.answer(
        "SELECT "
            + match
            + " AS score, "
            + shown
            + " FROM "
            + name.toSql()
            + " WHERE "
            + match
            + " ORDER BY 1 DESC LIMIT "
            + Math.clamp(limit, 1, reading.maxRows()),
        List.of(words, words));
  }

  /** The columns without vectors, which would fill an assistant's context and tell it nothing. */
  private static String readable(Connection connection, TableName table) throws SQLException {
    try (PreparedStatement all = connection.prepareStatement("SELECT * FROM " + table.toSql())) {
      ResultSetMetaData columns = all.getMetaData();
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        if (!columns.getColumnTypeName(i).matches("vector|halfvec|sparsevec")) {
          names.add(Identifiers.quoted(columns.getColumnLabel(i)));
        }
      }
      return String.join(", ", names);
    }
  }

  /** The columns of the table's first full-text index. */
  private static String searchable(Connection connection, TableName table) throws SQLException {
    for (Index index : indexes(connection, table)) {
      if (index.kind().equals("FULLTEXT")) {
        List<String> columns = new ArrayList<>();
        try (PreparedStatement query = connection.prepareStatement(COLUMNS)) {
          query.setString(1, index.schema());
          query.setString(2, index.name());
          try (ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
              columns.add(Identifiers.quoted(rows.getString(1)));
            }
          }
        }
        return String.join(", ", columns);
      }
    }
    throw new SQLException(
        "there is no full-text index on " + table.toSql() + "; use query, with LIKE", "42704");
  }
}
