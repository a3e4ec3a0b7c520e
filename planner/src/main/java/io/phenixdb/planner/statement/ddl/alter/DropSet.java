package io.phenixdb.planner.statement.ddl.alter;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.ddl.alter.AlterAttributes;
import io.phenixdb.parser.ddl.alter.DropColumn;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.CompanionKeys;
import io.phenixdb.planner.statement.ddl.table.IndexedColumns;
import io.phenixdb.planner.statement.ddl.table.PartitionKeys;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * The objects that one DROP statement removes, including dependents, in an order that the catalog
 * accepts. Confined to one planning.
 */
public final class DropSet {
  /** The definitions that can read a partition in the place of a table. */
  private static final Set<StoredText.Kind> QUERIES =
      Set.of(
          StoredText.Kind.VIEW,
          StoredText.Kind.MATERIALIZED_VIEW,
          StoredText.Kind.BODY,
          StoredText.Kind.POLICY);

  private final DdlScope scope;
  private final boolean cascade;
  private final Catalog catalog;
  private final Map<Long, SchemaMember> objects = new LinkedHashMap<>();
  private final Set<QualifiedName> collations = new LinkedHashSet<>();

  /** The drops of policies and triggers. */
  private final Set<CatalogChange> parts = new LinkedHashSet<>();

  /**
   * The searches for dependents that are still to do. They wait until the statement's own objects
   * are known.
   */
  private final Deque<Runnable> open = new ArrayDeque<>();

  /** The stages that drop columns and attributes, by what messages call those. */
  private final Map<String, Function<DdlScope, Command>> columns = new LinkedHashMap<>();

  private final Map<Long, TypeDefinition> domains = new LinkedHashMap<>();
  private final Map<Long, TableDraft> altered = new LinkedHashMap<>();
  private final Set<Long> indexIds = new LinkedHashSet<>();

  /** The ordinals of the columns of dropped indexes, by the ids of their tables. */
  private final Map<Long, Set<Integer>> indexed = new LinkedHashMap<>();

  private final Set<String> schemas = new LinkedHashSet<>();
  private @Nullable SqlNode place;
  private boolean replacing;

  /** An empty set. With {@code cascade} it takes along what needs its members. */
  public DropSet(DdlScope scope, boolean cascade) {
    this.scope = scope;
    this.cascade = cascade;
    this.catalog = scope.catalog();
  }

  /** Drops a relation, graph, sequence, type or function, and what belongs to it. */
  public void add(SchemaMember object) {
    if (objects.putIfAbsent(object.id(), object) != null) {
      return;
    }
    Partitioning partitioning =
        switch (object) {
          case TableDefinition table -> table.partitioning();
          case ViewDefinition view
              when catalog.partitioned(view.id()) instanceof TableDefinition table ->
              new PartitionedRelation(table, view).partitioning();
          default -> null;
        };
    if (partitioning != null) {
      partitioning.partitions().forEach(each -> add(requireNonNull(catalog.view(each.viewId()))));
    }
    catalog.sequencesOf(object.id()).forEach(this::add);
    open.add(() -> addUsers(object));
    addDependents(
        Reference.to(object.id()),
        title(object),
        text -> !replacing || !QUERIES.contains(text.kind()));
  }

  /** Drops a table whose name a partition takes over, together with the queries that read it. */
  public void addReplaced(TableDefinition table) {
    replacing = true;
    add(table);
  }

  /** Drops a collation. The catalog refuses that while a column has it. */
  public void add(Collation collation) {
    collations.add(collation.name());
    addDependents(
        Reference.toCollation(collation.name()), "collation " + collation.name(), _ -> true);
  }

  void add(TriggerDefinition trigger) {
    parts.add(new CatalogChange.DropTrigger(trigger.id()));
  }

  /** Drops some of the definitions that use an object or a column. */
  public void addDependents(Reference used, String what, Predicate<StoredText> wanted) {
    open.add(() -> {
      List<StoredText> texts = new ArrayList<>(scope.definitions().dependents(used));
      for (long id : catalog.dependencies().dependentsOf(used.objectId())) {
        if (catalog.function(id) instanceof FunctionDefinition routine
            && catalog.binding(id, routine.body()) instanceof Binding atomic
            && atomic.uses(used)) {
          texts.add(new StoredText(StoredText.Kind.BODY, id, 0, "", routine.body()));
        }
      }
      for (StoredText text : texts) {
        if (wanted.test(text)
            && !objects.containsKey(text.ownerId())
            && !(text.kind() == StoredText.Kind.PROPERTY && objects.containsKey(text.partId()))) {
          requireCascade(what, text.title(catalog));
          drop(text);
        }
      }
    });
  }

  /** Takes the indexes of a partition, and of those below it, away. */
  public void addIndexes(PartitionedRelation partition) {
    PartitionConditions conditions = new PartitionConditions(partition.table());
    Partitioning own = partition.partitioning();
    for (IndexDefinition index : scope.catalog().indexesOf(partition.table().id())) {
      if (conditions.isOf(index, partition.id())
          || (own != null && own.all().anyMatch(each -> conditions.isOf(index, each.viewId())))) {
        add(index);
      }
    }
    List<SearchIndexDefinition> searchable =
        SearchIndexDefinition.allOf(partition.table().id(), scope.catalog()).toList();
    if (!searchable.isEmpty()) {
      Set<String> bounds =
          Partitioning.viewIds(List.of(partition.path().getLast())).stream()
              .map(conditions::canonical)
              .collect(Collectors.toSet());
      searchable.stream()
          .filter(index -> bounds.contains(conditions.conditionOf(index)))
          .forEach(this::add);
    }
  }

  /** Takes a vector or full-text index away. */
  public void add(SearchIndexDefinition index) {
    indexed.computeIfAbsent(index.tableId(), _ -> new HashSet<>()).addAll(index.readColumns());
    indexIds.add(index.id());
  }

  /** Drops an index; a unique one with its key. */
  public void add(IndexDefinition index) {
    indexIds.add(index.id());
    indexed.computeIfAbsent(index.tableId(), _ -> new HashSet<>()).addAll(index.columns());
    TableDefinition table = scope.catalog().table(index.tableId());
    if (index.unique() && table != null) {
      draft(table).uniqueKeys.removeIf(key -> key.name().equals(index.name().name()));
    }
  }

  /** Drops a schema; with CASCADE everything in it. */
  public void addSchema(String schema) {
    schemas.add(schema);
    addAllOf(schema);
  }

  /** Drops everything in a schema, which needs CASCADE as dropping the schema does. */
  public void addAllOf(String schema) {
    Stream.of(
            catalog.types(),
            catalog.tables(),
            catalog.views(),
            catalog.graphs(),
            catalog.sequences())
        .forEach(all -> Catalog.inSchema(all, schema).values().forEach(this::add));
    catalog.functionsIn(schema).forEach(this::add);
    Catalog.inSchema(catalog.collations(), schema).values().forEach(this::add);
    if (!open.isEmpty()) {
      open.addFirst(() -> requireCascade("schema " + schema, "the objects in it"));
    }
  }

  /**
   * A command that drops the dependent columns and then plans the statement again; null without
   * such columns.
   */
  public @Nullable Command afterColumns(Statement statement, Function<DdlScope, Command> again) {
    close(statement);
    return columns.isEmpty()
        ? null
        : scope.inStages(
            statement.title(), Stream.concat(columns.values().stream(), Stream.of(again)).toList());
  }

  /** The changes; 2BP01 at {@code at} when something is needed and there is no CASCADE. */
  public List<CatalogChange> changes(SqlNode at) {
    close(at);
    if (!columns.isEmpty()) {
      throw StatementErrors.at(
          at,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          columns.keySet().iterator().next() + " depends on what is dropped",
          "drop that first");
    }
    List.copyOf(altered.values()).forEach(draft -> dropKeylessForeignKeys(at, draft));
    freeHiddenColumns();
    List<CatalogChange> changes = new ArrayList<>(parts);
    dropped(ViewDefinition.class)
        .forEach(view -> changes.add(new CatalogChange.DropView(view.id())));
    dropped(PropertyGraphDefinition.class)
        .forEach(graph -> changes.add(new CatalogChange.DropGraph(graph.id())));
    indexIds.forEach(id -> changes.add(new CatalogChange.DropIndex(id)));
    altered.values().stream()
        .map(TableDraft::definition)
        .filter(table -> !table.equals(catalog.table(table.id())))
        .forEach(table -> changes.add(new CatalogChange.AlterTable(table)));
    domains.values().forEach(domain -> changes.add(new CatalogChange.PutType(domain)));
    dropped(TableDefinition.class)
        .forEach(table -> changes.add(new CatalogChange.DropTable(table.id())));
    dropped(SequenceDefinition.class)
        .filter(each -> !objects.containsKey(each.ownerTableId()))
        .forEach(each -> changes.add(new CatalogChange.DropSequence(each.id())));
    dropped(TypeDefinition.class)
        .flatMap(this::afterUsers)
        .distinct()
        .forEach(id -> changes.add(new CatalogChange.DropType(id)));
    dropped(FunctionDefinition.class)
        .forEach(function -> changes.add(new CatalogChange.DropFunction(function.id())));
    collations.forEach(name -> changes.add(new CatalogChange.DropCollation(name)));
    schemas.forEach(schema -> changes.add(new CatalogChange.DropSchema(schema)));
    return changes;
  }

  private <T> Stream<T> dropped(Class<T> kind) {
    return objects.values().stream().filter(kind::isInstance).map(kind::cast);
  }

  private Stream<Long> afterUsers(TypeDefinition type) {
    return Stream.concat(
        catalog.typesUsing(type.id()).stream().flatMap(this::afterUsers), Stream.of(type.id()));
  }

  private void close(SqlNode at) {
    place = at;
    while (!open.isEmpty()) {
      open.pop().run();
    }
  }

  /** Drops the definition that a text is a part of. */
  private void drop(StoredText text) {
    long id = text.ownerId();
    SchemaMember owner = text.owner(catalog);
    Predicate<CheckDefinition> stays = check -> !check.sql().equals(text.sql());
    switch (text.kind()) {
      case VIEW,
          MATERIALIZED_VIEW,
          CONTINUOUS_AGGREGATE,
          PARTITION_KEY,
          PARTITION_BOUND,
          DOMAIN_DEFAULT,
          SIGNATURE,
          PARAMETER_DEFAULT,
          BODY ->
          add(owner);
      case PROPERTY -> add(requireNonNull(catalog.graph(text.partId())));
      case POLICY -> parts.add(new CatalogChange.DropPolicy(id, text.part()));
      case TIER_POLICY -> parts.add(new CatalogChange.DropTierPolicy(id, text.part()));
      case TRIGGER -> parts.add(new CatalogChange.DropTrigger(text.partId()));
      case GENERATED -> columns.put(text.title(catalog), columnDrop(id, text.part()));
      case DEFAULT ->
          draft((TableDefinition) owner)
              .columns
              .replaceAll(
                  column -> column.id() == text.partId() ? column.withDefault(null) : column);
      case INDEX -> dropIndexesOn((TableDefinition) owner, text.part());
      case CHECK -> {
        TableDraft draft = draft((TableDefinition) owner);
        draft.checks.removeIf(stays.negate());
        if (draft.partitioning != null) {
          draft.partitioning =
              draft.partitioning.mapSpecial(each ->
                  each.withConstraints(
                      each.checks().stream().filter(stays).toList(), each.notNull()));
        }
      }
      case DOMAIN_CHECK -> {
        TypeDefinition domain = domains.getOrDefault(id, (TypeDefinition) owner);
        domains.put(
            id,
            domain.with(
                domain.nullable(),
                domain.defaultSql(),
                domain.checks().stream().filter(stays).toList()));
      }
    }
  }

  private void dropIndexesOn(TableDefinition table, String hiddenColumn) {
    int ordinal = table.columnOrdinal(hiddenColumn);
    catalog.indexesOf(table.id()).stream()
        .filter(index -> index.columns().contains(ordinal))
        .forEach(this::add);
    SearchIndexDefinition.allOf(table.id(), catalog)
        .filter(index -> index.readColumns().contains(ordinal))
        .forEach(this::add);
    indexed.computeIfAbsent(table.id(), _ -> new HashSet<>()).add(ordinal);
  }

  /** Drops what holds the id of an object outside of any text. */
  private void addUsers(SchemaMember object) {
    long id = object.id();
    catalog.heirsOf(id).forEach(heir -> cascade(object, heir));
    catalog.graphsOf(id).forEach(graph -> cascade(object, graph));
    // Foreign keys go first, so that the tables can go in any order.
    for (TableDefinition child : scope.referring(id)) {
      if (!objects.containsKey(child.id())) {
        requireCascade(title(object), "a foreign key of " + title(child));
      }
      draft(child).foreignKeys.removeIf(key -> key.referencedTableId() == id);
    }
    for (TriggerDefinition trigger : catalog.triggersCalling(id)) {
      if (!objects.containsKey(trigger.tableId())) {
        requireCascade(title(object), "trigger " + trigger.name());
        add(trigger);
      }
    }
    catalog.triggers().stream()
        .filter(trigger -> trigger.fromId() == id && !objects.containsKey(trigger.tableId()))
        .forEach(this::add);
    catalog.aggregatesCalling(id).forEach(aggregate -> cascade(object, aggregate));
    if (object instanceof TypeDefinition || object instanceof TableDefinition) {
      addColumnsOf(object);
    } else if (object instanceof SequenceDefinition sequence) {
      catalog.tablesDrawingFrom(id).stream()
          .filter(table -> !objects.containsKey(table.id()))
          .forEach(
              table -> draft(table).columns.replaceAll(column -> without(sequence, column, table)));
    }
  }

  /** A SERIAL column loses its default; an identity column refuses. */
  private ColumnDefinition without(
      SequenceDefinition sequence, ColumnDefinition column, TableDefinition table) {
    if (column.sequenceId() != sequence.id()) {
      return column;
    }
    if (column.identity().isDeclared()) {
      throw StatementErrors.at(
          place,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "sequence \"%s\" feeds an identity column of table \"%s\""
              .formatted(sequence.name().name(), table.name().name()),
          "drop the column");
    }
    requireCascade(title(sequence), "the default of column " + column.name());
    return column.withIdentity(IdentityKind.NONE, 0);
  }

  private void addColumnsOf(SchemaMember type) {
    long id = type.id();
    catalog.tablesOfType(id).forEach(table -> cascade(type, table));
    for (TableDefinition table : catalog.tablesUsing(id)) {
      if (table.query() != null
          || (table.partitioning() != null
              && table.columns().stream()
                  .anyMatch(
                      column -> column.uses(id) && PartitionKeys.reads(table, column, scope)))) {
        cascade(type, table);
      }
      table.visibleColumns().stream()
          .filter(column -> column.uses(id) && isDirect(column.type(), column.domainId(), id))
          .forEach(column ->
              addColumn(type, table, column.name(), columnDrop(table.id(), column.name())));
    }
    for (TypeDefinition other : catalog.typesUsing(id)) {
      if (other.isDomain() && isDirect(other.type(), other.baseId(), id)) {
        cascade(type, other);
      } else if (!other.isDomain()) {
        requireNonNull(other.type().row()).fields().stream()
            .filter(field -> isDirect(field.type(), field.domainId(), id))
            .forEach(field ->
                addColumn(
                    type,
                    other,
                    field.name(),
                    now ->
                        new CompositePlanner(now)
                            .alter(
                                new AlterAttributes(
                                    SqlParserPos.ZERO,
                                    Trees.name(other.name()),
                                    SqlNodeList.of(cascading(field.name())),
                                    true))));
      }
    }
  }

  /**
   * Whether values or their elements are of a type. A composite value only loses the field of that
   * type.
   */
  private static boolean isDirect(DataType type, long domainId, long id) {
    return domainId == id
        || type.definedId() == id
        || (type.component() != null && isDirect(type.component(), 0, id));
  }

  private void addColumn(
      SchemaMember type, SchemaMember owner, String name, Function<DdlScope, Command> drop) {
    if (!objects.containsKey(owner.id())) {
      String column = "column " + name + " of " + title(owner);
      requireCascade(title(type), column);
      columns.put(column, drop);
    }
  }

  /** The stage that drops a column with its dependents, unless an earlier stage has. */
  static Function<DdlScope, Command> columnDrop(long tableId, String column) {
    return now ->
        now.catalog().table(tableId) instanceof TableDefinition table
                && table.columnOrdinal(column) >= 0
            ? new InheritedAlteration(now, table, cascading(column), false).passedOn()
            : DdlScope.changed("ALTER TABLE", List.of());
  }

  private static DropColumn cascading(String column) {
    return new DropColumn(SqlParserPos.ZERO, Trees.name(column), true, true);
  }

  private void cascade(SchemaMember dropped, SchemaMember dependent) {
    if (!objects.containsKey(dependent.id())) {
      requireCascade(title(dropped), title(dependent));
      add(dependent);
    }
  }

  private void requireCascade(String what, String by) {
    if (!cascade) {
      throw needed(place, what, by);
    }
  }

  private static String title(SchemaMember object) {
    return switch (object) {
          case TableDefinition _ -> "table ";
          case ViewDefinition _ -> "view ";
          case SequenceDefinition _ -> "sequence ";
          case TypeDefinition _ -> "type ";
          case FunctionDefinition function ->
              function.traits().aggregate() == null ? "function " : "aggregate ";
          default -> "property graph ";
        }
        + object.name();
  }

  /** What only dropped indexes kept is kept no longer. */
  private void freeHiddenColumns() {
    for (Map.Entry<Long, Set<Integer>> columns : indexed.entrySet()) {
      TableDefinition table = scope.catalog().table(columns.getKey());
      if (table == null || objects.containsKey(table.id())) {
        continue;
      }
      for (int ordinal : columns.getValue()) {
        boolean needed =
            scope.catalog().indexesOf(table.id()).stream()
                .anyMatch(
                    other -> !indexIds.contains(other.id()) && other.columns().contains(ordinal));
        needed |=
            SearchIndexDefinition.allOf(table.id(), scope.catalog())
                .anyMatch(other ->
                    !indexIds.contains(other.id()) && other.readColumns().contains(ordinal));
        needed |= draft(table).uniqueKeys.stream().anyMatch(key -> key.columns().contains(ordinal));
        if (!needed && draft(table).columns.get(ordinal).isHidden()) {
          IndexedColumns.free(scope, draft(table), ordinal);
        }
      }
      CompanionKeys.reconcile(scope, draft(table));
    }
  }

  /** Foreign keys that refer to the key of a dropped unique index. */
  private void dropKeylessForeignKeys(SqlNode place, TableDraft draft) {
    TableDefinition before = scope.catalog().table(draft.id);
    if (before == null || before.uniqueKeys().size() == draft.uniqueKeys.size()) {
      return;
    }
    List<TableDefinition> referring = new ArrayList<>(scope.referring(draft.id));
    referring.add(before);
    for (TableDefinition other : referring) {
      for (var key : other.foreignKeysTo(draft.id).toList()) {
        if (!isKey(draft, Set.copyOf(key.referencedColumns()))) {
          if (!cascade) {
            throw needed(place, "the index", "foreign key " + key.name() + " of " + other.name());
          }
          draft(other).foreignKeys.remove(key);
        }
      }
    }
  }

  private static boolean isKey(TableDraft draft, Set<Integer> columns) {
    KeyDefinition primaryKey = draft.primaryKey;
    return (primaryKey != null && Set.copyOf(primaryKey.columns()).equals(columns))
        || draft.uniqueKeys.stream().anyMatch(key -> Set.copyOf(key.columns()).equals(columns));
  }

  private TableDraft draft(TableDefinition table) {
    return altered.computeIfAbsent(table.id(), id -> new TableDraft(table));
  }

  /** The refusal to drop what something else needs (2BP01). */
  public static RuntimeException needed(@Nullable SqlNode place, String what, String by) {
    return StatementErrors.at(
        place,
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        what + " cannot be dropped: " + by + " needs it",
        "drop that first, or write CASCADE");
  }
}
