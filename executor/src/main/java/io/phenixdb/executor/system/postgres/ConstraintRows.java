package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition.ReferentialAction;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rows about indexes, constraints and policies. */
final class ConstraintRows {
  private final CatalogObjects objects;

  ConstraintRows(CatalogObjects objects) {
    this.objects = objects;
  }

  void indexes(CatalogRows rows) {
    for (TableIndex index : rows.wanted().indexes()) {
      Relation table = relation(index.table());
      List<ColumnDefinition> all = index.columns();
      String expressions =
          index.keys().stream()
              .filter(ColumnDefinition::isHidden)
              .map(ColumnDefinition::generationSql)
              .collect(Collectors.joining(", "));
      List<Long> classes = new ArrayList<>();
      List<Long> collations = new ArrayList<>();
      List<Integer> orders = new ArrayList<>();
      for (int i = 0; i < index.keys().size(); i++) {
        classes.add(AccessMethods.operatorClass(index, i));
        collations.add(collation(index.keys().get(i)));
        orders.add(
            (index.options().key(i).descending() ? 1 : 0)
                | (index.options().key(i).nullsFirst() ? 2 : 0));
      }
      rows.add(
          "indexrelid",
          index.oid(),
          "indrelid",
          table.oid(),
          "indnatts",
          all.size(),
          "indnkeyatts",
          index.keys().size(),
          "indisunique",
          index.unique(),
          "indisprimary",
          index.primary(),
          "indnullsnotdistinct",
          index.nullsNotDistinct(),
          "indisexclusion",
          index.constraint() != null && !index.unique(),
          "indimmediate",
          index.constraint() == null || !index.constraint().deferrable(),
          "indisvalid",
          true,
          "indisreplident",
          index
              .name()
              .name()
              .equals(objects.catalog().replication().identity(index.table().id()).key()),
          "indisready",
          true,
          "indislive",
          true,
          "indkey",
          all.stream().map(column -> table.numberOf(column.name())).toList(),
          "indcollation",
          collations,
          "indclass",
          classes,
          "indoption",
          orders,
          "indexprs",
          expressions.isEmpty() ? null : expressions,
          "indpred",
          index.condition());
    }
  }

  static long collation(ColumnDefinition key) {
    return key.collation() != null
        ? BuiltInCollations.oid(key.collation())
        : key.type().isCharacter() ? TypeRows.DEFAULT_COLLATION : 0;
  }

  private Relation relation(TableDefinition table) {
    return Objects.requireNonNull(objects.relation(ObjectIds.of(table.id())));
  }

  void constraints(CatalogRows rows) {
    for (TableConstraint constraint : rows.wanted().constraints()) {
      TableDefinition table = constraint.table();
      ForeignKeyDefinition foreign = constraint.foreign();
      TableDefinition referenced = constraint.referenced();
      TableIndex index = constraint.index();
      boolean inherited = constraint.parentOid() != 0;
      rows.add(
          "oid",
          constraint.oid(),
          "conname",
          constraint.name(),
          "connamespace",
          objects.schemaOid(constraint.schema()),
          "contype",
          constraint.kind(),
          "condeferrable",
          constraint.isDeferrable(),
          "condeferred",
          constraint.isDeferred(),
          "convalidated",
          constraint.isValid(),
          "conrelid",
          table == null ? 0 : ObjectIds.of(table.id()),
          "contypid",
          constraint.domainOid(),
          "conindid",
          index == null ? 0 : index.oid(),
          "confrelid",
          referenced == null ? 0 : ObjectIds.of(referenced.id()),
          "confupdtype",
          foreign == null ? " " : action(foreign.onUpdate()),
          "confdeltype",
          foreign == null ? " " : action(foreign.onDelete()),
          "confmatchtype",
          foreign == null ? " " : foreign.matchFull() ? "f" : "s",
          "conislocal",
          !inherited
              && (table == null
                  || !Lineage.of(table).inheritedChecks().contains(constraint.name())),
          "conparentid",
          constraint.check() == null ? constraint.parentOid() : 0,
          "coninhcount",
          table == null || inherited
              ? (inherited ? 1 : 0)
              : new Inheritance(objects.catalog()).givingCheck(table, constraint.name()).size(),
          "connoinherit",
          table != null
              && !inherited
              && (foreign == null || PartitionTable.level(table) == null)
              && (!(table.check(constraint.name()) instanceof CheckDefinition check)
                  || check.noInherit()),
          "conkey",
          table == null || constraint.trigger() != null ? null : numbers(table, constraint),
          "confkey",
          foreign == null || referenced == null
              ? null
              : numbers(referenced, foreign.referencedColumns()),
          "confdelsetcols",
          table == null || foreign == null || foreign.setOnDelete() == null
              ? null
              : numbers(table, foreign.columnsSetOnDelete()),
          "conbin",
          constraint.condition());
    }
  }

  private static String action(@Nullable ReferentialAction action) {
    return switch (action) {
      case null -> "a";
      case NO_ACTION -> "a";
      case CASCADE -> "c";
      case SET_NULL -> "n";
      case SET_DEFAULT -> "d";
      case RESTRICT -> "r";
    };
  }

  private List<Integer> numbers(TableDefinition table, TableConstraint constraint) {
    String condition = constraint.condition();
    return condition == null
        ? numbers(table, constraint.columns())
        : MentionedColumns.of(condition, table).stream().map(relation(table)::numberOf).toList();
  }

  private List<Integer> numbers(TableDefinition table, List<Integer> ordinals) {
    Relation relation = relation(table);
    return ordinals.stream()
        .map(ordinal -> ordinal < 0 ? 0 : relation.numberOf(table.columns().get(ordinal).name()))
        .toList();
  }

  void policies(CatalogRows rows) {

    for (RowPolicy policy : rows.wanted().policies()) {
      rows.add(
          "oid", objects.policyOid(policy.tableId(), policy.name()),
          "polname", policy.name(),
          "polrelid", ObjectIds.of(policy.tableId()),
          "polcmd", command(policy.command()),
          "polpermissive", policy.permissive(),
          "polroles", policy.roles().stream().map(objects.principals()::oid).toList(),
          "polqual", policy.using(),
          "polwithcheck", policy.check());
    }
  }

  private static char command(RowPolicy.Command command) {
    return switch (command) {
      case ALL -> '*';
      case SELECT -> 'r';
      case INSERT -> 'a';
      case UPDATE -> 'w';
      case DELETE -> 'd';
    };
  }
}
