package io.phenixdb.planner.migration;

import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Literals;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the types that both dialects of an earlier release gave to operands and results, where
 * PostgreSQL chooses others. Stateless.
 */
final class OperandRules {
  private OperandRules() {}

  /** Spells out how a string literal was read. */
  static void strings(Site site) {
    for (int i = 0; i < site.operands.size() && site.operands.size() <= 2; i++) {
      if (site.type(i).kind() != TypeKind.NULL || !(site.text(i) instanceof String text)) {
        continue;
      }
      DataType other = site.type(1 - i);
      if (site.name.equals("||")
          && other.component() != null
          && !text.matches("(?s)\\s*[\\[{].*")) {
        site.rename(i == 0 ? "array_prepend" : "array_append");
      } else if (typeOfString(site, text, other) instanceof DataType type) {
        site.cast(site.operands.get(i), type);
      }
    }
  }

  private static @Nullable DataType typeOfString(Site site, String text, DataType other) {
    if (site.operands.size() == 1) {
      return constructorArgument(site.name);
    }
    if (site.name.equals("-") && site.type(0).kind() == TypeKind.TIME) {
      return site.trace.refused(text) ? DataType.INTERVAL : null;
    }
    if (site.name.equals("-") && site.type(0).is(ExtendedKind.CIDR)) {
      return DataType.BIGINT;
    }
    if (other.is(ExtendedKind.CIDR) && site.trace.refused(text)) {
      return other;
    }
    return switch (site.name) {
      case "+", "-", "*", "/", "%", "MOD" ->
          Casts.isInteger(other) && text.contains(".") ? Literals.decimalType(text) : null;
      case "&", "BITAND", "BITOR", "BITXOR" ->
          other.kind() == TypeKind.SMALLINT || other.kind() == TypeKind.TINYINT
              ? DataType.INTEGER
              : null;
      default -> null;
    };
  }

  /** The name of a type was always its constructor, and never a cast. */
  private static @Nullable DataType constructorArgument(String function) {
    for (ExtendedKind kind : ExtendedKind.values()) {
      if (kind.name().equals(function)) {
        return switch (kind) {
          case POINT, CIRCLE, POLYGON -> DataType.BOX;
          default -> kind.rangeType();
        };
      }
    }
    return null;
  }

  /** Casts a result, or the operands that decide it, to the type that it had. */
  static void results(Site site) {
    DataType first = site.type(0);
    DataType second = site.type(1);
    switch (site.name) {
      case "ROUND", "TRUNC", "CEIL", "CEILING", "FLOOR", "SIGN" -> {
        if (first.kind() == TypeKind.REAL) {
          site.restore(first);
        }
      }
      case "TS_RANK" -> site.restore(DataType.DOUBLE);
      case "RIGHTSHIFT" -> {
        if (Casts.isInteger(first) && Casts.isInteger(second)) {
          site.restore(Objects.requireNonNull(WiderTypes.of(first, second)));
        }
      }
      case "+" -> {
        if (first.kind() == TypeKind.TIME && second.is(ExtendedKind.TIMETZ)) {
          site.restore(DataType.TIME);
        }
      }
      case "NULLIF" -> {
        if (second.kind() == TypeKind.VARCHAR && site.type().kind() == TypeKind.CHAR) {
          site.restore(DataType.VARCHAR);
        }
      }
      case "ARRAY", "||", "ARRAY_APPEND", "ARRAY_PREPEND", "ARRAY_CAT" -> {
        if (CommonTypes.LONGEST_VARCHAR.equals(site.type().component())) {
          site.restore(DataType.array(DataType.VARCHAR));
        }
        widenReals(site);
      }
      case "ARRAY_REMOVE", "ARRAY_REPLACE", "LAG", "LEAD" -> widenReals(site);
      default -> {}
    }
  }

  /** A REAL and an exact number were DOUBLE values as the elements of one array. */
  private static void widenReals(Site site) {
    if (!element(site.type()).equals(DataType.REAL)) {
      return;
    }
    boolean hasOffset = site.name.equals("LAG") || site.name.equals("LEAD");
    for (int i = 0; i < site.operands.size() && !site.hasEdits(); i++) {
      DataType type = site.type(i);
      if (element(type).isNumeric()
          && !element(type).equals(DataType.REAL)
          && !(hasOffset && i == 1)) {
        site.cast(
            site.operands.get(i),
            type.component() == null ? DataType.DOUBLE : DataType.array(DataType.DOUBLE));
      }
    }
  }

  private static DataType element(DataType type) {
    return Objects.requireNonNullElse(type.component(), type);
  }
}
