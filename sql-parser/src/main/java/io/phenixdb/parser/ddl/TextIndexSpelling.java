package io.phenixdb.parser.ddl;

import io.phenixdb.parser.tree.OptionEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code CREATE INDEX ... USING gin (to_tsvector('english', column))}: PostgreSQL's spelling of a
 * full-text index. Stateless.
 */
final class TextIndexSpelling {
  private static final Set<String> METHODS = Set.of("gin", "gist");

  private TextIndexSpelling() {}

  /** The full-text index that a statement asks for, or null. */
  static @Nullable CreateTextIndex of(CreateIndex index) {
    CreateIndex.Clauses clauses = index.clauses;
    SqlIdentifier method = clauses.method();
    if (method == null
        || !METHODS.contains(method.getSimple().toLowerCase(Locale.ROOT))
        || index.columns().size() != 1
        || !(index.columns().getFirst().expression instanceof SqlCall call)
        || !call.getOperator().getName().equalsIgnoreCase("to_tsvector")) {
      return null;
    }
    List<SqlNode> operands = call.getOperandList();
    SqlNode language = operands.size() == 2 ? withoutCast(operands.getFirst()) : null;
    List<SqlNode> columns = new ArrayList<>();
    if (!addColumns(operands.getLast(), columns)
        || (operands.size() == 2 && !(language instanceof SqlLiteral))) {
      return null;
    }
    SqlParserPos position = call.getParserPosition();
    return new CreateTextIndex(
        index.getParserPosition(),
        clauses.name(),
        clauses.table(),
        clauses.ifNotExists(),
        new SqlNodeList(columns, position),
        language == null
            ? null
            : new SqlNodeList(
                List.of(
                    new OptionEntry(position, new SqlIdentifier("language", position), language)),
                position),
        clauses.where());
  }

  /** Adds the columns of {@code a || ' ' || b}; false for another expression. */
  private static boolean addColumns(SqlNode text, List<SqlNode> columns) {
    if (text instanceof SqlCall joined && joined.getOperator().getName().equals("||")) {
      return joined.operand(0) instanceof SqlCall before
          && before.getOperator().getName().equals("||")
          && withoutCast(before.operand(1)) instanceof SqlCharStringLiteral blank
          && " ".equals(blank.getValueAs(String.class))
          && addColumns(before.operand(0), columns)
          && addColumns(joined.operand(1), columns);
    }
    return text instanceof SqlIdentifier && columns.add(text);
  }

  /** The text before {@code ::regconfig}. */
  private static SqlNode withoutCast(SqlNode node) {
    return node instanceof SqlCall call
            && (call.getKind() == SqlKind.CAST || call.getOperator().getName().equals("::"))
        ? call.operand(0)
        : node;
  }
}
