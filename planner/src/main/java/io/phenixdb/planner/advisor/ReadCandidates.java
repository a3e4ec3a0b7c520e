package io.phenixdb.planner.advisor;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.TextFunction;
import io.phenixdb.planner.optimizer.adapter.segment.IndexMethod;
import io.phenixdb.planner.optimizer.adapter.segment.IndexMethod.Narrowing;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The indexes that could serve one read of a table. Each part of a condition is a possible key, and
 * each {@link IndexMethod} says whether it could search by that key. Used once.
 */
final class ReadCandidates {
  private static final int MAX_KEYS = 4;

  private final TableRead read;
  private final TableDefinition table;
  private final KeySql text;
  private final List<IndexCandidate> found = new ArrayList<>();

  /** The keys that the conditions fix, in the order of the table's columns. */
  private final List<Expression> fixed;

  ReadCandidates(TableRead read) {
    this.read = read;
    this.table = read.table();
    this.text = new KeySql(table);
    this.fixed =
        keys(IndexMethod.ORDERED, Narrowing.VALUES).stream()
            .sorted(Comparator.comparingInt(key -> Collections.min(ColumnPositions.of(key))))
            .toList();
  }

  List<IndexCandidate> all() {
    List<Expression> wanted =
        read.keys().stream().map(ReadCandidates::bare).takeWhile(this::canBeKey).toList();
    List<Expression> ordered = afterFixed(wanted);
    add(IndexMethod.ORDERED, ordered, null);
    if (predicate() instanceof Expression predicate) {
      add(IndexMethod.ORDERED, ordered.isEmpty() ? firstColumn(predicate) : ordered, predicate);
    }
    if (wanted.isEmpty()) {
      // A key that can fail must not keep the others from being tried.
      add(
          IndexMethod.ORDERED,
          fixed.stream().filter(TotalExpressions::neverFails).limit(MAX_KEYS).toList(),
          null);
      for (IndexMethod method : IndexMethod.values()) {
        keys(method, Narrowing.PART).forEach(key -> addEndingWith(method, key));
      }
      read.conjuncts().forEach(this::addText);
    }
    return found;
  }

  private void addEndingWith(IndexMethod method, Expression key) {
    if (method != IndexMethod.ORDERED) {
      add(method, List.of(key), null);
    }
    if (method != IndexMethod.INVERTED) {
      add(method, afterFixed(List.of(key)), null);
    }
  }

  private List<Expression> afterFixed(List<Expression> keys) {
    return Stream.concat(fixed.stream(), keys.stream()).distinct().limit(MAX_KEYS).toList();
  }

  private List<Expression> keys(IndexMethod method, Narrowing narrowing) {
    return read.conjuncts().stream()
        .flatMap(conjunct ->
            keysIn(conjunct, method, conjunct).stream()
                .filter(key -> method.narrowing(table, key, conjunct) == narrowing))
        .map(TotalExpressions::withSafeCast)
        .distinct()
        .toList();
  }

  /** The innermost parts by which a method can search for a condition. */
  private List<Expression> keysIn(Expression part, IndexMethod method, Expression condition) {
    List<Expression> inner =
        Operands.of(part).stream()
            .flatMap(each -> keysIn(each, method, condition).stream())
            .toList();
    boolean serves =
        inner.isEmpty()
            && (part instanceof Expression.Column || part.type().kind() != TypeKind.BOOLEAN)
            && canBeKey(part)
            && method.narrowing(table, part, condition) != Narrowing.NONE;
    return serves ? List.of(part) : inner;
  }

  private boolean canBeKey(Expression value) {
    return !ColumnPositions.of(value).isEmpty()
        && Immutability.isImmutable(value)
        && text.of(value) != null;
  }

  /**
   * The conditions that no key serves and that are the same in every execution; or null. A constant
   * may be another one the next time.
   */
  private @Nullable Expression predicate() {
    List<Expression> conjuncts =
        read.conjuncts().stream()
            .filter(conjunct -> canBeKey(conjunct) && !hasConstant(conjunct))
            .filter(conjunct -> keysIn(conjunct, IndexMethod.ORDERED, conjunct).isEmpty())
            .toList();
    return conjuncts.isEmpty() ? null : Operands.and(conjuncts);
  }

  private static boolean hasConstant(Expression value) {
    return value instanceof Expression.Constant
        || Operands.of(value).stream().anyMatch(ReadCandidates::hasConstant);
  }

  private List<Expression> firstColumn(Expression value) {
    int ordinal = Collections.min(ColumnPositions.of(value));
    return List.of(new Expression.Column(ordinal, table.columns().get(ordinal).type()));
  }

  /** A join or sort key without the conversions that the comparison has added. */
  private static Expression bare(Expression key) {
    return switch (key) {
      case Expression.Cast cast when cast.operand() instanceof Expression.Column column -> column;
      case Expression.Call call
          when call.function() == TextFunction.TRIM_TRAILING
              && call.arguments().getFirst().type().kind() == TypeKind.CHAR ->
          bare(call.arguments().getFirst());
      default -> key;
    };
  }

  private void add(IndexMethod method, List<Expression> keys, @Nullable Expression predicate) {
    if (keys.isEmpty()) {
      return;
    }
    List<String> texts = keys.stream().flatMap(key -> Stream.ofNullable(text.ofKey(key))).toList();
    String definition = method.definition(texts, keys.getLast().type().kind());
    add(
        IndexCandidate.Kind.of(method),
        Stream.concat(keys.stream(), Stream.ofNullable(predicate)).toList(),
        predicate == null ? definition : definition + " WHERE " + text.of(predicate));
  }

  private void addText(Expression conjunct) {
    if (conjunct instanceof Expression.Call match
        && match.function() == SearchFunction.TS_MATCHES) {
      Expression first = match.arguments().getFirst();
      Expression words = first instanceof Expression.Cast cast ? cast.operand() : first;
      if (canBeKey(words)) {
        add(IndexCandidate.Kind.TEXT, List.of(words), "USING gin (" + text.of(words) + ")");
      }
    }
  }

  private void add(IndexCandidate.Kind kind, List<Expression> parts, String definition) {
    found.add(
        new IndexCandidate(
            table,
            kind,
            parts.stream()
                .flatMap(part -> ColumnPositions.of(part).stream().sorted())
                .distinct()
                .toList(),
            definition,
            !parts.stream().allMatch(TotalExpressions::neverFails)));
  }
}
