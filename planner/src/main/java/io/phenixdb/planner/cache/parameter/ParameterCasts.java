package io.phenixdb.planner.cache.parameter;

import io.phenixdb.parser.type.VectorElement;
import io.phenixdb.parser.type.VectorTypeNameSpec;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.column.type.DataType;
import java.util.HashMap;
import java.util.Map;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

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
    } else if (!type.equals(DataType.OPEN_VECTOR) && !type.equals(DataType.OPEN_HALFVEC)) {
      return Trees.cast(parameter, type);
    }
    // As in a written cast, the context may complete the dimension.
    SqlParserPos place = parameter.getParserPosition();
    VectorElement element =
        type.equals(DataType.OPEN_VECTOR) ? VectorElement.FLOAT32 : VectorElement.FLOAT16;
    var name = new VectorTypeNameSpec(VectorTypeNameSpec.UNSPECIFIED_DIMENSION, element, place);
    return SqlStdOperatorTable.CAST.createCall(place, parameter, new SqlDataTypeSpec(name, place));
  }
}
