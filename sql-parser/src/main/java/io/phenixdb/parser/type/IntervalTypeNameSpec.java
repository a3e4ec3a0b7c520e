package io.phenixdb.parser.type;

import org.apache.calcite.avatica.util.TimeUnit;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.util.Litmus;

/** The type name {@code INTERVAL}, with or without fields. */
public final class IntervalTypeNameSpec extends SqlTypeNameSpec {
  private final SqlIntervalQualifier qualifier;

  private final boolean plain;

  /** Creates a type name with fields. */
  public IntervalTypeNameSpec(SqlIntervalQualifier qualifier, SqlParserPos position) {
    this(qualifier, false, position);
  }

  private IntervalTypeNameSpec(
      SqlIntervalQualifier qualifier, boolean plain, SqlParserPos position) {
    super(new SqlIdentifier("interval", position), position);
    this.qualifier = qualifier;
    this.plain = plain;
  }

  /**
   * Returns {@code INTERVAL} without fields. Its qualifier is DAY TO SECOND.
   *
   * @param digits of fractions of seconds, or {@code PRECISION_NOT_SPECIFIED}
   */
  public static IntervalTypeNameSpec plain(int digits, SqlParserPos position) {
    return new IntervalTypeNameSpec(
        new SqlIntervalQualifier(
            TimeUnit.DAY, RelDataType.PRECISION_NOT_SPECIFIED, TimeUnit.SECOND, digits, position),
        true,
        position);
  }

  /** Returns whether the name has no fields. */
  public boolean isPlain() {
    return plain;
  }

  /** Returns the digits of fractions of seconds, or {@code PRECISION_NOT_SPECIFIED}. */
  public int digits() {
    return qualifier.getFractionalSecondPrecisionPreservingDefault();
  }

  /** Returns the fields of the type. */
  public SqlIntervalQualifier qualifier() {
    return qualifier;
  }

  @Override
  public RelDataType deriveType(SqlValidator validator) {
    return validator.getTypeFactory().createSqlIntervalType(qualifier);
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.keyword(plain && digits() >= 0 ? "INTERVAL(" + digits() + ")" : "INTERVAL");
    if (!plain) {
      qualifier.unparse(writer, 0, 0);
    }
  }

  @Override
  public boolean equalsDeep(SqlTypeNameSpec spec, Litmus litmus) {
    return spec instanceof IntervalTypeNameSpec other && other.plain == plain
        ? qualifier.equalsDeep(other.qualifier, litmus)
        : litmus.fail("{} differs from {}", this, spec);
  }
}
