package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A value with its type.
 *
 * @param boxed in the layout of the type
 */
record Value(DataType type, @Nullable Object boxed) {
  static Value of(@Nullable String text) {
    return new Value(DataType.VARCHAR, text == null ? null : text.getBytes(StandardCharsets.UTF_8));
  }

  static Value of(long number) {
    return new Value(DataType.BIGINT, number);
  }

  /**
   * The same in another type, as an assignment converts it: by a cast, or else through its text.
   */
  @Nullable Object as(DataType wanted, ExecutionContext context) {
    if (boxed == null
        || type.equals(wanted)
        || (type.kind() == TypeKind.INTEGER && wanted.kind() == TypeKind.BIGINT)) {
      return boxed;
    }
    if (wanted.dimensions() > 0 && type.dimensions() > wanted.dimensions()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          type + " has more dimensions than " + wanted + "; declare each, as in INT[][]");
    }
    try {
      return new CastEvaluator(new ConstantEvaluator(boxed, type), wanted, false).value(context);
    } catch (DatabaseException failure) {
      if (failure.state() != SqlState.CANNOT_COERCE || type.isCharacter()) {
        throw failure;
      }
      return Value.of(text(context)).as(wanted, context);
    }
  }

  /** The text that a cast gives, or null. */
  @Nullable String text(ExecutionContext context) {
    Object text =
        type.kind() == TypeKind.VARCHAR
            ? boxed
            : new CastEvaluator(new ConstantEvaluator(boxed, type), DataType.VARCHAR, false)
                .value(context);
    return text == null ? null : new String((byte[]) text, StandardCharsets.UTF_8);
  }

  /** The text that PostgreSQL shows, or null. */
  @Nullable String shown(ExecutionContext context) {
    if (boxed instanceof Long number && Row.INTEGERS.contains(type.kind())) {
      return number.toString();
    } else if (type.kind() == TypeKind.VARCHAR) {
      return text(context); // No setting concerns these two, and reading the settings takes long.
    }
    TextOutput output = context.textOutput();
    return boxed != null && (type.isCharacter() || ValueText.differsFromStandard(type, output))
        ? ValueText.of(BoxedValues.repeat(type, boxed, 1), 0, output)
        : text(context);
  }
}
