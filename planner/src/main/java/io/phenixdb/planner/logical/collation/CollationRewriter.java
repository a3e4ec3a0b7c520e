package io.phenixdb.planner.logical.collation;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.sql.SqlKind;

/**
 * Derives the collation of each field from the tables up, and rewrites each operator that compares
 * texts. Confined to one statement.
 */
public final class CollationRewriter {
  private final Keys keys;
  private final Map<CorrelationId, List<Derivation>> outerRows = new HashMap<>();
  private final Map<String, List<Derivation>> workingTables = new HashMap<>();

  /** A rewritten operator with the collations of its fields. */
  record Result(RelNode rel, List<Derivation> fields) {}

  /** A rewriter that makes expressions with a builder. */
  public CollationRewriter(ExpressionBuilder builder) {
    this.keys = new Keys(builder);
  }

  /** A query with the same row type that needs no collations. */
  public RelNode rewrite(RelNode query) {
    return visit(query).rel();
  }

  /** The same for a query whose rows later ones read from a working table. */
  public RelNode rewrite(String workingTable, RelNode query) {
    Result result = visit(query);
    workingTables.put(workingTable, result.fields().stream().map(Derivation::ofResult).toList());
    return result.rel();
  }

  /** Notes the types of a working table that another statement fills. */
  public void declare(String workingTable, List<DataType> types) {
    workingTables.put(workingTable, types.stream().map(Derivation::of).toList());
  }

  /** The types of a query's result with their collations. */
  public List<DataType> collated(RelNode query, List<DataType> types) {
    List<Derivation> fields = visit(query).fields();
    return IntStream.range(0, types.size())
        .mapToObj(i -> fields.get(i).applyTo(types.get(i)))
        .toList();
  }

  List<Derivation> outerFields(CorrelationId id) {
    return requireNonNull(outerRows.get(id));
  }

  Result visit(RelNode rel) {
    return switch (rel) {
      case TableScan scan -> new Result(scan, fields(scan));
      case Sort sort -> sort(sort);
      case SetOp operation -> setOperation(operation);
      case RepeatUnion recursion -> recursion(recursion);
      case Aggregate aggregate ->
          new CollatedAggregate(aggregate, visit(aggregate.getInput()), keys).rewritten();
      default -> other(rel);
    };
  }

  private List<Derivation> fields(TableScan scan) {
    List<Derivation> fields = new ArrayList<>(defaults(scan));
    if (scan.getTable().unwrap(TableDefinition.class) instanceof TableDefinition table) {
      for (int i = 0; i < table.columns().size(); i++) {
        fields.set(i, Derivation.of(table.columns().get(i).type()));
      }
    }
    return workingTables.getOrDefault(String.join(".", scan.getTable().getQualifiedName()), fields);
  }

  private static List<Derivation> defaults(RelNode rel) {
    return rel.getRowType().getFieldList().stream()
        .map(field -> CollatedExpressions.ofResult(field.getType(), List.of()))
        .toList();
  }

  private Result sort(Sort sort) {
    Result input = visit(sort.getInput());
    RelNode keyed =
        keys.of(
            input.rel(),
            i ->
                sort.getCollation().getKeys().contains(i)
                    ? input.fields().get(i).forOrder()
                    : Derivation.DEFAULT);
    CollatedExpressions limits = new CollatedExpressions(this, keys, List.of());
    RelNode sorted =
        sort.copy(
            sort.getTraitSet(),
            keyed,
            sort.getCollation(),
            limits.apply(sort.offset),
            limits.apply(sort.fetch));
    return new Result(keys.restored(sorted, sort.getRowType()), input.fields());
  }

  private Result setOperation(SetOp operation) {
    List<Result> inputs = operation.getInputs().stream().map(this::visit).toList();
    List<Derivation> fields =
        IntStream.range(0, operation.getRowType().getFieldCount())
            .mapToObj(i ->
                inputs.stream()
                    .map(input -> input.fields().get(i))
                    .reduce(Derivation.DEFAULT, Derivation::combine))
            .toList();
    boolean compares = !operation.all || operation.kind != SqlKind.UNION;
    List<RelNode> keyed =
        inputs.stream()
            .map(input ->
                keys.of(
                    input.rel(), i -> compares ? fields.get(i).forEquality() : Derivation.DEFAULT))
            .toList();
    return new Result(
        keys.restored(operation.copy(operation.getTraitSet(), keyed), operation.getRowType()),
        fields);
  }

  /** The fields of a recursive query have the collations of its first part. */
  private Result recursion(RepeatUnion recursion) {
    Result seed = visit(recursion.getSeedRel());
    if (!recursion.all
        && seed.fields().stream().anyMatch(field -> !field.forEquality().isDefault())) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a recursive UNION does not support nondeterministic collations; write UNION ALL");
    }
    if (recursion.getTransientTable() instanceof RelOptTable table) {
      workingTables.put(String.join(".", table.getQualifiedName()), seed.fields());
    }
    RelNode step = visit(recursion.getIterativeRel()).rel();
    return new Result(
        recursion.copy(recursion.getTraitSet(), List.of(seed.rel(), step)), seed.fields());
  }

  /** An operator whose expressions read the fields of its inputs side by side. */
  private Result other(RelNode rel) {
    List<RelNode> inputs = new ArrayList<>();
    List<Derivation> fields = new ArrayList<>();
    // The right side of a lateral join reads the fields of the left, which are in the list by then.
    rel.getVariablesSet().forEach(id -> outerRows.put(id, fields));
    for (RelNode input : rel.getInputs()) {
      Result result = visit(input);
      inputs.add(result.rel());
      boolean sameQuery = input instanceof Aggregate;
      result.fields().forEach(field -> fields.add(sameQuery ? field : field.ofResult()));
    }
    CollatedExpressions expressions = new CollatedExpressions(this, keys, fields);
    RelNode rewritten =
        (inputs.equals(rel.getInputs()) ? rel : rel.copy(rel.getTraitSet(), inputs))
            .accept(expressions);
    int width = rel.getRowType().getFieldCount();
    return new Result(
        rewritten,
        switch (rel) {
          case Project project ->
              project.getProjects().stream().map(expressions::derivation).toList();
          case Join _, Correlate _, Filter _ -> fields.subList(0, width);
          case SingleRel single when single.getRowType().equals(single.getInput().getRowType()) ->
              fields;
          case Uncollect _ ->
              IntStream.range(0, width)
                  .mapToObj(i ->
                      i < fields.size() && !fields.get(i).isDefault()
                          ? fields.get(i)
                          : defaults(rel).get(i))
                  .toList();
          default -> defaults(rel);
        });
  }
}
