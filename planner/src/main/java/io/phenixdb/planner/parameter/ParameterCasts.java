package io.phenixdb.planner.parameter;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.storage.type.DataType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Types that parameters have in place of those that their statement infers. Immutable.
 *
 * @param types by the parameters' indexes
 */
public record ParameterCasts(Map<Integer, DataType> types) {
  /** Every parameter has the inferred type. */
  public static final ParameterCasts NONE = new ParameterCasts(Map.of());

  public ParameterCasts {
    types = Map.copyOf(types);
  }

  /** These casts and others, which replace those of the same parameters. */
  public ParameterCasts with(Map<Integer, DataType> others) {
    Map<Integer, DataType> all = new HashMap<>(types);
    all.putAll(others);
    return new ParameterCasts(all);
  }

  /** The node that stands for a parameter: the parameter itself, or its cast. */
  public SqlNode apply(SqlDynamicParam parameter) {
    DataType type = types.get(parameter.getIndex());
    if (type == null) {
      return parameter;
    }
    SqlCall written = (SqlCall) PhenixParser.parseExpression("CAST(NULL AS " + type + ")");
    return SqlStdOperatorTable.CAST.createCall(
        parameter.getParserPosition(), List.of(parameter, written.<SqlNode>operand(1)));
  }
}
