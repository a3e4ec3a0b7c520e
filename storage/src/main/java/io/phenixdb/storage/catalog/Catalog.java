package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One immutable version of the catalog: everything that exists under a snapshot. Thread-safe.
 *
 * <p>Tables, views and graphs share one name space per schema (as in ISO/IEC 9075-16); indexes
 * share another, types a third; sequences live in the first. {@link #version} changes with every
 * committed change and keys the plan cache.
 */
public interface Catalog {
  /** The schema that exists from the start and that unqualified names fall into. */
  String DEFAULT_SCHEMA = SecuredObject.DEFAULT_SCHEMA;

  /** What the names of schemas for temporary tables begin with; the session's number follows. */
  String TEMPORARY_SCHEMA_PREFIX = SecuredObject.TEMPORARY_SCHEMA_PREFIX;

  /** The {@link #migration} of a database that this release creates. */
  int LAST_MIGRATION = 4;

  /**
   * Grows with every committed change; negative within a transaction that has changed the catalog
   * itself.
   */
  long version();

  /** The number of the last migration that was applied to it. */
  int migration();

  /**
   * The catalog as the files have it: this one, unless migrations were applied in memory or it
   * shows the roles of a server with several databases.
   */
  Catalog stored();

  /** Whether it is the catalog of a transaction that has created, altered or dropped a role. */
  boolean changesRoles();

  /** The change of {@link #stored} that has the effect of a change of this catalog. */
  CatalogChange storable(CatalogChange change);

  /** Whether this is a committed version, and not a transaction's own. */
  default boolean isCommitted() {
    return version() >= 0;
  }

  /** The names of the schemas, in order. */
  Set<String> schemas();

  default boolean hasSchema(String name) {
    return schemas().contains(name);
  }

  /** The part of a map that is in a schema. */
  static <T> SortedMap<QualifiedName, T> inSchema(
      SortedMap<QualifiedName, T> objects, String schema) {
    return objects.subMap(QualifiedName.firstIn(schema), QualifiedName.firstAfter(schema));
  }

  @Nullable TableDefinition table(QualifiedName name);

  /**
   * A table by its id; a {@link LearnedTable} or a {@link HistoryTable}, which have no other way to
   * them, too.
   */
  @Nullable TableDefinition table(long id);

  @Nullable ViewDefinition view(QualifiedName name);

  @Nullable SequenceDefinition sequence(QualifiedName name);

  @Nullable SequenceDefinition sequence(long id);

  @Nullable TypeDefinition type(QualifiedName name);

  @Nullable PropertyGraphDefinition graph(QualifiedName name);

  @Nullable IndexDefinition index(QualifiedName name);

  @Nullable VectorIndexDefinition vectorIndex(QualifiedName name);

  @Nullable TextIndexDefinition textIndex(QualifiedName name);

  /** Secondary indexes of a table. */
  Collection<IndexDefinition> indexesOf(long tableId);

  /**
   * What finds rows of a table by values: its secondary indexes, then the graphs that it has edges
   * for.
   */
  default List<LookupIndex> lookupIndexesOf(long tableId) {
    List<LookupIndex> found = new ArrayList<>(indexesOf(tableId));
    found.removeIf(index -> ((IndexDefinition) index).traits().unbuilt());
    for (PropertyGraphDefinition graph : graphsOf(tableId)) {
      for (int i = 0; i < graph.edgeTables().size(); i++) {
        if (graph.edgeTables().get(i).tableId() == tableId) {
          found.add(new EdgeEnd(graph, i, true));
          found.add(new EdgeEnd(graph, i, false));
        }
      }
    }
    found.removeIf(index -> index instanceof EdgeEnd end && !end.isExact(this));
    return found;
  }

  /** Vector indexes of a table. */
  Collection<VectorIndexDefinition> vectorIndexesOf(long tableId);

  /** Full-text indexes of a table. */
  Collection<TextIndexDefinition> textIndexesOf(long tableId);

  SortedMap<QualifiedName, TableDefinition> tables();

  SortedMap<QualifiedName, ViewDefinition> views();

  SortedMap<QualifiedName, SequenceDefinition> sequences();

  SortedMap<QualifiedName, TypeDefinition> types();

  SortedMap<QualifiedName, PropertyGraphDefinition> graphs();

  /** The graphs that have an adjacency index, in the order of their names. */
  default List<PropertyGraphDefinition> indexedGraphs() {
    return graphs().values().stream().filter(graph -> !graph.unindexed()).toList();
  }

  /** Whether a table holds learned edges, or vertices at which they end. */
  boolean isLearnedFrom(long tableId);

  /** The functions and procedures that users have defined, in the order of their names. */
  List<FunctionDefinition> functions();

  /** The functions and procedures of one name, oldest first; they differ in their parameters. */
  List<FunctionDefinition> overloads(QualifiedName name);

  /** The function or procedure with an id, or null. */
  @Nullable FunctionDefinition function(long id);

  /** Whether a function or procedure has a name. */
  default boolean hasFunction(QualifiedName name) {
    return !overloads(name).isEmpty();
  }

  /** The triggers of all tables. */
  Collection<TriggerDefinition> triggers();

  /** The name of the table, partition or view that a trigger is for. */
  default QualifiedName relationOf(TriggerDefinition trigger) {
    return view(trigger.relationId()) instanceof ViewDefinition view
        ? view.name()
        : Objects.requireNonNull(table(trigger.tableId())).name();
  }

  /** When a trigger runs, in SQL: BEFORE, AFTER or INSTEAD OF. */
  default String timingOf(TriggerDefinition trigger) {
    if (!trigger.before()) {
      return "AFTER";
    }
    return trigger.eachRow() && table(trigger.tableId()) == null ? "INSTEAD OF" : "BEFORE";
  }

  /** The catalog as it would be after some changes; it raises what committing them would. */
  Catalog after(List<CatalogChange> changes);

  /** Roles, owners and privileges. */
  AccessControl access();

  /** Row level security. */
  RowPolicies rowPolicies();

  /** The user-defined tiers, beside HOT, WARM and COLD. */
  List<TierDefinition> tiers();

  /** The rules by which rows move between tiers, of all tables. */
  List<TierPolicy> tierPolicies();

  /** The comments that definitions do not hold themselves. */
  List<Comment> comments();

  /** The foreign servers, in the order of their names. */
  List<ForeignServer> servers();

  /** The foreign server of a name, or null. */
  default @Nullable ForeignServer server(String name) {
    return servers().stream().filter(server -> server.name().equals(name)).findAny().orElse(null);
  }

  /** The server of a foreign table. */
  default ForeignServer serverOf(TableDefinition table) {
    long id = Objects.requireNonNull(table.foreign()).serverId();
    return servers().stream().filter(server -> server.id() == id).findAny().orElseThrow();
  }

  /** The publications, replica identities and replication slots. */
  Replication replication();

  /** The collations that users have defined. */
  SortedMap<QualifiedName, Collation> collations();

  /** The extensions that were created, by name. */
  SortedMap<String, InstalledExtension> extensions();

  /** Whether any column has a collation whose order is not that of code points. */
  boolean hasLinguisticColumns();

  /** Whether a table has an index of any kind, or a key, with a name. */
  default boolean hasIndex(TableDefinition table, String name) {
    QualifiedName full = new QualifiedName(table.name().schema(), name);
    return table.keys().stream().anyMatch(key -> key.name().equals(name))
        || (index(full) instanceof IndexDefinition index && index.tableId() == table.id())
        || (vectorIndex(full) instanceof VectorIndexDefinition vectors
            && vectors.tableId() == table.id())
        || (textIndex(full) instanceof TextIndexDefinition texts && texts.tableId() == table.id());
  }

  /** Whether a table has a constraint with a name. A unique index is none. */
  default boolean hasConstraint(TableDefinition table, String name) {
    IndexDefinition index = index(new QualifiedName(table.name().schema(), name));
    return table.foreignKeys().stream().anyMatch(key -> key.name().equals(name))
        || table.checks().stream().anyMatch(check -> check.name().equals(name))
        || (index != null && index.tableId() == table.id()
            ? index.constraint() != null
            : table.keys().stream().anyMatch(key -> key.name().equals(name)));
  }

  /** Whether any vector index is over an expression. */
  boolean hasVectorExpressions();

  /** The shards, and how tables are distributed over them. */
  Sharding sharding();

  /** The type with an id, or null. */
  @Nullable TypeDefinition type(long id);

  /** The view with an id, or null. */
  @Nullable ViewDefinition view(long id);

  /** The graph with an id, or null. */
  @Nullable PropertyGraphDefinition graph(long id);

  /** The trigger with an id, or null. */
  @Nullable TriggerDefinition trigger(long id);

  /** The ordered index with an id, or null. */
  @Nullable IndexDefinition index(long id);

  /** The table of an index of any kind, or null. */
  @Nullable TableDefinition tableOfIndex(long id);

  /** The table that {@linkplain #hasIndex has} an index or a key of a name, or null. */
  @Nullable TableDefinition tableOfIndex(QualifiedName name);

  /** The table of which a view is a partition; null for other views. */
  @Nullable TableDefinition partitioned(long viewId);

  /** The triggers of a table in the order in which they run. */
  List<TriggerDefinition> triggersOf(long tableId);

  /** The tables that have a foreign key to a table, in the order of their names. */
  List<TableDefinition> childrenOf(long tableId);

  /** The tables that inherit a table directly. */
  List<TableDefinition> heirsOf(long tableId);

  /** The tables with a column that {@linkplain ColumnDefinition#uses uses} a type. */
  List<TableDefinition> tablesUsing(long typeId);

  /** The types whose definitions name another type. */
  List<TypeDefinition> typesUsing(long typeId);

  /** The tables with a generated column or an indexed expression. */
  List<TableDefinition> tablesWithExpressions();

  /** All continuous aggregates. */
  List<TableDefinition> continuousAggregates();

  /** The sequences that a table owns. */
  List<SequenceDefinition> sequencesOf(long tableId);

  /** The graphs that have a table or view among their elements. */
  List<PropertyGraphDefinition> graphsOf(long tableId);

  /** The functions and procedures of a schema. */
  List<FunctionDefinition> functionsIn(String schema);

  /** The {@link #comments} of an object and of its parts. */
  List<Comment> commentsOf(long id);

  /**
   * The catalog with a table that a statement is about to create or alter, without any validation.
   * Its checks and defaults are bound in this.
   */
  Catalog withDraft(TableDefinition table);

  /** The tables that hold values of a type, also through other types. */
  default List<TableDefinition> tablesHolding(long typeId) {
    return Stream.concat(
            tablesUsing(typeId).stream(),
            typesUsing(typeId).stream().flatMap(type -> tablesHolding(type.id()).stream()))
        .distinct()
        .toList();
  }

  /** The triggers that call a function. */
  List<TriggerDefinition> triggersCalling(long functionId);

  /** Whether users have defined any type. */
  default boolean hasTypes() {
    return !types().isEmpty();
  }

  /** What a stored text of an object means; null if it has not been bound. */
  @Nullable Binding binding(long ownerId, String sql);

  /** Whether a column is generated by an expression that calls a user's function. */
  default boolean callsFunction(TableDefinition table, ColumnDefinition column) {
    return column.generationSql() instanceof String sql
        && binding(table.id(), sql) instanceof Binding binding
        && binding.references().stream().anyMatch(used -> function(used.objectId()) != null);
  }

  /**
   * What all stored texts use. A query must not ask for it, or every definition would discard its
   * plan.
   */
  DependencyGraph dependencies();

  /**
   * The column that tells to which tenant a row of a table belongs, or null if there is none. It is
   * the one that the option {@code tenant_column} names. Without the option, and with row security
   * enabled, it is the first column that a policy for reading compares with a setting or the user.
   * Restrictive policies come first, then the names decide.
   */
  default @Nullable ColumnDefinition tenantColumn(long tableId) {
    return table(tableId) instanceof TableDefinition table ? TenantColumns.of(table, this) : null;
  }

  /** The tier policies of a table. */
  default List<TierPolicy> tierPoliciesOf(long tableId) {
    return tierPolicies().stream().filter(policy -> policy.tableId() == tableId).toList();
  }

  /** The aggregates that have a function as a step. */
  List<FunctionDefinition> aggregatesCalling(long functionId);

  /** The tables with an identity or SERIAL column that a sequence feeds. */
  List<TableDefinition> tablesDrawingFrom(long sequenceId);

  /** The typed tables of a composite type. */
  List<TableDefinition> tablesOfType(long typeId);
}
