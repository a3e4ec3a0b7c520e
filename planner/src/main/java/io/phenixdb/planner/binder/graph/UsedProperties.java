package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.planner.syntax.Calls;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/**
 * Tells from syntax which properties may be read, so that a copy of a graph leaves out the others.
 */
final class UsedProperties {
  /** The functions of a variable that read no property. */
  private static final Set<String> WITHOUT_PROPERTIES =
      Set.of("PATH_LENGTH", "TOTAL_COST", "VERTEX_ID", "EDGE_ID", "VERTICES", "EDGES");

  private UsedProperties() {}

  /** The properties that a pattern names; all if it may use an element or a path as a whole. */
  static Predicate<String> of(GraphTable pattern) {
    return readsAll(pattern) ? _ -> true : named(pattern);
  }

  /** The same for the arguments of an algorithm, where a string can name a property too. */
  static Predicate<String> ofArguments(SqlCall call) {
    Set<String> texts =
        Calls.within(call, SqlCharStringLiteral.class).stream()
            .map(text -> text.getValueAs(String.class))
            .collect(Collectors.toSet());
    return readsAll(call) ? _ -> true : named(call).or(texts::contains);
  }

  /** The name of a period stands for properties that the text does not name. */
  private static boolean readsAll(SqlNode tree) {
    List<SqlCall> calls = Calls.within(tree, SqlCall.class);
    return calls.stream().anyMatch(call -> call.isA(Set.of(SqlKind.CONTAINS, SqlKind.OVERLAPS)))
        || calls.stream()
            .flatMap(UsedProperties::arguments)
            .anyMatch(UsedProperties::mayBeVariable);
  }

  private static Predicate<String> named(SqlNode tree) {
    Set<String> names =
        Calls.within(tree, SqlIdentifier.class).stream()
            .flatMap(name -> name.names.stream().skip(1))
            .collect(Collectors.toSet());
    return names::contains;
  }

  /** The operands that are values, without the names that a pattern declares. */
  private static Stream<SqlNode> arguments(SqlCall call) {
    if (call instanceof GraphTable pattern) {
      return pattern.columns.stream();
    }
    if (call.getClass().getPackageName().equals(GraphTable.class.getPackageName())
        || WITHOUT_PROPERTIES.contains(call.getOperator().getName().toUpperCase(Locale.ROOT))) {
      return Stream.empty();
    }
    boolean aliased = call.getKind() == SqlKind.AS || call.getKind() == SqlKind.ARGUMENT_ASSIGNMENT;
    return call.getOperandList().stream()
        .limit(aliased ? 1 : Long.MAX_VALUE)
        .filter(Objects::nonNull);
  }

  private static boolean mayBeVariable(SqlNode node) {
    return switch (node) {
      case SqlIdentifier name -> name.isSimple() || (name.isStar() && name.names.size() > 1);
      case SqlNodeList list -> list.stream().anyMatch(UsedProperties::mayBeVariable);
      default -> false;
    };
  }
}
