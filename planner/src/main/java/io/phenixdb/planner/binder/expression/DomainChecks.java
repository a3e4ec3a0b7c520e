package io.phenixdb.planner.binder.expression;

import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Wraps values in the constraints of their domains, and of the domains of their elements and
 * fields. Confined to one statement.
 */
final class DomainChecks {
  private final ExpressionBinder binder;
  private final Expressions make;
  private final SqlNode place;
  private final boolean stored;

  /**
   * Checks for one value.
   *
   * @param stored whether NOT VALID constraints are left out
   */
  DomainChecks(ExpressionBinder binder, SqlNode place, boolean stored) {
    this.binder = binder;
    this.make = binder.make();
    this.place = place;
    this.stored = stored;
  }

  /**
   * An expression that gives the value or fails; the value itself if there is nothing to check.
   *
   * @param domainId of the value or of its elements, or 0
   */
  RexNode checked(RexNode value, long domainId) {
    DataType type = Expressions.typeOf(value);
    TypeDefinition domain = binder.relations().context().catalog().type(domainId);
    if (domain != null && domain.dimensionsAbove(type) <= 0) {
      return checked(value, domain);
    }
    if (type.component() instanceof DataType element) {
      RexNode part = part(element);
      return withParts(value, part, checked(part, domainId));
    }
    return type.row() instanceof RowType row ? checkedFields(value, row) : value;
  }

  /** The same for a value of a domain itself. */
  RexNode checked(RexNode value, TypeDefinition domain) {
    RexNode base = checked(value, domain.baseId());
    List<CheckDefinition> checks =
        domain.checks().stream().filter(check -> !stored || !check.notValid()).toList();
    if (domain.nullable() && checks.isEmpty()) {
      return base;
    }
    if (!RexUtil.isDeterministic(Expressions.repeatable(value, place))) {
      throw StatementErrors.unsupported(
          place,
          "a volatile value cannot be cast to a domain",
          "compute it in a subquery and cast its column");
    }
    List<RexNode> operands = new ArrayList<>(List.of(base, make.text(domain.name().name())));
    if (!domain.nullable()) {
      operands.addAll(List.of(make.test(SqlStdOperatorTable.IS_NOT_NULL, value), make.text("")));
    }
    Scope scope =
        Scope.root()
            .with((name, _) ->
                name.isSimple() && name.getSimple().equals(TypeDefinition.VALUE) ? value : null);
    for (CheckDefinition check : checks) {
      operands.add(
          binder
              .relations()
              .in(
                  binder
                      .relations()
                      .context()
                      .inside(domain.name(), domain.id())
                      .bound(domain.id(), check.sql()),
                  () -> condition(check, scope)));
      operands.add(make.text(check.name()));
    }
    return make.call(ValueFunction.DOMAIN_VALUE, make.type(value.getType(), true), operands);
  }

  private RexNode checkedFields(RexNode value, RowType row) {
    RexNode part = part(Expressions.typeOf(value));
    List<RexNode> fields = Objects.requireNonNull(binder.rows().fields(part));
    RexNode result = value;
    for (int i = 0; i < fields.size(); i++) {
      result =
          withParts(result, fields.get(i), checked(fields.get(i), row.fields().get(i).domainId()));
    }
    return result;
  }

  private RexNode part(DataType type) {
    return make.call(ValueFunction.PART, make.type(type, true), List.of());
  }

  private RexNode withParts(RexNode value, RexNode part, RexNode checkedPart) {
    return checkedPart.equals(part)
        ? value
        : make.call(
            ValueFunction.CHECKED_PARTS,
            make.type(value.getType(), true),
            List.of(value, checkedPart));
  }

  /** A function is called rather than inlined if it would become a subquery. */
  private RexNode condition(CheckDefinition check, Scope scope) {
    Supplier<RexNode> binding =
        () -> binder.condition(StoredSql.expression(check.sql()), scope, "CHECK");
    RexNode inlined = binding.get();
    return RexUtil.SubQueryFinder.find(inlined) == null
        ? inlined
        : binder.userFunctions().withoutInlining(binding);
  }
}
