package io.phenixdb.sqltests.reference;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides an INSERT, UPDATE, DELETE or MERGE row by row. Used once. */
final class Modification {
  // The actions in the first column of the input of a MERGE.
  private static final int NOTHING = 0;
  private static final int INSERT = 1;
  private static final int UPDATE = 2;
  private static final int DELETE = 3;

  private final Scalars scalars;
  private final Choices choices;
  private final Contents contents;
  private final ModifyPlan.OfTable plan;
  private final TableDefinition table;
  private final List<DataType> types;
  private final Map<Expression, Scalars.Computation> compiled = new IdentityHashMap<>();
  private final Set<Long> touched = new HashSet<>();
  private final List<Row> returned = new ArrayList<>();

  Modification(Evaluation evaluation, Contents contents, ModifyPlan.OfTable plan) {
    this.scalars = evaluation.scalars();
    this.choices = evaluation.choices();
    this.contents = contents;
    this.plan = plan;
    this.table = plan.table();
    this.types = Tables.typesOf(table);
  }

  /** Changes the table. Returns a row for each changed row, with the columns of RETURNING. */
  Rows run(Rows input) {
    if (plan.isOfView()) {
      throw new NotEvaluated(Expectation.TRIGGERS);
    }
    var unused = contents.of(table);
    switch (plan) {
      case ModifyPlan.Insert insert
          when insert.onConflict() instanceof ModifyPlan.OnConflict rule ->
          input.inSomeOrder(choices).forEach(row -> upsert(row, rule));
      case ModifyPlan.Insert _ -> input.all(choices).forEach(this::insert);
      case ModifyPlan.Update _ ->
          oneForEachTarget(input).forEach(row -> update(id(row, 0), row.slice(1, row.width())));
      case ModifyPlan.Delete _ ->
          oneForEachTarget(input).forEach(row -> delete(id(row, 0), row.slice(1, row.width())));
      case ModifyPlan.Merge _ -> {
        input.all(choices).forEach(this::merge);
        contents.allowKeyConflicts(table, touched);
      }
    }
    return Rows.unordered(returned);
  }

  private static long id(Row row, int column) {
    return (Long) requireNonNull(row.get(column));
  }

  /** A row with several join partners is changed for any one of them. */
  private List<Row> oneForEachTarget(Rows input) {
    return scalars
        .grouped(input.all(choices), row -> row.slice(0, 1), List.of(DataType.BIGINT))
        .stream()
        .map(choices::oneOf)
        .toList();
  }

  private void merge(Row row) {
    int action = row.get(0) instanceof Long code ? code.intValue() : NOTHING;
    Row values = row.slice(2, row.width());
    switch (action) {
      case NOTHING -> {}
      case INSERT -> insert(values);
      case UPDATE -> update(untouched(id(row, 1)), values);
      case DELETE -> delete(untouched(id(row, 1)), values);
      default -> throw new Violation(SqlState.INSUFFICIENT_PRIVILEGE, "a row policy");
    }
  }

  private long untouched(long id) {
    if (touched.contains(id)) {
      throw new Violation(SqlState.CARDINALITY_VIOLATION, "a row would be changed twice");
    }
    return id;
  }

  private void upsert(Row proposed, ModifyPlan.OnConflict rule) {
    List<Long> conflicts =
        (rule.key() < 0 ? table.keys() : List.of(table.key(rule.key())))
            .stream().flatMap(key -> contents.holders(table, key, proposed).stream()).toList();
    if (conflicts.isEmpty()) {
      insert(proposed);
      return;
    }
    check(proposed, ModifyPlan.Check.Rule.INSERT_POLICY, false);
    if (rule.update() instanceof List<Expression> update) {
      // Keys are checked after the statement, so an earlier update may have left two holders.
      long id =
          untouched(
              conflicts.size() > 1 && choices.either()
                  ? conflicts.getLast()
                  : conflicts.getFirst());
      Row existing = current(id);
      Row both = existing.plus(proposed);
      List<DataType> bothTypes = Stream.concat(types.stream(), types.stream()).toList();
      // The engine lets no condition see a hidden row. PostgreSQL evaluates WHERE first.
      boolean hidden =
          rule.reachable() != null && !Scalars.isTrue(value(rule.reachable(), existing, types));
      if ((!hidden || choices.either())
          && rule.where() != null
          && !Scalars.isTrue(value(rule.where(), both, bothTypes))) {
        return;
      }
      if (hidden) {
        throw new Violation(SqlState.INSUFFICIENT_PRIVILEGE, "a row policy");
      }
      List<DataType> allTypes =
          Stream.concat(bothTypes.stream(), rule.shared().stream().map(Expression::type)).toList();
      update(
          id,
          scalars.convert(
              values(update, both.plus(values(rule.shared(), both, bothTypes)), allTypes),
              update.stream().map(Expression::type).toList(),
              types));
    }
  }

  private Row current(long id) {
    Row row = contents.of(table).get(id);
    if (row == null || contents.isChanged(table, id)) {
      throw new NotEvaluated("two parts of a statement that change one row");
    }
    return row;
  }

  private void insert(Row values) {
    Row row = values.slice(0, types.size());
    check(row, ModifyPlan.Check.Rule.INSERT_POLICY, true);
    touched.add(contents.insert(table, row));
    returning(values, null, true);
  }

  private void update(long id, Row values) {
    Row old = current(id);
    Row row = values.slice(0, types.size());
    check(row, ModifyPlan.Check.Rule.UPDATE_POLICY, true);
    touched.add(id);
    contents.update(table, id, row);
    returning(values, old, true);
  }

  private void delete(long id, Row values) {
    Row old = current(id);
    touched.add(id);
    contents.delete(table, id);
    returning(values, old, false);
  }

  private void returning(Row values, @Nullable Row old, boolean hasNew) {
    List<DataType> input = Scalars.typesOf(plan.input());
    List<DataType> all =
        new ArrayList<>(input.subList(input.size() - values.width(), input.size()));
    all.addAll(types);
    all.addAll(List.of(DataType.BOOLEAN, DataType.BOOLEAN));
    Row row =
        values
            .plus(old == null ? Row.nulls(types.size()) : old)
            .plus(Row.pair(old == null ? null : Scalars.TRUE, hasNew ? Scalars.TRUE : null));
    returned.add(values(plan.returning(), row, all));
  }

  private void check(Row row, ModifyPlan.Check.Rule policy, boolean stored) {
    Contents.requireValues(table, row);
    for (ModifyPlan.Check check : plan.checks()) {
      Supplier<@Nullable Object> value = () -> value(check.condition(), row, types);
      boolean holds =
          switch (check.rule()) {
            case CONSTRAINT, NOT_NULL -> !Scalars.FALSE.equals(value.get());
            case DOMAIN -> {
              var unused = value.get(); // It raises the error itself.
              yield true;
            }
            case INSERT_POLICY, UPDATE_POLICY ->
                check.rule() != policy || Scalars.isTrue(value.get());
            case CHECK_OPTION -> !stored || Scalars.isTrue(value.get());
            case PARTITION -> Scalars.isTrue(value.get());
          };
      if (!holds) {
        throw new Violation(SqlState.CHECK_VIOLATION, check.rule() + " " + check.name());
      }
    }
  }

  private Row values(List<Expression> expressions, Row row, List<DataType> rowTypes) {
    return Row.of(expressions.size(), i -> value(expressions.get(i), row, rowTypes));
  }

  private @Nullable Object value(Expression expression, Row row, List<DataType> rowTypes) {
    return compiled
        .computeIfAbsent(expression, _ -> scalars.compile(expression, rowTypes))
        .apply(row);
  }
}
