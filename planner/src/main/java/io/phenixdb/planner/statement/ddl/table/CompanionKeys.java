package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.KeyTypes;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.PaddedTexts;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.fun.SqlTrimFunction;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Keeps the companions of a table's keys in step with them. A key compares bytes and passes over
 * NULL. Where it has NULLS NOT DISTINCT or a column with a nondeterministic collation, a second key
 * of the same name is over hidden columns that hold what counts as equal. Stateless.
 */
public final class CompanionKeys {
  private CompanionKeys() {}

  /** Gives a draft the companions that it needs, and frees the columns of the others. */
  public static void reconcile(DdlScope scope, TableDraft draft) {
    TableDefinition before = scope.catalog().table(draft.id);
    List<KeyDefinition> companions = new ArrayList<>();
    for (KeyDefinition key : draft.definition().declaredKeys()) {
      List<Integer> columns =
          key.columns().stream()
              .map(ordinal -> compared(scope, draft, ordinal, key.nullsNotDistinct()))
              .toList();
      if (!columns.equals(key.columns())) {
        companions.add(new KeyDefinition(key.name(), columns, false, true));
      }
    }
    draft.uniqueKeys.removeIf(key -> key.companion() && !companions.remove(key));
    draft.uniqueKeys.addAll(companions);
    if (before != null) {
      freeUnused(scope, draft, before);
    }
  }

  /** The ordinal of the column whose bytes are equal when the values of another one are. */
  private static int compared(
      DdlScope scope, TableDraft draft, int ordinal, boolean nullsNotDistinct) {
    ColumnDefinition column = draft.columns.get(ordinal);
    SqlNode value = compared(Trees.name(column.name()), column, nullsNotDistinct);
    return value instanceof SqlIdentifier
        ? ordinal
        : new IndexedColumns(scope, draft).kept(value, ColumnDefinition.INDEX_EXPRESSION);
  }

  /**
   * A foreign key with the hidden columns that it needs to be compared with a companion key, or
   * with numbers of another type.
   */
  public static ForeignKeyDefinition withSortKeys(
      DdlScope scope, TableDraft draft, ForeignKeyDefinition key, TableDefinition parent) {
    List<ColumnDefinition> targets =
        key.referencedColumns().stream().map(parent.columns()::get).toList();
    boolean collated =
        targets.stream()
            .anyMatch(each -> each.collation() != null && !each.collation().deterministic());
    IntPredicate widened =
        i ->
            KeyTypes.isWidened(
                draft.columns.get(key.columns().get(i)).type(), targets.get(i).type());
    if (!collated && IntStream.range(0, targets.size()).noneMatch(widened)) {
      return key.withSortKeys(null);
    }
    boolean nullsNotDistinct =
        ForeignKeyPlanner.keyOf(parent, key.referencedColumns()).orElseThrow().nullsNotDistinct();
    List<String> names = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      SqlNode own = Trees.name(draft.columns.get(key.columns().get(i)).name());
      DataType type = targets.get(i).type();
      SqlNode typed =
          widened.test(i)
              ? Trees.cast(own, type.is(ExtendedKind.NUMERIC) ? DataType.NUMERIC : type)
              : ignoresBlanks(draft.columns.get(key.columns().get(i)), targets.get(i))
                  ? unpadded(own)
                  : own;
      SqlNode value =
          Trees.when(Trees.isNotNull(own), compared(typed, targets.get(i), nullsNotDistinct), null);
      int ordinal = new IndexedColumns(scope, draft).kept(value, ColumnDefinition.REFERENCE_KEY);
      names.add(draft.columns.get(ordinal).name());
    }
    return key.withSortKeys(names);
  }

  /** The sort key of a CHAR omits trailing blanks, so that of a text that refers to it must too. */
  private static boolean ignoresBlanks(ColumnDefinition own, ColumnDefinition target) {
    return PaddedTexts.onlyFirstIsPadded(target.type(), own.type())
        && target.collation() instanceof Collation collation
        && !collation.deterministic();
  }

  private static SqlNode unpadded(SqlNode text) {
    SqlParserPos position = SqlParserPos.ZERO;
    return SqlStdOperatorTable.TRIM.createCall(
        position, SqlTrimFunction.Flag.TRAILING.symbol(position), Trees.text(" "), text);
  }

  /** What a companion key holds for a value of a column. */
  private static SqlNode compared(
      SqlNode given, ColumnDefinition column, boolean nullsNotDistinct) {
    SqlParserPos position = SqlParserPos.ZERO;
    SqlNode value = given;
    if (column.collation() instanceof Collation collation && !collation.deterministic()) {
      value =
          FunctionOperator.call(
              column.type().component() == null ? "collation_key" : "collation_keys",
              position,
              List.of(
                  value,
                  SqlLiteral.createCharString(collation.locale(), position),
                  SqlLiteral.createBoolean(false, position)));
    }
    if (nullsNotDistinct && !column.isIndexCondition()) {
      value = SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(position, value);
    }
    return value;
  }

  private static void freeUnused(DdlScope scope, TableDraft draft, TableDefinition before) {
    Set<Integer> unused = new HashSet<>();
    before
        .foreignKeys()
        .forEach(key -> unused.addAll(ids(before.columns(), key.comparedColumns(before))));
    draft.foreignKeys.forEach(
        key -> unused.removeAll(ids(draft.columns, key.comparedColumns(draft.definition()))));
    before.keys().stream()
        .filter(KeyDefinition::companion)
        .forEach(key -> unused.addAll(ids(before.columns(), key.columns())));
    scope
        .catalog()
        .indexesOf(draft.id)
        .forEach(index -> unused.removeAll(ids(before.columns(), index.columns())));
    draft.definition().keys().forEach(key -> unused.removeAll(ids(draft.columns, key.columns())));
    for (int i = 0; i < draft.columns.size(); i++) {
      if (draft.columns.get(i).isHidden() && unused.contains(draft.columns.get(i).id())) {
        IndexedColumns.free(scope, draft, i);
      }
    }
  }

  private static Set<Integer> ids(List<ColumnDefinition> columns, List<Integer> ordinals) {
    return ordinals.stream().map(ordinal -> columns.get(ordinal).id()).collect(Collectors.toSet());
  }
}
