package io.phenixdb.planner.statement.ddl.foreign;

import io.phenixdb.parser.ddl.DropStatement;
import io.phenixdb.parser.foreign.AlterServer;
import io.phenixdb.parser.foreign.CreateServer;
import io.phenixdb.parser.foreign.OptionChange;
import io.phenixdb.parser.foreign.UserMappingStatement;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.alter.DropSet;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ForeignOptions;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans the statements about foreign servers and their user mappings. Only a superuser may run
 * them.
 */
public final class ServerPlanner {
  private final DdlScope scope;

  /** Plans with the catalog of a statement; 42501 for a user who is no superuser. */
  public ServerPlanner(DdlScope scope) {
    new AccessCheck(scope.context())
        .requireExternalAccess("change foreign servers and user mappings");
    this.scope = scope;
  }

  /** Plans CREATE SERVER. */
  public Command create(CreateServer statement) {
    String name = statement.name.getSimple();
    if (scope.catalog().server(name) != null) {
      return skipOrRefuse(
          statement,
          statement.ifNotExists,
          SqlState.DUPLICATE_OBJECT,
          "server \"" + name + "\" already exists");
    }
    if (!statement.wrapper.getSimple().equals(ForeignServer.WRAPPER)) {
      throw StatementErrors.at(
          statement.wrapper,
          SqlState.UNDEFINED_OBJECT,
          "foreign-data wrapper \"" + statement.wrapper.getSimple() + "\" does not exist",
          "the only one is " + ForeignServer.WRAPPER);
    }
    return put(
        statement,
        new ForeignServer(
            scope.newId(), name, options(Map.of(), statement.options, statement), List.of()));
  }

  /** Plans ALTER SERVER. */
  public Command alter(AlterServer statement) {
    ForeignServer server = ForeignOptions.server(scope, statement.name);
    String name =
        statement.newName instanceof SqlIdentifier other ? other.getSimple() : server.name();
    return put(
        statement,
        new ForeignServer(
            server.id(),
            name,
            options(server.options(), statement.options, statement),
            server.mappings()));
  }

  private static Map<String, String> options(
      Map<String, String> before, List<OptionChange> changes, SqlNode place) {
    Map<String, String> options =
        ForeignOptions.changed(before, changes, ForeignOption.Owner.SERVER, place);
    if (!options.containsKey(ForeignServer.URL)) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_ARGUMENT,
          "a server needs the option url",
          "write OPTIONS (url 'jdbc:...')");
    }
    return options;
  }

  /**
   * Plans DROP SERVER. CASCADE drops its user mappings, its foreign tables and what needs those.
   */
  public Command drop(DropStatement statement) {
    DropSet tables = new DropSet(scope, statement.cascade);
    Set<CatalogChange> servers = new LinkedHashSet<>();
    List<String> skipped = new ArrayList<>();
    for (SqlNode node : statement.names) {
      SqlIdentifier name = (SqlIdentifier) node;
      if (statement.ifExists && scope.catalog().server(CatalogNames.text(name)) == null) {
        skipped.add("server \"" + CatalogNames.text(name) + "\" does not exist");
        continue;
      }
      ForeignServer server = ForeignOptions.server(scope, name);
      List<TableDefinition> own =
          scope.catalog().tables().values().stream()
              .filter(table ->
                  table.foreign() instanceof ForeignTable foreign
                      && foreign.serverId() == server.id())
              .toList();
      if (!statement.cascade && !(own.isEmpty() && server.mappings().isEmpty())) {
        String user =
            own.isEmpty()
                ? server.mappings().getFirst().toString()
                : "foreign table " + own.getFirst().name();
        throw StatementErrors.at(
            name,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            server + " cannot be dropped: " + user + " needs it",
            "drop that first, or write CASCADE");
      }
      own.forEach(tables::add);
      servers.add(new CatalogChange.DropServer(server.id()));
    }
    return new Command.ChangeCatalog(
            statement.title(),
            Stream.concat(tables.changes(statement).stream(), servers.stream()).toList(),
            null)
        .skipping(skipped);
  }

  /** Plans CREATE, ALTER and DROP USER MAPPING. */
  public Command mapping(UserMappingStatement statement) {
    boolean creates = statement.verb == UserMappingStatement.Verb.CREATE;
    boolean lenient = !creates && statement.conditional;
    if (lenient && scope.catalog().server(statement.server.getSimple()) == null) {
      return DdlScope.skipped(
          statement.title(), "server \"" + statement.server.getSimple() + "\" does not exist");
    }
    ForeignServer server = ForeignOptions.server(scope, statement.server);
    AccessControl access = scope.catalog().access();
    String founder = access.founderFor(scope.context().session().user());
    String named =
        statement.role instanceof SqlIdentifier name ? name.getSimple() : scope.context().user();
    String role = named.equals(AccessControl.NO_USER) ? founder : named;
    boolean isFounder = role.equals(founder) && access.isSuperuser(scope.context().user());
    if (!role.equals(AccessControl.PUBLIC) && access.role(role) == null && !isFounder) {
      return skipOrRefuse(
          statement, lenient, SqlState.UNDEFINED_OBJECT, "role \"" + role + "\" does not exist");
    }
    ForeignServer.UserMapping old = server.mapping(role);
    if (creates == (old != null)) {
      return skipOrRefuse(
          statement,
          statement.conditional,
          creates ? SqlState.DUPLICATE_OBJECT : SqlState.UNDEFINED_OBJECT,
          "user mapping for \"%s\" %s for server \"%s\""
              .formatted(role, creates ? "already exists" : "does not exist", server.name()));
    }
    if (statement.verb == UserMappingStatement.Verb.DROP) {
      return put(statement, server.withMapping(role, null));
    }
    Map<String, String> options =
        ForeignOptions.changed(
            old == null ? Map.of() : old.options(),
            statement.options,
            ForeignOption.Owner.USER_MAPPING,
            statement);
    return put(
        statement,
        server.withMapping(
            role,
            new ForeignServer.UserMapping(old == null ? scope.newId() : old.id(), role, options)));
  }

  private static Command skipOrRefuse(
      Statement statement, boolean skip, SqlState state, String sentence) {
    if (!skip) {
      throw StatementErrors.at(statement, state, sentence);
    }
    return DdlScope.skipped(statement.title(), sentence);
  }

  private Command put(Statement statement, ForeignServer server) {
    List<String> roles = server.mappings().stream().map(ForeignServer.UserMapping::role).toList();
    return DdlScope.changed(
        statement.title(),
        new RoleNames(scope).storing(roles, List.of(new CatalogChange.PutServer(server))));
  }
}
