package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.dml.PartAssignment;
import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.parser.expression.CollateOperator;
import io.phenixdb.parser.expression.IntervalSum;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Relations;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.CatalogForms;
import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Comparisons;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.FixedScales;
import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.IndexKey;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlIntervalQualifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlLiteralChainOperator;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/** Turns the syntax of an expression into a typed expression. Confined to one statement. */
public final class ExpressionBinder {
  private final Coercion coercion;
  private final Expressions make;
  private final Functions functions;
  private final Algebra algebra;
  private final Relations relations;
  private final BiFunction<SqlNode, Scope, BoundQuery> queries;
  private final ColumnReferences columns;
  private final LiteralBinder literals;
  private final CastBinder casts;
  private final Predicates predicates;
  private final Subqueries subqueries;
  private final CallBinder calls;
  private final UserFunctions userFunctions;

  /**
   * A binder for one statement.
   *
   * @param queries binds a subquery in a scope; all of its columns have types
   */
  @SuppressWarnings({"NullAway", "this-escape"}) // the parts keep the binder and call it later
  public ExpressionBinder(
      Coercion coercion,
      Algebra algebra,
      Relations relations,
      BiFunction<SqlNode, Scope, BoundQuery> queries) {
    this.coercion = coercion;
    this.make = coercion.make();
    this.functions = new Functions(coercion, relations::context);
    this.algebra = algebra;
    this.relations = relations;
    this.queries = queries;
    this.literals = new LiteralBinder(coercion);
    this.columns = new ColumnReferences(functions, this::bind);
    this.casts = new CastBinder(this);
    this.subqueries = new Subqueries(this);
    this.predicates = new Predicates(this, subqueries);
    this.userFunctions = new UserFunctions(this);
    this.calls = new CallBinder(this);
  }

  /** An expression; a string literal or a parameter is still {@link Untyped}. */
  public RexNode bind(SqlNode node, Scope scope) {
    CancelPoint.check();
    return coercion.noteStep(node, bound(node, scope));
  }

  private RexNode bound(SqlNode node, Scope scope) {
    return switch (node) {
      case SqlIdentifier name -> columns.resolve(name, scope);
      case SqlLiteral literal -> literals.bind(literal);
      case SqlDynamicParam parameter -> coercion.parameter(parameter);
      case SqlIntervalQualifier unit -> literals.unit(unit);
      case SqlCase choice -> choice(choice, scope);
      case SqlCall call -> call(call, scope);
      default ->
          throw StatementErrors.at(node, SqlState.SYNTAX_ERROR, "an expression is expected here");
    };
  }

  /** Expressions in order. */
  public List<RexNode> bind(List<SqlNode> nodes, Scope scope) {
    return nodes.stream().map(node -> bind(node, scope)).toList();
  }

  /** An expression whose context does not suggest a type. */
  public RexNode value(SqlNode node, Scope scope) {
    return coercion.resolved(bind(node, scope));
  }

  /** A condition; 42804 for a value of another type. */
  public RexNode condition(SqlNode node, Scope scope, String construct) {
    return coercion.condition(bind(node, scope), construct, node);
  }

  private RexNode call(SqlCall call, Scope scope) {
    if (call.getOperator() instanceof StoredExpression stored) {
      return relations.in(
          stored.inside(relations.context()), () -> bind(call.<SqlNode>operand(0), scope));
    }
    if (call.getOperator() instanceof Assigned assigned) {
      return casts.assigned(call.operand(0), assigned.type(), scope);
    }
    if (PartAssignment.of(call) instanceof PartAssignment part) {
      return casts.assigned(call, Expressions.typeOf(bind(part.container(), scope)), scope);
    }
    if (call.getOperator() instanceof IndexKey) {
      RexNode key = bind(call.<SqlNode>operand(0), scope);
      return Expressions.typeOf(key).equals(DataType.ANY_CHAR)
          ? coercion.padding().asText(key)
          : new FixedScales(coercion).ofAnyScale(key);
    }
    if (call.getOperator() instanceof DomainValue domain) {
      return new DomainChecks(this, call, domain.isStored())
          .checked(bind(call.<SqlNode>operand(0), scope), domain.domainId());
    }
    if (CollateOperator.nameOf(call) instanceof SqlIdentifier collation) {
      return collated(bind(call.<SqlNode>operand(0), scope), collation);
    }
    if (IntervalSum.is(call)) {
      return literals.sum(call);
    }
    if (call.isA(SqlKind.QUERY)) {
      return subqueries.scalar(call, scope);
    }
    RexNode predicate = predicates.bind(call, scope);
    if (predicate != null) {
      return predicate;
    }
    return switch (call.getKind()) {
      case SCALAR_QUERY -> subqueries.scalar(call.operand(0), scope);
      case ARRAY_QUERY_CONSTRUCTOR -> subqueries.array(call.operand(0), scope);
      case CAST, SAFE_CAST -> casts.bind(call, scope);
      case ROW -> rows().row(fields(call, scope));
      case ARRAY_VALUE_CONSTRUCTOR -> array(call, scope);
      case DOT ->
          columns.resolve(
              call.operand(1),
              columns.field(
                  columns.dotted(call.operand(0), scope),
                  call.operand(1),
                  call.<SqlIdentifier>operand(1).names.size() - 1,
                  call));
      case LITERAL_CHAIN -> literals.bind(SqlLiteralChainOperator.concatenateOperands(call));
      case CURRENT_VALUE ->
          throw StatementErrors.unsupported(
              call, "CURRENT VALUE FOR is not supported", "call currval");
      case NEXT_VALUE -> CatalogForms.nextValue(functions, call.operand(0));
      case JSON_VALUE_EXPRESSION ->
          coercion.cast(
              bind(call.<SqlNode>operand(0), scope), make.type(DataType.JSON, false), false, call);
      case DEFAULT ->
          throw StatementErrors.at(call, SqlState.SYNTAX_ERROR, "DEFAULT is not allowed here");
      default ->
          scope.inPatterns(variables -> variables.call(call, scope)) instanceof RexNode value
              ? value
              : calls.bind(call, scope);
    };
  }

  /** The order of code points needs no mark where no other order can apply. */
  private RexNode collated(RexNode value, SqlIdentifier name) {
    CatalogNames names = new CatalogNames(relations.context());
    RexNode typed =
        Expressions.isFlexible(value) ? coercion.convert(value, DataType.VARCHAR) : value;
    Collation collation =
        Objects.requireNonNullElse(
            names.collation(name, Expressions.typeOf(typed)), BuiltInCollations.DEFAULT);
    return collation.isLinguistic()
            || make.hasCollation()
            || relations.context().catalog().hasLinguisticColumns()
        ? make.collated(typed, collation, true)
        : value;
  }

  private RexNode choice(SqlCase choice, Scope scope) {
    List<SqlNode> whens = choice.getWhenOperands();
    if (choice.getValueOperand() instanceof SqlNode subject) {
      return simpleChoice(choice, subject, whens, scope);
    }
    int before = make.volatileCalls();
    RexNode first = condition(whens.getFirst(), scope, "CASE");
    if (make.volatileCalls() > before && subjectOf(whens) instanceof SqlCall shared) {
      List<SqlNode> values =
          whens.stream().<SqlNode>map(when -> ((SqlCall) when).operand(1)).toList();
      return simpleChoice(choice, shared, values, scope);
    }
    return choice(choice, scope, i -> i == 0 ? first : condition(whens.get(i), scope, "CASE"));
  }

  /** A CASE that compares one operand with some values. */
  private RexNode simpleChoice(SqlCase choice, SqlNode subject, List<SqlNode> values, Scope scope) {
    int before = make.volatileCalls();
    RexNode value = bind(subject, scope);
    boolean volatileQuery =
        make.volatileCalls() > before && value.getKind() == SqlKind.SCALAR_QUERY;
    return make.once(
        volatileQuery ? make.builder().makeVolatile(value) : value,
        each ->
            choice(
                choice,
                scope,
                i ->
                    comparisons()
                        .compare(SqlKind.EQUALS, each, bind(values.get(i), scope), values.get(i))));
  }

  /** The operand of a simple CASE, which the parser copies into each condition; else null. */
  private static @Nullable SqlNode subjectOf(List<SqlNode> whens) {
    if (whens.size() < 2 || !whens.stream().allMatch(when -> when.getKind() == SqlKind.EQUALS)) {
      return null;
    }
    SqlNode first = ((SqlCall) whens.getFirst()).operand(0);
    return first.getKind() != SqlKind.ROW
            && whens.stream()
                .<SqlNode>map(when -> ((SqlCall) when).operand(0))
                .allMatch(each ->
                    each.getParserPosition().equals(first.getParserPosition())
                        && each.equalsDeep(first, Litmus.IGNORE))
        ? first
        : null;
  }

  private RexNode choice(SqlCase choice, Scope scope, IntFunction<RexNode> condition) {
    List<RexNode> conditions = new ArrayList<>();
    List<RexNode> results = new ArrayList<>();
    for (int i = 0; i < choice.getWhenOperands().size(); i++) {
      conditions.add(condition.apply(i));
      results.add(bind(choice.getThenOperands().get(i), scope.conditional()));
    }
    SqlNode otherwise = choice.getElseOperand();
    results.add(
        otherwise == null ? make.nullOf(DataType.NULL) : bind(otherwise, scope.conditional()));
    // As in PostgreSQL, ELSE comes first for the choice of the type.
    Collections.rotate(results, 1);
    List<RexNode> unified =
        new ArrayList<>(new CommonTypes(coercion).unify(results, "CASE", choice));
    Collections.rotate(unified, -1);
    return make.choice(conditions, unified);
  }

  /** The values of a row constructor, in which {@code t.*} stands for the columns of t. */
  public List<RexNode> fields(SqlCall row, Scope scope) {
    List<RexNode> fields = new ArrayList<>();
    for (SqlNode field : row.getOperandList()) {
      if (field instanceof SqlIdentifier name && name.isStar()) {
        columns.star(name, scope).forEach(column -> fields.add(column.value()));
      } else {
        fields.add(bind(field, scope));
      }
    }
    return fields;
  }

  private RexNode array(SqlCall call, Scope scope) {
    if (call.operandCount() == 0) {
      throw StatementErrors.at(
          call,
          SqlState.INDETERMINATE_DATATYPE,
          "cannot determine the type of an empty array",
          "cast it, as in ARRAY[]::INTEGER[]");
    }
    List<RexNode> elements =
        new CommonTypes(coercion).elements(casts.elements(call.getOperandList(), scope), call);
    return make.array(elements.getFirst().getType(), elements);
  }

  /** Calls a built-in function with bound arguments. */
  public RexNode call(String name, SqlNode place, RexNode... arguments) {
    return functions.call(new Call(name, List.of(arguments), place));
  }

  /** A subquery; all of its columns have types. */
  public BoundQuery query(SqlNode query, Scope scope) {
    return queries.apply(query, scope);
  }

  /** The rows of a query or a table, with new ids for their columns. */
  public Relation relation(BoundQuery query) {
    Relation rows = algebra.relation(query.rel());
    DeclaredDomains tables = new DeclaredDomains(this, Scope.root());
    for (int i = 0; i < query.columns().size(); i++) {
      Origin origin = query.columns().get(i).origin();
      coercion
          .padding()
          .declared(
              rows.column(i),
              () ->
                  tables.definition(origin) instanceof ColumnDefinition column
                      && column.declaredType() instanceof String type
                      && PostgresType.named(type) == PostgresType.VARCHAR);
    }
    return rows;
  }

  Subqueries subqueries() {
    return subqueries;
  }

  /** Converts values. */
  public Coercion coercion() {
    return coercion;
  }

  /** Makes expressions. */
  public Expressions make() {
    return make;
  }

  /** Calls built-in scalar functions. */
  public Functions functions() {
    return functions;
  }

  /** Makes relational operators. */
  public Algebra algebra() {
    return algebra;
  }

  /** The tables and the user of the statement. */
  public Relations relations() {
    return relations;
  }

  /** Resolves the names of columns. */
  public ColumnReferences columns() {
    return columns;
  }

  /** Binds the calls of user-defined functions. */
  public UserFunctions userFunctions() {
    return userFunctions;
  }

  /** Binds the calls of registered Java functions. */
  public JavaCalls javaCalls() {
    return new JavaCalls(this);
  }

  /** Makes rows and takes them apart. */
  public Rows rows() {
    return new Rows(coercion);
  }

  /** Compares values. */
  public Comparisons comparisons() {
    return new Comparisons(coercion);
  }

  /** A value cast to a type. */
  public RexNode cast(RexNode value, SqlDataTypeSpec type) {
    return casts.cast(value, type.getTypeNameSpec(), false, type);
  }

  CastBinder casts() {
    return casts;
  }
}
