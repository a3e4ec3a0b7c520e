package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.PathPrefix;
import io.phenixdb.planner.binder.graph.PathShape.Comparison;
import io.phenixdb.planner.rewrite.graph.Names;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * The conditions inside a path: those on one element stay with it, those on several become
 * comparisons of the path's shape. Used for one path.
 */
final class PathConditions {
  /** What cannot fail, whatever the values are. */
  private static final Set<SqlKind> HARMLESS =
      EnumSet.of(
          SqlKind.AND,
          SqlKind.OR,
          SqlKind.NOT,
          SqlKind.EQUALS,
          SqlKind.NOT_EQUALS,
          SqlKind.LESS_THAN,
          SqlKind.LESS_THAN_OR_EQUAL,
          SqlKind.GREATER_THAN,
          SqlKind.GREATER_THAN_OR_EQUAL,
          SqlKind.IS_NULL,
          SqlKind.IS_NOT_NULL,
          SqlKind.BETWEEN);

  private final PatternReader reader;
  private final List<Comparison> comparisons = new ArrayList<>();

  PathConditions(PatternReader reader) {
    this.reader = reader;
  }

  /** Compares two elements. */
  void add(Comparison.Kind kind, ElementVariable one, ElementVariable other) {
    comparisons.add(new Comparison(kind, List.of(one, other), null));
  }

  /** Lets a part repeat only what its mode allows. */
  void restrict(PathPrefix.Mode mode, List<ElementVariable> vertices, List<ElementVariable> edges) {
    List<ElementVariable> elements = mode == PathPrefix.Mode.TRAIL ? edges : vertices;
    int last = elements.size() - 1;
    for (int i = 0; mode != PathPrefix.Mode.WALK && i < last; i++) {
      for (int j = i + 1; j <= last; j++) {
        boolean closing = mode == PathPrefix.Mode.SIMPLE && i == 0 && j == last;
        if (!closing) {
          add(Comparison.Kind.DIFFERENT, elements.get(i), elements.get(j));
        }
      }
    }
  }

  /** Adds the condition of a parenthesised part. */
  void add(SqlNode condition, PathShape.Part part) {
    List<SqlNode> conjuncts = conjuncts(new PreviousEdges(reader, part).replaced(condition));
    Set<ElementVariable> own = part.elements();
    for (int i = 0; i < conjuncts.size(); i++) {
      Set<ElementVariable> elements = variables(conjuncts.get(i));
      if (elements.stream().noneMatch(own::contains)) {
        elements.add(part.hops().getFirst().edge()); // asked of each repetition
      }
      if (elements.size() == 1 && !reader.readsOutside(conjuncts.get(i))) {
        elements.iterator().next().conditions.add(conjuncts.get(i));
      } else {
        compare(conjuncts, i, elements);
      }
    }
  }

  /** Adds conditions on the whole path. */
  void add(List<SqlNode> conjuncts) {
    for (int i = 0; i < conjuncts.size(); i++) {
      Set<ElementVariable> elements = variables(conjuncts.get(i));
      for (ElementVariable element : elements) {
        if (element.group) {
          throw StatementErrors.unsupported(
              conjuncts.get(i),
              "variable "
                  + element.name
                  + " refers to many elements and cannot decide which path is chosen",
              "put a condition on each of them beside the variable, or search with ALL or a mode");
        }
      }
      compare(conjuncts, i, elements);
    }
  }

  /** The shape with the comparisons that the conditions of its elements hold, too. */
  PathShape complete(PathShape shape) {
    Set<ElementVariable> elements = new LinkedHashSet<>(shape.between());
    for (PathShape.Part part : shape.parts()) {
      elements.addAll(part.elements());
      part.elements()
          .forEach(
              element -> element.conditions.replaceAll(new PreviousEdges(reader, part)::replaced));
    }
    for (ElementVariable element : elements) {
      List<SqlNode> written = List.copyOf(element.conditions);
      element.conditions.clear();
      for (SqlNode condition : written) {
        separate(element, condition);
      }
    }
    PathShape complete =
        new PathShape(shape.left(), shape.parts(), shape.between(), shape.right(), comparisons);
    check(complete);
    return complete;
  }

  private void separate(ElementVariable element, SqlNode condition) {
    List<SqlNode> conjuncts = conjuncts(condition);
    for (int i = 0; i < conjuncts.size(); i++) {
      Set<ElementVariable> read = variables(conjuncts.get(i));
      read.add(element);
      if (read.size() == 1 && !reader.readsOutside(conjuncts.get(i))) {
        element.conditions.add(conjuncts.get(i));
      } else {
        compare(conjuncts, i, read);
      }
    }
  }

  /**
   * Adds a conjunct that reads several elements. What stands before it may guard it, as in {@code
   * b.x <> 0 AND a.x / b.x > 1}.
   */
  private void compare(List<SqlNode> conjuncts, int index, Set<ElementVariable> elements) {
    SqlNode condition = conjuncts.get(index);
    List<SqlNode> guarded = new ArrayList<>();
    for (SqlNode before : mayFail(condition) ? conjuncts.subList(0, index) : List.<SqlNode>of()) {
      if (elements.containsAll(variables(before))) {
        guarded.add(before);
      }
    }
    guarded.add(condition);
    comparisons.add(
        new Comparison(
            Comparison.Kind.CONDITION,
            List.copyOf(elements),
            new Names(condition.getParserPosition()).and(guarded)));
  }

  /** The operands of a conjunction. */
  static List<SqlNode> conjuncts(SqlNode condition) {
    if (condition.getKind() != SqlKind.AND) {
      return List.of(condition);
    }
    List<SqlNode> conjuncts = new ArrayList<>();
    ((SqlCall) condition).getOperandList().forEach(each -> conjuncts.addAll(conjuncts(each)));
    return conjuncts;
  }

  private static boolean mayFail(SqlNode condition) {
    return Calls.anyIn(condition, call -> !HARMLESS.contains(call.getKind()));
  }

  /** The elements read so far that a condition names. */
  Set<ElementVariable> variables(SqlNode condition) {
    Set<ElementVariable> variables = new LinkedHashSet<>();
    for (SqlIdentifier id : PatternGroups.freeNames(condition)) {
      ElementVariable element = reader.known(id.names.getFirst());
      if (element != null) {
        variables.add(element);
      }
    }
    return variables;
  }

  /** Refuses what no place of the path can decide. */
  private static void check(PathShape shape) {
    Set<ElementVariable> all = new LinkedHashSet<>(shape.between());
    all.add(shape.left());
    all.add(shape.right());
    shape.parts().forEach(part -> all.addAll(part.elements()));
    List<Comparison> incomplete = new PathMemory(shape).incomplete();
    if (!shape.readsPrevious() && new PathMemory(shape.reversed()).incomplete().isEmpty()) {
      return; // searched from its end
    }
    for (Comparison comparison : incomplete) {
      SqlNode condition = java.util.Objects.requireNonNull(comparison.condition());
      for (ElementVariable element : comparison.elements()) {
        if (!all.contains(element) && element.previousOf == null) {
          throw StatementErrors.unsupported(
              condition,
              "a condition inside a path cannot read variable " + element.name + " outside",
              "compare the ends of the path in the WHERE after the pattern");
        }
      }
      long groups =
          shape.parts().stream()
              .filter(part -> !part.quantifier().isOnce())
              .filter(part -> comparison.elements().stream().anyMatch(part.elements()::contains))
              .count();
      if (groups > 1) {
        throw StatementErrors.at(
            condition,
            SqlState.GROUPING_ERROR,
            "a condition reads the elements of two quantified parts of a path",
            "each of them refers to many elements; compare aggregates of them after the pattern");
      }
      throw StatementErrors.unsupported(
          condition,
          "a condition inside a quantified part cannot read an element that comes after the part",
          "write the path the other way round, beginning at that element");
    }
  }
}
