package io.phenixdb.graphql;

import graphql.language.Argument;
import graphql.language.FragmentSpread;
import graphql.language.Node;
import graphql.language.VariableReference;
import graphql.schema.DataFetchingEnvironment;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Refuses a filter that holds a variable without a value. GraphQL drops the field of such a
 * variable, and a filter without that condition would select more rows. Used once.
 */
final class FilterVariables {
  private final DataFetchingEnvironment root;
  private final Set<String> visitedFragments = new HashSet<>();

  private FilterVariables(DataFetchingEnvironment root) {
    this.root = root;
  }

  /** Checks the filters of a root field and of all fields below it. */
  static void require(DataFetchingEnvironment root) {
    FilterVariables check = new FilterVariables(root);
    root.getMergedField().getFields().forEach(field -> check.visit(field, false));
  }

  private void visit(Node<?> node, boolean inFilter) {
    switch (node) {
      case VariableReference variable -> {
        if (inFilter && root.getVariables().get(variable.getName()) == null) {
          throw Selection.invalid(
              "the variable $"
                  + variable.getName()
                  + " of a filter is missing or null; use isNull to find NULLs");
        }
      }
      // A variable that is the whole filter may be left out, as the argument itself may.
      case Argument argument when argument.getName().equals("where") ->
          visit(argument.getValue(), !(argument.getValue() instanceof VariableReference));
      case FragmentSpread spread -> {
        if (visitedFragments.add(spread.getName())) {
          visit(Objects.requireNonNull(root.getFragmentsByName().get(spread.getName())), false);
        }
      }
      default -> node.getChildren().forEach(child -> visit(child, inFilter));
    }
  }
}
