package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Base tables that are joined by equalities of their columns alone, and which columns are equal.
 * Read-only once made.
 */
final class JoinTree {
  private final List<AccessPath> tables = new ArrayList<>();
  private final List<RelNode> scans = new ArrayList<>();
  private final List<Column> columns = new ArrayList<>();

  /** By column: another one that it is equal to, or itself. */
  private final List<Integer> equal = new ArrayList<>();

  private List<Integer> outputs = List.of();

  /** A column of a joined table. */
  record Column(int table, int ordinal) {}

  private JoinTree() {}

  /** The joins of a subtree, or null when it has anything else. */
  static @Nullable JoinTree of(RelNode rel) {
    JoinTree tree = new JoinTree();
    List<Integer> outputs = tree.read(rel);
    if (outputs == null || tree.tables.size() < 2) {
      return null;
    }
    tree.outputs = outputs;
    return tree;
  }

  private @Nullable List<Integer> read(RelNode vertex) {
    RelNode rel = vertex.stripped();
    AccessPath path = AccessPath.of(rel);
    if (path != null) {
      List<Integer> fields = new ArrayList<>();
      for (int ordinal : path.columns()) {
        fields.add(column(tables.size(), ordinal));
      }
      tables.add(path);
      scans.add(rel);
      return fields;
    }
    return switch (rel) {
      case Join join when join.getJoinType() == JoinRelType.INNER -> ofJoin(join);
      case Project project
          when project.getProjects().stream().allMatch(RexInputRef.class::isInstance) -> {
        List<Integer> below = read(project.getInput());
        yield below == null
            ? null
            : project.getProjects().stream()
                .map(expression -> below.get(((RexInputRef) expression).getIndex()))
                .toList();
      }
      default -> null;
    };
  }

  private @Nullable List<Integer> ofJoin(Join join) {
    List<Integer> left = read(join.getLeft());
    List<Integer> right = left == null ? null : read(join.getRight());
    if (left == null || right == null) {
      return null;
    }
    List<Integer> fields = new ArrayList<>(left);
    fields.addAll(right);
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (!(conjunct instanceof RexCall call
          && call.getKind() == SqlKind.EQUALS
          && call.getOperands().get(0) instanceof RexInputRef one
          && call.getOperands().get(1) instanceof RexInputRef other
          && one.getType().getSqlTypeName() == other.getType().getSqlTypeName())) {
        return null;
      }
      equal.set(root(fields.get(one.getIndex())), root(fields.get(other.getIndex())));
    }
    return fields;
  }

  private int column(int table, int ordinal) {
    Column column = new Column(table, ordinal);
    int known = columns.indexOf(column);
    if (known >= 0) {
      return known;
    }
    columns.add(column);
    equal.add(equal.size());
    return columns.size() - 1;
  }

  private int root(int column) {
    int at = column;
    while (equal.get(at) != at) {
      at = equal.get(at);
    }
    return at;
  }

  /** The joined tables. */
  List<AccessPath> tables() {
    return tables;
  }

  /** The columns that come out, in order. */
  List<Column> outputs() {
    return outputs.stream().map(columns::get).toList();
  }

  /** What reads a joined table, with its conditions. */
  RelNode scan(int table) {
    return scans.get(table);
  }

  /** The columns of a table that are equal to some column of the others or of the table itself. */
  Set<Integer> joinedColumns(int table) {
    Set<Integer> joined = new TreeSet<>();
    for (int i = 0; i < columns.size(); i++) {
      for (int j = 0; columns.get(i).table() == table && j < columns.size(); j++) {
        if (i != j && root(i) == root(j)) {
          joined.add(columns.get(i).ordinal());
        }
      }
    }
    return joined;
  }

  /** A number that equal columns share. */
  int classOf(int table, int ordinal) {
    return root(columns.indexOf(new Column(table, ordinal)));
  }
}
