package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateIndex;
import io.phenixdb.parser.ddl.IndexColumn;
import io.phenixdb.parser.ddl.IndexSpellings;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/** Plans CREATE INDEX over columns and expressions, of all rows or of some. */
public record IndexPlanner(DdlScope scope) {

  /** Methods of PostgreSQL whose indexes an ordinary one replaces. */
  private static final Pattern ORDINARY = Pattern.compile("(?i)btree|hash");

  /** Those that search within values. Only some of their uses have an index here. */
  private static final Pattern WITHOUT_EQUAL = Pattern.compile("(?i)gin|gist|spgist|brin|bloom");

  /** Those that PostgreSQL has for columns of the type tsvector. */
  private static final Pattern OF_WORDS = Pattern.compile("(?i)gin|gist");

  /** Operator classes of gin for JSON and arrays. */
  private static final Set<String> OF_TERMS = Set.of("jsonb_ops", "jsonb_path_ops", "array_ops");

  private static final Set<String> JOINING_TEXTS =
      Set.of("to_tsvector", "setweight", "coalesce", "||");

  /** Plans CREATE INDEX. */
  public Command plan(CreateIndex statement) {
    if (PartitionedRelation.partition(statement.clauses.table(), scope)
        instanceof PartitionedRelation partition) {
      return plan(partial(statement, partition));
    }
    CreateIndex.Clauses clauses = statement.clauses;
    TableDefinition table = scope.names().table(clauses.table());
    scope.requireOwner(table);
    String method = clauses.method() == null ? "" : CatalogNames.last(clauses.method());
    if (OF_WORDS.matcher(method).matches() && isOfWordLists(statement, table)) {
      return new TextIndexPlanner(scope).plan(statement);
    }
    boolean inverted = isInverted(statement, method.toLowerCase(Locale.ROOT), table);
    boolean unbuilt = !inverted && WITHOUT_EQUAL.matcher(method).matches() && !clauses.unique();
    if (!inverted && !unbuilt) {
      refuseUnsupported(clauses);
    }
    TableDraft draft = new TableDraft(table);
    IndexedColumns columns = columns(statement, draft, inverted, unbuilt);
    QualifiedName name = name(clauses.name(), table.name(), withIncluded(columns.words(), clauses));
    if (scope.isIndex(name)) {
      if (clauses.ifNotExists()) {
        return DdlScope.skipped(
            statement.title(), "relation \"" + name.name() + "\" already exists");
      }
      throw taken(statement, name);
    }
    IndexClauses options =
        new IndexClauses(
            unbuilt || method.equalsIgnoreCase("hash") || method.equalsIgnoreCase("gist")
                ? method.toLowerCase(Locale.ROOT)
                : null,
            unbuilt,
            columns.keys(),
            clauses.include() == null ? List.of() : CatalogNames.columns(table, clauses.include()),
            Options.all(clauses.options()));
    if (clauses.unique()) {
      if (draft.isConstraint(name.name())) {
        throw taken(statement, name);
      }
      draft.uniqueKeys.add(
          new KeyDefinition(name.name(), columns.ordinals(), clauses.nullsNotDistinct(), false));
      CompanionKeys.reconcile(scope, draft);
    }
    CatalogChange.CreateIndex creation =
        new CatalogChange.CreateIndex(
            new IndexDefinition(
                scope.newId(),
                name,
                table.id(),
                columns.ordinals(),
                clauses.unique(),
                options,
                null));
    return command(
        statement,
        clauses.table(),
        draft,
        creation,
        unbuilt && creation.index().intervalIndexes(draft.definition()).isEmpty()
            ? "there are no "
                + method
                + " indexes over this: queries give the same rows without one"
            : null);
  }

  /** Creates an index together with the keys and hidden columns that a draft has gained for it. */
  Command command(
      Statement statement,
      SqlIdentifier tableName,
      TableDraft draft,
      CatalogChange creation,
      @Nullable String notice) {
    TableDefinition table = scope.names().table(tableName);
    if (draft.definition().equals(table)) {
      return new Command.ChangeCatalog(statement.title(), List.of(creation), notice);
    }
    var unused = scope.names().allStored(tableName, "have unique, partial or expression indexes");
    List<CatalogChange> changes =
        List.of(new CatalogChange.AlterTable(draft.definition()), creation);
    List<String> added = IndexedColumns.added(table, draft);
    if (added.isEmpty()) {
      return new Command.ChangeCatalog(statement.title(), changes, notice);
    }
    new GenerationPlanner(scope).check(statement, draft.definition());
    return new Command.ChangeAndFill(changes, List.of(filling(table, added)));
  }

  /** The index of a partition is a partial one of its table. */
  private CreateIndex partial(CreateIndex statement, PartitionedRelation partition) {
    CreateIndex.Clauses clauses = statement.clauses;
    requireIndexable(statement, partition, clauses.where());
    List<String> words =
        statement.columns().stream()
            .map(column ->
                column.expression instanceof SqlIdentifier name ? CatalogNames.last(name) : "expr")
            .toList();
    String free =
        Naming.free(
            Naming.joined(partition.name().name(), withIncluded(words, clauses), "idx"),
            name -> scope.isIndex(new QualifiedName(partition.table().name().schema(), name)));
    return new CreateIndex(
        statement.getParserPosition(),
        new CreateIndex.Clauses(
            clauses.name() == null ? Trees.name(free) : clauses.name(),
            Trees.name(partition.table().name()),
            clauses.unique(),
            clauses.ifNotExists(),
            clauses.method(),
            clauses.columns(),
            clauses.include(),
            clauses.options(),
            new PartitionConditions(partition.table()).syntax(partition.id()),
            clauses.nullsNotDistinct()));
  }

  /** The words of a default name. A repeated one gets a number. */
  private static List<String> withIncluded(List<String> keys, CreateIndex.Clauses clauses) {
    List<String> words = new ArrayList<>(keys);
    for (SqlNode column : Objects.requireNonNullElse(clauses.include(), SqlNodeList.EMPTY)) {
      words.add(Naming.free(CatalogNames.last((SqlIdentifier) column), words::contains));
    }
    return words;
  }

  static void requireIndexable(
      SqlNode place, PartitionedRelation partition, @Nullable SqlNode where) {
    if (where != null || partition.path().stream().anyMatch(Partitioning.Partition::isDefault)) {
      throw StatementErrors.unsupported(
          place,
          "a default partition has no indexes, and no partition has partial ones",
          "create the index on " + partition.table().name());
    }
  }

  /** Whether an index is over the trigrams of one text, or is gin over one JSON value or array. */
  private boolean isInverted(CreateIndex statement, String method, TableDefinition table) {
    IndexColumn column = statement.columns().getFirst();
    if (statement.columns().size() > 1
        || statement.clauses.unique()
        || table.continuous() != null) {
      return false;
    }
    IndexedColumns columns = new IndexedColumns(scope, new TableDraft(table));
    String operatorClass =
        column.operatorClass == null ? null : CatalogNames.last(column.operatorClass);
    if (OF_WORDS.matcher(method).matches() && (method + "_trgm_ops").equals(operatorClass)) {
      return columns.hasTrigrams(column.expression);
    }
    return method.equals("gin")
        && (operatorClass == null || OF_TERMS.contains(operatorClass))
        && columns.hasTerms(column.expression);
  }

  /** Whether an index has one key that may be of the type tsvector. */
  private boolean isOfWordLists(CreateIndex statement, TableDefinition table) {
    IndexColumn column = statement.columns().getFirst();
    SqlIdentifier operatorClass = column.operatorClass;
    if (statement.columns().size() > 1
        || statement.clauses.unique()
        || (operatorClass != null && !CatalogNames.last(operatorClass).equals("tsvector_ops"))) {
      return false;
    }
    if (!(column.expression instanceof SqlIdentifier name)) {
      // The expression of a partial index is computed for the other rows too.
      return (statement.clauses.where() == null || onlyJoinsTexts(column.expression))
          && table.continuous() == null
          && new IndexedColumns(scope, new TableDraft(table)).isWordList(column.expression);
    }
    int ordinal = table.columnOrdinal(CatalogNames.last(name));
    return ordinal >= 0
        && List.of(DataType.TSVECTOR, DataType.VARCHAR)
            .contains(table.columns().get(ordinal).type());
  }

  /** Whether an expression makes words of columns in ways that do not fail. */
  private static boolean onlyJoinsTexts(SqlNode expression) {
    return !Calls.anyIn(
        expression,
        call ->
            !JOINING_TEXTS.contains(call.getOperator().getName().toLowerCase(Locale.ROOT))
                || (call.getOperator().getName().equalsIgnoreCase("to_tsvector")
                    && call.operandCount() == 2
                    && !(call.operand(0) instanceof SqlLiteral)));
  }

  /** Computes columns for the rows that exist, and checks the unique keys over them. */
  private static Command.Fill filling(TableDefinition table, List<String> columns) {
    return StatementTree.fill(
        table.name(),
        columns.stream().collect(Collectors.toMap(column -> column, _ -> Trees.defaultValue())),
        _ -> List.of());
  }

  /** The name of an index: the text's, or {@code table_column_idx} made unique. */
  QualifiedName name(
      @Nullable SqlIdentifier written, QualifiedName table, List<String> columnNames) {
    String schema = table.schema();
    if (written != null) {
      return new QualifiedName(schema, CatalogNames.last(written));
    }
    String wanted = Naming.joined(table.name(), columnNames, "idx");
    return new QualifiedName(
        schema, Naming.free(wanted, free -> scope.isIndex(new QualifiedName(schema, free))));
  }

  private static RuntimeException taken(SqlNode place, QualifiedName name) {
    return StatementErrors.at(
        place, SqlState.DUPLICATE_TABLE, "index \"" + name.name() + "\" already exists");
  }

  private IndexedColumns columns(
      CreateIndex statement, TableDraft draft, boolean inverted, boolean unbuilt) {
    IndexedColumns columns = new IndexedColumns(scope, draft, statement.clauses.where());
    for (IndexColumn column : statement.columns()) {
      if (inverted) {
        columns.addTerms(column);
        continue;
      }
      SqlIdentifier operatorClass = column.operatorClass;
      if (!unbuilt
          && operatorClass != null
          && !IndexSpellings.isDefaultOrder(CatalogNames.last(operatorClass))) {
        throw StatementErrors.at(
            operatorClass,
            SqlState.UNDEFINED_OBJECT,
            "operator class \""
                + CatalogNames.text(operatorClass)
                + "\" is not known for an ordinary index");
      }
      columns.add(column);
      if (!unbuilt) {
        ConstraintPlanner.requireEquality(
            column, draft.columns.get(columns.ordinals().getLast()).type());
      }
    }
    columns.addCondition();
    return columns;
  }

  private static void refuseUnsupported(CreateIndex.Clauses clauses) {
    SqlIdentifier method = clauses.method();
    if (method != null && !ORDINARY.matcher(CatalogNames.last(method)).matches()) {
      throw StatementErrors.unsupported(
          method,
          "the index method " + CatalogNames.last(method) + " is not supported",
          "leave USING out for an ordinary index; RPI, HNSW and IVF_PQ index vectors");
    }
  }
}
