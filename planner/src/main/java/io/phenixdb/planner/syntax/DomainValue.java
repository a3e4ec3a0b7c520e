package io.phenixdb.planner.syntax;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUserDefinedTypeNameSpec;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * In a syntax tree that the planner builds: a column's value, which must satisfy the constraints of
 * the domains in its type. Immutable.
 */
public final class DomainValue extends SqlSpecialOperator {
  private final long domainId;
  private final boolean stored;

  private DomainValue(long domainId, boolean stored) {
    super("DOMAIN", SqlKind.OTHER);
    this.domainId = domainId;
    this.stored = stored;
  }

  /**
   * The node that checks a value of a column.
   *
   * @param stored whether its values are old ones, which NOT VALID constraints leave alone
   */
  public static SqlNode of(ColumnDefinition column, SqlNode value, boolean stored) {
    return new DomainValue(column.domainId(), stored).createCall(SqlParserPos.ZERO, value);
  }

  /** The id of the domain that a type names, or that its elements are of; else 0. */
  public static long domainId(SqlTypeNameSpec name, PlanningContext context) {
    if (name instanceof SqlCollectionTypeNameSpec array) {
      return domainId(array.getElementTypeName(), context);
    }
    return name instanceof SqlUserDefinedTypeNameSpec
            && context.findType(name.getTypeName().names) instanceof TypeDefinition type
            && type.isDomain()
        ? type.id()
        : 0;
  }

  /** The id of the domain of the column or of its elements, or 0. */
  public long domainId() {
    return domainId;
  }

  /** Whether NOT VALID constraints are left out. */
  public boolean isStored() {
    return stored;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}
