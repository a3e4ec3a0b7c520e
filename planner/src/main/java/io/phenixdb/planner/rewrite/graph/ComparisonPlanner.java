package io.phenixdb.planner.rewrite.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathSpecification.Step;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans the conditions that read several elements of a path: as expressions over a table that has a
 * column for each value that they read.
 */
record ComparisonPlanner(
    GraphPattern pattern, StepPlanner steps, QueryPlanning queries, GivenColumns given) {
  private static final String TABLE = "path elements";
  private static final long TABLE_ID = Long.MAX_VALUE;
  private static final String VALUE = "value";
  private static final String GIVEN = "given";

  PathAutomaton.Comparison plan(PathShape.Comparison comparison) {
    return switch (comparison.kind()) {
      case SAME -> new PathAutomaton.Identity(true);
      case DIFFERENT -> new PathAutomaton.Identity(false);
      case CONDITION -> condition(comparison);
    };
  }

  private PathAutomaton.Condition condition(PathShape.Comparison comparison) {
    Values values = new Values(comparison.elements());
    SqlNode condition = requireNonNull(requireNonNull(comparison.condition()).accept(values));
    List<ColumnDefinition> columns = new ArrayList<>();
    for (int i = 0; i < values.found.size(); i++) {
      columns.add(column(columns.size(), VALUE + i, values.found.get(i).type()));
    }
    for (int position : values.outer) {
      columns.add(column(columns.size(), GIVEN + position, given.types().get(position)));
    }
    TableDefinition table =
        new TableDefinition(
            TABLE_ID,
            new QualifiedName(steps.schema(), TABLE),
            columns,
            null,
            List.of(),
            List.of(),
            List.of(),
            null,
            null);
    return new PathAutomaton.Condition(
        values.found,
        values.outer,
        StepPlanner.condition(queries.expression(condition, table, TABLE), condition));
  }

  private static ColumnDefinition column(int position, String name, DataType type) {
    return new ColumnDefinition(position + 1, name, type, true);
  }

  /** Puts columns in the place of what a condition reads of elements. */
  private final class Values extends CopyingShuttle {
    private final List<ElementVariable> elements;
    private final List<PathAutomaton.ElementValue> found = new ArrayList<>();

    /** Positions among the given columns. */
    private final List<Integer> outer = new ArrayList<>();

    Values(List<ElementVariable> elements) {
      this.elements = elements;
    }

    @Override
    public SqlNode visit(SqlLiteral literal) {
      return literal.clone(literal.getParserPosition());
    }

    @Override
    public @Nullable SqlNode visit(SqlCall call) {
      if (VariableFunctions.isOfElement(call)
          && pattern.element(((SqlIdentifier) call.operand(0)).getSimple()) != null) {
        return value(call, ((SqlIdentifier) call.operand(0)).getSimple());
      }
      if (OuterColumns.isQuery(call)) {
        return steps.subquery(call);
      }
      return super.visit(call);
    }

    @Override
    public SqlNode visit(SqlIdentifier id) {
      String name = id.names.getFirst();
      if (pattern.isVariable(name)) {
        return value(id, name);
      }
      if (id.names.size() == 1) {
        return (SqlNode) id.clone(id.getParserPosition());
      }
      int position = given.position(id);
      if (!outer.contains(position)) {
        outer.add(position);
      }
      return new Names(id.getParserPosition()).name(TABLE, GIVEN + position);
    }

    private SqlNode value(SqlNode written, String name) {
      ElementVariable element = pattern.element(name);
      int position = element == null ? 0 : Math.max(0, elements.indexOf(element));
      PathAutomaton.ElementValue value = read(position, written);
      int column = found.indexOf(value);
      if (column < 0) {
        column = found.size();
        found.add(value);
      }
      return new Names(written.getParserPosition()).name(TABLE, VALUE + column);
    }

    /** The value in one type, whichever table the element is of. */
    private PathAutomaton.ElementValue read(int position, SqlNode written) {
      List<Step> values = steps.values(elements.get(position), written);
      Set<DataType> types = types(values);
      if (types.size() > 1) {
        DataType common = common(types);
        SqlNode cast = Trees.cast(written, common);
        values = steps.values(elements.get(position), cast);
        types = Set.of(common);
      }
      DataType type = types.isEmpty() ? DataType.NULL : types.iterator().next();
      return new PathAutomaton.ElementValue(position, values, type);
    }
  }

  private static Set<DataType> types(List<Step> values) {
    return values.stream()
        .map(value -> requireNonNull(value.condition()))
        .map(Expression::type)
        .collect(Collectors.toSet());
  }

  private DataType common(Set<DataType> types) {
    List<SqlNode> all =
        types.stream()
            .sorted(Comparator.comparing(DataType::toString))
            .<SqlNode>map(type -> SelectBuilder.select(Trees.nullOf(type)).build())
            .toList();
    return queries.columns(Trees.unionAll(all)).getFirst().type();
  }
}
