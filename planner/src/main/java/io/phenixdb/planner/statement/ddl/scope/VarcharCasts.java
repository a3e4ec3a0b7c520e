package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.syntax.Calls;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Marks the casts to VARCHAR without a length in a new definition. Canonical text has one name for
 * that type and TEXT, but PostgreSQL tells them apart. Stateless.
 */
public final class VarcharCasts extends CopyingShuttle {
  private VarcharCasts() {}

  /** The tree with {@code pg_catalog.varchar} in such casts. */
  public static SqlNode marked(SqlNode tree) {
    return Calls.anyIn(tree, VarcharCasts::isUnmarked)
        ? Objects.requireNonNull(tree.accept(new VarcharCasts()))
        : tree;
  }

  private static boolean isUnmarked(SqlCall call) {
    return call.getKind() == SqlKind.CAST
        && call.operand(1) instanceof SqlDataTypeSpec target
        && target.getTypeNameSpec() instanceof SqlBasicTypeNameSpec type
        && type.getClass() == SqlBasicTypeNameSpec.class
        && type.getTypeName().getSimple().equals("VARCHAR")
        && type.getPrecision() == RelDataType.PRECISION_NOT_SPECIFIED;
  }

  @Override
  public SqlNode visit(SqlCall call) {
    SqlCall copy = (SqlCall) Objects.requireNonNull(super.visit(call));
    if (isUnmarked(call)) {
      SqlParserPos place = call.operand(1).getParserPosition();
      SqlIdentifier name =
          new SqlIdentifier(List.of(SystemTableDefinitions.PG_CATALOG, "varchar"), place);
      copy.setOperand(1, new SqlDataTypeSpec(new SqlUserDefinedTypeNameSpec(name, place), place));
    }
    return copy;
  }
}
