package io.phenixdb.planner.statement.ddl.replication;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.replication.PublicationStatement;
import io.phenixdb.parser.replication.PublicationStatement.Option;
import io.phenixdb.parser.replication.PublicationStatement.Table;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.Publication;
import io.phenixdb.storage.catalog.Publication.Action;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * Plans CREATE, ALTER and DROP PUBLICATION, and checks the privileges: CREATE on the database, and
 * the ownership of the publication and of the tables that it gets.
 */
public record PublicationPlanner(DdlScope scope) {
  private static final String VIA_ROOT = "publish_via_partition_root";

  /** Plans a statement. */
  public Command plan(PublicationStatement statement) {
    return switch (statement.action) {
      case PublicationStatement.Create create -> put(statement, created(create));
      case PublicationStatement.ChangeTables change -> put(statement, changed(change));
      case PublicationStatement.SetOptions set ->
          put(statement, with(owned(set.name()), set.options()));
      case PublicationStatement.Rename rename -> put(statement, renamed(rename));
      case PublicationStatement.Drop drop -> drop(statement, drop);
    };
  }

  /** The publication with a name; 42704 if there is none. */
  public Publication find(SqlIdentifier name) {
    if (scope.catalog().replication().publication(CatalogNames.text(name))
        instanceof Publication found) {
      return found;
    }
    throw StatementErrors.at(name, SqlState.UNDEFINED_OBJECT, missing(name));
  }

  private static String missing(SqlIdentifier name) {
    return "publication \"" + CatalogNames.text(name) + "\" does not exist";
  }

  private AccessCheck check() {
    return new AccessCheck(scope.context());
  }

  private Publication owned(SqlIdentifier name) {
    Publication publication = find(name);
    check().requireOwner(publication.secured());
    return publication;
  }

  private static Command put(PublicationStatement statement, Publication publication) {
    return DdlScope.changed(
        statement.title(), List.of(new ReplicationChange.PutPublication(publication).change()));
  }

  private Publication created(PublicationStatement.Create create) {
    check().requireCreateSchema();
    if (create.allTables()) {
      check().requireSuperuser("create a publication for all tables");
    }
    return with(
        new Publication(
            scope.newId(),
            create.name().getSimple(),
            create.allTables(),
            tableIds(create.tables(), true),
            List.of(Action.values()),
            false),
        create.options());
  }

  private Publication renamed(PublicationStatement.Rename rename) {
    Publication old = owned(rename.name());
    check().requireCreateSchema();
    return new Publication(
        old.id(), rename.newName(), old.allTables(), old.tableIds(), old.actions(), old.viaRoot());
  }

  private Publication changed(PublicationStatement.ChangeTables change) {
    Publication old = owned(change.name());
    if (old.allTables()) {
      throw StatementErrors.at(
          change.name(),
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "publication \"" + old.name() + "\" is defined as FOR ALL TABLES");
    }
    boolean drops = change.verb() == PublicationStatement.Verb.DROP;
    Set<Long> ids =
        new LinkedHashSet<>(
            change.verb() == PublicationStatement.Verb.SET ? List.of() : old.tableIds());
    for (long id : tableIds(change.tables(), !drops)) {
      if (drops ? !ids.remove(id) : !ids.add(id)) {
        throw StatementErrors.at(
            change.name(),
            drops ? SqlState.UNDEFINED_OBJECT : SqlState.DUPLICATE_OBJECT,
            "table %s is %s of publication \"%s\""
                .formatted(
                    requireNonNull(scope.catalog().table(id)).name(),
                    drops ? "no member" : "already a member",
                    old.name()));
      }
    }
    return old.withTables(List.copyOf(ids));
  }

  private List<Long> tableIds(List<Table> tables, boolean publishes) {
    Set<Long> ids = new LinkedHashSet<>();
    for (Table each : tables) {
      TableDefinition named = table(each.name());
      for (TableDefinition table :
          each.only() ? List.of(named) : new Inheritance(scope.catalog()).family(named)) {
        if (publishes) {
          scope.requireOwner(table);
          if (!Publication.canHave(table)) {
            throw unpublishable(each.name());
          }
        }
        ids.add(table.id());
      }
    }
    return List.copyOf(ids);
  }

  private TableDefinition table(SqlIdentifier name) {
    if (scope.names().find(name, scope.catalog()::view) instanceof ViewDefinition view) {
      throw scope.catalog().partitioned(view.id()) instanceof TableDefinition whole
          ? StatementErrors.unsupported(
              name, "a partition cannot be published by itself", "publish " + whole.name())
          : unpublishable(name);
    }
    return scope.names().table(name);
  }

  private static DatabaseException unpublishable(SqlIdentifier name) {
    return StatementErrors.at(
        name,
        SqlState.INVALID_ARGUMENT,
        CatalogNames.text(name)
            + " cannot be published: views, temporary tables and foreign tables have no published changes");
  }

  private Publication with(Publication old, List<Option> options) {
    List<Action> actions = old.actions();
    boolean viaRoot = old.viaRoot();
    Set<String> seen = new HashSet<>();
    for (Option option : options) {
      String name = option.name().getSimple();
      if (!seen.add(name)) {
        throw StatementErrors.at(option.name(), SqlState.SYNTAX_ERROR, name + " is given twice");
      }
      switch (name) {
        case "publish" -> actions = actions(option);
        case VIA_ROOT -> viaRoot = viaRoot(option, old);
        case "publish_generated_columns" -> {
          if (!"none".equalsIgnoreCase(option.value())) {
            throw StatementErrors.unsupported(
                option.name(), "generated columns cannot be published", null);
          }
        }
        default ->
            throw StatementErrors.at(
                option.name(),
                SqlState.SYNTAX_ERROR,
                "unrecognized publication parameter: " + name);
      }
    }
    return new Publication(old.id(), old.name(), old.allTables(), old.tableIds(), actions, viaRoot);
  }

  private static List<Action> actions(Option option) {
    if (!(option.value() instanceof String list)) {
      throw StatementErrors.at(option.name(), SqlState.SYNTAX_ERROR, "publish needs a value");
    }
    Set<Action> actions = EnumSet.noneOf(Action.class);
    for (String word : list.isBlank() ? new String[0] : list.split(",", -1)) {
      actions.add(
          Stream.of(Action.values())
              .filter(action -> action.name().equalsIgnoreCase(word.strip()))
              .findAny()
              .orElseThrow(() ->
                  StatementErrors.at(
                      option.name(),
                      SqlState.SYNTAX_ERROR,
                      "publish takes insert, update, delete and truncate, not \""
                          + word.strip()
                          + "\"")));
    }
    return List.copyOf(actions);
  }

  private boolean viaRoot(Option option, Publication publication) {
    String value = Objects.requireNonNullElse(option.value(), "true").toLowerCase(Locale.ROOT);
    if (Set.of("true", "on", "1").contains(value)) {
      return true;
    }
    if (!Set.of("false", "off", "0").contains(value)) {
      throw StatementErrors.at(
          option.name(), SqlState.SYNTAX_ERROR, VIA_ROOT + " needs a Boolean value");
    }
    if (publication.tables(scope.catalog()).stream()
        .anyMatch(table -> table.partitioning() != null)) {
      throw StatementErrors.unsupported(
          option.name(),
          "the changes of a partitioned table are always published under its own name",
          "leave the parameter out");
    }
    return false;
  }

  private Command drop(PublicationStatement statement, PublicationStatement.Drop drop) {
    List<CatalogChange> changes = new ArrayList<>();
    List<String> skipped = new ArrayList<>();
    for (SqlIdentifier name : drop.names()) {
      if (drop.ifExists() && scope.catalog().replication().publication(name.getSimple()) == null) {
        skipped.add(missing(name));
      } else {
        changes.add(new ReplicationChange.DropPublication(owned(name).id()).change());
      }
    }
    return new Command.ChangeCatalog(statement.title(), changes, null).skipping(skipped);
  }
}
