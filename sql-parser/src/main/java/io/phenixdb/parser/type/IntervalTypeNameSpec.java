package io.phenixdb.parser.type;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.util.Litmus;

/** The type name {@code INTERVAL ...}: of years and months, or of days and time. */
public final class IntervalTypeNameSpec extends SqlTypeNameSpec {
  private final SqlIntervalQualifier qualifier;

  /** Creates a type name. */
  public IntervalTypeNameSpec(SqlIntervalQualifier qualifier, SqlParserPos position) {
    super(new SqlIdentifier("interval", position), position);
    this.qualifier = qualifier;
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
    writer.keyword("INTERVAL");
    qualifier.unparse(writer, 0, 0);
  }

  @Override
  public boolean equalsDeep(SqlTypeNameSpec spec, Litmus litmus) {
    return spec instanceof IntervalTypeNameSpec other
        ? qualifier.equalsDeep(other.qualifier, litmus)
        : litmus.fail("{} differs from {}", this, spec);
  }
}
