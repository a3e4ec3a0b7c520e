package io.phenixdb.planner.binder.query;

import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * One row of a modified table, which the executor supplies, as the statement sees it.
 *
 * @param source the names of the statement for the row; those of a view stand for expressions
 * @param stored the columns of the table, which these names read
 * @param pseudo the ids of the pseudo-columns, which a row does not have while it is written
 */
record ShownRow(Source source, List<RexInputRef> stored, List<Integer> pseudo) {
  /** A row with new ids for its columns. */
  static ShownRow of(QueryBinder queries, ModifiedRelation target, Scope scope) {
    Algebra algebra = queries.expressions().algebra();
    FromBinder.Bound item = new FromBinder(queries, scope).bind(target.shown());
    RelNode scan = item.rows().rel();
    while (!scan.getInputs().isEmpty()) {
      scan = scan.getInput(0);
    }
    Relation table =
        Plans.has(item.rows().rel(), Project.class) ? algebra.relation(scan) : item.rows();
    List<RexNode> fields = fields(item.rows().rel(), table.columns(), algebra);
    RexShuttle overTable = Rewrites.substituted(id -> fields.get(item.rows().ids().indexOf(id)));
    Source shown = item.names().sources().getFirst();
    int width = target.definition().columns().size();
    return new ShownRow(
        shown.with(
            shown.columns().stream()
                .map(column -> column.with(column.value().accept(overTable)))
                .toList()),
        IntStream.range(0, width).mapToObj(table::column).toList(),
        table.ids().subList(width, table.ids().size()));
  }

  /**
   * The fields of the operators above a scan, as expressions over one of its rows. Filters do not
   * count.
   */
  private static List<RexNode> fields(RelNode rel, List<RexNode> row, Algebra algebra) {
    List<RexNode> below = rel.getInputs().isEmpty() ? row : fields(rel.getInput(0), row, algebra);
    if (!(rel instanceof Project project)) {
      return below;
    }
    List<RexNode> fields = new ArrayList<>();
    for (RexNode value : project.getProjects()) {
      if (RexUtil.SubQueryFinder.find(value) == null) {
        fields.add(value.accept(Rewrites.substituted(below::get)));
      } else {
        // The subquery reads its outer row through the projection, which must therefore stay.
        List<RexNode> read = new ArrayList<>(below);
        IntStream.range(0, read.size())
            .filter(i -> isPseudo(project.getInput(), i))
            .forEach(i ->
                read.set(i, placeholder(below.get(i).getType(), rel.getCluster().getRexBuilder())));
        RelNode input =
            algebra.project(
                algebra.oneRow(), read, project.getInput().getRowType().getFieldNames());
        Relation computed = algebra.relation(project.copy(project.getTraitSet(), List.of(input)));
        fields.add(
            RexSubQuery.scalar(
                algebra.project(computed, List.of(computed.column(fields.size())), null)));
      }
    }
    return fields;
  }

  private static RexNode placeholder(RelDataType type, RexBuilder builder) {
    return type.isNullable() ? builder.makeNullLiteral(type) : builder.makeZeroLiteral(type);
  }

  private static boolean isPseudo(RelNode rows, int field) {
    return HiddenColumns.PSEUDO_COLUMNS.contains(rows.getRowType().getFieldNames().get(field));
  }

  /** Raises 0A000 if one of some ids is that of a pseudo-column. */
  void requireStored(ImmutableBitSet read, SqlNode place) {
    if (pseudo.stream().anyMatch(read::get)) {
      throw StatementErrors.unsupported(
          place, "a row that is being written has no ctid, xmin or tier", "use its key");
    }
  }
}
