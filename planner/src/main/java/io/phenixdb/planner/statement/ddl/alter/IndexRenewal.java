package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.Reindex;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.InheritedIndexes;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Comment;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** Plans REINDEX and the renaming of indexes. Either drops an index and builds it again. */
public record IndexRenewal(DdlScope scope) {

  /** An index of any kind. */
  private record Index(
      long id, QualifiedName name, BiFunction<Long, QualifiedName, CatalogChange> creation) {
    boolean isAbout(Comment comment, Catalog catalog) {
      return comment.name().equals(name.name())
          && catalog.table(comment.ownerId()) instanceof TableDefinition table
          && table.name().schema().equals(name.schema());
    }
  }

  /**
   * Plans REINDEX. The index of a constraint is a part of its table and is left as it is. A
   * partition has the indexes of its table.
   */
  public Command plan(Reindex statement) {
    SqlIdentifier name = statement.name;
    List<Index> indexes =
        switch (statement.object) {
          case TABLE ->
              of(
                  scope.names().findTable(name) == null
                          && scope.names().find(name, scope.catalog()::view)
                              instanceof ViewDefinition view
                          && scope.catalog().partitioned(view.id()) instanceof TableDefinition whole
                      ? whole
                      : scope.names().table(name));
          case SCHEMA -> {
            String schema = scope.names().schema(name);
            scope.names().requireOwnSchema(name, schema);
            yield scope.catalog().tables().values().stream()
                .filter(table -> table.name().schema().equals(schema))
                .flatMap(table -> of(table).stream())
                .toList();
          }
          default -> {
            QualifiedName origin =
                tableOf(name) == null
                    ? scope
                        .names()
                        .find(name, each -> InheritedIndexes.origin(each, scope.catalog()))
                    : null;
            SqlIdentifier stored = origin == null ? name : Trees.name(origin);
            TableDefinition table = tableOf(stored);
            if (table == null) {
              throw StatementErrors.at(
                  name,
                  SqlState.UNDEFINED_TABLE,
                  "index \"" + CatalogNames.text(name) + "\" does not exist");
            }
            yield of(table).stream()
                .filter(index -> index.name().name().equals(CatalogNames.last(stored)))
                .toList();
          }
        };
    return DdlScope.changed(
        statement.title(),
        Stream.concat(
                indexes.stream()
                    .flatMap(index ->
                        Stream.of(
                            new CatalogChange.DropIndex(index.id()),
                            index.creation().apply(scope.newId(), index.name()))),
                // A comment goes with its index.
                scope.catalog().comments().stream()
                    .filter(comment ->
                        indexes.stream().anyMatch(index -> index.isAbout(comment, scope.catalog())))
                    .map(CatalogChange.PutComment::new))
            .toList());
  }

  /** The table that has an index or a key of a name, or null. */
  @Nullable TableDefinition tableOf(SqlIdentifier written) {
    return scope.context().find(written.names, scope.catalog()::tableOfIndex);
  }

  /** The changes that move a table and its indexes to another schema. No stored text follows. */
  public List<CatalogChange> moved(TableDefinition table, String schema) {
    Alteration alteration = new Alteration(scope, table);
    rename(alteration, index -> new QualifiedName(schema, index.name()));
    alteration.draft.name = new QualifiedName(schema, table.name().name());
    return alteration.changes();
  }

  /** Gives the indexes of a table other names; those that keep theirs stay as they are. */
  void rename(Alteration alteration, UnaryOperator<QualifiedName> names) {
    for (Index index : of(alteration.table)) {
      QualifiedName name = names.apply(index.name());
      if (!name.equals(index.name())) {
        alteration.renamed.put(index.name().name(), name.name());
        alteration.before.add(new CatalogChange.DropIndex(index.id()));
        alteration.after.add(index.creation().apply(scope.newId(), name));
      }
    }
  }

  private List<Index> of(TableDefinition table) {
    scope.requireOwner(table);
    List<Index> all = new ArrayList<>();
    for (IndexDefinition old : scope.catalog().indexesOf(table.id())) {
      all.add(
          new Index(
              old.id(),
              old.name(),
              (id, name) -> new CatalogChange.CreateIndex(old.renewed(id, name))));
    }
    for (VectorIndexDefinition old : scope.catalog().vectorIndexesOf(table.id())) {
      all.add(
          new Index(
              old.id(),
              old.name(),
              (id, name) -> new CatalogChange.CreateVectorIndex(old.renewed(id, name))));
    }
    for (TextIndexDefinition old : scope.catalog().textIndexesOf(table.id())) {
      all.add(
          new Index(
              old.id(),
              old.name(),
              (id, name) -> new CatalogChange.CreateTextIndex(old.renewed(id, name))));
    }
    return all;
  }
}
