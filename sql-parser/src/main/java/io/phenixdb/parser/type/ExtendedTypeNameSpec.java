package io.phenixdb.parser.type;

import java.util.Locale;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;

/** The name of a built-in type that Calcite does not know, perhaps with a length. */
public final class ExtendedTypeNameSpec extends SqlUserDefinedTypeNameSpec {
  private final int length;

  /**
   * Creates a type name.
   *
   * @param name as in PostgreSQL's catalog
   * @param length or {@code PRECISION_NOT_SPECIFIED}
   */
  public ExtendedTypeNameSpec(String name, int length, SqlParserPos position) {
    super(name, position);
    this.length = length;
  }

  /** Returns the length, or {@code PRECISION_NOT_SPECIFIED}. */
  public int length() {
    return length;
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    String name = getTypeName().getSimple().toUpperCase(Locale.ROOT);
    writer.keyword(
        length == RelDataType.PRECISION_NOT_SPECIFIED ? name : name + "(" + length + ")");
  }

  @Override
  public boolean equalsDeep(SqlTypeNameSpec spec, Litmus litmus) {
    return spec instanceof ExtendedTypeNameSpec other && other.length == length
        ? super.equalsDeep(spec, litmus)
        : litmus.fail("{} differs from {}", this, spec);
  }
}
