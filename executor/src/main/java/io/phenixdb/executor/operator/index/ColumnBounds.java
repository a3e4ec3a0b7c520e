package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.executor.value.codec.ValueRange;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.index.key.IntervalKey;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compiles the conditions on one column of an index. */
record ColumnBounds(int position, DataType type) {

  KeyBounds of(KeyCondition.OfColumn condition, Function<Expression, Evaluator> compiler) {
    return switch (condition) {
      case KeyCondition.Compare compare -> {
        Evaluator value = compiler.apply(compare.value());
        yield context -> compare(compare.comparison(), value.evaluate(Evaluator.ONE_ROW, context));
      }
      case KeyCondition.AnyOf any -> {
        Evaluator array = compiler.apply(any.array());
        yield context -> anyOf(array.evaluate(Evaluator.ONE_ROW, context));
      }
      case KeyCondition.Overlaps overlaps -> {
        Evaluator value = compiler.apply(overlaps.value());
        yield context ->
            overlapping(value.evaluate(Evaluator.ONE_ROW, context), overlaps.orEmpty());
      }
      case KeyCondition.During during -> {
        Evaluator from = compiler.apply(during.from());
        Evaluator to = compiler.apply(during.to());
        yield context ->
            from.value(context) instanceof Long first && to.value(context) instanceof Long last
                ? boxes(IntervalKey.between(first, last).overlapping())
                : List.of();
      }
      case KeyCondition.IsNull test -> {
        List<KeyBox> boxes = List.of(isNull(position, !test.negated()));
        yield context -> boxes;
      }
      case KeyCondition.StartsWith starts -> {
        Evaluator text = compiler.apply(starts.text());
        Evaluator escape = starts.escape() == null ? null : compiler.apply(starts.escape());
        yield context ->
            text.value(context) instanceof byte[] bytes
                ? startsWith(escape == null ? bytes : likePrefix(bytes, escape.value(context)))
                : List.of();
      }
    };
  }

  static KeyBox isNull(int position, boolean isNull) {
    return KeyBox.of(position, isNull ? KeyBox.NULL : KeyBox.NOT_NULL, isNull);
  }

  private List<KeyBox> compare(KeyCondition.Comparison comparison, ColumnVector value) {
    if (value.isNull(0)) {
      return List.of();
    }
    KeyEncoder key = new KeyEncoder().append(type, value, 0);
    KeyRange range =
        switch (comparison) {
          case EQUAL -> KeyRange.startingWith(key);
          case LESS -> KeyBox.NOT_NULL.endingAt(key.before());
          case LESS_OR_EQUAL -> KeyBox.NOT_NULL.endingAt(untrimmed(key, value).after());
          case GREATER -> KeyBox.NOT_NULL.startingAt(key.after());
          case GREATER_OR_EQUAL -> KeyBox.NOT_NULL.startingAt(key.before());
        };
    return List.of(KeyBox.of(position, range, comparison == KeyCondition.Comparison.EQUAL));
  }

  /** A VARCHAR keeps its trailing blanks when a CHAR column is compared with it. */
  private KeyEncoder untrimmed(KeyEncoder key, ColumnVector value) {
    return type.kind() == TypeKind.CHAR ? key.clear().append(value.type(), value, 0) : key;
  }

  private List<KeyBox> overlapping(ColumnVector value, boolean orEmpty) {
    if (value.isNull(0)) {
      return List.of();
    }
    IntervalKey interval =
        IntervalKey.of(
            IntervalKey.supports(value.type()) ? value : asRange(BoxedValues.get(value, 0)), 0);
    if (interval.isEmpty()) {
      return List.of(KeyBox.ALL); // Every range contains the empty one.
    }
    List<KeyBox> boxes = boxes(interval.overlapping());
    if (orEmpty) {
      boxes.add(KeyBox.of(position, IntervalKey.OF_EMPTY, false));
    }
    return boxes;
  }

  private List<KeyBox> boxes(List<KeyRange> ranges) {
    List<KeyBox> boxes = new ArrayList<>();
    ranges.forEach(range -> boxes.add(KeyBox.of(position, range, false)));
    return boxes;
  }

  private ColumnVector asRange(@Nullable Object value) {
    return BoxedValues.repeat(
        type,
        new ValueRange(new ValueRange.Cut(value, false), new ValueRange.Cut(value, true))
            .encode(type),
        1);
  }

  private List<KeyBox> anyOf(ColumnVector array) {
    List<KeyBox> boxes = new ArrayList<>();
    if (!array.isNull(0) && array instanceof ArrayColumn values) {
      KeyEncoder key = new KeyEncoder();
      for (int i = values.offsets()[0]; i < values.offsets()[1]; i++) {
        // ARRAY_CONTAINS may find NULL, so its range is read too.
        key.clear().append(type, values.elements(), i);
        boxes.add(KeyBox.of(position, KeyRange.startingWith(key), true));
      }
    }
    return boxes;
  }

  private List<KeyBox> startsWith(byte[] prefix) {
    // The keys of CHAR lack the blanks that a pattern may match.
    int length =
        type.kind() == TypeKind.CHAR
            ? ValueOrder.trimmedEnd(prefix, 0, prefix.length)
            : prefix.length;
    KeyEncoder key = new KeyEncoder().appendTextPrefix(Arrays.copyOf(prefix, length));
    return List.of(
        KeyBox.of(position, KeyRange.startingWith(key).intersect(KeyBox.NOT_NULL), false));
  }

  /** The bytes that every match of a LIKE pattern starts with. */
  private static byte[] likePrefix(byte[] pattern, @Nullable Object escapeText) {
    byte[] escape = escapeText instanceof byte[] given ? given : new byte[0];
    ByteArrayOutputStream prefix = new ByteArrayOutputStream();
    for (int at = 0; at < pattern.length; at++) {
      int next = at + escape.length;
      if (escape.length > 0
          && next <= pattern.length
          && Arrays.equals(pattern, at, next, escape, 0, escape.length)) {
        at = next;
      } else if (pattern[at] == '%' || pattern[at] == '_') {
        break;
      }
      if (at < pattern.length) {
        prefix.write(pattern[at]);
      }
    }
    return prefix.toByteArray();
  }
}
