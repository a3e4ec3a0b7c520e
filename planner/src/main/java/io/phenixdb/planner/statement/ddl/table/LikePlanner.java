package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.LikeTable;
import io.phenixdb.parser.ddl.LikeTable.Part;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Plans LIKE in CREATE TABLE: copies the columns of a table, and of its keys, indexes, checks and
 * defaults what the text includes. Foreign keys and vector indexes are not copied.
 */
final class LikePlanner {
  private final DdlScope scope;
  private final TableDraft draft;
  private final LikeTable like;
  private final PartitionedRelation source;
  private final TableDefinition model;

  /** Ordinals in the draft by those in the model. */
  private final Map<Integer, Integer> ordinals = new HashMap<>();

  /** Plans one LIKE, which may name a partition. */
  LikePlanner(DdlScope scope, TableDraft draft, LikeTable like) {
    this.scope = scope;
    this.draft = draft;
    this.like = like;
    this.source = source(like.table, scope);
    this.model = source.table();
  }

  /** A view stands for a table with its columns and no constraints. */
  private static PartitionedRelation source(SqlIdentifier name, DdlScope scope) {
    AccessCheck access = new AccessCheck(scope.context());
    if (scope.names().findTable(name) == null
        && scope.names().find(name, scope.catalog()::view) instanceof ViewDefinition view
        && scope.catalog().partitioned(view.id()) == null) {
      access.require(Privilege.SELECT, view);
      List<ColumnDefinition> columns = new ArrayList<>();
      scope
          .queries()
          .columns(Selects.all(name))
          .forEach(column ->
              columns.add(
                  new ColumnDefinition(
                      columns.size() + 1,
                      column.label(),
                      column.type().kind() == TypeKind.NULL ? DataType.VARCHAR : column.type(),
                      true)));
      return new PartitionedRelation(
          new TableDefinition(
              scope.newId(),
              view.name(),
              columns,
              null,
              List.of(),
              List.of(),
              List.of(),
              null,
              null),
          null);
    }
    PartitionedRelation table = PartitionedRelation.of(name, scope);
    access.require(Privilege.SELECT, table.table());
    return table;
  }

  /**
   * Appends the columns.
   *
   * @param changes receives the creation of sequences
   */
  void addColumns(List<CatalogChange> changes) {
    Set<ColumnDefinition> columns = new LinkedHashSet<>(source.columns());
    if (like.includes(Part.INDEXES)) {
      model.keys().stream()
          .filter(this::isConstraint)
          .forEach(
              key -> key.columns().forEach(ordinal -> columns.add(model.columns().get(ordinal))));
      indexes()
          .forEach(index ->
              columns(index).forEach(ordinal -> columns.add(model.columns().get(ordinal))));
    }
    for (ColumnDefinition column : columns) {
      if (!column.isHidden()) {
        ColumnPlanner.requireNewName(draft, like, column.name());
      }
      ordinals.put(model.ordinalOf(column.id()), draft.columns.size());
      draft.columns.add(copy(plain(column.withNullable(source.isNullable(column))), changes));
    }
  }

  private boolean isConstraint(KeyDefinition key) {
    return scope.catalog().index(new QualifiedName(model.name().schema(), key.name())) == null;
  }

  /** The indexes over all rows of the source, or over those that meet a condition of the user's. */
  private List<IndexDefinition> indexes() {
    return scope.catalog().indexesOf(model.id()).stream()
        .filter(index -> source.inherits(index) || !source.isOfAnyPartition(index))
        .toList();
  }

  /** The columns of an index, without the bound of a partition. */
  private List<Integer> columns(IndexDefinition index) {
    return source.inherits(index)
        ? index.columns().subList(0, index.columns().size() - 1)
        : index.columns();
  }

  /** The new table keeps no history because its model does: times of rows are like any others. */
  private ColumnDefinition plain(ColumnDefinition column) {
    if (SystemVersioning.words(model, column) == null) {
      return column;
    }
    return column.isHidden()
        ? IndexedColumns.freed(scope)
        : column.generatedAs(null).withNullable(true);
  }

  private ColumnDefinition copy(ColumnDefinition column, List<CatalogChange> changes) {
    // In PostgreSQL a serial column has only a default, which names its sequence.
    boolean shares = column.identity() == IdentityKind.SERIAL && like.includes(Part.DEFAULTS);
    String defaultSql =
        shares ? ColumnChanges.sharedDefault(column, scope.catalog()) : column.defaultSql();
    SequenceDefinition sequence = like.includes(Part.IDENTITY) && !shares ? sequence(column) : null;
    if (sequence != null) {
      changes.add(new CatalogChange.CreateSequence(sequence));
    }
    boolean generated = like.includes(column.isHidden() ? Part.INDEXES : Part.GENERATED);
    return new ColumnDefinition(
        draft.columns.size(),
        column.name(),
        column.type(),
        column.nullable(),
        like.includes(Part.DEFAULTS) ? defaultSql : null,
        sequence == null ? IdentityKind.NONE : column.identity(),
        sequence == null ? 0 : sequence.id(),
        like.includes(Part.COMMENTS) ? column.comment() : null,
        generated ? column.generationSql() : null,
        column.domainId(),
        null,
        column.collation(),
        column.declaredType(),
        column.declaresPrecision(),
        false);
  }

  private @Nullable SequenceDefinition sequence(ColumnDefinition column) {
    SequenceDefinition model = scope.catalog().sequence(column.sequenceId());
    if (model == null) {
      return null;
    }
    QualifiedName name =
        scope.freeRelation(
            draft.name.schema(), Naming.joined(draft.name.name(), List.of(column.name()), "seq"));
    return new SequenceDefinition(
        scope.newId(),
        name,
        model.start(),
        model.increment(),
        model.minValue(),
        model.maxValue(),
        model.cycle(),
        draft.id,
        TypeKind.BIGINT);
  }

  /**
   * Adds the constraints and indexes that the text includes.
   *
   * @param after receives what must be created after the table
   */
  void addConstraints(List<CatalogChange> after) {
    List<Binding> copies =
        scope.catalog().dependencies().bindingsOf(model.id()).stream()
            .map(each -> each.of(draft.id, each.sql()))
            .toList();
    if (!copies.isEmpty()) {
      after.add(new CatalogChange.Bind(copies));
    }
    if (like.includes(Part.CONSTRAINTS)) {
      for (CheckDefinition check : source.checks()) {
        String name = Naming.free(check.name(), draft::isConstraint);
        draft.checks.add(new CheckDefinition(name, check.sql()));
      }
    }
    if (!like.includes(Part.INDEXES)) {
      return;
    }
    KeyDefinition primaryKey = model.primaryKey();
    if (primaryKey != null && draft.primaryKey == null) {
      String name =
          Naming.free(Naming.joined(draft.name.name(), List.of(), "pkey"), draft::isConstraint);
      draft.primaryKey = new KeyDefinition(name, moved(primaryKey.columns()));
    }
    for (KeyDefinition key : model.uniqueKeys()) {
      if (!key.companion() && isConstraint(key)) {
        List<Integer> columns = moved(key.columns());

        String name =
            Naming.free(
                Naming.joined(draft.name.name(), draft.names(columns), "key"), draft::isConstraint);
        draft.uniqueKeys.add(key.named(name).withColumns(columns));
      }
    }
    indexes().forEach(index -> addIndex(index, after));
  }

  private void addIndex(IndexDefinition index, List<CatalogChange> after) {
    List<ColumnDefinition> named = new ArrayList<>(index.keyColumns(model));
    index.traits().included().forEach(ordinal -> named.add(model.columns().get(ordinal)));
    List<String> words = InheritedIndexes.words(named, null);
    String name =
        Naming.free(
            Naming.joined(draft.name.name(), words, "idx"),
            free ->
                after.stream()
                        .anyMatch(change ->
                            change instanceof CatalogChange.CreateIndex other
                                && other.index().name().name().equals(free))
                    || scope.isIndex(new QualifiedName(draft.name.schema(), free)));
    List<Integer> columns = moved(columns(index));

    model.declaredKeys().stream()
        .filter(key -> key.name().equals(index.name().name()))
        .forEach(key -> draft.uniqueKeys.add(key.named(name).withColumns(columns)));
    after.add(
        new CatalogChange.CreateIndex(
            index
                .disabled(false)
                .moved(
                    scope.newId(),
                    new QualifiedName(draft.name.schema(), name),
                    draft.id,
                    inModel -> moved(inModel.equals(index.columns()) ? columns(index) : inModel))));
  }

  private List<Integer> moved(List<Integer> inModel) {
    return inModel.stream().map(ordinal -> Objects.requireNonNull(ordinals.get(ordinal))).toList();
  }
}
