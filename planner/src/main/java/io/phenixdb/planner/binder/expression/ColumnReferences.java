package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.Column;
import io.phenixdb.planner.binder.scope.NameRecorder;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.scope.Source;
import io.phenixdb.planner.binder.value.Call;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.Functions;
import io.phenixdb.planner.binder.value.Rows;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.logical.lookup.NameSuggestions;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.rewrite.tiering.TierRules;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Resolves the names in expressions. Confined to one statement. */
public final class ColumnReferences {
  /** Functions that are called without parentheses. */
  public static final Set<String> NILADIC =
      Set.of(
          "CURRENT_CATALOG",
          "CURRENT_DATE",
          "CURRENT_ROLE",
          "CURRENT_SCHEMA",
          "CURRENT_TIME",
          "CURRENT_TIMESTAMP",
          "CURRENT_USER",
          "LOCALTIME",
          "LOCALTIMESTAMP",
          "SESSION_USER",
          "SYSTEM_USER",
          "USER");

  private static final String TABLE_OID = "tableoid";

  /** The version of a row. Any column of this name comes first, also one of an outer query. */
  private static final String XMIN = "xmin";

  /** A database, a schema and a table. */
  private static final int MAX_QUALIFIER_PARTS = 3;

  private final Functions functions;
  private final Expressions make;
  private final Rows rows;

  private final BiFunction<SqlNode, Scope, RexNode> expressions;
  private final NameRecorder recorder;
  private final VariableReferences variables;
  private final IdentityHashMap<SqlIdentifier, Column> resolved = new IdentityHashMap<>();

  /**
   * Names for a statement.
   *
   * @param expressions binds an expression
   */
  ColumnReferences(Functions functions, BiFunction<SqlNode, Scope, RexNode> expressions) {
    this.expressions = expressions;
    this.functions = functions;
    this.recorder = new NameRecorder(functions::context);
    this.variables = new VariableReferences(functions::context, expressions);
    this.make = functions.make();
    this.rows = new Rows(functions.coercion());
  }

  /** Notes what the names of a definition mean. */
  public NameRecorder recorder() {
    return recorder;
  }

  /** The value of a name: a column, variable, field, whole row or function without arguments. */
  RexNode resolve(SqlIdentifier name, Scope scope) {
    return resolve(name, column(name, scope));
  }

  /** The value of the column or field that a name was bound to. */
  RexNode resolve(SqlIdentifier name, Column column) {
    if (column.origin() != null || column.domainId() != 0) {
      resolved.put(name, column);
    }
    return column.value();
  }

  /** The column that a name in an expression was bound to, if it may have a domain; else null. */
  @Nullable Column resolved(SqlIdentifier name) {
    return resolved.get(name);
  }

  /** The same with its origin. */
  public Column column(SqlIdentifier name, Scope scope) {
    if (name.isStar() && name.names.size() == 1) {
      throw StatementErrors.at(name, SqlState.SYNTAX_ERROR, "* is not allowed here");
    }
    if (name.isSimple() && isFunction(name)) {
      String text = name.getSimple();
      return new Column(
          text, functions.call(new Call(text.toUpperCase(Locale.ROOT), List.of(), name)));
    }
    Column column =
        variables.value(
            name,
            () ->
                name.isStar()
                    ? row(name, scope)
                    : name.isSimple() ? simple(name, scope) : qualified(name, scope));
    if (column == null) {
      column = fieldOfColumn(name, scope);
    }

    if (column.constant() != null) {
      return new Column(column.name(), column.constant());
    }
    scope.noteUse(column.value(), name);
    String written = name.names.getLast();
    if (!column.name().equals(HiddenColumns.ROW_ID)
        || !(written.equals(HiddenColumns.CTID) || written.equals(XMIN))) {
      return column;
    }
    if (isOfForeignTable(column)) {
      // Its row ids mean nothing to another statement.
      throw StatementErrors.at(
          name, SqlState.UNDEFINED_COLUMN, "a foreign table has no column " + written);
    }
    return new Column(
        written,
        written.equals(XMIN)
            ? functions.call(new Call("$ROW_VERSION", List.of(column.value()), name))
            : functions
                .coercion()
                .convert(column.value(), make.types().of(PostgresType.TID, false)));
  }

  private boolean isOfForeignTable(Column column) {
    return column.origin() instanceof Origin origin
        && functions.context().catalog().table(new QualifiedName(origin.schema(), origin.table()))
            instanceof TableDefinition table
        && table.isForeign();
  }

  /** Whether a simple name calls a function without parentheses, such as CURRENT_DATE. */
  public static boolean isFunction(SqlIdentifier name) {
    return NILADIC.contains(name.getSimple().toUpperCase(Locale.ROOT))
        && !name.isComponentQuoted(0);
  }

  private @Nullable Column simple(SqlIdentifier name, Scope scope) {
    String text = name.getSimple();
    Column column = unqualified(name, scope);
    if (column != null) {
      recorder.noteColumns(name, List.of(column), scope);
      return column;
    }
    Source source = scope.source(name.names, name);
    if (source != null) {
      return source.scalar()
          ? source.columns().getFirst().named(text)
          : new Column(text, rowValue(source));
    }
    return text.equals(XMIN) ? rowVersion(scope.names().columns(), name) : null;
  }

  /** The last meaning of a name: {@code c.f} for {@code (c).f}. Raises the error if it has none. */
  private Column fieldOfColumn(SqlIdentifier name, Scope scope) {
    if (name.isSimple()) {
      throw name.getSimple().matches("\\$\\d+")
          ? StatementErrors.at(
              name,
              SqlState.UNDEFINED_PARAMETER,
              "there is no parameter " + name + " outside of PREPARE; write ?")
          : undefined(name, "\"" + name.getSimple() + "\"", scope.visibleColumns());
    }
    for (int length = Math.min(MAX_QUALIFIER_PARTS, name.names.size() - 1); length > 0; length--) {
      if (scope.source(name.names.subList(0, length), name) instanceof Source source) {
        throw undefined(name, source.alias() + "." + name.names.get(length), source.visible());
      }
    }
    Column row = name.isStar() ? null : unqualified(name.getComponent(0), scope);
    if (row == null || Rows.names(row.value()).isEmpty()) {
      throw missingTable(name);
    }
    return fields(row, name, 0, scope);
  }

  /**
   * What changes with each version of a row: its id, or in pg_catalog the version of the catalog.
   */
  private @Nullable Column rowVersion(List<Column> columns, SqlIdentifier name) {
    Column rowId = Namespace.find(columns, HiddenColumns.ROW_ID, name);
    return rowId == null
            && columns.stream().anyMatch(each -> each.name().equals(SystemTable.TABLE_OID))
        ? new Column(
            XMIN,
            functions
                .coercion()
                .convert(
                    make.integer(Math.abs(functions.context().catalog().version())),
                    DataType.BIGINT))
        : rowId;
  }

  /** The OID of the table or partition that a row is in; null for an item that is no table. */
  private @Nullable Column tableOid(Source source) {
    if (!(source.table() instanceof TableDefinition table)) {
      return null;
    }
    RexNode oid =
        table.partitioning() == null
            ? make.integer(ObjectIds.of(table.id()))
            : expressions.apply(
                new PartitionConditions(table)
                    .bound(
                        new PartitionConditions(table).objectId(table.id()),
                        functions.context().catalog()),
                Scope.root()
                    .with((name, _) -> name.isSimple() ? source.stored(name.getSimple()) : null));
    RexNode value = functions.coercion().convert(oid, DataType.BIGINT);
    return new Column(TABLE_OID, source.optional() ? make.when(isPresent(source), value) : value);
  }

  private @Nullable Column unqualified(SqlIdentifier name, Scope start) {
    for (Scope scope = start; scope != null; scope = scope.parent()) {
      Column column = Namespace.find(scope.names().columns(), name.getSimple(), name);
      if (column == null && name.getSimple().equals(TABLE_OID)) {
        column =
            Namespace.find(
                scope.names().sources().stream()
                    .flatMap(source -> Stream.ofNullable(tableOid(source)))
                    .toList(),
                TABLE_OID,
                name);
      }
      RexNode other =
          column != null && scope.clause() == Clause.AGGREGATE
              ? null
              : scope.fallback().find(name, column);
      if (other != null || column != null) {
        return other == null ? column : new Column(name.names.getLast(), other);
      }
    }
    return null;
  }

  private @Nullable Column qualified(SqlIdentifier name, Scope scope) {
    List<String> parts = name.names;
    for (int length = Math.min(MAX_QUALIFIER_PARTS, parts.size() - 1); length > 0; length--) {
      Source source = source(parts.subList(0, length), name, scope);
      if (source != null) {
        Column column = Namespace.find(source.columns(), parts.get(length), name);
        if (column == null && length == 1) {
          column = scope.inPatterns(pattern -> pattern.property(name, scope));
        }
        if (column == null) {
          column =
              parts.get(length).equals(TABLE_OID)
                  ? tableOid(source)
                  : tierCondition(source, parts.get(length));
        }
        if (column == null && parts.get(length).equals(XMIN)) {
          column = rowVersion(source.columns(), name);
        }
        if (column == null
            && UserFunctionNames.named(parts.subList(length, length + 1), functions.context())
                .stream()
                .anyMatch(function -> takesRow(function, source))) {
          column =
              new Column(
                  parts.get(length),
                  expressions.apply(
                      Trees.call(
                          Trees.name(parts.get(length)),
                          List.of(name.getComponent(0, length).plusStar())),
                      scope));
        }
        return column == null ? argument(name, scope) : fields(column, name, length, scope);
      }
    }
    return argument(name, scope);
  }

  /** The argument of an inlined function that a qualified name begins with, with its fields. */
  private @Nullable Column argument(SqlIdentifier name, Scope scope) {
    for (int length = 2; length > 0; length--) {
      if (argumentNamed(name.getComponent(0, length), scope) instanceof Column argument
          && (length == name.names.size() || !Rows.names(argument.value()).isEmpty())) {
        return fields(argument, name, length - 1, scope);
      }
    }
    return null;
  }

  private static @Nullable Column argumentNamed(SqlIdentifier name, Scope scope) {
    return scope.outermost().fallback().find(name, null) instanceof RexNode value
        ? new Column(name.names.getLast(), value)
        : null;
  }

  /** The row that {@code t.*} stands for as a value, or null. */
  private @Nullable Column row(SqlIdentifier star, Scope scope) {
    return source(star.skipLast(1).names, star, scope) instanceof Source source
        ? new Column("", rowValue(source))
        : argumentNamed(star.skipLast(1), scope);
  }

  /** Whether {@code t.f} can stand for {@code f(t)}. */
  private static boolean takesRow(FunctionDefinition function, Source source) {
    return !function.inputs().isEmpty()
        && source.table() instanceof TableDefinition table
        && TypeReference.of(function.inputs().getFirst().type())
            .names()
            .contains(table.name().name());
  }

  /** The fields that follow the part of a name that is a column. */
  private Column fields(Column column, SqlIdentifier name, int part, Scope scope) {
    recorder.noteColumn(name, part, column, scope.names());
    Column value = column;
    for (int i = part + 1; i < name.names.size(); i++) {
      value = field(value.value(), name, i, name);
    }
    return value;
  }

  /** The field of a row that a part of a name stands for. */
  Column field(RexNode row, SqlIdentifier name, int part, SqlNode place) {
    recorder.noteField(name, part, Expressions.typeOf(row));
    return field(row, name.names.get(part), place);
  }

  /** A field of a row, with its domain. */
  public Column field(RexNode row, String name, SqlNode place) {
    Column field = new Column(name, rows.field(row, name, place));
    List<Long> domains =
        DeclaredDomains.ofFields(Expressions.typeOf(row), functions.context().catalog());
    return field.ofDomain(domains.get(Rows.names(row).indexOf(name)));
  }

  /** The condition of a tier policy, which {@link TierRules} reads as a column; else null. */
  private @Nullable Column tierCondition(Source source, String name) {
    for (TierPolicy policy :
        source.table() == null
            ? List.<TierPolicy>of()
            : functions.context().catalog().tierPoliciesOf(source.table().id())) {
      if (name.equals(TierRules.column(policy)) && policy.condition() instanceof String sql) {
        return new Column(
            name,
            expressions.apply(
                StoredExpression.of(policy.tableId(), sql),
                Scope.root().with(Namespace.of(source))));
      }
    }
    return null;
  }

  private static DatabaseException undefined(
      SqlIdentifier name, String shown, List<Column> candidates) {
    return StatementErrors.at(
        name,
        SqlState.UNDEFINED_COLUMN,
        "column " + shown + " does not exist",
        NameSuggestions.hint(
            name.names.getLast(),
            candidates.stream().filter(column -> !column.isHidden()).map(Column::name).toList()));
  }

  private static DatabaseException missingTable(SqlIdentifier name) {
    return StatementErrors.at(
        name,
        SqlState.UNDEFINED_TABLE,
        "missing FROM-clause entry for table \"" + name.names.get(name.names.size() - 2) + "\"");
  }

  /** The columns of {@code *} or {@code t.*}. */
  public List<Column> star(SqlIdentifier name, Scope scope) {
    List<Column> columns =
        name.names.size() > 1
            ? variables.fields(name, () -> columnsOf(name, scope))
            : scope.names().columns().stream().filter(column -> !column.isHidden()).toList();
    if (columns == null) {
      throw missingTable(name);
    }
    if (name.names.size() == 1 && scope.names().sources().isEmpty()) {
      throw StatementErrors.at(name, SqlState.SYNTAX_ERROR, "SELECT * needs a FROM clause");
    }
    columns.forEach(column -> scope.noteUse(column.value(), name));
    recorder.noteColumns(name, columns, scope);
    return columns;
  }

  /** The item of FROM that a qualifier means, or null; 0A000 if it names another database. */
  private @Nullable Source source(List<String> qualifier, SqlIdentifier name, Scope scope) {
    Source source = scope.source(qualifier, name);
    if (source != null && qualifier.size() >= MAX_QUALIFIER_PARTS) {
      var unused = functions.context().schemaOf(qualifier);
    }
    return source;
  }

  private @Nullable List<Column> columnsOf(SqlIdentifier star, Scope scope) {
    if (source(star.skipLast(1).names, star, scope) instanceof Source source) {
      return source.visible();
    }
    return row(star, scope) instanceof Column row && rows.fields(row.value()) != null
        ? Rows.names(row.value()).stream().map(field -> field(row.value(), field, star)).toList()
        : null;
  }

  /**
   * The operand of {@code (row).name} or {@code (row).*}, whose fields have the names of aliases.
   */
  public RexNode dotted(SqlNode operand, Scope scope) {
    RexNode value = functions.coercion().resolved(expressions.apply(operand, scope));
    if (operand instanceof SqlIdentifier name
        && (name.isSimple() || name.isStar())
        && scope.source(name.isStar() ? name.skipLast(1).names : name.names, name)
            instanceof Source source
        && source.table() != null
        && value.equals(rowValue(source))) {
      return wholeRow(source, Column::name);
    }
    return value;
  }

  /** A row of a table has the table's type, whatever its aliases are. */
  private RexNode rowValue(Source source) {
    boolean typed = source.table() != null;
    return wholeRow(
        source,
        column ->
            typed && column.origin() instanceof Origin origin ? origin.column() : column.name());
  }

  /** The row is NULL where an outer join found none. */
  private RexNode wholeRow(Source source, Function<Column, String> fieldName) {
    List<Column> columns = source.visible();
    RexNode row =
        rows.row(
            columns.stream().map(fieldName).toList(), columns.stream().map(Column::value).toList());
    return source.optional() ? make.when(isPresent(source), row) : row;
  }

  private RexNode isPresent(Source source) {
    List<Column> witnesses =
        source.columns().stream()
            .filter(column -> source.table() == null || column.name().equals(HiddenColumns.ROW_ID))
            .toList();
    return make.or(
        witnesses.stream()
            .map(column -> make.test(SqlStdOperatorTable.IS_NOT_NULL, column.value()))
            .toList());
  }
}
