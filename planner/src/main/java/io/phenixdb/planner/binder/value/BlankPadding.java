package io.phenixdb.planner.binder.value;

import static io.phenixdb.planner.binder.value.Expressions.typeOf;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/**
 * Removes the trailing blanks that do not count in a comparison with a CHAR.
 *
 * <p>PostgreSQL compares a string literal, a parameter and a VARCHAR as a CHAR, but not a TEXT.
 * TEXT and VARCHAR without a length are one type here, so the spelling of a cast or the declaration
 * of a column decides. Confined to one statement.
 */
public final class BlankPadding {
  private final Coercion coercion;
  private final Expressions make;

  /** Whether literals, parameters and their casts are compared as CHAR, by identity. */
  private final Map<RexNode, Boolean> spellings = new IdentityHashMap<>();

  /** Whether columns are declared VARCHAR, by their ids. */
  private final Map<Integer, BooleanSupplier> declarations = new HashMap<>();

  BlankPadding(Coercion coercion, Expressions make) {
    this.coercion = coercion;
    this.make = make;
  }

  /**
   * Notes how a value is written. It has no effect unless the value is a constant text or an array
   * of such.
   *
   * @param asText whether it is cast to TEXT
   * @return the value
   */
  public RexNode written(RexNode value, boolean asText) {
    if (elementType(value).kind() == TypeKind.VARCHAR && RexUtil.isConstant(value)) {
      spellings.put(value, !asText);
    }
    return value;
  }

  /** Notes how to learn whether a column is declared VARCHAR. */
  public void declared(RexInputRef column, BooleanSupplier asVarchar) {
    declarations.put(column.getIndex(), asVarchar);
  }

  /** The result of a cast to TEXT or VARCHAR as a node of its own, which remembers the spelling. */
  public RexNode cast(RexNode value, boolean asText) {
    if (elementType(value).kind() != TypeKind.VARCHAR) {
      return value;
    }
    RexNode own =
        switch (value) {
          case RexInputRef column -> new RexInputRef(column.getIndex(), column.getType());
          case RexCall call -> call.clone(call.getType(), call.getOperands());
          default -> value;
        };
    spellings.put(own, !asText);
    return own;
  }

  /** Two texts, or two arrays of texts, in the form in which they are compared. */
  Comparisons.Pair compared(RexNode left, RexNode right) {
    boolean samePadding =
        typeOf(left).equals(typeOf(right)) && elementType(left).precision() != DataType.UNBOUNDED;
    return (isPadded(left) || isPadded(right)) && !samePadding
        ? new Comparisons.Pair(besideChar(left), besideChar(right))
        : new Comparisons.Pair(left, right);
  }

  /** A CHAR as a text without its padding; any other value as it is. */
  public RexNode asText(RexNode value) {
    return typeOf(value).kind() == TypeKind.CHAR
        ? coercion.convert(value, DataType.VARCHAR)
        : value;
  }

  /** Whether a value is a CHAR or an array of them. */
  static boolean isPadded(RexNode value) {
    return elementType(value).kind() == TypeKind.CHAR;
  }

  /** Whether both values are arrays of CHAR or VARCHAR. */
  static boolean areArraysOfTexts(RexNode left, RexNode right) {
    return Stream.of(left, right)
        .allMatch(value -> typeOf(value).component() != null && elementType(value).isText());
  }

  /** The type of a value, or that of its elements if it is an array. */
  static DataType elementType(RexNode value) {
    DataType type = typeOf(value);
    return Objects.requireNonNullElse(type.component(), type);
  }

  /** Whether a text without padding is a VARCHAR, and not a TEXT. */
  boolean isComparedAsChar(RexNode value) {
    boolean limited = elementType(value).precision() != DataType.UNBOUNDED;
    return spellings.get(value) instanceof Boolean spelled
        ? spelled
        : limited
            || value instanceof RexDynamicParam
            || (value instanceof RexInputRef column
                && declarations.get(column.getIndex()) instanceof BooleanSupplier asVarchar
                && asVarchar.getAsBoolean());
  }

  /** A value without the trailing blanks that do not count beside a CHAR. */
  RexNode besideChar(RexNode value) {
    boolean array = typeOf(value).component() != null;
    if (isPadded(value)) {
      return coercion.convert(value, array ? DataType.array(DataType.VARCHAR) : DataType.VARCHAR);
    }
    if (elementType(value).kind() != TypeKind.VARCHAR || !isComparedAsChar(value)) {
      return value;
    }
    if (array) {
      return make.call(ArrayFunction.ARRAY_UNPADDED, value.getType(), List.of(value));
    }
    String text = Untyped.valueOf(value);
    if (text == null) {
      return make.builder()
          .makeCall(new BuiltinOperator(TextFunction.TRIM_TRAILING, value.getType()), value);
    }
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return make.text(text.substring(0, end));
  }
}
