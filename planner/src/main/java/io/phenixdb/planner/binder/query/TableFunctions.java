package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.expression.RecordColumns;
import io.phenixdb.parser.expression.RowsFrom;
import io.phenixdb.planner.binder.expression.DeclaredDomains;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.binder.expression.SharedRows;
import io.phenixdb.planner.binder.expression.TypeResolver;
import io.phenixdb.planner.binder.expression.UserFunctions;
import io.phenixdb.planner.binder.expression.WindowBinder;
import io.phenixdb.planner.binder.graph.AlgorithmBinder;
import io.phenixdb.planner.binder.macro.TableNames;
import io.phenixdb.planner.binder.macro.ViewFunctions;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.search.DiverseHits;
import io.phenixdb.planner.binder.search.HitContext;
import io.phenixdb.planner.binder.search.LexemeStatistics;
import io.phenixdb.planner.binder.search.SimilarRows;
import io.phenixdb.planner.binder.time.Forecasts;
import io.phenixdb.planner.binder.time.TimeWindows;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.planner.rewrite.graph.TableOperator;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnnestOperator;
import org.jspecify.annotations.Nullable;

/** Binds one function in FROM. Its arguments may read the items to its left. */
final class TableFunctions {
  private final QueryBinder queries;
  private final ExpressionBinder binder;
  private final Algebra algebra;
  private final Scope scope;
  private final DeclaredDomains domains;

  TableFunctions(QueryBinder queries, Scope scope) {
    this.queries = queries;
    this.binder = queries.expressions();
    this.algebra = binder.algebra();
    this.scope = scope;
    this.domains = new DeclaredDomains(binder, scope);
  }

  /** A function, UNNEST or ROWS FROM. WITH ORDINALITY behind the others is parsed as UNNEST. */
  FromBinder.Bound bind(SqlCall item) {
    if (item.getKind() == SqlKind.COLLECTION_TABLE) {
      return function(item.operand(0), false);
    }
    if (item.getOperator() == RecordColumns.INSTANCE) {
      return withColumns(item);
    }
    if (item.getOperator() == RowsFrom.INSTANCE) {
      return sideBySide(item, false);
    }
    boolean ordinality = ((SqlUnnestOperator) item.getOperator()).withOrdinality;
    SqlNode first =
        item.operand(0).getKind() == SqlKind.LATERAL
            ? item.<SqlCall>operand(0).operand(0)
            : item.operand(0);
    if (first.getKind() == SqlKind.COLLECTION_TABLE) {
      return function(((SqlCall) first).operand(0), ordinality);
    }
    if (first instanceof SqlCall call && call.getOperator() == RowsFrom.INSTANCE) {
      return sideBySide(call, ordinality);
    }
    List<SetFunctions.Result> arrays = new ArrayList<>();
    List<Long> domainIds = new ArrayList<>();
    for (SqlNode written : item.getOperandList()) {
      arrays.add(new SetFunctions(binder).unnest(binder.bind(written, scope), written));
      DataType element = Expressions.typeOf(arrays.getLast().array()).component();
      domainIds.addAll(
          element == null || element.row() == null
              ? List.of(domains.ofElement(written))
              : DeclaredDomains.ofFields(element, binder.relations().context().catalog()));
    }
    return withDomains(elements("unnest", arrays, ordinality), domainIds);
  }

  /** A function whose first columns have the domains of these ids. */
  private static FromBinder.Bound withDomains(FromBinder.Bound function, List<Long> domainIds) {
    Source source = function.names().sources().getFirst();
    List<Column> columns = new ArrayList<>(source.columns());
    for (int i = 0; i < Math.min(columns.size(), domainIds.size()); i++) {
      columns.set(i, columns.get(i).ofDomain(domainIds.get(i)));
    }
    return new FromBinder.Bound(function.rows(), Namespace.of(source.with(columns)));
  }

  /** The columns of a function with the names and types that the query declares. */
  private FromBinder.Bound withColumns(SqlCall item) {
    FromBinder.Bound function = records(item);
    List<Column> given = function.names().columns();
    List<RecordColumns.Column> declared = RecordColumns.columns(item);
    if (function.names().sources().getFirst().scalar() && !returnsNamedColumn(item)) {
      throw StatementErrors.at(
          item,
          SqlState.SYNTAX_ERROR,
          "only a function that returns records takes columns with types",
          "write the names of the columns alone");
    }
    if (given.size() != declared.size()) {
      throw StatementErrors.at(
          item,
          SqlState.DATATYPE_MISMATCH,
          "the function returns %s columns, but %s are declared"
              .formatted(given.size(), declared.size()));
    }
    List<String> names = declared.stream().map(column -> column.name().getSimple()).toList();
    List<RexNode> values =
        IntStream.range(0, given.size())
            .mapToObj(i -> binder.cast(given.get(i).value(), declared.get(i).type()))
            .toList();
    return withDomains(
        rows(RecordColumns.alias(item).getSimple(), function.rows(), values, names),
        declared.stream()
            .map(column ->
                DomainValue.domainId(column.type().getTypeNameSpec(), binder.relations().context()))
            .toList());
  }

  private boolean returnsNamedColumn(SqlCall item) {
    return binder.userFunctions().find(item.<SqlCall>operand(0).operand(0), scope)
            instanceof FunctionDefinition own
        && !own.outputs().isEmpty();
  }

  /**
   * The function before a column definition list. An interpreted one takes its columns from the
   * list.
   */
  private FromBinder.Bound records(SqlCall item) {
    SqlCall call = item.<SqlCall>operand(0).operand(0);
    if (binder.userFunctions().find(call, scope) instanceof FunctionDefinition own
        && UserFunctions.returnsRecords(own)) {
      RowType type =
          RowType.of(
              RecordColumns.columns(item).stream()
                  .map(column ->
                      new RowType.Field(
                          column.name().getSimple(),
                          TypeMapping.dataType(
                              TypeResolver.resolve(
                                  column.type().getTypeNameSpec(),
                                  binder.make(),
                                  binder.relations().context()))))
                  .toList());
      return rows("", binder.userFunctions().rows(own, call, type, scope), false, false);
    }
    return bind(item.operand(0));
  }

  /** ROWS FROM: a full join of the functions by the numbers of their rows. */
  private FromBinder.Bound sideBySide(SqlCall item, boolean ordinality) {
    Expressions make = binder.make();
    Relation rows = algebra.oneRow();
    RexNode number = null;
    List<Column> columns = new ArrayList<>();

    List<FromBinder.Bound> functions =
        item.getOperandList().stream()
            .map(function -> new FromBinder(queries, scope).bind(function))
            .toList();
    // A join does not run its sides from left to right, so calls that can tell run ahead of it.
    boolean ordered =
        functions.stream().filter(each -> SharedRows.isVolatile(each.rows().rel())).count() > 1;
    for (FromBinder.Bound next : functions) {
      Supplier<RelNode> ahead =
          ordered ? SharedRows.of(next.rows().rel(), "function", "ROWS FROM", binder) : null;
      RexNode counted = WindowBinder.ranking(make, WindowFunction.ROW_NUMBER, List.of(), List.of());
      RexInputRef own = algebra.newColumn(make.type(DataType.BIGINT, true));
      Relation numbered =
          algebra.extend(
              ahead == null ? next.rows() : new Relation(ahead.get(), next.rows().ids()),
              Map.of(counted, own));
      columns.addAll(next.names().nullable(make.types()).columns());

      if (number == null) {
        rows = numbered;
        number = own;
      } else {
        RexNode equal = binder.comparisons().compare(SqlKind.EQUALS, number, own, item);
        rows = algebra.join(rows, numbered, JoinRelType.FULL, equal);
        number = make.coalesce(List.of(number, own));
      }
    }
    if (ordinality) {
      columns.add(new Column("ordinality", Objects.requireNonNull(number)));
    }
    return withDomains(
        rows(
            columns.getFirst().name(),
            rows,
            columns.stream().map(Column::value).toList(),
            columns.stream().map(Column::name).toList()),
        columns.stream().map(domains::of).toList());
  }

  private FromBinder.Bound rows(
      String alias, Relation input, List<RexNode> values, List<String> names) {
    return rows(
        alias,
        new BoundQuery(
            algebra.project(input, values, null),
            names.stream().map(BoundQuery.Output::new).toList()),
        false);
  }

  private FromBinder.Bound function(SqlCall call, boolean ordinality) {
    String name = call.getOperator().getName().toLowerCase(Locale.ROOT);
    FunctionDefinition own =
        AlgorithmBinder.namesGraph(call) ? null : binder.userFunctions().find(call, scope);
    if (own != null) {
      BoundQuery rows = binder.userFunctions().rows(own, call, null, scope);
      // A single OUT or TABLE column is the function's value, whatever its name is.
      boolean oneOutput = own.outputs().size() == 1 && rows.columns().size() == 1;
      return withDomains(
          rows(name, rows, ordinality, oneOutput || isNamed(rows, name)), domains.ofColumns(own));
    }
    if (AlgorithmBinder.isAlgorithm(call)) {
      return rows("", AlgorithmBinder.bind(call, scope, binder, queries::selectList), ordinality);
    }
    if (call.getOperator() instanceof TableOperator operator) {
      RelDataType rowType = operator.rowType(binder.make().types());
      RelNode scan =
          algebra.tableFunction(
              operator,
              call.getOperandList().stream()
                  .map(argument -> binder.value(argument, scope))
                  .toList(),
              rowType);
      return rows(
          "",
          new BoundQuery(
              scan, rowType.getFieldNames().stream().map(BoundQuery.Output::new).toList()),
          ordinality);
    }
    if (SetFunctions.has(name.toUpperCase(Locale.ROOT))) {
      return elements(name, List.of(new SetFunctions(binder).bind(call, scope)), ordinality);
    }
    if (binder.javaCalls().kindOf(call) == RegisteredFunction.Kind.TABLE) {
      return elements(name, List.of(binder.javaCalls().rows(call, scope)), ordinality);
    }
    SqlNode expansion = expansion(name, call);
    return expansion != null
        ? rows(name, queries.bind(expansion, scope), ordinality)
        : oneValue(name, call, ordinality);
  }

  /** The query that a function stands for, or null. */
  private @Nullable SqlNode expansion(String name, SqlCall call) {
    TableNames tables = new TableNames(binder, scope);
    return switch (name) {
      case "tumble", "hop", "session" -> TimeWindows.query(call, tables);
      case "ts_stat" -> LexemeStatistics.query(call, binder.relations()::prepared);
      case "pg_sequence_parameters" ->
          call.operandCount() == 1 ? sequenceParameters(call.operand(0)) : null;
      case "forecast" -> Forecasts.query(call);
      case "similar_rows" -> SimilarRows.query(call, tables);
      case "mmr" -> new DiverseHits(call, tables).query();
      case "context" ->
          new HitContext(call, tables).query(tables.context(), binder.relations()::prepared);
      case "json_to_record", "jsonb_to_record", "json_to_recordset", "jsonb_to_recordset" ->
          throw StatementErrors.at(
              call,
              SqlState.SYNTAX_ERROR,
              "%s needs the columns of its rows: write %s(...) AS t (a INT, b TEXT)"
                  .formatted(name, name));
      default -> ViewFunctions.query(name, call);
    };
  }

  private static boolean isNamed(BoundQuery query, String function) {
    return query.names().equals(List.of(function));
  }

  private FromBinder.Bound rows(String alias, BoundQuery query, boolean ordinality) {
    return rows(alias, query, ordinality, isNamed(query, alias));
  }

  private FromBinder.Bound rows(
      String alias, BoundQuery query, boolean ordinality, boolean scalar) {
    Relation rows = algebra.relation(query.rel());
    List<Column> columns = new ArrayList<>(FromBinder.columns(queries, query, rows));

    if (ordinality) {
      RexNode number =
          WindowBinder.ranking(binder.make(), WindowFunction.ROW_NUMBER, List.of(), List.of());
      RexInputRef column = algebra.newColumn(number.getType());
      rows = algebra.extend(rows, Map.of(number, column));
      columns.add(new Column("ordinality", column));
    }
    return new FromBinder.Bound(
        rows, Namespace.of(new Source(alias, null, columns, null, scalar, false)));
  }

  private static SqlNode sequenceParameters(SqlNode oid) {
    return SelectBuilder.select(
            Trees.aliased(
                Trees.columns(
                    "$sequence",
                    List.of(
                        "seqstart",
                        "seqmin",
                        "seqmax",
                        "seqincrement",
                        "seqcycle",
                        "seqcache",
                        "seqtypid")),
                List.of(
                    "start_value",
                    "minimum_value",
                    "maximum_value",
                    "increment",
                    "cycle_option",
                    "cache_size",
                    "data_type")))
        .from(Trees.name("pg_catalog", "pg_sequence"), "$sequence")
        .where(Trees.equal(Trees.name("$sequence", "seqrelid"), oid))
        .build();
  }

  /** A scalar function is a table of one row. */
  private FromBinder.Bound oneValue(String name, SqlCall call, boolean ordinality) {
    RexNode value = binder.value(call, scope);
    List<RexNode> fields = binder.rows().fields(value);
    List<String> names = fields == null ? List.of(name) : Rows.names(value);
    FromBinder.Bound row =
        rows(
            name,
            new BoundQuery(
                algebra.project(algebra.oneRow(), fields == null ? List.of(value) : fields, names),
                names.stream().map(BoundQuery.Output::new).toList()),
            ordinality);
    if (ordinality
        || !Expressions.typeOf(value).is(ExtendedKind.TSQUERY)
        || !RexUtil.isConstant(value)) {
      return withDomains(
          row,
          fields == null
              ? List.of(domains.of(call))
              : DeclaredDomains.ofFields(
                  Expressions.typeOf(value), binder.relations().context().catalog()));
    }
    /* A text query stays visible as the constant that it is, so that an index can search for it. */
    Source source = row.names().sources().getFirst();
    return new FromBinder.Bound(
        row.rows(),
        Namespace.of(
            source.with(List.of(new Column(name, row.rows().column(0), null, value, false, 0)))));
  }

  /** The elements of arrays side by side; those that are rows give a column for each field. */
  private FromBinder.Bound elements(
      String alias, List<SetFunctions.Result> functions, boolean ordinality) {
    Relation rows =
        algebra.relation(
            algebra.unnest(
                functions.stream().map(SetFunctions.Result::array).toList(), ordinality));
    List<Column> columns = new ArrayList<>();
    Map<RexNode, RexInputRef> computed = new LinkedHashMap<>();
    for (int i = 0; i < functions.size(); i++) {
      RexNode element = rows.column(i);
      List<RexNode> fields = binder.rows().fields(element);
      List<RexNode> values = fields == null ? functions.get(i).columns().apply(element) : fields;
      List<String> names = fields == null ? functions.get(i).names() : Rows.names(element);
      for (int j = 0; j < values.size(); j++) {
        columns.add(
            new Column(
                names.get(j),
                values.get(j) instanceof RexInputRef column
                    ? column
                    : computed.computeIfAbsent(
                        values.get(j), value -> algebra.newColumn(value.getType()))));
      }
    }
    boolean scalar = columns.size() == 1;
    if (ordinality) {
      RexNode number = binder.coercion().convert(rows.column(functions.size()), DataType.BIGINT);
      columns.add(
          new Column(
              "ordinality",
              computed.computeIfAbsent(number, _ -> algebra.newColumn(number.getType()))));
    }
    return new FromBinder.Bound(
        algebra.extend(rows, computed),
        Namespace.of(new Source(alias, null, columns, null, scalar, false)));
  }
}
