package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.planner.cache.literal.LiteralTemplate;
import io.phenixdb.planner.logical.type.ArrayShapes;
import io.phenixdb.planner.optimizer.selectivity.ValueEstimates;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The compiled plans of the statement templates that a session has run. A template has several
 * plans when its values select very different numbers of rows. Confined to the session.
 */
final class TemplatePlans {
  /** Templates that are remembered; beyond it the one that was used longest ago goes. */
  private static final int CAPACITY = 256;

  private static final int PLANS_A_TEMPLATE = 4;

  private final Map<LiteralTemplate.Key, Deque<Compiled>> templates =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(
            Map.Entry<LiteralTemplate.Key, Deque<Compiled>> eldest) {
          return size() > CAPACITY;
        }
      };

  private record Compiled(PreparedPlan plan, ValueEstimates estimates) {}

  /** A plan for the values of a template that may be out of date, or null. */
  @Nullable PreparedPlan find(LiteralTemplate template) {
    Deque<Compiled> plans = templates.get(template.key());
    if (plans != null) {
      for (Compiled compiled : plans) {
        if (compiled.estimates.holdFor(template.values())) {
          return compiled.plan;
        }
      }
    }
    return null;
  }

  /** Keeps a plan, in the place of those that were chosen for the same values. */
  void put(LiteralTemplate template, PreparedPlan plan, ValueEstimates estimates) {
    Deque<Compiled> plans = templates.computeIfAbsent(template.key(), key -> new ArrayDeque<>());
    plans.removeIf(compiled -> compiled.estimates.holdFor(template.values()));
    plans.addFirst(new Compiled(plan, estimates));
    if (plans.size() > PLANS_A_TEMPLATE) {
      plans.removeLast();
    }
  }

  void clear() {
    templates.clear();
  }

  /**
   * The plan with the values of a template. It is null when a string would not mean as a parameter
   * what it means as a literal, or is no value of its type. The statement is then planned as it was
   * written, which gives an error its position.
   */
  static @Nullable PreparedPlan bind(
      PreparedPlan plan, LiteralTemplate template, ValueConversion converter) {
    List<Object> values = values(template, plan.planned().parameters(), converter);
    return values == null ? null : plan.withLiterals(template.sql(), values);
  }

  /** The values of a template in the layouts of some types; null where {@link #bind} gives null. */
  static @Nullable Object @Nullable [] inLayouts(
      LiteralTemplate template, List<DataType> types, ValueConversion converter) {
    List<Object> values = values(template, types, converter);
    if (values == null) {
      return null;
    }
    @Nullable Object[] layouts = new @Nullable Object[values.size()];
    try {
      Arrays.setAll(layouts, i -> converter.toLayout(values.get(i), types.get(i)));
      return layouts;
    } catch (DatabaseException e) {
      return null;
    }
  }

  private static @Nullable List<Object> values(
      LiteralTemplate template, List<DataType> types, ValueConversion converter) {
    List<Object> values = new ArrayList<>(template.values());
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) instanceof String text) {
        Object value = read(text, types.get(i), converter);
        if (value == null) {
          return null;
        }
        values.set(i, value);
      }
    }
    return values;
  }

  private static @Nullable Object read(String text, DataType type, ValueConversion converter) {
    if (type.kind() == TypeKind.VARCHAR || type.kind() == TypeKind.CHAR) {
      return type.precision() <= 0 || text.length() <= type.precision() ? text : null;
    }
    if (type.component() != null && ArrayShapes.depthOfText(text) > 1) {
      return null; // The dimensions of a literal are part of its type.
    }
    try {
      Object value = keepsEveryValue(type) ? converter.fromText(text, type) : null;
      return converter.toLayout(value, type) == null ? null : value;
    } catch (DatabaseException e) {
      return null;
    }
  }

  /** Whether reading a text as a type neither rounds it nor cuts it. */
  private static boolean keepsEveryValue(DataType type) {
    return switch (type.kind()) {
      case BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, DOUBLE, DATE, UUID, JSON, VECTOR -> true;
      case TIME, TIMESTAMP, TIMESTAMP_TZ -> type.precision() == DataType.TIMESTAMP.precision();
      case EXTENDED -> type.precision() == DataType.UNBOUNDED;
      case VARCHAR -> type.precision() == DataType.UNBOUNDED;
      case ENUM -> true;
      case ARRAY -> keepsEveryValue(Objects.requireNonNull(type.component()));
      default -> false;
    };
  }
}
