package io.phenixdb.executor.compiler;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.expression.CatalogCalls;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Dispatches calls of catalog functions to their implementations. Stateless. */
final class CatalogFunctions {

  private CatalogFunctions() {}

  /**
   * The computation of a function. Queries of the catalog repeat an object for each of its columns,
   * so a stable function is called once for equal arguments in a batch.
   */
  static RowFunction.Factory of(CatalogFunction function) {
    return args -> {
      CatalogCalls calls = args.context().catalogCalls();
      boolean stable = function.isSteadyFor(Stability.STATEMENT);
      Map<List<@Nullable Object>, Optional<Object>> known = new HashMap<>();
      boolean once = stable && IntStream.range(0, args.count()).allMatch(args::constant);
      return (row, out) -> {
        if (once && !known.isEmpty()) {
          append(out, known.values().iterator().next().orElse(null));
          return;
        }
        @Nullable Object[] values = new Object[args.count()];
        for (int i = 0; i < values.length; i++) {
          boolean texts =
              function == CatalogFunction.ACL_ENTRIES
                  || (function == CatalogFunction.OBJECT_OIDS && i == 1);
          values[i] = texts ? args.strings(i, row) : value(args, i, row);
        }
        if (!stable) {
          known.clear();
        }
        Optional<Object> result =
            known.computeIfAbsent(
                Arrays.asList(values), _ -> Optional.ofNullable(calls.call(function, values)));
        append(out, result.orElse(null));
      };
    };
  }

  private static @Nullable Object value(Arguments args, int argument, int row) {
    if (args.isNull(argument, row)) {
      return null;
    }
    if (args.type(argument).component() instanceof DataType element
        && element.kind() == TypeKind.BIGINT) {
      return Arrays.asList(
          (Object[])
              requireNonNull(BoxedValues.get(args.column(argument), args.position(argument, row))));
    }
    if (args.type(argument).is(ExtendedKind.PG_LSN)) {
      return BoxedValues.get(args.column(argument), args.position(argument, row));
    }
    TypeKind kind = args.type(argument).kind();
    return switch (kind) {
      case BOOLEAN -> args.longAt(argument, row) != 0;
      case TINYINT, SMALLINT, INTEGER, BIGINT -> args.longAt(argument, row);
      case CHAR, VARCHAR -> args.string(argument, row);
      default ->
          throw new DatabaseException(
              SqlState.UNDEFINED_FUNCTION,
              "an object of the catalog is named by a text or an OID, not by a " + kind);
    };
  }

  /** Texts, and lists of them, in the layouts of their types. */
  private static @Nullable Object[] boxed(List<?> values) {
    @Nullable Object[] boxed = new Object[values.size()];
    for (int i = 0; i < boxed.length; i++) {
      boxed[i] =
          switch (values.get(i)) {
            case null -> null;
            case List<?> elements -> boxed(elements);
            case Object text -> text.toString().getBytes(StandardCharsets.UTF_8);
          };
    }
    return boxed;
  }

  private static void append(ColumnBuilder out, @Nullable Object value) {
    switch (value) {
      case null -> out.appendNull();
      case String text -> out.appendString(text);
      case byte[] bytes -> BoxedValues.append(out, bytes);
      case Long number -> out.appendLong(number);
      case Boolean flag -> out.appendLong(flag ? 1 : 0);
      case List<?> fields when out.type().row() != null ->
          BoxedValues.append(out, RowCodec.box(boxed(fields), out.type()));
      case List<?> elements -> {
        elements.forEach(element -> append(out.elements(), element));
        out.endArray();
      }
      default -> throw new IllegalStateException("no value of a function: " + value);
    }
  }
}
