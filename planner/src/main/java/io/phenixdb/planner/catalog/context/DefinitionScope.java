package io.phenixdb.planner.catalog.context;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where unqualified names are looked up in a function body that a stored definition calls, and in a
 * definition that has no binding yet. The reader's search path and temporary tables take no part,
 * so a reader cannot change what the definition means. Immutable.
 *
 * <p>Object ids grow, so an object with a smaller id than the definition existed when it was
 * written. Such an object is preferred to a newer one of the same name.
 *
 * @param schemas searched in this order
 * @param objectId the id of the definition; for a policy or a constraint, that of its table
 */
public record DefinitionScope(List<String> schemas, long objectId) {
  public DefinitionScope {
    schemas = schemas.stream().distinct().toList();
  }

  /** The scope of a view, or of the policies and constraints of a table. */
  public static DefinitionScope of(QualifiedName name, long objectId) {
    return new DefinitionScope(List.of(name.schema(), Catalog.DEFAULT_SCHEMA), objectId);
  }

  /** The scope of the body of a function that this definition calls. */
  public DefinitionScope calling(FunctionDefinition function) {
    return new DefinitionScope(
        Stream.concat(Stream.of(function.name().schema()), schemas.stream()).toList(),
        function.id());
  }

  /** Whether a catalog object existed when the definition was written. */
  public boolean isNewerThan(Object object) {
    return object instanceof SchemaMember member && member.id() < objectId;
  }

  /** The object that an unqualified name means, or null. */
  <T> @Nullable T find(
      String name, Function<QualifiedName, @Nullable T> lookup, PlanningContext context) {
    T newer = null;
    for (String schema : schemas) {
      T found = lookup.apply(new QualifiedName(schema, name));
      if (found != null && isNewerThan(found)) {
        return found;
      }
      newer = newer == null ? found : newer;
    }
    return newer == null ? elsewhere(name, lookup, context) : newer;
  }

  /**
   * The author's search path is not stored. A name that the schemas lack means the only object of
   * that name in the database, unless the reader could have put it there afterwards.
   */
  private <T> @Nullable T elsewhere(
      String name, Function<QualifiedName, @Nullable T> lookup, PlanningContext context) {
    AccessControl access = context.catalog().access();
    List<T> candidates = new ArrayList<>();
    for (String schema : context.catalog().schemas()) {
      T found = lookup.apply(new QualifiedName(schema, name));
      if (found != null
          && !schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
          && (isNewerThan(found)
              || access.isSuperuser(context.user())
              || !access.has(context.user(), Privilege.CREATE, SecuredObject.schema(schema)))) {
        candidates.add(found);
      }
    }
    return candidates.size() == 1 ? candidates.getFirst() : null;
  }
}
