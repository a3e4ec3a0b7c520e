package io.phenixdb.planner.migration;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.statement.definition.ResolvedText;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** What the binder made of the nodes of a text, and in which order. Immutable. */
final class Trace {
  final StoredText text;
  final @Nullable Binding binding;
  final PlanningContext context;
  final ResolvedNames names = new ResolvedNames();

  private @Nullable DatabaseException fault;

  /** The index of the first step for each node. */
  private final Map<Key, Integer> steps = new HashMap<>();

  private final IdentityHashMap<SqlNode, Integer> lastSteps = new IdentityHashMap<>();

  /** Identifies a node in all copies of its tree, which share the objects of their positions. */
  record Key(SqlParserPos position, String name) {
    static Key of(SqlNode node) {
      return new Key(
          node.getParserPosition(),
          node instanceof SqlCall call ? call.getKind() + call.getOperator().getName() : "");
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
      return other instanceof Key key && position == key.position && name.equals(key.name);
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(position);
    }
  }

  Trace(Definitions definitions, StoredText text, @Nullable Binding binding, SqlNode tree) {
    this.text = text;
    this.binding = binding;
    this.context = definitions.contextOf(text, binding);
    try {
      QueryPlanning queries = definitions.queries().in(context);
      queries.resolve(ResolvedText.asQuery(text, tree, context, queries), names, false);
    } catch (RuntimeException e) {
      // The text may need a rewrite before it is valid, and the steps so far tell which.
      fault = Definitions.fault(e);
    }
    for (int i = 0; i < names.steps.size(); i++) {
      if (names.steps.get(i).node() instanceof SqlNode node) {
        steps.putIfAbsent(Key.of(node), i);
      }
    }
  }

  /** Whether the binder stopped because a string is no value of the type that it needs. */
  boolean refused(String string) {
    return fault != null
        && fault.state().code().startsWith("22")
        && String.valueOf(fault.getMessage()).contains("'" + string + "'");
  }

  /** The bound form of an expression; null if the binder did not get there. */
  @Nullable RexNode value(SqlNode node) {
    return steps.get(Key.of(node)) instanceof Integer step ? names.steps.get(step).value() : null;
  }

  /** The values that were converted to text after the operands of a node were bound. */
  List<RexNode> convertedToText(SqlNode node) {
    List<RexNode> values = new ArrayList<>();
    for (int i = steps.getOrDefault(Key.of(node), 0) - 1;
        i >= 0 && names.steps.get(i).node() == null;
        i--) {
      values.add(names.steps.get(i).value());
    }
    return values;
  }

  /** The index of the last step for a node or a part of it; -1 without any. */
  int lastStep(SqlNode node) {
    Integer last = lastSteps.get(node);
    if (last == null) {
      last = steps.getOrDefault(Key.of(node), -1);
      for (SqlNode child : Site.children(node)) {
        last = Math.max(last, lastStep(child));
      }
      lastSteps.put(node, last);
    }
    return last;
  }
}
