package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.printer.dump.DumpOrder;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Lineage;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.StoredText;
import io.phenixdb.storage.catalog.StoredTexts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of {@code pg_depend} for the dependency graph, and for parents, types and trigger
 * functions. Used once.
 */
final class DefinitionDependencies {
  private static final String CLASS = "pg_class";
  private final CatalogObjects objects;
  private final SchemaNames schemas;
  private final CatalogRows rows;
  private final Catalog catalog;

  /** A row of a system table, and the number of a column or 0. */
  private record Address(String table, long oid, int column) {
    Address(String table, long oid) {
      this(table, oid, 0);
    }
  }

  DefinitionDependencies(CatalogObjects objects, SchemaNames schemas, CatalogRows rows) {
    this.objects = objects;
    this.schemas = schemas;
    this.rows = rows;
    this.catalog = objects.catalog();
  }

  void addAll() {
    for (long ownerId : rows.wanted().ids()) {
      Map<Address, Set<Reference>> uses = new LinkedHashMap<>();
      for (StoredText text : StoredTexts.of(catalog, ownerId)) {
        addresses(text)
            .forEach(address ->
                uses.computeIfAbsent(address, _ -> new TreeSet<>())
                    .addAll(DumpOrder.references(text, catalog)));
      }
      uses.forEach((address, used) -> addUses(ownerId, address, used));
    }
    for (TableDefinition table : rows.wanted().tables()) {
      Address whole = new Address(CLASS, ObjectIds.of(table.id()));
      Lineage.of(table).parentIds().forEach(parent -> add(whole, Reference.to(parent)));
      add(whole, Reference.to(Lineage.of(table).typeId()));
      table
          .visibleColumns()
          .forEach(column ->
              add(
                  address(new Reference(table.id(), column.name())),
                  typeOf(column.type(), column.domainId())));
    }
    for (TypeDefinition type : rows.wanted().types().values()) {
      catalog
          .typesUsing(type.id())
          .forEach(user -> add(address(Reference.to(user.id())), Reference.to(type.id())));
    }
    for (TableTrigger trigger : rows.wanted().triggers()) {
      if (trigger.definition().traits().builtIn() == null) {
        add(
            new Address("pg_trigger", trigger.oid()),
            Reference.to(trigger.definition().functionId()));
      }
    }
  }

  /** As in PostgreSQL, a dependency on a column stands for that on its relation. */
  private void addUses(long ownerId, Address dependent, Set<Reference> used) {
    Set<Long> withColumns =
        used.stream()
            .filter(each -> !each.name().isEmpty())
            .map(Reference::objectId)
            .collect(Collectors.toSet());
    for (Reference reference : used) {
      // pg_dump knows that a part follows its table.
      if (!(reference.name().isEmpty() && withColumns.contains(reference.objectId()))
          && !(schemas.forDump() && reference.objectId() == ownerId)) {
        add(dependent, reference);
      }
    }
  }

  private static Reference typeOf(DataType type, long domainId) {
    return domainId == 0 && type.component() != null
        ? typeOf(type.component(), 0)
        : Reference.to(domainId == 0 ? type.definedId() : domainId);
  }

  private Stream<Address> addresses(StoredText text) {
    long oid = ObjectIds.of(text.ownerId());
    return switch (text.kind()) {
      case VIEW, MATERIALIZED_VIEW, CONTINUOUS_AGGREGATE ->
          Stream.of(new Address("pg_rewrite", ObjectIds.ruleOf(oid)));
      case DEFAULT, GENERATED ->
          Stream.of(new Address("pg_attrdef", ObjectIds.named(oid, text.part(), 0)));
      case CHECK, DOMAIN_CHECK ->
          Stream.concat(Stream.of(text.ownerId()), objects.partitionsOf(text.ownerId()))
              .flatMap(id -> objects.constraintsOf(id).stream())
              .filter(each -> each.parentOid() == 0 && each.name().equals(text.part()))
              .map(each -> new Address("pg_constraint", each.oid()));
      case INDEX ->
          objects
              .indexesStoredWith(text.ownerId())
              .filter(index ->
                  text.sql().equals(index.condition())
                      || index.keys().stream().anyMatch(key -> key.id() == text.partId()))
              .map(index -> new Address(CLASS, index.oid()));
      case POLICY ->
          Stream.of(new Address("pg_policy", objects.policyOid(text.ownerId(), text.part())));
      case TRIGGER -> Stream.of(new Address("pg_trigger", ObjectIds.of(text.partId())));
      case PROPERTY -> Stream.of(new Address(CLASS, ObjectIds.of(text.partId())));
      case TIER_POLICY -> Stream.empty();
      case PARTITION_KEY, PARTITION_BOUND, DOMAIN_DEFAULT, SIGNATURE, PARAMETER_DEFAULT, BODY ->
          Stream.ofNullable(address(Reference.to(text.ownerId())));
    };
  }

  private @Nullable Address address(Reference reference) {
    long oid = ObjectIds.of(reference.objectId());
    if (reference.equals(Reference.toPrimaryKey(reference.objectId()))) {
      for (TableConstraint each : objects.constraintsOf(reference.objectId())) {
        if (each.kind() == TableConstraint.PRIMARY_KEY) {
          return new Address("pg_constraint", each.oid());
        }
      }
    }
    return switch (SchemaMember.of(catalog, reference.objectId())) {
      case null -> null;
      case FunctionDefinition _ -> new Address("pg_proc", oid);
      case TypeDefinition _ -> new Address("pg_type", oid);
      default ->
          new Address(
              CLASS,
              oid,
              objects.relation(oid) instanceof Relation relation
                  ? relation.numberOf(reference.name())
                  : 0);
    };
  }

  private void add(@Nullable Address dependent, Reference reference) {
    if (dependent != null && address(reference) instanceof Address used) {
      rows.add(
          "classid",
          RelationRows.tableOid(dependent.table()),
          "objid",
          dependent.oid(),
          "objsubid",
          dependent.column(),
          "refclassid",
          RelationRows.tableOid(used.table()),
          "refobjid",
          used.oid(),
          "refobjsubid",
          used.column(),
          "deptype",
          'n');
    }
  }
}
