package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Tells defaults that give every row the same value from those to be computed for each. */
final class ConstantDefaults {
  /** What a statement has one value of, however many rows ask. */
  private static final Set<String> OF_STATEMENT =
      Set.of("CURRENT_DATE", "CURRENT_TIMESTAMP", "LOCALTIMESTAMP", "CURRENT_USER", "NOW");

  private static final Set<String> OPERATORS = Set.of("CAST", "::", "-", "+", "*", "/", "||");

  private ConstantDefaults() {}

  /** Whether a default is the same for all rows, and a cast to the type cannot cut it short. */
  static boolean isConstant(@Nullable SqlNode value, DataType type) {
    DataType element = Objects.requireNonNullElse(type.component(), type);
    boolean limited =
        (element.isCharacter() || element.kind() == TypeKind.VARBINARY)
            && element.precision() != DataType.UNBOUNDED;
    if (!limited) {
      return isConstant(value);
    }
    return value instanceof SqlCharStringLiteral text
        && text.getValueAs(String.class).length() <= element.precision();
  }

  private static boolean isConstant(@Nullable SqlNode value) {
    return switch (value) {
      case null -> false;
      case SqlLiteral ignored -> true;
      case SqlDataTypeSpec ignored -> true;
      case SqlIdentifier name ->
          name.isSimple() && OF_STATEMENT.contains(name.getSimple().toUpperCase(Locale.ROOT));
      case SqlBasicCall call -> {
        String operator = call.getOperator().getName().toUpperCase(Locale.ROOT);
        yield (OPERATORS.contains(operator) || OF_STATEMENT.contains(operator))
            && call.getOperandList().stream().allMatch(ConstantDefaults::isConstant);
      }
      default -> false;
    };
  }
}
