package io.phenixdb.executor.connection;

import io.phenixdb.executor.setting.SearchPath;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * The search path of a session and the schemas that it resolves to. Changed under the session's
 * lock; any thread may read it.
 */
final class SessionSchemas {
  private final StatementPreparer preparer;
  private final Supplier<Catalog> catalog;
  private final SessionRole role;
  private final Runnable onChange;
  private volatile SearchPath path = SearchPath.of(Catalog.DEFAULT_SCHEMA);
  private volatile String current = Catalog.DEFAULT_SCHEMA;
  private volatile List<String> existing = List.of(Catalog.DEFAULT_SCHEMA);

  /** The catalog's immutable set of schemas and the role, when the path was resolved last. */
  private Collection<String> resolvedAmong = List.of();

  private String resolvedFor = "";
  private String resolvedText = path.text();

  /** The default path; {@code onChange} runs when the path or its schemas have changed. */
  SessionSchemas(
      StatementPreparer preparer, Supplier<Catalog> catalog, SessionRole role, Runnable onChange) {
    this.preparer = preparer;
    this.catalog = catalog;
    this.role = role;
    this.onChange = onChange;
  }

  /** The schema in which objects are created. */
  String current() {
    return current;
  }

  /** The text of the setting search_path. The default path names its schema as the client does. */
  String pathText(boolean showsPublic) {
    boolean isPublic =
        showsPublic
            && path.text().equals(Catalog.DEFAULT_SCHEMA)
            && !catalog.get().hasSchema(PlanningContext.POSTGRES_DEFAULT_SCHEMA);
    return isPublic ? PlanningContext.POSTGRES_DEFAULT_SCHEMA : path.text();
  }

  /** The schemas of the search path that exist. */
  List<String> existing() {
    return existing;
  }

  /** Sets the search path, whose schemas need not exist. */
  void setPath(SearchPath wanted) {
    path = wanted;
    resolve();
  }

  /** Makes one schema, which must exist, the whole path. */
  void setSchema(String name) {
    String found = name.isEmpty() ? Catalog.DEFAULT_SCHEMA : name;
    if (!catalog.get().schemas().contains(found) && !SystemTableDefinitions.isSystemSchema(found)) {
      throw missing(name);
    }
    path = SearchPath.of(name);
    resolve();
  }

  /** Returns what restores the path of now, whether or not its schemas exist by then. */
  Runnable restorer() {
    SearchPath before = path;
    return () -> {
      path = before;
      resolve();
    };
  }

  private static DatabaseException missing(String name) {
    return new DatabaseException(SqlState.INVALID_SCHEMA_NAME, "there is no schema '" + name + "'");
  }

  /** Takes up the schemas of the path that were created or dropped since the last statement. */
  @SuppressWarnings("ReferenceEquality")
  void follow() {
    if ((path.names().size() > 1 || existing.isEmpty())
        && (catalog.get().schemas() != resolvedAmong || !role.current().equals(resolvedFor))) {
      resolve();
    }
  }

  private void resolve() {
    resolvedAmong = catalog.get().schemas();
    resolvedFor = role.current();
    List<String> found = path.schemas(catalog.get(), role.current());
    boolean changed = !found.equals(existing) || !path.text().equals(resolvedText);
    existing = found;
    resolvedText = path.text();
    String first = existing.isEmpty() ? path.fallback() : existing.getFirst();
    List<String> later = new ArrayList<>(existing);
    int builtIns = path.names().indexOf(SystemTableDefinitions.PG_CATALOG);
    if (builtIns > 0 && !later.contains(SystemTableDefinitions.PG_CATALOG)) {
      // The functions of the schemas before it hide the built-in ones.
      List<String> before =
          new SearchPath("", path.names().subList(0, builtIns))
              .schemas(catalog.get(), role.current());
      int position = (int) later.stream().takeWhile(before::contains).count();
      if (position > 0) {
        later.add(position, SystemTableDefinitions.PG_CATALOG);
      }
    }
    preparer.setLaterSchemas(
        path.names().isEmpty() ? PlanningContext.EMPTY_PATH : later.stream().skip(1).toList());
    if (changed || !first.equals(current)) {
      current = first;
      onChange.run();
    }
  }
}
