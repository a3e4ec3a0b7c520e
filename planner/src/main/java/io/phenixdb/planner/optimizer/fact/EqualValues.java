package io.phenixdb.planner.optimizer.fact;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Whether one value may stand for another that equals it. It may not for {@code 1.0} and {@code
 * 1.00}, {@code '1 month'} and {@code '30 days'}, or {@code 0} and {@code -0}, unless it is only
 * compared. Stateless.
 */
public final class EqualValues {
  private EqualValues() {}

  /**
   * Whether equal values of a type are identical. Plans compare collated texts by their keys, which
   * have the type CITEXT.
   */
  public static boolean areIdentical(RelDataType type) {
    return areIdentical(TypeMapping.dataType(type));
  }

  /** The same for the type of a column. */
  public static boolean areIdentical(DataType type) {
    return switch (type.kind()) {
      case NULL,
          BOOLEAN,
          TINYINT,
          SMALLINT,
          INTEGER,
          BIGINT,
          DECIMAL,
          VARCHAR,
          VARBINARY,
          DATE,
          TIME,
          TIMESTAMP,
          TIMESTAMP_TZ,
          INTERVAL_MONTH,
          INTERVAL_MICROS,
          UUID,
          ENUM ->
          true;
      case CHAR -> type.precision() != DataType.UNBOUNDED;
      case REAL, DOUBLE, JSON, VECTOR -> false;
      case ARRAY -> areIdentical(requireNonNull(type.component()));
      case EXTENDED -> areExtendedIdentical(type);
    };
  }

  private static boolean areExtendedIdentical(DataType type) {
    return switch (requireNonNull(type.extension())) {
      case VARBIT,
          TSVECTOR,
          HSTORE,
          INET,
          CIDR,
          MACADDR,
          TIMETZ,
          INT4RANGE,
          INT8RANGE,
          DATERANGE,
          TSRANGE,
          TSTZRANGE,
          INT4MULTIRANGE,
          INT8MULTIRANGE,
          DATEMULTIRANGE,
          TSMULTIRANGE,
          TSTZMULTIRANGE,
          LTREE,
          LQUERY,
          LTXTQUERY,
          REFCURSOR,
          PG_LSN,
          XML,
          MONEY ->
          true;
      case NUMERIC,
          INTERVAL,
          CITEXT,
          VECTOR,
          HALFVEC,
          SPARSEVEC,
          TSQUERY,
          NUMRANGE,
          NUMMULTIRANGE,
          POINT,
          LINE,
          LSEG,
          BOX,
          PATH,
          POLYGON,
          CIRCLE ->
          false;
      case ROW -> requireNonNull(type.row()).types().stream().allMatch(EqualValues::areIdentical);
    };
  }

  /** Whether an expression has the same result for all rows whose columns are equal. */
  public static boolean areAlikeTo(RexNode expression) {
    Distinguished values = new Distinguished();
    var unused = expression.accept(values);
    return !values.anyColumn;
  }

  /** The columns of an outer row whose equal values a plan can tell apart. */
  public static ImmutableBitSet distinguishedBy(RelNode plan, CorrelationId outerRow) {
    Distinguished values = new Distinguished();
    var unused = Rewrites.everywhere(plan, values);
    return ImmutableBitSet.of(
        values.outerValues.stream()
            .filter(access ->
                access.getReferenceExpr() instanceof RexCorrelVariable row
                    && row.id.equals(outerRow))
            .map(access -> access.getField().getIndex())
            .toList());
  }

  /** Collects the values that are not identical when equal, and are not just compared. */
  private static final class Distinguished extends RexShuttle {
    private final List<RexFieldAccess> outerValues = new ArrayList<>();
    private boolean anyColumn;

    @Override
    public RexNode visitInputRef(RexInputRef column) {
      anyColumn |= !areIdentical(column.getType());
      return column;
    }

    @Override
    public RexNode visitFieldAccess(RexFieldAccess access) {
      if (!areIdentical(access.getType())) {
        outerValues.add(access);
      }
      return super.visitFieldAccess(access);
    }

    @Override
    public RexNode visitCall(RexCall call) {
      boolean compares =
          call.isA(SqlKind.BINARY_COMPARISON)
              || call.isA(SqlKind.SEARCH)
              || call.isA(SqlKind.IS_NULL)
              || call.isA(SqlKind.IS_NOT_NULL);
      visitEach(
          call.getOperands().stream().filter(operand -> !compares || !isValue(operand)).toList());
      return call;
    }

    /** A column or an outer value, under conversions that keep equal values equal. */
    private static boolean isValue(RexNode node) {
      if (!ConversionOperator.isConversion(node)) {
        return node instanceof RexInputRef || node instanceof RexFieldAccess;
      }
      RexNode operand = ((RexCall) node).getOperands().getFirst();
      DataType from = TypeMapping.dataType(operand.getType());
      DataType to = TypeMapping.dataType(node.getType());
      return (from.equals(to) || (from.isNumeric() && to.isNumeric())) && isValue(operand);
    }
  }
}
