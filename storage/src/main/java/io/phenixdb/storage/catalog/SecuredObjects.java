package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The objects of a catalog that have an owner, privileges and a comment. */
public record SecuredObjects(Catalog catalog) {
  /** All objects, kind by kind, in the order of their names. */
  public List<SecuredObject> all() {
    List<SecuredObject> all = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      if (kind == Kind.SERVER) {
        catalog.servers().forEach(server -> all.add(SecuredObject.of(kind, server.id())));
      }
      catalog.schemas().forEach(schema -> in(schema, kind).forEach(all::add));
    }
    catalog.replication().publications().forEach(each -> all.add(each.secured()));
    return all;
  }

  /** The objects of a kind in a schema. */
  public Stream<SecuredObject> in(String schema, Kind kind) {
    return switch (kind) {
      case SCHEMA -> Stream.of(SecuredObject.schema(schema));
      case SERVER, DATABASE, PUBLICATION -> Stream.empty();
      case COLLATION -> in(schema, catalog.collations()).map(Collation::secured);
      case FUNCTION ->
          catalog.functionsIn(schema).stream().map(each -> SecuredObject.of(kind, each.id()));
      case TABLE -> in(schema, catalog.tables()).map(each -> SecuredObject.of(kind, each.id()));
      case VIEW -> in(schema, catalog.views()).map(each -> SecuredObject.of(kind, each.id()));
      case SEQUENCE ->
          in(schema, catalog.sequences()).map(each -> SecuredObject.of(kind, each.id()));
      case GRAPH -> in(schema, catalog.graphs()).map(each -> SecuredObject.of(kind, each.id()));
      case TYPE -> in(schema, catalog.types()).map(each -> SecuredObject.of(kind, each.id()));
    };
  }

  private static <T> Stream<T> in(String schema, SortedMap<QualifiedName, T> objects) {
    return Catalog.inSchema(objects, schema).values().stream();
  }

  /**
   * The name of an object that exists. A schema has an empty second part, and a server or a
   * publication an empty first one.
   */
  public QualifiedName name(SecuredObject object) {
    return Objects.requireNonNull(find(object));
  }

  /** The {@link #name} of an object, or null if it does not exist. */
  public @Nullable QualifiedName find(SecuredObject object) {
    long id = object.id();
    return switch (object.kind()) {
      case SCHEMA ->
          catalog.hasSchema(object.schema()) ? new QualifiedName(object.schema(), "") : null;
      case DATABASE -> new QualifiedName("", "");
      case SERVER ->
          catalog.servers().stream()
              .filter(server -> server.id() == id)
              .map(server -> new QualifiedName("", server.name()))
              .findAny()
              .orElse(null);
      case PUBLICATION ->
          catalog.replication().publication(id) instanceof Publication found
              ? new QualifiedName("", found.name())
              : null;
      case COLLATION ->
          catalog.collations().values().stream()
              .filter(each -> each.secured().equals(object))
              .map(Collation::name)
              .findAny()
              .orElse(null);
      case TABLE -> catalog.table(id) instanceof TableDefinition found ? found.name() : null;
      case VIEW -> catalog.view(id) instanceof ViewDefinition found ? found.name() : null;
      case SEQUENCE ->
          catalog.sequence(id) instanceof SequenceDefinition found ? found.name() : null;
      case GRAPH ->
          catalog.graph(id) instanceof PropertyGraphDefinition found ? found.name() : null;
      case TYPE -> catalog.type(id) instanceof TypeDefinition found ? found.name() : null;
      case FUNCTION ->
          catalog.function(id) instanceof FunctionDefinition found ? found.name() : null;
    };
  }

  /** The name of an object for messages. */
  public String label(SecuredObject object) {
    return switch (object.kind()) {
      case SCHEMA -> object.schema();
      case SERVER, PUBLICATION -> name(object).name();
      default -> name(object).toString();
    };
  }
}
