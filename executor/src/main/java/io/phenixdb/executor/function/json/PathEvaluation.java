package io.phenixdb.executor.function.json;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a JSON path over one document. Each step pushes its values to the next one, so that a
 * caller can stop at the first. In lax mode arrays are unwrapped where a single value is wanted,
 * and structural errors select nothing; in strict mode they are raised. Confined to one thread.
 */
final class PathEvaluation {
  private static final int CHECK_MASK = 1_023;

  /**
   * What a path uses besides its document.
   *
   * @param variables an object with the values of {@code $name}
   * @param zone that of times without one; null if they must not be compared with zoned times
   * @param cancellation throws when the statement is cancelled
   */
  record Environment(JsonItem variables, @Nullable ZoneId zone, Runnable cancellation) {}

  /** What {@code @} and {@code last} stand for. */
  record Place(JsonItem current, int last) {}

  /** Takes the values of a step. */
  @FunctionalInterface
  interface Sink {
    /** Returns whether more values are wanted. */
    boolean accept(JsonItem item);
  }

  private final JsonItem root;
  private final boolean strict;
  private final Environment environment;
  private final PathConditions conditions;

  /** True in lax mode, and in the steps that follow {@code .**}. */
  private boolean lenient;

  private int steps;

  PathEvaluation(JsonItem root, boolean strict, Environment environment) {
    this.root = root;
    this.strict = strict;
    this.lenient = !strict;
    this.environment = environment;
    this.conditions = new PathConditions(this, strict, environment);
  }

  void run(PathExpression path, Sink sink) {
    try {
      run(path, new Place(root, -1), sink);
    } catch (StackOverflowError e) { // each operator and step of a chain takes a few frames
      throw new DatabaseException(
          SqlState.STATEMENT_TOO_COMPLEX, "the JSON path has too many operators or steps", e);
    }
  }

  /** Gives the values of a path to a sink; returns false if the sink stopped it. */
  boolean run(PathExpression path, Place place, Sink sink) {
    return switch (path) {
      case PathExpression.Root _ -> sink.accept(root);
      case PathExpression.Current _ -> sink.accept(place.current());
      case PathExpression.Last _ -> sink.accept(JsonItem.of(Integer.toString(place.last())));
      case PathExpression.Literal literal -> sink.accept(literal.value());
      case PathExpression.Variable variable -> sink.accept(variable(variable.name()));
      case PathExpression.Member step ->
          run(step.of(), place, unwrapping(item -> member(item, step.name(), sink)));
      case PathExpression.AllMembers step ->
          run(step.of(), place, unwrapping(item -> members(item, sink)));
      case PathExpression.Descendants step ->
          run(step.of(), place, item -> descendants(item, step, sink));
      case PathExpression.AllElements step ->
          run(step.of(), place, item -> each(elementsOf(item), sink));
      case PathExpression.Elements step ->
          run(step.of(), place, item -> elements(item, step, place, sink));
      case PathExpression.Filter step ->
          run(step.of(), place, unwrapping(item -> filter(item, step, place, sink)));
      case PathExpression.Method step -> run(step.of(), place, method(step.name(), sink));
      case PathExpression.Conversion step ->
          run(
              step.of(),
              place,
              unwrapping(item ->
                  sink.accept(new PathConversions(step, item).convert(environment.zone()))));
      case PathExpression.Datetime step ->
          run(step.of(), place, unwrapping(item -> sink.accept(datetime(item, step.template()))));
      case PathExpression.Signed step ->
          run(step.of(), place, unwrapping(item -> sink.accept(signed(item, step.negative()))));
      case PathExpression.Arithmetic operation ->
          sink.accept(
              PathNumbers.item(
                  PathNumbers.apply(
                      operation.operator(),
                      operand(operation.left(), place),
                      operand(operation.right(), place))));
      case PathExpression.Condition condition ->
          sink.accept(JsonItem.of(String.valueOf(conditions.test(condition, place))));
    };
  }

  /** The values of a path; in lax mode the elements of those that are arrays. */
  List<JsonItem> unwrapped(PathExpression path, Place place) {
    List<JsonItem> items = new ArrayList<>();
    run(
        path,
        place,
        unwrapping(item -> {
          HeapLimits.requireFew(items.size(), "values of the JSON path");
          return items.add(item);
        }));
    return items;
  }

  /** Counts a unit of work, and checks for cancellation now and then. */
  void step() {
    if ((++steps & CHECK_MASK) == 0) {
      environment.cancellation().run();
    }
  }

  private Sink unwrapping(Sink sink) {
    return strict ? sink : item -> item.isArray() ? each(item.elements(), sink) : sink.accept(item);
  }

  private boolean each(List<JsonItem> items, Sink sink) {
    for (JsonItem item : items) {
      step();
      if (!sink.accept(item)) {
        return false;
      }
    }
    return true;
  }

  private void structuralError(SqlState state, String message) {
    if (!lenient) {
      throw new DatabaseException(state, message);
    }
  }

  private JsonItem variable(String name) {
    JsonItem value = environment.variables().member(name);
    if (value == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "the JSON path wants a variable $" + name + "; give it in the third argument");
    }
    return value;
  }

  private boolean member(JsonItem item, String name, Sink sink) {
    JsonItem value = item.isObject() ? item.member(name) : null;
    if (value == null && !lenient) {
      throw new DatabaseException(
          SqlState.JSON_MEMBER_NOT_FOUND, "the JSON value has no member \"" + name + "\"");
    }
    return value == null || sink.accept(value);
  }

  private boolean members(JsonItem item, Sink sink) {
    if (!item.isObject()) {
      structuralError(SqlState.JSON_OBJECT_NOT_FOUND, ".* in a JSON path wants an object");
      return true;
    }
    return each(item.children(), sink);
  }

  private boolean descendants(JsonItem item, PathExpression.Descendants step, Sink sink) {
    boolean before = lenient;
    lenient = true;
    try {
      return descend(item, 0, step, sink);
    } finally {
      lenient = before;
    }
  }

  private boolean descend(JsonItem item, int level, PathExpression.Descendants step, Sink sink) {
    boolean selected =
        step.minLevel() == PathExpression.Descendants.LAST
            ? level > 0 && !item.isArray() && !item.isObject()
            : level >= step.minLevel();
    return (!selected || sink.accept(item))
        && (level >= step.maxLevel()
            || each(item.children(), child -> descend(child, level + 1, step, sink)));
  }

  /** In lax mode any other value counts as an array of one element. */
  private List<JsonItem> elementsOf(JsonItem item) {
    if (item.isArray()) {
      return item.elements();
    }
    structuralError(SqlState.JSON_ARRAY_NOT_FOUND, "the JSON path wants an array");
    return strict ? List.of() : List.of(item);
  }

  private boolean elements(JsonItem item, PathExpression.Elements step, Place place, Sink sink) {
    List<JsonItem> all = elementsOf(item);
    Place inside = new Place(place.current(), all.size() - 1);
    for (PathExpression.Range range : step.ranges()) {
      int from = position(range.from(), inside);
      int to = range.to() == null ? from : position(range.to(), inside);
      if (from < 0 || from > to || to >= all.size()) {
        structuralError(
            SqlState.INVALID_JSON_SUBSCRIPT,
            "the JSON array has no elements from " + from + " to " + to);
      }
      int first = Math.clamp(from, 0, all.size());
      if (!each(all.subList(first, Math.clamp(to + 1L, first, all.size())), sink)) {
        return false;
      }
    }
    return true;
  }

  private int position(PathExpression path, Place place) {
    List<JsonItem> items = new ArrayList<>();
    run(path, place, item -> items.add(item) && items.size() < 2);
    if (items.size() == 1 && items.getFirst().isNumber()) {
      BigInteger position = PathNumbers.parse(items.getFirst().text()).toBigInteger();
      if (position.bitLength() < Integer.SIZE) {
        return position.intValue();
      }
    }
    throw new DatabaseException(
        SqlState.INVALID_JSON_SUBSCRIPT,
        "a position in a JSON path is not a single number in the range of INTEGER");
  }

  private boolean filter(JsonItem item, PathExpression.Filter step, Place place, Sink sink) {
    return !Boolean.TRUE.equals(conditions.test(step.condition(), new Place(item, place.last())))
        || sink.accept(item);
  }

  private Sink method(String name, Sink sink) {
    return switch (name) {
      case "type" -> item -> sink.accept(JsonItem.of('"' + typeOf(item) + '"'));
      case "size" ->
          item -> {
            int size = elementsOf(item).size();
            return (size == 0 && !item.isArray())
                || sink.accept(JsonItem.of(Integer.toString(size)));
          };
      case "keyvalue" -> unwrapping(item -> each(pairs(item), sink));
      default -> unwrapping(item -> sink.accept(PathNumbers.method(name, item)));
    };
  }

  private static String typeOf(JsonItem item) {
    PathDatetime datetime = item.datetime();
    return datetime == null ? JsonAccess.typeOf(item.first()) : datetime.typeName();
  }

  /** The id of an object is the position of its text in the document. */
  private static List<JsonItem> pairs(JsonItem item) {
    if (!item.isObject()) {
      throw new DatabaseException(
          SqlState.JSON_OBJECT_NOT_FOUND, ".keyvalue() in a JSON path wants an object");
    }
    List<JsonItem> pairs = new ArrayList<>();
    int id = item.start() - item.document().root();
    item.forEachMember((key, value) -> {
      StringBuilder pair = new StringBuilder("{\"id\": " + id + ", \"key\": ");
      JsonText.quote(pair, key);
      pair.append(", \"value\": ").append(value.text());
      pairs.add(JsonItem.of(pair.append('}').toString()));
    });
    return pairs;
  }

  static JsonItem datetime(JsonItem item, @Nullable String template) {
    if (!item.isString()) {
      throw new DatabaseException(
          SqlState.INVALID_JSON_DATETIME, ".datetime() in a JSON path wants a string");
    }
    return JsonItem.of(
        template == null
            ? DatetimeTemplate.readIso(item.string())
            : DatetimeTemplate.read(item.string(), template));
  }

  private static JsonItem signed(JsonItem item, boolean negative) {
    if (!item.isNumber()) {
      throw new DatabaseException(
          SqlState.JSON_NUMBER_NOT_FOUND, "a sign in a JSON path wants a number");
    }
    return negative ? PathNumbers.item(PathNumbers.parse(item.text()).negate()) : item;
  }

  private BigDecimal operand(PathExpression path, Place place) {
    List<JsonItem> items = unwrapped(path, place);
    if (items.size() != 1 || !items.getFirst().isNumber()) {
      throw new DatabaseException(
          SqlState.SINGLE_JSON_ITEM_REQUIRED,
          "an operand of arithmetic in a JSON path is not a single number");
    }
    return PathNumbers.parse(items.getFirst().text());
  }
}
