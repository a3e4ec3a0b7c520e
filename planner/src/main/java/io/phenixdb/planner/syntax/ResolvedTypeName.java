package io.phenixdb.planner.syntax;

import io.phenixdb.storage.column.type.DataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.Litmus;

/** In a syntax tree that the planner builds: a type that needs no lookup. Immutable. */
public final class ResolvedTypeName extends SqlBasicTypeNameSpec {

  private final DataType type;

  ResolvedTypeName(DataType type) {
    super(SqlTypeName.OTHER, SqlParserPos.ZERO);
    this.type = type;
  }

  public DataType type() {
    return type;
  }

  @Override
  public boolean equalsDeep(SqlTypeNameSpec other, Litmus litmus) {
    return other instanceof ResolvedTypeName resolved && type.equals(resolved.type)
        ? litmus.succeed()
        : litmus.fail("{} != {}", this, other);
  }

  @Override
  public void unparse(SqlWriter writer, int leftPrecedence, int rightPrecedence) {
    writer.literal(type.toString());
  }
}
