package io.phenixdb.planner.ddl.follow;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.ddl.table.ColumnChanges;
import io.phenixdb.planner.ddl.table.TableDraft;
import io.phenixdb.planner.time.PartitionConditions;
import io.phenixdb.storage.access.RowPolicy;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPolicy;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Visits every SQL text in a catalog: defaults, checks, generated columns, index expressions,
 * partition bounds, views, policies, trigger conditions, graph properties and domains. The bodies
 * of functions are kept as their authors wrote them and are not visited. Used once.
 */
public final class StoredTexts {
  private final Catalog catalog;
  private final Function<StoredText, String> rewriting;
  private final List<CatalogChange> changes = new ArrayList<>();

  private StoredTexts(Catalog catalog, Function<StoredText, String> rewriting) {
    this.catalog = catalog;
    this.rewriting = rewriting;
  }

  /** All texts of a catalog. */
  public static List<StoredText> of(Catalog catalog) {
    List<StoredText> texts = new ArrayList<>();
    var unused =
        rewritten(
            catalog,
            text -> {
              texts.add(text);
              return text.sql();
            },
            () -> 0);
    return texts;
  }

  /**
   * The changes that replace each text by what a function returns for it.
   *
   * @param newIds for graphs, which are replaced as a whole
   */
  public static List<CatalogChange> rewritten(
      Catalog catalog, Function<StoredText, String> rewriting, LongSupplier newIds) {
    StoredTexts texts = new StoredTexts(catalog, rewriting);
    catalog.types().values().forEach(texts::domain);
    catalog.tables().values().forEach(texts::table);
    Set<Long> partitions = new HashSet<>();
    for (TableDefinition table : catalog.tables().values()) {
      if (table.partitioning() instanceof Partitioning all) {
        all.all().forEach(partition -> partitions.add(partition.viewId()));
      }
    }
    // The view of a partition follows from its bound.
    catalog.views().values().stream()
        .filter(view -> !partitions.contains(view.id()))
        .forEach(texts::view);
    catalog.rowPolicies().policies().forEach(texts::policy);
    catalog.tierPolicies().forEach(texts::tierPolicy);
    catalog.triggers().forEach(texts::trigger);
    catalog.graphs().values().forEach(graph -> texts.graph(graph, newIds));
    return texts.changes;
  }

  private <T> void put(T before, T after, Function<T, CatalogChange> change) {
    if (!before.equals(after)) {
      changes.add(change.apply(after));
    }
  }

  private @Nullable String text(
      String what,
      StoredText.Kind kind,
      @Nullable String sql,
      TableDefinition table,
      @Nullable DataType type) {
    return sql == null
        ? null
        : rewriting.apply(
            new StoredText(
                what + " of table " + table.name(),
                kind,
                sql,
                table.name(),
                table.id(),
                table,
                type));
  }

  private TableDefinition table(long id) {
    return requireNonNull(catalog.table(id));
  }

  private void domain(TypeDefinition type) {
    BiFunction<StoredText.Kind, String, String> text =
        (kind, sql) ->
            rewriting.apply(
                new StoredText(
                    "domain " + type.name(), kind, sql, type.name(), type.id(), null, type.type()));
    put(
        type,
        type.with(
            type.nullable(),
            type.defaultSql() == null ? null : text.apply(StoredText.Kind.VALUE, type.defaultSql()),
            type.checks().stream()
                .map(check -> check.withSql(text.apply(StoredText.Kind.DOMAIN, check.sql())))
                .toList()),
        CatalogChange.PutType::new);
  }

  private void table(TableDefinition table) {
    TableDraft draft = new TableDraft(table);
    draft.columns.replaceAll(column -> column(table, column));
    draft.checks.replaceAll(check -> check(table, check));
    if (table.query() instanceof String query) {
      draft.query =
          rewriting.apply(
              new StoredText(
                  "materialized view " + table.name(),
                  StoredText.Kind.QUERY,
                  query,
                  table.name(),
                  table.id(),
                  table,
                  null));
    }
    if (table.partitioning() instanceof Partitioning all) {
      draft.partitioning = all.mapLevels(level -> partitions(table, level));
    }
    put(table, draft.definition(), CatalogChange.AlterTable::new);
  }

  private CheckDefinition check(TableDefinition table, CheckDefinition check) {
    return check.withSql(
        requireNonNull(
            text("check " + check.name(), StoredText.Kind.ROW, check.sql(), table, null)));
  }

  private Partitioning partitions(TableDefinition table, Partitioning level) {
    return level
        .withKey(
            level.columnIds(),
            level.expressions().stream()
                .map(sql ->
                    requireNonNull(
                        text("the partition key", StoredText.Kind.GENERATED, sql, table, null)))
                .toList())
        .with(
            level.partitions().stream()
                .map(each ->
                    each.withBound(
                            bound(table, level, each.values()), bound(table, level, each.to()))
                        .withConstraints(
                            each.checks().stream().map(check -> check(table, check)).toList(),
                            each.notNull()))
                .toList());
  }

  private ColumnDefinition column(TableDefinition table, ColumnDefinition column) {
    if (SystemVersioning.words(table, column) != null) {
      return column;
    }
    String defaultSql =
        text(
            "the default of column " + column.name(),
            StoredText.Kind.VALUE,
            column.defaultSql(),
            table,
            column.type());
    String generationSql =
        column.isHidden()
            ? text(
                "an index over an expression",
                StoredText.Kind.GENERATED,
                column.generationSql(),
                table,
                null)
            : text(
                "the generated column " + column.name(),
                StoredText.Kind.GENERATED,
                column.generationSql(),
                table,
                column.type());
    return ColumnChanges.generated(ColumnChanges.defaulted(column, defaultSql), generationSql);
  }

  private List<String> bound(
      TableDefinition table, Partitioning partitioning, List<String> values) {
    List<String> bound = new ArrayList<>();
    for (String value : values) {
      int columnId = partitioning.columnIds().get(bound.size() % partitioning.columnIds().size());
      DataType type =
          columnId == Partitioning.EXPRESSION
              ? null
              : table.columns().get(table.ordinalOf(columnId)).type();
      StoredText.Kind kind = type == null ? StoredText.Kind.ROW : StoredText.Kind.VALUE;
      boolean word =
          partitioning.byHash()
              || List.of(PartitionConditions.MIN, PartitionConditions.MAX, PartitionConditions.NULL)
                  .contains(value);
      bound.add(word ? value : requireNonNull(text("a partition", kind, value, table, type)));
    }
    return bound;
  }

  private void view(ViewDefinition view) {
    String sql =
        rewriting.apply(
            new StoredText(
                "view " + view.name(),
                StoredText.Kind.QUERY,
                view.sql(),
                view.name(),
                view.id(),
                null,
                null));
    put(view, view.with(view.name(), sql), changed -> new CatalogChange.CreateView(changed, true));
  }

  private void policy(RowPolicy policy) {
    TableDefinition table = table(policy.tableId());
    String what = "policy " + policy.name();
    put(
        policy,
        new RowPolicy(
            policy.tableId(),
            policy.name(),
            policy.permissive(),
            policy.command(),
            policy.roles(),
            text(what, StoredText.Kind.ROW, policy.using(), table, null),
            text(what, StoredText.Kind.ROW, policy.check(), table, null)),
        CatalogChange.PutPolicy::new);
  }

  private void tierPolicy(TierPolicy policy) {
    String condition =
        text(
            "tier policy " + policy.name(),
            StoredText.Kind.ROW,
            policy.condition(),
            table(policy.tableId()),
            null);
    put(policy, policy.withCondition(condition), CatalogChange.PutTierPolicy::new);
  }

  private void trigger(TriggerDefinition trigger) {
    if (trigger.condition() == null) {
      return;
    }
    String condition =
        text(
            "trigger " + trigger.name(),
            StoredText.Kind.TRIGGER,
            trigger.condition(),
            table(trigger.tableId()),
            null);
    put(trigger, trigger.with(trigger.columns(), condition), CatalogChange.PutTrigger::new);
  }

  private void graph(PropertyGraphDefinition graph, LongSupplier newIds) {
    List<PropertyGraphDefinition.VertexTable> vertices =
        graph.vertexTables().stream()
            .map(each ->
                new PropertyGraphDefinition.VertexTable(
                    each.alias(),
                    each.tableId(),
                    each.keyColumns(),
                    labels(graph, each.tableId(), each.labels())))
            .toList();
    List<PropertyGraphDefinition.EdgeTable> edges =
        graph.edgeTables().stream()
            .map(each ->
                new PropertyGraphDefinition.EdgeTable(
                    each.alias(),
                    each.tableId(),
                    each.keyColumns(),
                    each.sourceColumns(),
                    each.sourceVertexTable(),
                    each.destinationColumns(),
                    each.destinationVertexTable(),
                    labels(graph, each.tableId(), each.labels()),
                    each.learnedTableId()))
            .toList();
    put(
        graph,
        new PropertyGraphDefinition(graph.id(), graph.name(), vertices, edges, graph.sql()),
        changed -> new CatalogChange.CreateGraph(changed.withId(newIds.getAsLong()), true));
  }

  private List<PropertyGraphDefinition.Label> labels(
      PropertyGraphDefinition graph, long tableId, List<PropertyGraphDefinition.Label> labels) {
    String what = "a property in graph " + graph.name();
    UnaryOperator<PropertyGraphDefinition.Property> property =
        each ->
            new PropertyGraphDefinition.Property(
                each.name(),
                each.column(),
                text(what, StoredText.Kind.ROW, each.expressionSql(), table(tableId), null));
    return labels.stream()
        .map(label ->
            new PropertyGraphDefinition.Label(
                label.name(), label.properties().stream().map(property).toList()))
        .toList();
  }
}
