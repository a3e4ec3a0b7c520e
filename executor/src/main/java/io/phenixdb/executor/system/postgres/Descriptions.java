package io.phenixdb.executor.system.postgres;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Comment;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The comments of some objects, as pg_description lists them. Immutable. */
final class Descriptions {
  private final Map<Key, String> texts = new LinkedHashMap<>();

  /**
   * An object.
   *
   * @param table the table of pg_catalog that lists it
   * @param column the number of a column, or 0
   */
  private record Key(long oid, String table, int column) {}

  Descriptions(Listing wanted) {
    CatalogObjects objects = wanted.objects();
    Catalog catalog = objects.catalog();
    Collection<String> schemas = wanted.schemas();
    if (schemas.contains(Catalog.DEFAULT_SCHEMA)) {
      // As in PostgreSQL: dumps leave this one out.
      put(objects.schemaOid(Catalog.DEFAULT_SCHEMA), "pg_namespace", 0, "standard public schema");
    }
    for (Relation relation : wanted.relations()) {
      put(relation.oid(), "pg_class", 0, relation.comment());
      relation
          .columns()
          .forEach(column -> put(relation.oid(), "pg_class", column.number(), column.comment()));
    }
    wanted.types().forEach((oid, type) -> put(oid, "pg_type", 0, type.comment()));
    wanted.functions().forEach((oid, function) -> put(oid, "pg_proc", 0, function.comment()));
    Set<Long> owners = new TreeSet<>(wanted.ids());
    wanted.triggers().forEach(trigger -> owners.add(trigger.definition().id()));
    if (!(wanted.coverage() instanceof Coverage.BuiltIn)) {
      catalog.servers().forEach(server -> owners.add(server.id()));
      if (!schemas.isEmpty() || !catalog.collations().isEmpty()) {
        owners.add(0L);
      }
    }
    owners.stream()
        .flatMap(id -> catalog.commentsOf(id).stream())
        .filter(
            comment -> comment.kind() != Comment.Kind.SCHEMA || schemas.contains(comment.name()))
        .forEach(comment -> add(comment, objects));
  }

  private void put(long oid, String table, int column, @Nullable String text) {
    if (text != null) {
      texts.put(new Key(oid, table, column), text);
    }
  }

  private void add(Comment comment, CatalogObjects objects) {
    long oid = ObjectIds.of(comment.ownerId());
    String text = comment.text();
    switch (comment.kind()) {
      case SCHEMA -> put(objects.schemaOid(comment.name()), "pg_namespace", 0, text);
      case SERVER -> put(oid, "pg_foreign_server", 0, text);
      case COLLATION ->
          objects.catalog().collations().values().stream()
              .filter(each -> each.secured().equals(comment.object()))
              .forEach(each -> put(BuiltInCollations.oid(each), "pg_collation", 0, text));
      case VIEW, SEQUENCE, GRAPH -> put(oid, "pg_class", 0, text);
      case TRIGGER -> put(oid, "pg_trigger", 0, text);
      case POLICY ->
          put(objects.policyOid(comment.ownerId(), comment.name()), "pg_policy", 0, text);
      case VIEW_COLUMN -> {
        int column = requireNonNull(objects.relation(oid)).numberOf(comment.name());
        put(oid, "pg_class", column, column == 0 ? null : text);
      }
      case INDEX ->
          objects
              .indexesStoredWith(comment.ownerId())
              .filter(index -> index.name().name().equals(comment.name()))
              .forEach(index -> put(index.oid(), "pg_class", 0, text));
      case CONSTRAINT ->
          objects.constraintsOf(comment.ownerId()).stream()
              .filter(each -> each.name().equals(comment.name()))
              .forEach(each -> put(each.oid(), "pg_constraint", 0, text));
    }
  }

  /** The comment of an object or of a column of it, or null. */
  @Nullable String of(long oid, String table, int column) {
    return texts.get(new Key(oid, table, column));
  }

  /** The comment of an object of any kind, or null. */
  @Nullable String of(long oid) {
    return Stream.of(
            "pg_class",
            "pg_type",
            "pg_proc",
            "pg_constraint",
            "pg_namespace",
            "pg_trigger",
            "pg_policy",
            "pg_collation",
            "pg_foreign_server")
        .map(table -> of(oid, table, 0))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  void rows(CatalogRows rows) {
    texts.forEach((key, text) ->
        rows.add(
            "objoid",
            key.oid,
            "classoid",
            RelationRows.tableOid(key.table),
            "objsubid",
            key.column,
            "description",
            text));
  }
}
