package io.phenixdb.planner.ddl.follow;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.query.QueryPlanning;
import io.phenixdb.planner.stored.StoredSql;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * A column that is added, dropped or renamed, as the views that read it see that.
 *
 * @param relations a view, or a table and its partitions
 * @param columns their visible columns before the change
 * @param oldName null for a column that is added
 * @param newName null for a column that is dropped
 * @param keepsNames whether views always go on using the old name, as an alias
 */
public record ColumnChange(
    Set<QualifiedName> relations,
    List<String> columns,
    @Nullable String oldName,
    @Nullable String newName,
    boolean keepsNames) {

  /** A change of a table that has not happened yet. */
  public static ColumnChange of(
      TableDefinition table, Catalog catalog, @Nullable String oldName, @Nullable String newName) {
    Set<QualifiedName> relations = new HashSet<>(Set.of(table.name()));
    if (table.partitioning() instanceof Partitioning partitioning) {
      catalog.views().values().stream()
          .filter(view -> partitioning.ofView(view.id()) != null)
          .forEach(view -> relations.add(view.name()));
    }
    return new ColumnChange(relations, ColumnRenaming.columns(table), oldName, newName, false);
  }

  /** The renaming of a view's column. */
  public static ColumnChange of(ViewDefinition view, String oldName, String newName) {
    return new ColumnChange(Set.of(view.name()), view.columnNames(), oldName, newName, true);
  }

  /** Whether a text is the query of a view that may read the column's relation. */
  public boolean concerns(StoredText text) {
    return text.kind() == StoredText.Kind.QUERY && isNamedIn(text.sql());
  }

  private boolean isNamedIn(String sql) {
    return relations.stream()
        .anyMatch(name -> DependentTexts.mentions(sql, name.name().replace("\"", "\"\"")));
  }

  /**
   * The changes that keep the meaning of views.
   *
   * @param before the catalog without the change
   */
  public List<CatalogChange> inViews(Catalog before, DdlScope scope) {
    return StoredTexts.rewritten(
        before,
        text ->
            concerns(text) && !text.isMaterialized() && text.error(before, scope) == null
                ? followed(text.sql(), text.scopeIn(before, scope).queries())
                : text.sql(),
        scope::newId);
  }

  /**
   * The views of earlier releases have stars and unqualified names until they are first changed.
   */
  private String followed(String sql, QueryPlanning queries) {
    SqlNode query = StoredSql.query(ExplicitNames.of(sql, queries));
    new ColumnLists(this, queries.resolvedNames(query)).follow(query);
    return CanonicalText.of(query);
  }
}
