package io.phenixdb.planner.rewrite.graph;

import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;

/**
 * A table function that a rewriting has resolved already: it carries what it needs, and validation
 * looks nothing up. Immutable.
 */
public abstract class TableOperator extends SqlFunction {

  /** An operator of a name that validation shows. */
  protected TableOperator(String name) {
    super(
        Trees.name(name),
        ReturnTypes.CURSOR,
        null,
        OperandTypes.VARIADIC,
        List.of(),
        SqlFunctionCategory.USER_DEFINED_TABLE_FUNCTION);
  }

  /** The columns of the table. */
  public abstract RelDataType rowType(PhenixTypeFactory types);

  /** {@code TABLE(this(arguments))}. */
  public final SqlNode table(SqlParserPos position, List<? extends SqlNode> arguments) {
    return SqlStdOperatorTable.COLLECTION_TABLE.createCall(
        position, createCall(position, arguments));
  }

  /** What stands for a graph in the name of an operator. Two copies of a graph may differ. */
  static String nameOf(PropertyGraphDefinition graph) {
    return graph.name() + (graph.copies() == null ? "" : " " + graph.tableIds());
  }
}
