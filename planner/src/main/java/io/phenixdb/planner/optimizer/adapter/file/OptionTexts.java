package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Reads what a statement says about a file: a literal, a word, or several of them. Stateless. */
public final class OptionTexts {
  private OptionTexts() {}

  /** The texts of a value; an option without a value is {@code true}. */
  public static List<String> of(@Nullable SqlNode value) {
    if (value == null) {
      return List.of("true");
    }
    return value.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR
            || value.getKind() == SqlKind.MAP_VALUE_CONSTRUCTOR
        ? ((SqlCall) value).getOperandList().stream().map(OptionTexts::single).toList()
        : List.of(single(value));
  }

  /** The text of a value that is no list; 0A000 for anything but a literal or a word. */
  static String single(SqlNode value) {
    if (value instanceof SqlIdentifier word && (word.isSimple() || word.isStar())) {
      return word.isStar() ? "*" : CatalogNames.text(word);
    }
    String text = value instanceof SqlLiteral literal ? literal.toValue() : null;
    if (text == null) {
      throw StatementErrors.unsupported(
          value,
          "a file and its options must be literals: they are looked at before parameters are known",
          "write the name into the statement, as in 'file.csv'");
    }
    return text;
  }
}
