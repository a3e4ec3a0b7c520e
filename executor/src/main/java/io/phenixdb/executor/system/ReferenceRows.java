package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.EncodingFunction;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LockFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.MathFunction;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.catalog.builtin.SpanFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.catalog.builtin.TimeSeriesFunction;
import io.phenixdb.planner.catalog.builtin.UnavailableFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.catalog.builtin.VectorFunction;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import java.sql.DatabaseMetaData;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rows that are the same in every database: functions and types. */
final class ReferenceRows {
  private ReferenceRows() {}

  private static final List<String> TABLE_FUNCTIONS =
      List.of("forecast", "generate_series", "pagerank", "spread_activation", "unnest");

  static void functions(Reading reading, RowSink sink) {
    for (ScalarFunction function : ScalarFunction.all()) {
      for (String name : function.declaration().written()) {
        sink.add(name.toLowerCase(Locale.ROOT), "SCALAR", category(function), null);
      }
    }
    Set<String> listed =
        ScalarFunction.all().stream()
            .flatMap(function -> function.declaration().written().stream())
            .collect(Collectors.toCollection(HashSet::new));
    for (ScalarFunction function : ExtendedFunction.all()) {
      for (String name : function.declaration().written()) {
        if (Character.isLetter(name.charAt(0)) && listed.add(name)) {
          sink.add(name.toLowerCase(Locale.ROOT), "SCALAR", category(function), null);
        }
      }
    }
    for (AggregateFunction function : AggregateFunction.values()) {
      if (function != AggregateFunction.PARTIAL_SUM
          && function != AggregateFunction.MERGE_AVG
          && function != AggregateFunction.REGISTERED) {
        sink.add(function.name().toLowerCase(Locale.ROOT), "AGGREGATE", "AGGREGATE", null);
      }
    }
    for (String function : TABLE_FUNCTIONS) {
      sink.add(function, "TABLE", "TABLE", null);
    }
  }

  /** The rows that a database's Java functions add to {@link #functions}: one for each name. */
  static void javaFunctions(List<RegisteredFunction> functions, RowSink sink) {
    functions.stream()
        .collect(Collectors.groupingBy(RegisteredFunction::name, TreeMap::new, Collectors.toList()))
        .forEach((name, overloads) ->
            sink.add(
                name,
                overloads.getFirst().kind().name(),
                "JAVA",
                overloads.stream()
                    .map(RegisteredFunction::signature)
                    .collect(Collectors.joining("; "))));
  }

  /** One of the four groups that JDBC's metadata lists apart, or VECTOR or OTHER. */
  private static String category(ScalarFunction function) {
    return switch (function) {
      case ArithmeticOperator _, MathFunction _, NumberFunction _ -> "NUMERIC";
      case TextFunction _, PatternFunction _, EncodingFunction _, SearchFunction _ -> "STRING";
      case DatetimeFunction _, SpanFunction _ -> "TIMEDATE";
      case SessionFunction _, LockFunction _, CatalogFunction _, ShardFunction _ -> "SYSTEM";
      case VectorFunction _ -> "VECTOR";
      case ExtendedFunction extended ->
          extended instanceof NumericFunction
              ? "NUMERIC"
              : extended instanceof IntervalFunction ? "TIMEDATE" : "OTHER";
      case LogicOperator _,
          ValueFunction _,
          ArrayFunction _,
          JsonFunction _,
          InterpretedFunction _,
          RegisteredFunction _,
          UnavailableFunction _,
          TimeSeriesFunction _ ->
          "OTHER";
    };
  }

  static void types(Reading reading, RowSink sink) {
    for (TypeKind kind : TypeKind.values()) {
      switch (kind) {
        case NULL, ENUM, EXTENDED -> {} // JDBC has no constants for them
        case ARRAY -> addType(sink, kind, DataType.array(DataType.INTEGER), "ARRAY", null);
        case VECTOR ->
            addType(
                sink,
                kind,
                DataType.vector(DataType.MAX_VECTOR_DIMENSION, VectorElement.FLOAT32),
                "vector",
                "dimension,element");
        case DECIMAL ->
            addType(
                sink,
                kind,
                DataType.decimal(DataType.MAX_DECIMAL_PRECISION, 0),
                "DECIMAL",
                "precision,scale");
        case TIME -> addType(sink, kind, DataType.TIME, "TIME", "precision");
        case TIMESTAMP -> addType(sink, kind, DataType.TIMESTAMP, "TIMESTAMP", "precision");
        case TIMESTAMP_TZ -> {
          DataType type = DataType.TIMESTAMP_TZ;
          addType(sink, kind, type, TypeCodes.name(type), null);
        }
        case CHAR, VARCHAR, VARBINARY ->
            addType(sink, kind, DataType.of(kind), kind.name(), "length");
        default -> addType(sink, kind, DataType.of(kind), TypeCodes.name(DataType.of(kind)), null);
      }
    }
  }

  static void labels(Reading reading, RowSink sink) {
    for (TypeDefinition type : reading.catalog().types().values()) {
      EnumType enumeration = type.type().enumeration();
      if (enumeration != null && !type.isDomain()) {
        int position = 1;
        for (EnumType.Label label : enumeration.labels()) {
          sink.add(type.name().schema(), type.name().name(), position++, label.text());
        }
      }
    }
  }

  private static void addType(
      RowSink sink, TypeKind kind, DataType type, String name, @Nullable String parameters) {
    boolean text = type.isCharacter();
    boolean number = type.isNumeric();
    sink.add(
        name,
        TypeCodes.jdbcType(type),
        TypeCodes.columnSize(type),
        literalPrefix(kind, text),
        number || kind == TypeKind.BOOLEAN ? null : "'",
        parameters,
        DatabaseMetaData.typeNullable,
        text,
        text ? DatabaseMetaData.typeSearchable : DatabaseMetaData.typePredBasic,
        !number,
        kind == TypeKind.DECIMAL,
        kind == TypeKind.BIGINT || kind == TypeKind.INTEGER || kind == TypeKind.SMALLINT,
        name,
        0,
        kind == TypeKind.DECIMAL ? DataType.MAX_DECIMAL_PRECISION : 0,
        TypeCodes.radix(type));
  }

  private static @Nullable String literalPrefix(TypeKind kind, boolean text) {
    return switch (kind) {
      case DATE -> "DATE '";
      case TIME -> "TIME '";
      case TIMESTAMP -> "TIMESTAMP '";
      case VARBINARY -> "X'";
      case VECTOR -> "VECTOR '";
      case UUID -> "UUID '";
      default -> text ? "'" : null;
    };
  }
}
