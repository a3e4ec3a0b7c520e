package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code SET [SESSION | LOCAL] name {= | TO} {value | DEFAULT}}, {@code RESET name}. */
public final class SetParameter extends Statement {

  /** The parameter. */
  public final SqlIdentifier name;

  /** A literal or a name, or null for the default. */
  public final @Nullable SqlNode value;

  /** Whether it holds until the end of the transaction only. */
  public final boolean local;

  /** Creates the node. */
  public SetParameter(
      SqlParserPos position, SqlIdentifier name, @Nullable SqlNode value, boolean local) {
    super(position, "SET");
    this.name = name;
    this.value = value;
    this.local = local;
  }

  /** Returns whether the value is the word ON, which is parsed as TRUE and is only shorter. */
  public boolean isOn() {
    return value instanceof SqlLiteral literal
        && Boolean.TRUE.equals(literal.getValue())
        && literal.getParserPosition().getEndColumnNum()
                - literal.getParserPosition().getColumnNum()
            == "ON".length() - 1;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(local ? "SET LOCAL" : "SET");
    Texts.write(writer, name);
    writer.keyword("=");
    if (value == null) {
      writer.keyword("DEFAULT");
    } else {
      Texts.write(writer, value);
    }
  }

  /**
   * The values of a list as one text. Schemas are spelled as names.
   *
   * @param before the first value, or the text of those so far
   */
  public static SqlNode list(SqlIdentifier setting, SqlNode before, SqlNode next) {
    boolean names = setting.getSimple().equalsIgnoreCase("search_path");
    return SqlLiteral.createCharString(
        item(before, names) + ", " + item(next, names), before.getParserPosition());
  }

  /** A text with a comma is a list already. */
  private static String item(SqlNode value, boolean isName) {
    String text =
        value instanceof SqlIdentifier name
            ? name.getSimple()
            : String.valueOf(((SqlLiteral) value).toValue());
    return isName && (value instanceof SqlIdentifier || !text.contains(","))
        ? Identifiers.text(text)
        : text;
  }
}
