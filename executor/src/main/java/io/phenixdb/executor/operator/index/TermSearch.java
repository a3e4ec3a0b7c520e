package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Finds the rows that have some terms in an inverted index. */
record TermSearch(LookupIndex index, Function<Expression, Evaluator> compiler) {

  /** Compiles a condition of {@link KeyCondition.HasTerms}, AND and OR. */
  Candidates.Finder of(KeyCondition condition) {
    return switch (condition) {
      case KeyCondition.And and -> allOf(and.parts().stream().map(this::of).toList());
      case KeyCondition.Or or ->
          Candidates.Finder.anyOf(or.parts().stream().map(this::of).toList());
      case KeyCondition.HasTerms has -> terms(compiler.apply(has.terms()), has.all());
      case KeyCondition.OfColumn _, KeyCondition.When _, KeyCondition.Nearest _ ->
          throw new IllegalArgumentException("an inverted index has no columns");
    };
  }

  private static Candidates.Finder allOf(List<Candidates.Finder> finders) {
    return (table, context) -> {
      List<Candidates> parts = new ArrayList<>();
      for (Candidates.Finder finder : finders) {
        Candidates part = finder.find(table, context);
        if (part != null) {
          parts.add(part);
        }
      }
      return parts.isEmpty() ? null : new Intersection(parts);
    };
  }

  private Candidates.Finder terms(Evaluator array, boolean all) {
    return (table, context) -> {
      ColumnVector value = array.evaluate(Evaluator.ONE_ROW, context);
      List<Candidates> parts = new ArrayList<>();
      if (value.isNull(0) || !(value instanceof ArrayColumn terms)) {
        return new Candidates.Union(parts);
      }
      KeyEncoder key = new KeyEncoder();
      for (int i = terms.offsets()[0]; i < terms.offsets()[1]; i++) {
        key.clear().append(terms.elements().type(), terms.elements(), i);
        parts.add(new Candidates.InRanges(table, index, List.of(KeyRange.startingWith(key))));
      }
      // Every value contains one without terms, such as an empty array.
      return !all ? new Candidates.Union(parts) : parts.isEmpty() ? null : new Intersection(parts);
    };
  }

  /** The rows of the smallest part that the other small parts have too. */
  private static final class Intersection implements Candidates {
    /** Reading this many entries of a part costs about as much as filtering one row. */
    private static final int ENTRIES_A_ROW = 16;

    private final List<Counted> parts;

    private record Counted(Candidates rows, long count) {}

    Intersection(List<Candidates> parts) {
      this.parts =
          parts.stream()
              .map(part -> new Counted(part, part.count()))
              .sorted(Comparator.comparingLong(Counted::count))
              .toList();
    }

    /** Several parts are taken to rule out most rows, which then need no fetch. */
    @Override
    public long count() {
      return parts.getFirst().count / (useful().size() > 1 ? ENTRIES_A_ROW / 2 : 1);
    }

    private List<Counted> useful() {
      long most = parts.getFirst().count * ENTRIES_A_ROW;
      return parts.stream().filter(part -> part.count <= most).toList();
    }

    @Override
    public RowIds open() {
      List<Counted> useful = useful();
      RowIds rows = new Candidates.Union(List.of(useful.getFirst().rows)).open();
      for (Counted part : useful.subList(1, useful.size())) {
        rows = rows.filter(SeenRows.of(part.rows.open())::contains);
      }
      return rows;
    }
  }
}
