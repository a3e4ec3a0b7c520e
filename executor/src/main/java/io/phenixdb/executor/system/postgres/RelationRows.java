package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rows about tables, views and sequences and their columns. */
final class RelationRows {
  private static final long HEAP = 2;

  private final CatalogObjects objects;
  private final SchemaNames schemas;

  RelationRows(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.schemas = schemas;
  }

  void classes(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      TableDefinition table = relation.table();
      long id = table == null ? 0 : table.id();
      RowSecurity security = objects.catalog().rowPolicies().security(id);
      TableIndex index = relation.isIndex() ? objects.index(relation.oid()) : null;
      PartitionTable partition = objects.partition(id);
      Relation owner =
          index == null
              ? relation
              : Objects.requireNonNull(objects.relation(ObjectIds.of(index.table().id())));
      char kind =
          new DumpRules(objects, schemas).showsAsTable(relation) ? Relation.TABLE : relation.kind();
      boolean stored = (table != null && !table.isForeign()) || relation.kind() == Relation.TABLE;
      rows.add(
          "oid",
          relation.oid(),
          "relname",
          relation.name().name(),
          "relnamespace",
          objects.schemaOid(relation.name().schema()),
          "reltype",
          relation.typeOid(),
          "relowner",
          objects.principals().ownerOid(owner.secured()),
          "relam",
          index != null ? AccessMethods.oid(index) : stored && relation.hasStorage() ? HEAP : 0,
          "relfilenode",
          relation.hasStorage() ? relation.oid() : 0,
          "reltuples",
          -1,
          "relhasindex",
          !objects.indexesOf(id).isEmpty(),
          "relpersistence",
          schemas.shown(relation.name().schema()).startsWith("pg_temp") ? 't' : 'p',
          "relkind",
          kind,
          "relispartition",
          partition != null || (index != null && index.parentOid() != 0),
          "relpartbound",
          partition == null ? null : PartitionTexts.bound(partition),
          "relhasrules",
          kind == Relation.VIEW || kind == Relation.MATERIALIZED_VIEW,
          "reloptions",
          options(relation, index),
          "relnatts",
          relation.columns().size(),
          "relchecks",
          table == null ? 0 : table.checks().size(),
          "relhassubclass",
          !objects.catalog().heirsOf(id).isEmpty()
              || (owner.table() instanceof TableDefinition whole
                  && PartitionTable.level(whole) instanceof Partitioning level
                  && !level.partitions().isEmpty()),
          "reloftype",
          table == null || Lineage.of(table).typeId() == 0
              ? 0
              : ObjectIds.of(Lineage.of(table).typeId()),
          "relhastriggers",
          hasTriggers(relation),
          "relrowsecurity",
          security.enabled(),
          "relforcerowsecurity",
          security.forced(),
          "relispopulated",
          table == null || !table.unpopulated(),
          "relreplident",
          stored
              ? objects
                  .catalog()
                  .replication()
                  .identity(partition == null ? id : partition.whole().id())
                  .kind()
                  .letter()
              : 'n',
          "relacl",
          relation.kind() == Relation.COMPOSITE
              ? null
              : AccessLists.of(objects, relation.secured()));
    }
  }

  /**
   * The options of a view. A partition passes its reader's rights on, as an invoker's view does.
   */
  private @Nullable List<String> options(Relation relation, @Nullable TableIndex index) {
    ViewDefinition view =
        relation.kind() == Relation.VIEW ? objects.catalog().view(relation.name()) : null;
    List<String> options = new ArrayList<>();
    if (index != null) {
      new TreeMap<>(index.parameters()).forEach((name, value) -> options.add(name + "=" + value));
    }
    if (view != null && view.check() != null) {
      options.add("check_option=" + view.check().name().toLowerCase(Locale.ROOT));
    }
    if (view != null && view.barrier()) {
      options.add("security_barrier=true");
    }
    if (view != null && (view.invoker() || objects.catalog().partitioned(view.id()) != null)) {
      options.add("security_invoker=true");
    }
    return options.isEmpty() ? null : options;
  }

  /**
   * PostgreSQL enforces foreign keys with triggers, so psql looks for them only in tables that have
   * triggers.
   */
  boolean hasTriggers(Relation relation) {
    long id = relation.id();
    long storedId = objects.partition(id) instanceof PartitionTable part ? part.whole().id() : id;
    return Stream.ofNullable(SchemaMember.of(objects.catalog(), id))
            .flatMap(objects::withOwners)
            .flatMap(owner -> objects.triggersOf(owner.id()).stream())
            .map(new DumpRules(objects, schemas)::shown)
            .anyMatch(trigger -> trigger.relationId() == id)
        || (relation.table() instanceof TableDefinition table
            && !(table.foreignKeys().isEmpty() && objects.catalog().childrenOf(storedId).isEmpty()))
        || objects.constraintsOf(id).stream()
            .anyMatch(each -> each.index() != null && each.isDeferrable());
  }

  void partitionedTables(CatalogRows rows) {
    for (TableDefinition table : rows.wanted().tables()) {
      if (PartitionTable.level(table) instanceof Partitioning level) {
        Relation relation = Objects.requireNonNull(objects.relation(ObjectIds.of(table.id())));
        List<Integer> numbers = new ArrayList<>();
        List<Long> classes = new ArrayList<>();
        List<Long> collations = new ArrayList<>();
        for (int id : level.columnIds()) {
          ColumnDefinition column =
              id == Partitioning.EXPRESSION ? null : table.columns().get(table.ordinalOf(id));
          numbers.add(column == null ? 0 : relation.numberOf(column.name()));
          classes.add(
              column == null
                  ? 0
                  : AccessMethods.defaultClass(level.byHash() ? "hash" : "btree", column.type()));
          collations.add(column == null ? 0 : ConstraintRows.collation(column));
        }
        rows.add(
            "partrelid",
            relation.oid(),
            "partstrat",
            level.byList() ? 'l' : level.byHash() ? 'h' : 'r',
            "partnatts",
            numbers.size(),
            "partdefid",
            level.special().stream()
                .filter(Partitioning.Partition::isDefault)
                .mapToLong(each -> ObjectIds.of(each.viewId()))
                .findAny()
                .orElse(0),
            "partattrs",
            numbers,
            "partclass",
            classes,
            "partcollation",
            collations,
            "partexprs",
            level.expressions().isEmpty() ? null : String.join(", ", level.expressions()));
      }
    }
  }

  void inherits(CatalogRows rows) {
    for (TableIndex index : rows.wanted().indexes()) {
      if (index.parentOid() != 0) {
        rows.add("inhrelid", index.oid(), "inhparent", index.parentOid(), "inhseqno", 1);
      }
    }
    for (TableDefinition table : rows.wanted().tables()) {
      if (objects.partition(table.id()) instanceof PartitionTable partition) {
        rows.add(
            "inhrelid",
            ObjectIds.of(table.id()),
            "inhparent",
            ObjectIds.of(partition.parentId()),
            "inhseqno",
            1);
      }
      List<TableDefinition> parents = new Inheritance(objects.catalog()).parents(table);
      for (int i = 0; i < parents.size(); i++) {
        rows.add(
            "inhrelid",
            ObjectIds.of(table.id()),
            "inhparent",
            ObjectIds.of(parents.get(i).id()),
            "inhseqno",
            i + 1);
      }
    }
  }

  void attributes(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      boolean partition = objects.catalog().partitioned(relation.id()) != null;
      TableDefinition table = relation.table();
      for (Attribute column : relation.columns()) {
        PostgresType type = PostgresType.of(column.typeOid());
        rows.add(
            "attrelid",
            relation.oid(),
            "attname",
            column.name(),
            "atttypid",
            column.typeOid(),
            "attstattarget",
            -1,
            "attlen",
            column.lengthBytes(),
            "attnum",
            column.number(),
            "attndims",
            column.dimensions(),
            "attcacheoff",
            -1,
            "atttypmod",
            column.modifier(),
            "attbyval",
            column.lengthBytes() > 0 && column.lengthBytes() <= 8,
            "attalign",
            type == null ? 'i' : TypeRows.alignment(type),
            "attstorage",
            storage(column),
            "attcompression",
            "",
            "attnotnull",
            column.notNull(),
            "atthasdef",
            column.expression() != null,
            "attidentity",
            column.identity(),
            "attgenerated",
            column.generated(),
            "attislocal",
            table == null || partition
                ? !partition
                : !Lineage.of(table).inheritedColumns().contains(column.name()),
            "attinhcount",
            table == null || partition
                ? (partition ? 1 : 0)
                : new Inheritance(objects.catalog()).givingColumn(table, column.name()).size(),
            "attfdwoptions",
            foreignOptions(table, column),
            "attcollation",
            column.collation() != null
                ? BuiltInCollations.oid(column.collation())
                : type == null ? 0 : TypeRows.collation(type));
      }
    }
  }

  /** The default of a column; its name is unique among those of the table. */
  static long defaultOid(Relation relation, Attribute column) {
    return ObjectIds.named(relation.oid(), column.name(), 0);
  }

  /** As the column's type has it: dumps write down what differs. */
  private char storage(Attribute column) {
    TypeDefinition own = objects.type(column.typeOid());
    PostgresType type =
        PostgresType.of(own == null ? column.typeOid() : PostgresType.oid(own.type()));
    return type != null
        ? TypeRows.storage(type)
        : own != null && own.type().enumeration() != null ? 'p' : 'x';
  }

  void defaults(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      for (Attribute column : relation.columns()) {
        if (column.expression() != null) {
          rows.add(
              "oid", defaultOid(relation, column),
              "adrelid", relation.oid(),
              "adnum", column.number(),
              "adbin", column.expression());
        }
      }
    }
  }

  static long tableOid(String name) {
    return Objects.requireNonNull(
            SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, name))
        .oid();
  }

  void sequences(CatalogRows rows) {
    for (SequenceDefinition sequence : rows.wanted().sequences()) {
      rows.add(
          "seqrelid", ObjectIds.of(sequence.id()),
          "seqtypid", PostgresType.oid(type(sequence)),
          "seqstart", sequence.start(),
          "seqincrement", sequence.increment(),
          "seqmax", sequence.maxValue(),
          "seqmin", sequence.minValue(),
          "seqcache", 1L,
          "seqcycle", sequence.cycle());
    }
  }

  /** The sequence of an identity has the type of its column, unless it stores one. */
  private DataType type(SequenceDefinition sequence) {
    return Stream.ofNullable(objects.catalog().table(sequence.ownerTableId()))
        .flatMap(table -> table.columns().stream())
        .filter(column ->
            column.sequenceId() == sequence.id()
                && column.identity().isDeclared()
                && sequence.type() == null)
        .map(ColumnDefinition::type)
        .findFirst()
        .orElse(DataType.of(sequence.kind()));
  }

  void triggers(CatalogRows rows) {
    for (TableTrigger listed :
        Stream.concat(rows.wanted().triggers().stream(), rows.wanted().internalTriggers())
            .toList()) {
      TableConstraint key = listed.enforced();
      TriggerDefinition trigger = new DumpRules(objects, schemas).shown(listed);
      int kind =
          (trigger.eachRow() ? 1 : 0)
              | switch (objects.catalog().timingOf(trigger)) {
                case "BEFORE" -> 2;
                case "AFTER" -> 0;
                default -> 64;
              };
      for (TriggerDefinition.Event event : trigger.events()) {
        kind |=
            switch (event) {
              case INSERT -> 4;
              case DELETE -> 8;
              case UPDATE -> 16;
              case TRUNCATE -> 32;
            };
      }
      Relation table = Objects.requireNonNull(objects.relation(ObjectIds.of(trigger.relationId())));
      List<Integer> columns = trigger.columns().stream().map(table::numberOf).toList();
      rows.add(
          "oid",
          listed.oid(),
          "tgparentid",
          listed.parentOid(),
          "tgrelid",
          table.oid(),
          "tgname",
          trigger.name(),
          "tgfoid",
          listed.functionOid(),
          "tgisinternal",
          key != null,
          "tgconstrindid",
          key != null && key.index() instanceof TableIndex index ? index.oid() : 0,
          "tgtype",
          kind,
          "tgenabled",
          listed.isDisabled()
              ? 'D'
              : trigger.traits().firing() instanceof TriggerDefinition.Firing firing
                  ? firing.name().charAt(0)
                  : 'O',
          "tgconstraint",
          key != null ? key.oid() : trigger.isConstraint() ? listed.oid() : 0,
          "tgconstrrelid",
          trigger.fromId() == 0 ? 0 : ObjectIds.of(trigger.fromId()),
          "tgdeferrable",
          trigger.traits().deferrable(),
          "tginitdeferred",
          trigger.traits().deferred(),
          "tgoldtable",
          trigger.traits().oldTable(),
          "tgnewtable",
          trigger.traits().newTable(),
          "tgnargs",
          trigger.arguments().size(),
          "tgargs",
          trigger.arguments().stream().map(each -> each + "\0").collect(Collectors.joining()),
          "tgattr",
          columns,
          "tgqual",
          trigger.condition());
    }
  }

  private static @Nullable List<String> foreignOptions(
      @Nullable TableDefinition table, Attribute column) {
    return table != null && table.foreign() instanceof ForeignTable foreign
        ? ForeignRows.listed(
            foreign.optionsOf(table.columns().get(table.columnOrdinal(column.name()))))
        : null;
  }
}
