package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.IndexColumn;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.IndexConstraint.Operator;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.FigureKey;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans an exclusion constraint or a deferrable key, each of which is backed by an index. Used
 * once.
 */
record IndexConstraintPlanner(DdlScope scope, TableDraft draft, TableConstraint constraint) {

  /** Adds a deferrable PRIMARY KEY or UNIQUE. */
  void addKey() {
    if (constraint.period != null || constraint.options.nullsNotDistinct()) {
      throw StatementErrors.unsupported(
          constraint,
          "a key with WITHOUT OVERLAPS or NULLS NOT DISTINCT cannot be DEFERRABLE",
          null);
    }
    List<Integer> columns = ConstraintPlanner.keyColumns(draft, constraint.columns);
    boolean primary = constraint.constraintKind() == TableConstraint.Kind.PRIMARY_KEY;
    if (primary) {
      draft.requireValues(columns);
    }
    add(
        primary ? name(List.of(), "pkey") : name(draft.names(columns), "key"),
        columns,
        IndexClauses.DEFAULT,
        primary ? IndexConstraint.Kind.PRIMARY_KEY : IndexConstraint.Kind.UNIQUE,
        Collections.nCopies(columns.size(), Operator.EQUAL));
  }

  /** Adds EXCLUDE. Storage finds rows by the columns that must be equal, whatever the method is. */
  void addExclusion() {
    IndexedColumns columns = new IndexedColumns(scope, draft, constraint.condition);
    List<Operator> operators = new ArrayList<>();
    for (SqlNode element : constraint.columns) {
      columns.add((IndexColumn) element);
      DataType type = draft.columns.get(columns.ordinals().getLast()).type();
      ConstraintPlanner.requireEquality(element, type);
      operators.add(operator(element, constraint.options.operators().get(operators.size()), type));
    }
    columns.addCondition();
    String method = constraint.options.method();
    boolean ordered = method == null || method.equals("btree");
    add(
        name(columns.words(), "excl"),
        columns.ordinals(),
        new IndexClauses(ordered ? null : method, !ordered, columns.keys(), List.of(), Map.of()),
        IndexConstraint.Kind.EXCLUDE,
        operators);
  }

  private static Operator operator(SqlNode place, String symbol, DataType type) {
    boolean range = type.extension() != null && type.extension().boundType() != null;
    return switch (symbol) {
      case "=" -> Operator.EQUAL;
      case "<>", "!=" -> Operator.NOT_EQUAL;
      case String overlaps when overlaps.equals("&&") && (range || FigureKey.supports(type)) ->
          Operator.OVERLAPS;
      default ->
          throw StatementErrors.unsupported(
              place,
              "an exclusion constraint does not support " + symbol + " for type " + type,
              "use =, <>, or && of ranges, boxes or circles");
    };
  }

  private QualifiedName name(List<String> parts, String suffix) {
    String schema = draft.name.schema();
    Predicate<String> taken =
        name -> draft.isConstraint(name) || scope.isIndex(new QualifiedName(schema, name));
    String wanted = ConstraintPlanner.name(draft, constraint, parts, suffix);
    if (constraint.name != null && taken.test(wanted)) {
      throw StatementErrors.at(
          constraint, SqlState.DUPLICATE_TABLE, "index \"" + wanted + "\" already exists");
    }
    return new QualifiedName(schema, Naming.free(wanted, taken));
  }

  private void add(
      QualifiedName name,
      List<Integer> columns,
      IndexClauses options,
      IndexConstraint.Kind kind,
      List<Operator> operators) {
    if (columns.stream()
        .map(draft.columns::get)
        .anyMatch(column -> column.collation() != null && !column.collation().deterministic())) {
      throw StatementErrors.unsupported(
          constraint, "this constraint does not support nondeterministic collations", null);
    }
    TableConstraint.Timing timing = constraint.timing;
    draft.newIndexes.add(
        new IndexDefinition(
            scope.newId(),
            name,
            draft.id,
            columns,
            false,
            options,
            new IndexConstraint(kind, operators, timing.deferrable(), timing.deferred(), false)));
  }
}
