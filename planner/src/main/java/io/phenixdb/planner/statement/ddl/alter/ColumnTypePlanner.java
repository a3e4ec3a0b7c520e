package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ColumnChanges;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.ForeignKeyPlanner;
import io.phenixdb.planner.statement.ddl.table.GenerationPlanner;
import io.phenixdb.planner.statement.ddl.table.SequencePlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.ddl.table.ValidTimePlanner;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.TieringDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/** Plans ALTER COLUMN ... TYPE. */
record ColumnTypePlanner(DdlScope scope) {

  /** A change that keeps every stored value as it is, or one that computes all again. */
  void change(Alteration alteration, SetColumnType set) {
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), set.column);
    ColumnDefinition column = draft.columns.get(ordinal);
    // The collation changes last, because it converts no value.
    DataType type = Collation.apply(column.collation(), scope.storedType(set.type));

    if (draft.tiering != null
        && draft.tiering.column() == ordinal
        && !TieringDefinition.givesAge(type)) {
      throw StatementErrors.at(
          set,
          SqlState.DATATYPE_MISMATCH,
          "column \""
              + column.name()
              + "\" gives the age of rows for TIERING: it must be a DATE or TIMESTAMP",
          "write ALTER TABLE ... SET TIERING NONE first");
    }
    SqlNode using =
        isPlainCast(set, column, type) && ColumnChanges.widens(column.type(), type)
            ? null
            : set.using;
    if (!type.equals(column.type()) || using != null) {
      refuseFollowed(alteration.table, set, column);
      new AutomaticIndexes(scope, alteration).dropExpressionsOver(column);
    }
    boolean widens = ColumnChanges.widens(column.type(), type);
    if (using != null || (!widens && !type.equals(column.type()))) {
      convert(alteration, set, ordinal, type);
      regenerate(alteration, set, column);
    } else {
      draft.columns.set(ordinal, ColumnChanges.typed(column, type));
      if (!type.equals(column.type())) {
        widenGenerated(draft, set, column);
      }
    }
    long domainId = scope.domainId(set.type);
    draft.columns.set(
        ordinal,
        new ColumnPlanner(scope)
            .spelled(draft.columns.get(ordinal).withDomain(domainId), set.type));
    if (domainId != 0 && draft.columns.get(ordinal).id() == column.id()) {
      alteration.touch(set, List.of(ordinal), null);
    }
    alteration.checkDomain(draft.columns.get(ordinal));
    for (ForeignKeyDefinition key : draft.foreignKeys) {
      if (key.columns().contains(ordinal)
          && scope.catalog().table(key.referencedTableId()) instanceof TableDefinition referenced) {
        ForeignKeyPlanner.requireSameTypes(draft, set, key, referenced);
      }
    }
    collate(alteration, set, ordinal, column);
    SequenceDefinition sequence = scope.catalog().sequence(column.sequenceId());
    if (sequence != null && !type.equals(column.type())) {
      alteration.after.add(
          new CatalogChange.AlterSequence(
              SequencePlanner.widened(sequence, column.type().kind(), type.kind())));
    }
  }

  /** Generated columns and checks are computed again where the order of texts changes. */
  private void collate(
      Alteration alteration, SetColumnType set, int ordinal, ColumnDefinition old) {
    TableDraft draft = alteration.draft;
    ColumnDefinition column = draft.columns.get(ordinal);
    Collation collation = scope.names().collation(set.collation, column.type());
    draft.columns.set(ordinal, column.withCollation(collation));
    if (Objects.equals(collation, old.collation())) {
      return;
    }
    refuseFollowed(alteration.table, set, old);
    alteration.recollated = true;
    TableDefinition changed = draft.definition();
    draft.columns.replaceAll(each ->
        each.name().startsWith(ColumnDefinition.INDEX_EXPRESSION)
                && each.generationSql() instanceof String sql
            ? each.withCollation(
                Collation.of(scope.queries().typeOf(StoredExpression.of(draft.id, sql), changed)))
            : each);
    if (collation != null
        && !collation.deterministic()
        && scope.catalog().indexesOf(draft.id).stream()
            .anyMatch(index -> index.constraint() != null && index.columns().contains(ordinal))) {
      throw StatementErrors.unsupported(
          set,
          "exclusion constraints and deferrable keys do not support nondeterministic collations",
          null);
    }
    if (alteration.converted.isEmpty()
        && (!draft.checks.isEmpty()
            || draft.columns.stream().anyMatch(ColumnDefinition::isGenerated))) {
      alteration.touch(set, List.of(ordinal), null);
    }
    if (column.id() == old.id()) {
      new CollatedExpressions(scope, alteration).follow(column.name());
    }
  }

  /** Whether USING does no more than cast the column to its new type. */
  private boolean isPlainCast(SetColumnType set, ColumnDefinition column, DataType type) {
    return set.using instanceof SqlCall cast
        && cast.getKind() == SqlKind.CAST
        && cast.operand(0) instanceof SqlIdentifier name
        && name.names.equals(List.of(column.name()))
        && scope.storedType(cast.operand(1)).equals(type.withCollation(null));
  }

  private void convert(Alteration alteration, SetColumnType set, int ordinal, DataType type) {
    TableDraft draft = alteration.draft;
    ColumnDefinition column = draft.columns.get(ordinal);
    ValidTimePlanner.requireFree(draft, set, column);
    refuseBuiltOn(alteration, set, ordinal);
    if (draft.versioning != null) {
      throw StatementErrors.unsupported(
          set,
          "values of a table that keeps its history cannot be converted: old versions would lose"
              + " theirs",
          "choose a type that holds the old values as they are, or add a column and fill it");
    }
    boolean integer =
        Set.of(TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT).contains(type.kind());
    if ((column.identity() != IdentityKind.NONE && !integer)
        || (column.isGenerated() && set.using != null)) {
      throw StatementErrors.unsupported(
          set,
          "column \"%s\" is an identity or generated: its values cannot be converted"
              .formatted(column.name()),
          "add a column of the new type, fill it and drop the old one");
    }
    List<TableDefinition> referring = new ArrayList<>(scope.referring(draft.id));
    referring.add(draft.definition());
    for (TableDefinition other : referring) {
      boolean needed =
          other.foreignKeysTo(draft.id).anyMatch(key -> key.referencedColumns().contains(ordinal));
      if (needed) {
        throw StatementErrors.unsupported(
            set,
            "a foreign key of table %s refers to column \"%s\""
                .formatted(other.name(), column.name()),
            "drop the foreign key first");
      }
    }
    alteration.converted.add(ordinal, column);
    SqlNode value = column.isGenerated() ? Trees.defaultValue() : Trees.name(column.name());
    SqlNode using = set.using;
    if (using != null) {
      value = Calls.unqualified(using, draft.name.name());
    } else if (!column.isGenerated() && isParsed(column.type(), type)) {
      throw StatementErrors.at(
          set,
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" cannot be cast automatically to type %s".formatted(column.name(), type),
          "add USING %s::%s".formatted(Identifiers.text(column.name()), type));
    }
    alteration.fill(set, column.name(), value, null);
    int columnId = ColumnPlanner.newId(scope);
    draft.columns.set(ordinal, ColumnChanges.typed(column, type).withId(columnId));
  }

  /** Whether a conversion reads values out of texts, and so loses their spelling. */
  private static boolean isParsed(DataType from, DataType to) {
    return from.component() instanceof DataType element && to.component() instanceof DataType other
        ? isParsed(element, other)
        : from.isCharacter()
            && !to.isText()
            && !to.is(ExtendedKind.CITEXT)
            && from.kind() != to.kind();
  }

  /**
   * What was generated from a wider integer or text is still right. The hidden column of an index
   * becomes as wide as its expression.
   */
  private void widenGenerated(TableDraft draft, SetColumnType set, ColumnDefinition column) {
    if (column.type().kind() == TypeKind.REAL || column.type().kind() == TypeKind.DECIMAL) {
      // Their precision decides how results are rounded.
      refuseGenerating(draft, set, column);
    }
    for (int i = 0; i < draft.columns.size(); i++) {
      ColumnDefinition kept = draft.columns.get(i);
      String sql = kept.generationSql();
      if (kept.isHidden()
          && sql != null
          && scope.definitions().reads(draft.id, sql, column.name())) {
        DataType type = new GenerationPlanner(scope).expression(draft.definition(), sql).type();
        if (!type.equals(kept.type()) && !ColumnChanges.widens(kept.type(), type)) {
          refuseGenerating(draft, set, column);
        }
        draft.columns.set(i, kept.withType(type));
      }
    }
  }

  /** The hidden column of an index is recomputed with the rows, if it can hold the results. */
  private void regenerate(Alteration alteration, SetColumnType set, ColumnDefinition column) {
    TableDraft draft = alteration.draft;
    for (ColumnDefinition kept : draft.columns) {
      String sql = kept.generationSql();
      if (sql != null && scope.definitions().reads(draft.id, sql, column.name())) {
        if (!kept.isHidden()) {
          refuseGenerating(draft, set, column);
        }
        DataType type = new GenerationPlanner(scope).expression(draft.definition(), sql).type();
        if (!type.equals(kept.type()) && !ColumnChanges.widens(type, kept.type())) {
          refuseGenerating(draft, set, column);
        }
        int ordinal = draft.columns.indexOf(kept);
        if (SearchIndexDefinition.allOf(draft.id, scope.catalog())
            .anyMatch(index -> index.readColumns().contains(ordinal))) {
          alteration.regenerated = true; // That index learns of new row versions only.
        } else {
          alteration.converted.replaceDerived(draft, ordinal);
        }
      }
    }
  }

  /** Graphs and vector and full-text indexes are built on the values of the old type. */
  private void refuseBuiltOn(Alteration alteration, SetColumnType set, int ordinal) {
    long tableId = alteration.table.id();
    AutomaticIndexes automatic = new AutomaticIndexes(scope, alteration);
    List<String> users = new ArrayList<>();
    for (PropertyGraphDefinition graph : scope.catalog().graphsOf(tableId)) {
      if (new OrdinalShift(ordinal).isKey(graph, tableId)) {
        users.add("property graph " + graph.name());
      }
    }
    for (VectorIndexDefinition index : scope.catalog().vectorIndexesOf(tableId)) {
      if ((index.readColumns().contains(ordinal) || index.includedColumns().contains(ordinal))
          && !automatic.drop(index.id(), index.name())) {
        users.add("index " + index.name());
      }
    }
    for (TextIndexDefinition index : scope.catalog().textIndexesOf(tableId)) {
      if (index.readColumns().contains(ordinal) && !automatic.drop(index.id(), index.name())) {
        users.add("index " + index.name());
      }
    }
    if (!users.isEmpty()) {
      throw StatementErrors.at(
          set,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "the values of column \"%s\" cannot be converted: %s needs them"
              .formatted(CatalogNames.last(set.column), users.getFirst()),
          "drop that first and create it again afterwards");
    }
  }

  /** What is generated from a column may be another value for another type. */
  private void refuseGenerating(TableDraft draft, SetColumnType set, ColumnDefinition column) {
    for (ColumnDefinition other : draft.columns) {
      String sql = other.generationSql();
      if (sql != null
          && (other.equals(column) || scope.definitions().reads(draft.id, sql, column.name()))) {
        throw StatementErrors.unsupported(
            set,
            "column \""
                + column.name()
                + "\" cannot change its type: a generated column or an index over an expression"
                + " reads it",
            "drop that first");
      }
    }
  }

  /** What a continuous aggregate has stored is of the old type. */
  private void refuseFollowed(TableDefinition table, SetColumnType set, ColumnDefinition column) {
    for (StoredText text :
        scope.definitions().dependents(new Reference(table.id(), column.name()))) {
      if (text.kind() == StoredText.Kind.CONTINUOUS_AGGREGATE) {
        throw StatementErrors.unsupported(
            set,
            "column \"%s\" cannot change its type: the continuous aggregate %s reads it"
                .formatted(column.name(), text.owner(scope.catalog()).name()),
            "drop that first");
      }
    }
  }
}
