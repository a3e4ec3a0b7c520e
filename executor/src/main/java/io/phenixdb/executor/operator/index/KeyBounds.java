package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A compiled {@link KeyCondition}: computes the boxes of keys that may satisfy it. */
@FunctionalInterface
interface KeyBounds {
  /** A conjunct that would multiply the boxes beyond this number is left to the filter. */
  int MAX_BOXES = 4_096;

  List<KeyBox> boxes(ExecutionContext context);

  /**
   * Compiles a condition.
   *
   * @param types of the index's columns
   */
  static KeyBounds of(
      KeyCondition condition, List<DataType> types, Function<Expression, Evaluator> compiler) {
    return switch (condition) {
      case KeyCondition.And and ->
          and(and.parts().stream().map(part -> of(part, types, compiler)).toList());
      case KeyCondition.Or or ->
          or(or.parts().stream().map(part -> of(part, types, compiler)).toList());
      case KeyCondition.OfColumn one ->
          lenient(new ColumnBounds(one.position(), types.get(one.position())).of(one, compiler));
      case KeyCondition.When when -> {
        Evaluator guard = compiler.apply(when.condition());
        yield lenient(context ->
            guard.value(context) instanceof Long truth && truth != 0
                ? List.of(KeyBox.ALL)
                : List.of());
      }
      case KeyCondition.HasTerms _, KeyCondition.Nearest _ ->
          throw new IllegalArgumentException("terms are no range of keys");
    };
  }

  /**
   * A value that cannot be computed, or that the column's type cannot hold, limits nothing. If it
   * is an error of the statement, the filter raises it for the first row.
   */
  private static KeyBounds lenient(KeyBounds bounds) {
    return context -> {
      try {
        return bounds.boxes(context);
      } catch (DatabaseException e) {
        // A DECIMAL refuses NaN and Infinity as not supported.
        if (!e.state().isCausedByValues() && e.state() != SqlState.FEATURE_NOT_SUPPORTED) {
          throw e;
        }
        return List.of(KeyBox.ALL);
      }
    };
  }

  private static KeyBounds or(List<KeyBounds> parts) {
    return context -> {
      List<KeyBox> boxes = new ArrayList<>();
      for (KeyBounds part : parts) {
        boxes.addAll(part.boxes(context));
      }
      return boxes;
    };
  }

  private static KeyBounds and(List<KeyBounds> parts) {
    return context -> {
      List<KeyBox> boxes = List.of(KeyBox.ALL);
      for (KeyBounds part : parts) {
        List<KeyBox> next = part.boxes(context);
        if (Math.min(boxes.size(), next.size()) <= 1
            || (long) boxes.size() * next.size() <= MAX_BOXES) {
          boxes = intersect(boxes, next);
        }
      }
      return boxes;
    };
  }

  /** The keys that lie in a box of each list. */
  static List<KeyBox> intersect(List<KeyBox> left, List<KeyBox> right) {
    List<KeyBox> boxes = new ArrayList<>(left.size() * right.size());
    for (KeyBox one : left) {
      for (KeyBox other : right) {
        KeyBox both = one.intersect(other);
        if (both != null) {
          boxes.add(both);
        }
      }
    }
    return boxes;
  }

  /** The ascending, disjoint ranges of keys around some boxes. */
  static List<KeyRange> ranges(List<KeyBox> boxes) {
    List<KeyRange> ranges = new ArrayList<>(boxes.size());
    for (KeyBox box : boxes) {
      ranges.add(box.keys());
    }
    return KeyRange.union(ranges);
  }
}
