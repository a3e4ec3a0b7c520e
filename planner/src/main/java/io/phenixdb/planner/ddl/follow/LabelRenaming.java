package io.phenixdb.planner.ddl.follow;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.query.LabelUses;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.type.EnumType;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.apache.calcite.runtime.CalciteException;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;

/**
 * Renames a label of an enumeration in stored texts. A string is replaced where validation reads it
 * as a value of the enumeration, so that an equal string of another type stays.
 *
 * @param place where errors point to
 */
public record LabelRenaming(
    DdlScope scope, SqlNode place, EnumType enumeration, String oldLabel, String newLabel) {

  /** The text with the new label; 2BP01 for one that depends on the spelling of labels. */
  public String in(StoredText text) {
    Strings candidates = new Strings(position -> true);
    var unused = text.parse().accept(candidates);
    if (candidates.replaced == 0 && !text.isMaterialized()) {
      return text.sql();
    }
    LabelUses uses;
    try {
      uses = text.scopeIn(scope.catalog(), scope).queries().labelUses(text.asQuery(), enumeration);
    } catch (DatabaseException | CalciteException invalidAlready) {
      return text.sql();
    }
    Strings labels = new Strings(uses.positions()::contains);
    SqlNode renamed = requireNonNull(text.parse().accept(labels));
    if (uses.convertsToText() && (text.isMaterialized() || labels.replaced < candidates.replaced)) {
      throw text.refusal(
          place,
          "rename the label \"" + oldLabel + "\"",
          "uses the labels of " + enumeration.name() + " as text");
    }
    return labels.replaced == 0 ? text.sql() : CanonicalText.of(renamed);
  }

  /** Replaces the label in the strings at some positions. */
  private final class Strings extends SqlShuttle {
    private final Predicate<SqlParserPos> wanted;
    private int replaced;

    Strings(Predicate<SqlParserPos> wanted) {
      this.wanted = wanted;
    }

    @Override
    public SqlNode visit(SqlLiteral literal) {
      if (!(literal instanceof SqlCharStringLiteral) || !wanted.test(literal.getParserPosition())) {
        return literal;
      }
      String value = literal.getValueAs(String.class);
      String renamed = value.equals(oldLabel) ? newLabel : inArray(value);
      if (renamed.equals(value)) {
        return literal;
      }
      replaced++;
      return SqlLiteral.createCharString(renamed, literal.getParserPosition());
    }
  }

  /**
   * The text of an array, such as <code>{a,"b c"}</code>, with the new label; others as they are.
   */
  private String inArray(String value) {
    String array = value.strip();
    if (!array.startsWith("{") || !array.endsWith("}")) {
      return value;
    }
    StringJoiner elements = new StringJoiner(",", "{", "}");
    StringBuilder element = new StringBuilder();
    boolean quoted = false;
    int start = 1;
    for (int i = 1; i < array.length(); i++) {
      char c = array.charAt(i);
      if (c == '\\') {
        element.append(array.charAt(++i));
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && (c == ',' || i == array.length() - 1)) {
        elements.add(
            element.toString().strip().equals(oldLabel)
                ? '"' + newLabel.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
                : array.substring(start, i));
        element.setLength(0);
        start = i + 1;
      } else {
        element.append(c);
      }
    }
    return start < array.length() || elements.toString().equals(array)
        ? value
        : elements.toString();
  }
}
