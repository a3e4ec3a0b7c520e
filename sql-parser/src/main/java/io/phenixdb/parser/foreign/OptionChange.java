package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Texts;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * One entry of an {@code OPTIONS (...)} list.
 *
 * @param value null for DROP
 */
public record OptionChange(Action action, String name, @Nullable String value) {
  /** What happens to the option. */
  public enum Action {
    /** It must not exist yet. */
    ADD,
    /** It must exist. */
    SET,
    /** It must exist, and is removed. */
    DROP
  }

  /** Writes {@code OPTIONS (...)} unless the list is empty. */
  static void write(SqlWriter writer, List<OptionChange> options) {
    if (options.isEmpty()) {
      return;
    }
    writer.keyword("OPTIONS");
    SqlWriter.Frame frame = writer.startList("(", ")");
    for (OptionChange option : options) {
      writer.sep(",");
      Texts.wordsIf(option.action != Action.ADD, writer, option.action.name());
      Texts.write(writer, new SqlIdentifier(option.name, SqlParserPos.ZERO));
      if (option.value != null) {
        Texts.write(writer, SqlLiteral.createCharString(option.value, SqlParserPos.ZERO));
      }
    }
    writer.endList(frame);
  }

  /** The value may be a password, so it is left out. */
  @Override
  public String toString() {
    return action + " " + name;
  }
}
