package io.phenixdb.parser.expression;

import io.phenixdb.parser.error.ParseError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/**
 * Turns the syntax of SQL/XML into calls with plain arguments, which stored definitions print and
 * parse again. Stateless.
 */
public final class XmlSyntax {
  private XmlSyntax() {}

  /**
   * A column of XMLTABLE.
   *
   * @param type null for {@code FOR ORDINALITY}
   * @param path null for the child of the column's name
   * @param otherwise what DEFAULT gives where the path finds nothing
   */
  public record Column(
      SqlIdentifier name,
      @Nullable SqlDataTypeSpec type,
      @Nullable SqlNode path,
      @Nullable SqlNode otherwise,
      boolean required) {}

  /** The XML name of an identifier, as a string literal (ISO/IEC 9075-14, 9.1). */
  public static SqlNode name(SqlIdentifier identifier) {
    return name(identifier, false);
  }

  private static SqlNode name(SqlIdentifier identifier, boolean fullyEscaped) {
    String text = identifier.names.getLast();
    StringBuilder name = new StringBuilder();
    for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
      int c = text.codePointAt(at);
      boolean allowed =
          Character.isLetter(c)
              || (c == '_' && !text.startsWith("_x", at))
              || (at > 0 && (Character.isDigit(c) || c == '-' || c == '.'))
              || (at > 0 && c == ':' && !fullyEscaped);
      boolean reserved = fullyEscaped && at == 0 && text.regionMatches(true, 0, "xml", 0, 3);
      name.append(
          allowed && !reserved ? Character.toString(c) : String.format(Locale.ROOT, "_x%04X_", c));
    }
    return SqlLiteral.createCharString(name.toString(), identifier.getParserPosition());
  }

  /** The name and the value of {@code value [AS alias]}. */
  public static List<SqlNode> named(SqlNode value, @Nullable SqlIdentifier alias) {
    if (alias != null) {
      return List.of(name(alias), value);
    } else if (value instanceof SqlIdentifier column) {
      return List.of(name(column, true), value);
    }
    throw ParseError.of(
        ParseError.SYNTAX_ERROR,
        ParseError.Place.of(value.getParserPosition()),
        "an XML element or attribute that is not a column needs a name",
        "add AS name");
  }

  /**
   * XMLTABLE as a lateral query that unnests one array for each column.
   *
   * @param source the row path and the document
   * @param namespaces prefixes and URIs in turns
   */
  public static SqlNode table(
      List<SqlNode> source, List<SqlNode> namespaces, List<Column> columns, SqlParserPos position) {
    List<SqlNode> shared = new ArrayList<>(source);
    shared.add(
        namespaces.isEmpty()
            ? SqlLiteral.createNull(position)
            : SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(position, namespaces));
    List<SqlNode> arrays = new ArrayList<>();
    List<SqlNode> aliased = new ArrayList<>(List.of(new SqlIdentifier("xml_row", position)));
    SqlNodeList items = new SqlNodeList(position);
    for (Column column : columns) {
      String cell = "xml_cell" + arrays.size();
      arrays.add(cells(shared, column, position));
      aliased.add(new SqlIdentifier(cell, position));
      items.add(
          SqlStdOperatorTable.AS.createCall(position, value(column, cell, position), column.name));
    }
    aliased.addFirst(SqlStdOperatorTable.UNNEST_WITH_ORDINALITY.createCall(position, arrays));
    aliased.add(new SqlIdentifier("xml_position", position));
    return JsonTable.lateral(items, SqlStdOperatorTable.AS.createCall(position, aliased), position);
  }

  private static SqlNode cells(List<SqlNode> shared, Column column, SqlParserPos position) {
    SqlNode none = SqlLiteral.createNull(position);
    String defaultPath = column.type == null ? "." : column.name.getSimple();
    List<SqlNode> arguments = new ArrayList<>(shared);
    arguments.add(
        column.path != null ? column.path : SqlLiteral.createCharString(defaultPath, position));
    arguments.add(column.type == null ? none : cast(none, column.type));
    arguments.add(SqlLiteral.createBoolean(column.required && column.otherwise == null, position));
    return FunctionOperator.call("xml_table_column", position, arguments);
  }

  private static SqlNode value(Column column, String cell, SqlParserPos position) {
    if (column.type == null) {
      return integer(new SqlIdentifier("xml_position", position));
    }
    SqlNode found = cast(new SqlIdentifier(cell, position), column.type);
    return column.otherwise == null
        ? found
        : SqlStdOperatorTable.COALESCE.createCall(
            position, found, cast(column.otherwise, column.type));
  }

  /** A column FOR ORDINALITY is an INTEGER, unlike that of WITH ORDINALITY. */
  static SqlNode integer(SqlNode number) {
    SqlParserPos position = number.getParserPosition();
    return cast(
        number,
        new SqlDataTypeSpec(new SqlBasicTypeNameSpec(SqlTypeName.INTEGER, position), position));
  }

  private static SqlNode cast(SqlNode value, SqlDataTypeSpec type) {
    return SqlStdOperatorTable.CAST.createCall(value.getParserPosition(), value, type);
  }
}
