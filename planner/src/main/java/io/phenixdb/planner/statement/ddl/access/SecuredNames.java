package io.phenixdb.planner.statement.ddl.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.access.GrantTarget;
import io.phenixdb.parser.routine.RoutineName;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.replication.PublicationPlanner;
import io.phenixdb.planner.statement.ddl.routine.RoutineNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ForeignOptions;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** Resolves the objects that GRANT, OWNER TO and COMMENT ON name. */
record SecuredNames(DdlScope scope) {
  /** The objects that a name stands for. */
  List<SecuredObject> resolve(GrantTarget target, SqlIdentifier name) {
    Catalog catalog = scope.catalog();
    return switch (target) {
      case RELATION -> List.of(relation(name));
      case SCHEMA -> inSchema(name, Kind.SCHEMA);
      case ALL_TABLES -> inSchema(name, Kind.TABLE, Kind.VIEW);
      case ALL_SEQUENCES -> inSchema(name, Kind.SEQUENCE);
      case ALL_ROUTINES -> inSchema(name, Kind.FUNCTION);
      case ALL_FUNCTIONS, ALL_PROCEDURES ->
          inSchema(name, Kind.FUNCTION).stream()
              .filter(each ->
                  requireNonNull(catalog.function(each.id())).traits().procedure()
                      == (target == GrantTarget.ALL_PROCEDURES))
              .toList();
      case SEQUENCE ->
          one(
              Kind.SEQUENCE,
              required(scope.names().find(name, catalog::sequence), Kind.SEQUENCE, name).id());
      case DATABASE -> throw new IllegalArgumentException("a database is no object of the catalog");
      case GRAPH -> one(Kind.GRAPH, scope.names().graph(name).id());
      case PUBLICATION -> List.of(new PublicationPlanner(scope).find(name).secured());
      case SERVER -> one(Kind.SERVER, ForeignOptions.server(scope, name).id());
      case FUNCTION ->
          one(Kind.FUNCTION, new RoutineNames(scope).required((RoutineName) name).id());
      case TYPE -> one(Kind.TYPE, required(scope.names().findType(name), Kind.TYPE, name).id());
      case COLLATION ->
          List.of(
              required(scope.names().find(name, catalog.collations()::get), Kind.COLLATION, name)
                  .secured());
    };
  }

  private static List<SecuredObject> one(Kind kind, long id) {
    return List.of(SecuredObject.of(kind, id));
  }

  private static <T> T required(@Nullable T found, Kind kind, SqlIdentifier name) {
    if (found == null) {
      throw StatementErrors.at(
          name,
          kind == Kind.SEQUENCE ? SqlState.UNDEFINED_TABLE : SqlState.UNDEFINED_OBJECT,
          kind.words() + " \"" + CatalogNames.text(name) + "\" does not exist");
    }
    return found;
  }

  /** A table or view; PostgreSQL takes the name of a sequence here, too. */
  private SecuredObject relation(SqlIdentifier name) {
    if (scope.names().find(name, scope.catalog()::sequence)
        instanceof SequenceDefinition sequence) {
      return SecuredObject.of(Kind.SEQUENCE, sequence.id());
    }
    return scope.names().find(name, scope.catalog()::view) instanceof ViewDefinition view
        ? SecuredObject.of(Kind.VIEW, view.id())
        : SecuredObject.of(Kind.TABLE, scope.names().table(name).id());
  }

  private List<SecuredObject> inSchema(SqlIdentifier name, Kind... kinds) {
    String schema = scope.names().schema(name);
    scope.names().requireOwnSchema(name, schema);
    return Stream.of(kinds)
        .flatMap(kind -> new SecuredObjects(scope.catalog()).in(schema, kind))
        .toList();
  }
}
