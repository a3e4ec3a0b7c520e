package io.phenixdb.spring.ai;

import io.phenixdb.documents.MetadataFilter;
import io.phenixdb.documents.MetadataFilter.Comparison;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.ai.vectorstore.filter.Filter;
import org.springframework.ai.vectorstore.filter.Filter.Operand;

/** Spring AI's filter expressions as conditions of the database. */
final class Filters {
  private Filters() {}

  static MetadataFilter toSql(Filter.Expression filter) {
    Operand left = filter.left();
    @Nullable Operand right = filter.right();
    return switch (filter.type()) {
      case AND -> nested(left).and(nested(right));
      case OR -> nested(left).or(nested(right));
      case NOT -> nested(left).not();
      case EQ -> compare(left, Comparison.EQUAL, right);
      case NE -> compare(left, Comparison.EQUAL, right).not();
      case GT -> compare(left, Comparison.GREATER, right);
      case GTE -> compare(left, Comparison.GREATER_OR_EQUAL, right);
      case LT -> compare(left, Comparison.LESS, right);
      case LTE -> compare(left, Comparison.LESS_OR_EQUAL, right);
      case IN -> MetadataFilter.in(key(left), values(right));
      case NIN -> MetadataFilter.in(key(left), values(right)).not();
      case ISNULL -> MetadataFilter.isNull(key(left));
      case ISNOTNULL -> MetadataFilter.isNull(key(left)).not();
    };
  }

  private static MetadataFilter nested(@Nullable Operand operand) {
    return toSql(
        operand instanceof Filter.Group group
            ? group.content()
            : (Filter.Expression) Objects.requireNonNull(operand));
  }

  private static MetadataFilter compare(Operand key, Comparison how, @Nullable Operand value) {
    return MetadataFilter.compare(key(key), how, value(value));
  }

  private static String key(Operand operand) {
    String key = ((Filter.Key) operand).key();
    // The parser of filter texts leaves the quotes around a key.
    return key.matches("(?s)\".*\"|'.*'") ? key.substring(1, key.length() - 1) : key;
  }

  private static Collection<?> values(@Nullable Operand operand) {
    Object value = value(operand);
    return value instanceof Collection<?> values ? values : List.of(value);
  }

  private static Object value(@Nullable Operand operand) {
    return ((Filter.Value) Objects.requireNonNull(operand)).value();
  }
}
