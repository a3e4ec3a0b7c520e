package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.ddl.IndexColumn;
import io.phenixdb.parser.expression.CollateOperator;
import io.phenixdb.planner.catalog.embedding.LaterEmbedding;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.IndexKey;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeCollation;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The columns of an index in the making. An expression, the condition of a partial index and the
 * terms of an inverted index are each kept in a hidden generated column of the table; indexes over
 * the same expression share it.
 */
public final class IndexedColumns {
  private final DdlScope scope;
  private final TableDraft draft;
  private final List<Integer> ordinals = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private final List<IndexClauses.Key> keys = new ArrayList<>();

  /** The predicate of a partial index, or null. */
  private final @Nullable SqlNode condition;

  IndexedColumns(DdlScope scope, TableDraft draft) {
    this(scope, draft, null);
  }

  IndexedColumns(DdlScope scope, TableDraft draft, @Nullable SqlNode condition) {
    this.condition = condition;
    this.scope = scope;
    this.draft = draft;
  }

  /** Ordinals in the table, in the order of the index. */
  List<Integer> ordinals() {
    return ordinals;
  }

  /** What an index's own name is made of. */
  List<String> words() {
    return words;
  }

  /** What follows each key column. */
  List<IndexClauses.Key> keys() {
    return keys;
  }

  /** The names of the hidden columns that a draft has gained; rows that exist lack their values. */
  public static List<String> added(TableDefinition before, TableDraft draft) {
    return draft.columns.stream()
        .filter(column ->
            column.isHidden() && column.isGenerated() && before.ordinalOf(column.id()) < 0)
        .filter(column -> SystemVersioning.words(draft.definition(), column) == null)
        .map(ColumnDefinition::name)
        .toList();
  }

  /** Adds a key column. */
  void add(IndexColumn column) {
    SqlNode expression = column.expression;
    SqlIdentifier collationName = CollateOperator.nameOf(expression);
    Collation collation = collationName == null ? null : scope.names().collation(collationName);
    String collationText = null;
    if (collation != null
        && collation.deterministic()
        && comparesBytes(((SqlCall) expression).operand(0))) {
      // An index keeps texts in the order of their bytes, and the same texts are equal.
      collationText = CollateOperator.text((SqlCall) expression);
      expression = ((SqlCall) expression).operand(0);
    }
    if (expression instanceof SqlIdentifier own) {
      ordinals.add(CatalogNames.column(draft.definition(), own));
      words.add(CatalogNames.last(own));
    } else {
      ordinals.add(kept(guarded(expression), ColumnDefinition.INDEX_EXPRESSION));
      words.add(word(expression));
    }
    keys.add(key(column, collationText));
  }

  private boolean comparesBytes(SqlNode expression) {
    TypeCollation own = typeOf(GenerationPlanner.text(expression, draft.name.name())).collation();
    return own == null || own.deterministic();
  }

  /**
   * An expression that is computed for the rows of the index alone; see {@link PartialIndexKeys}.
   */
  private SqlNode guarded(SqlNode expression) {
    return condition == null || expression instanceof SqlIdentifier
        ? expression
        : Trees.when(condition, expression, null);
  }

  private static IndexClauses.Key key(IndexColumn column, @Nullable String collation) {
    SqlIdentifier operatorClass = column.operatorClass;
    return new IndexClauses.Key(
        collation,
        operatorClass == null ? null : CatalogNames.last(operatorClass),
        column.descending,
        column.nullsFirst);
  }

  /** Whether an inverted index can be made over an expression: JSON, or an array of scalars. */
  boolean hasTerms(SqlNode expression) {
    DataType type = typeOf(GenerationPlanner.text(expression, draft.name.name()));
    DataType element = type.component();
    return element == null
        ? type.kind() == TypeKind.JSON
        : element.component() == null && element.kind() != TypeKind.JSON;
  }

  /** Whether a trigram index can be made over an expression. */
  boolean hasTrigrams(SqlNode expression) {
    return typeOf(GenerationPlanner.text(expression, draft.name.name())).kind() == TypeKind.VARCHAR;
  }

  /** Whether an expression is of the type tsvector. */
  boolean isWordList(SqlNode expression) {
    return typeOf(GenerationPlanner.text(expression, draft.name.name())).is(ExtendedKind.TSVECTOR);
  }

  /** Adds the terms of an expression that {@link #hasTerms} or {@link #hasTrigrams}. */
  void addTerms(IndexColumn column) {
    SqlNode expression = column.expression;
    keys.add(key(column, null));
    ordinals.add(kept(guarded(expression), ColumnDefinition.INDEX_TERMS));
    words.add(
        expression instanceof SqlIdentifier name ? CatalogNames.last(name) : word(expression));
  }

  private DataType typeOf(String sql) {
    return scope
        .queries()
        .typeOf(StoredExpression.of(draft.id, sql, IndexKey::of), draft.definition());
  }

  /** As PostgreSQL names them. */
  private static String word(SqlNode expression) {
    return expression instanceof SqlCall call && call.getOperator() instanceof SqlFunction function
        ? function.getName().toLowerCase(Locale.ROOT)
        : "expr";
  }

  /** Whether the last key is a column that the table had. */
  boolean isOverColumn() {
    return !draft.columns.get(ordinals.getLast()).isHidden();
  }

  /** Adds the condition if the index is partial; it comes last. */
  void addCondition() {
    if (condition == null) {
      return;
    }
    int ordinal = kept(condition, ColumnDefinition.INDEX_CONDITION);
    if (draft.columns.get(ordinal).type().kind() != TypeKind.BOOLEAN) {
      throw StatementErrors.at(
          condition,
          SqlState.DATATYPE_MISMATCH,
          "the condition of an index must be BOOLEAN, this one is "
              + draft.columns.get(ordinal).type());
    }
    ordinals.add(ordinal);
  }

  /** The ordinal of the column that keeps an expression, which is made where there is none. */
  int kept(SqlNode expression, String prefix) {
    String sql =
        CanonicalText.of(
            withoutGenerated(DdlScope.overOneRow(expression, draft.name.name(), "an index")));
    for (int i = 0; i < draft.columns.size(); i++) {
      ColumnDefinition column = draft.columns.get(i);
      if (sql.equals(column.generationSql()) && column.name().startsWith(prefix)) {
        return i;
      }
    }
    DataType type = typeOf(sql);
    if (prefix.equals(ColumnDefinition.INDEX_TERMS) && type.component() == null) {
      type = DataType.array(DataType.BIGINT);
    }
    int slot = freeSlot();
    if (slot == ColumnPlanner.MAX_COLUMNS) {
      throw StatementErrors.at(
          expression, SqlState.PROGRAM_LIMIT_EXCEEDED, "a table has at most 1600 columns");
    }
    long number = scope.newId();
    ColumnDefinition column =
        hidden(
                prefix + number,
                Math.toIntExact(ColumnPlanner.MAX_COLUMNS + number),
                type.kind() == TypeKind.NULL ? DataType.VARCHAR : type)
            .generatedAs(sql);
    if (expression.getKind() == SqlKind.CAST
        && ((SqlCall) expression).operand(1) instanceof SqlDataTypeSpec target) {
      column = new ColumnPlanner(scope).spelled(column, target);
    }
    if (slot == draft.columns.size()) {
      draft.columns.add(column);
    } else {
      draft.columns.set(slot, column);
    }

    return slot;
  }

  private static ColumnDefinition hidden(String name, int id, DataType type) {
    return new ColumnDefinition(id, name, type, true);
  }

  /** The place of a column that no index needs any more, or behind the last one. */
  private int freeSlot() {
    for (int i = 0; i < draft.columns.size(); i++) {
      if (isFree(draft.columns.get(i))) {
        return i;
      }
    }
    return draft.columns.size();
  }

  private static boolean isFree(ColumnDefinition column) {
    return column.isHidden() && !column.isGenerated();
  }

  /**
   * Empties a hidden column that no index needs any more. It stays, since ordinals stand in many
   * places of the catalog, as a column of NULLs that takes no space, until another index takes its
   * place.
   */
  public static void free(DdlScope scope, TableDraft draft, int ordinal) {
    draft.columns.set(ordinal, freed(scope));
  }

  /** Gives a table without columns a hidden one, because storage keeps rows by their columns. */
  public static void keepOne(DdlScope scope, TableDraft draft) {
    if (draft.columns.isEmpty()) {
      draft.columns.add(freed(scope));
    }
  }

  /** A hidden column that nothing needs. */
  static ColumnDefinition freed(DdlScope scope) {
    long number = scope.newId();
    return hidden(
        ColumnDefinition.INDEX_EXPRESSION + number,
        Math.toIntExact(ColumnPlanner.MAX_COLUMNS + number),
        DataType.BOOLEAN);
  }

  /** One generated column cannot read another, so an index computes such a value again. */
  private SqlNode withoutGenerated(SqlNode expression) {
    TableDefinition table = draft.definition();
    Function<SqlIdentifier, SqlNode> inlining =
        name -> {
          int ordinal = name.isSimple() ? table.columnOrdinal(name.getSimple()) : -1;
          ColumnDefinition column = ordinal < 0 ? null : table.columns().get(ordinal);
          if (column == null
              || !column.isGenerated()
              || LaterEmbedding.textOf(column) != null
              || SystemVersioning.words(table, column) != null) {
            return name;
          }
          return Trees.cast(
              scope.definitions().copyOf(draft.id, Objects.requireNonNull(column.generationSql())),
              column.type());
        };
    return Calls.withNames(expression, inlining);
  }
}
