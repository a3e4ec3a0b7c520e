package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.FunctionDefinition.Parameter;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Label;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.Property;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.StoredText.Kind;
import io.phenixdb.storage.catalog.access.RowPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and replaces the SQL texts of catalog objects.
 *
 * @param replacement gives the new text for each one
 */
public record StoredTexts(Function<StoredText, String> replacement) {
  /** The ids of all objects that can own texts. */
  public static List<Long> owners(Catalog catalog) {
    return Stream.of(
            catalog.tables().values(),
            catalog.views().values(),
            catalog.types().values(),
            catalog.functions())
        .<SchemaMember>flatMap(Collection::stream)
        .map(SchemaMember::id)
        .toList();
  }

  /** The ids of the objects that may gain or lose texts by a change. */
  public static List<Long> owners(CatalogChange change, Catalog before) {
    return switch (change) {
      case CatalogChange.CreateTable create -> List.of(create.table().id());
      case CatalogChange.AlterTable alter -> List.of(alter.table().id());
      case CatalogChange.DropTable drop -> List.of(drop.tableId());
      case CatalogChange.CreateView create ->
          Stream.concat(
                  Stream.of(create.view()), Stream.ofNullable(before.view(create.view().name())))
              .map(ViewDefinition::id)
              .toList();
      case CatalogChange.DropView drop -> List.of(drop.viewId());
      case CatalogChange.PutType put -> List.of(put.type().id());
      case CatalogChange.DropType drop -> List.of(drop.typeId());
      case CatalogChange.PutFunction put -> List.of(put.function().id());
      case CatalogChange.DropFunction drop -> List.of(drop.functionId());
      case CatalogChange.PutPolicy put -> List.of(put.policy().tableId());
      case CatalogChange.DropPolicy drop -> List.of(drop.tableId());
      case CatalogChange.PutTierPolicy put -> List.of(put.policy().tableId());
      case CatalogChange.DropTierPolicy drop -> List.of(drop.tableId());
      case CatalogChange.PutTrigger put ->
          Stream.concat(
                  Stream.of(put.trigger()), Stream.ofNullable(before.trigger(put.trigger().id())))
              .map(TriggerDefinition::tableId)
              .toList();
      case CatalogChange.DropTrigger drop ->
          Stream.ofNullable(before.trigger(drop.triggerId()))
              .map(TriggerDefinition::tableId)
              .toList();
      case CatalogChange.CreateGraph create ->
          Stream.concat(
                  Stream.of(create.graph()), Stream.ofNullable(before.graph(create.graph().name())))
              .flatMap(graph -> graph.tableIds().stream())
              .toList();
      case CatalogChange.DropGraph drop ->
          before.graph(drop.graphId()) instanceof PropertyGraphDefinition graph
              ? graph.tableIds()
              : List.of();
      case CatalogChange.Bind bind -> bind.bindings().stream().map(Binding::ownerId).toList();
      default -> List.of();
    };
  }

  /** The texts of one owner. */
  public static List<StoredText> of(Catalog catalog, long ownerId) {
    List<StoredText> texts = new ArrayList<>();
    StoredTexts collector =
        new StoredTexts(text -> {
          texts.add(text);
          return text.sql();
        });
    definitions(catalog, ownerId).forEach(collector::in);
    return texts.stream().filter(text -> text.ownerId() == ownerId).distinct().toList();
  }

  /** The changes that would store an owner and its parts again as they are. */
  public static List<CatalogChange> definitions(Catalog catalog, long ownerId) {
    List<CatalogChange> all = new ArrayList<>();
    switch (SchemaMember.of(catalog, ownerId)) {
      case TableDefinition table -> {
        all.add(new CatalogChange.AlterTable(table));
        catalog
            .rowPolicies()
            .of(ownerId)
            .forEach(each -> all.add(new CatalogChange.PutPolicy(each)));
        catalog
            .tierPoliciesOf(ownerId)
            .forEach(each -> all.add(new CatalogChange.PutTierPolicy(each)));
        catalog.triggersOf(ownerId).forEach(each -> all.add(new CatalogChange.PutTrigger(each)));
      }
      // The view of a partition is derived from its bound.
      case ViewDefinition view when catalog.partitioned(ownerId) == null ->
          all.add(new CatalogChange.CreateView(view, true));
      case TypeDefinition type -> all.add(new CatalogChange.PutType(type));
      case FunctionDefinition function -> all.add(new CatalogChange.PutFunction(function));
      case null, default -> {}
    }
    catalog.graphsOf(ownerId).forEach(each -> all.add(new CatalogChange.CreateGraph(each, true)));
    return all;
  }

  /** A change with its texts replaced. */
  public CatalogChange in(CatalogChange change) {
    return switch (change) {
      case CatalogChange.CreateTable create -> new CatalogChange.CreateTable(table(create.table()));
      case CatalogChange.AlterTable alter -> new CatalogChange.AlterTable(table(alter.table()));
      case CatalogChange.CreateView(ViewDefinition view, boolean replace) ->
          new CatalogChange.CreateView(
              view.with(view.name(), text(Kind.VIEW, view.id(), view.sql())), replace);
      case CatalogChange.PutType(TypeDefinition type) ->
          new CatalogChange.PutType(
              type.with(
                  type.nullable(),
                  part(Kind.DOMAIN_DEFAULT, type.id(), 0, "", type.defaultSql()),
                  checks(Kind.DOMAIN_CHECK, type.id(), 0, type.checks())));
      case CatalogChange.PutFunction put -> new CatalogChange.PutFunction(function(put.function()));
      case CatalogChange.PutPolicy(RowPolicy policy) ->
          new CatalogChange.PutPolicy(
              new RowPolicy(
                  policy.tableId(),
                  policy.name(),
                  policy.permissive(),
                  policy.command(),
                  policy.roles(),
                  part(Kind.POLICY, policy.tableId(), 0, policy.name(), policy.using()),
                  part(Kind.POLICY, policy.tableId(), 0, policy.name(), policy.check())));
      case CatalogChange.PutTierPolicy(TierPolicy policy) ->
          new CatalogChange.PutTierPolicy(
              policy.withCondition(
                  part(Kind.TIER_POLICY, policy.tableId(), 0, policy.name(), policy.condition())));
      case CatalogChange.PutTrigger(TriggerDefinition trigger) ->
          new CatalogChange.PutTrigger(
              trigger.with(
                  trigger.columns(),
                  part(
                      Kind.TRIGGER,
                      trigger.tableId(),
                      trigger.id(),
                      trigger.name(),
                      trigger.condition())));
      case CatalogChange.CreateGraph create ->
          new CatalogChange.CreateGraph(graph(create.graph()), create.replace());
      default -> change;
    };
  }

  private String text(Kind kind, long ownerId, String sql) {
    return replacement.apply(new StoredText(kind, ownerId, 0, "", sql));
  }

  private @Nullable String part(
      Kind kind, long ownerId, long partId, String name, @Nullable String sql) {
    return sql == null ? null : replacement.apply(new StoredText(kind, ownerId, partId, name, sql));
  }

  private List<CheckDefinition> checks(
      Kind kind, long ownerId, long partId, List<CheckDefinition> checks) {
    return checks.stream()
        .map(check ->
            check.withSql(
                replacement.apply(
                    new StoredText(kind, ownerId, partId, check.name(), check.sql()))))
        .toList();
  }

  private TableDefinition table(TableDefinition table) {
    long id = table.id();
    return new TableDefinition(
        id,
        table.name(),
        table.columns().stream().map(column -> column(table, column)).toList(),
        table.primaryKey(),
        table.uniqueKeys(),
        table.foreignKeys(),
        checks(Kind.CHECK, id, 0, table.checks()),
        table.tiering(),
        table.comment(),
        part(
            table.continuous() == null ? Kind.MATERIALIZED_VIEW : Kind.CONTINUOUS_AGGREGATE,
            id,
            0,
            "",
            table.query()),
        table.onCommit(),
        table.versioning(),
        table.validTime(),
        table.continuous(),
        partitioning(table, table.partitioning()),
        table.lineage(),
        table.foreign(),
        table.unpopulated());
  }

  private ColumnDefinition column(TableDefinition table, ColumnDefinition column) {
    if (SystemVersioning.words(table, column) != null) {
      return column;
    }
    return column
        .withDefault(
            part(Kind.DEFAULT, table.id(), column.id(), column.name(), column.defaultSql()))
        .generatedAs(
            part(
                column.isHidden() ? Kind.INDEX : Kind.GENERATED,
                table.id(),
                column.id(),
                column.name(),
                column.generationSql()));
  }

  private @Nullable Partitioning partitioning(TableDefinition table, @Nullable Partitioning level) {
    if (level == null) {
      return null;
    }
    long id = table.id();
    Partitioning changed =
        level.withKey(
            level.columnIds(),
            level.expressions().stream().map(sql -> text(Kind.PARTITION_KEY, id, sql)).toList());
    for (Partitioning.Partition each : level.special()) {
      Partitioning.Partition other =
          each.withBound(bound(id, each.values()), bound(id, each.to()))
              .withConstraints(checks(Kind.CHECK, id, each.viewId(), each.checks()), each.notNull())
              .with(partitioning(table, each.partitioning()));
      changed = other.equals(each) ? changed : changed.replace(each.viewId(), other);
    }
    return changed;
  }

  private List<String> bound(long tableId, List<String> values) {
    return values.stream()
        .map(sql -> BoundKey.hasUserType(sql) ? text(Kind.PARTITION_BOUND, tableId, sql) : sql)
        .toList();
  }

  private FunctionDefinition function(FunctionDefinition old) {
    long id = old.id();
    FunctionDefinition typed = old.withTypes(sql -> text(Kind.SIGNATURE, id, sql));
    return new FunctionDefinition(
        id,
        old.name(),
        typed.parameters().stream()
            .map(each ->
                new Parameter(
                    each.name(),
                    each.type(),
                    part(Kind.PARAMETER_DEFAULT, id, 0, "", each.defaultSql()),
                    each.mode()))
            .toList(),
        typed.result(),
        typed.columns(),
        old.rows(),
        old.language(),
        old.traits().standardBody() ? text(Kind.BODY, id, old.body()) : old.body(),
        old.strict(),
        old.comment(),
        typed.options());
  }

  private PropertyGraphDefinition graph(PropertyGraphDefinition graph) {
    return graph.with(
        graph.vertexTables().stream()
            .map(each ->
                new VertexTable(
                    each.alias(),
                    each.tableId(),
                    each.keyColumns(),
                    labels(graph, each.tableId(), each.labels())))
            .toList(),
        graph.edgeTables().stream()
            .map(each ->
                new EdgeTable(
                    each.alias(),
                    each.tableId(),
                    each.keyColumns(),
                    each.sourceColumns(),
                    each.sourceVertexTable(),
                    each.destinationColumns(),
                    each.destinationVertexTable(),
                    labels(graph, each.tableId(), each.labels()),
                    each.learnedTableId(),
                    each.sourceTargets(),
                    each.destinationTargets(),
                    each.shortcuts()))
            .toList());
  }

  private List<Label> labels(PropertyGraphDefinition graph, long tableId, List<Label> labels) {
    UnaryOperator<Property> property =
        each ->
            new Property(
                each.name(),
                each.column(),
                part(
                    Kind.PROPERTY,
                    tableId,
                    graph.id(),
                    graph.name().toString(),
                    each.expressionSql()));
    return labels.stream()
        .map(label -> new Label(label.name(), label.properties().stream().map(property).toList()))
        .toList();
  }
}
