package io.phenixdb.parser.ddl;

import io.phenixdb.parser.error.ParseError;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Checks a rule that the grammar of CREATE TABLE cannot express: columns need types, unless a query
 * supplies them.
 */
public final class TableElementRules {

  private TableElementRules() {}

  /** Returns the statement when its elements fit together. */
  public static CreateTable check(CreateTable table) {
    if (table.query() == null) {
      requireTypes(table);
    } else if (!table.columns().isEmpty()
        || !table.models().isEmpty()
        || !table.constraints().isEmpty()
        || table.clauses.elements().stream().anyMatch(SetLineage.class::isInstance)) {
      throw ParseError.unsupported(
          table.clauses.elements().getParserPosition(),
          "CREATE TABLE ... AS takes names of columns only",
          "leave out types and constraints, or create the table first and INSERT the query");
    }
    return table;
  }

  @SuppressWarnings("ReferenceEquality")
  private static void requireTypes(CreateTable table) {
    if (!table.queryColumns().isEmpty()) {
      throw ParseError.syntax(
          table.queryColumns().getFirst().getParserPosition(),
          "the column " + table.queryColumns().getFirst().getSimple() + " has no type",
          "write a type after the name, for example INT");
    }
    // Empty parentheses are a list of their own, and make a table without columns.
    if (table.clauses.elements() == SqlNodeList.EMPTY) {
      throw ParseError.syntax(
          table.name().getParserPosition(),
          "the table " + table.name() + " has no columns",
          "write (name type, ...) or AS SELECT after it");
    }
  }

  /** Refuses a second GENERATED clause of a column, which would replace the first. */
  public static void requireNotGenerated(
      ColumnDefinition.Properties properties, SqlParserPos place) {
    if (properties.identity() != null || properties.generation() != null) {
      throw ParseError.syntax(
          place,
          "the column is already serial, an identity or generated",
          "keep one of the clauses");
    }
  }
}
