package io.phenixdb.planner.security.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.DependencyGraph;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the objects that a statement creates their owner and their default privileges.
 *
 * @param copies whether its new objects other than sequences replace old ones, and so get no
 *     default privileges
 */
record NewObjects(PlanningContext context, boolean copies) {
  /** A new object, and the schema that it is in; empty for a schema. */
  private record Created(SecuredObject object, String schema) {}

  private AccessControl access() {
    return context.catalog().access();
  }

  private String owner() {
    return access().role(context.user()) == null ? AccessControl.NO_USER : context.user();
  }

  PlannedStatement owned(PlannedStatement statement) {
    return switch (statement) {
      case Command.ChangeCatalog change -> change.with(owned(change.changes()));
      case Command.ChangeAndFill(var changes, var fills, var after, var constants) ->
          new Command.ChangeAndFill(owned(changes), fills, after, constants);
      case Command.CreateTableAs create ->
          new Command.CreateTableAs(owned(create.changes()), create.insert(), create.parameters());
      default -> statement;
    };
  }

  /** Each creation followed by its ownership and its privileges. */
  private List<CatalogChange> owned(List<CatalogChange> changes) {
    List<CatalogChange> all = new ArrayList<>();
    for (CatalogChange change : changes) {
      all.add(change);
      if (created(change) instanceof Created created) {
        if (!owner().equals(AccessControl.NO_USER)) {
          all.add(new CatalogChange.SetOwner(new ObjectOwner(created.object(), owner())));
        }
        boolean temporary =
            Stream.of(created.schema(), created.object().schema())
                .anyMatch(schema -> schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX));
        if (!temporary && (!copies || created.object().kind() == Kind.SEQUENCE)) {
          addDefaults(change, created, all);
        }
      }
    }
    return all;
  }

  private void addDefaults(CatalogChange change, Created created, List<CatalogChange> all) {
    SecuredObject object = created.object();
    Kind kind = object.kind() == Kind.VIEW ? Kind.TABLE : object.kind();
    DefaultPrivileges general = access().defaults(owner(), "", kind);
    boolean restricted = general.restricted();
    for (DefaultPrivileges.Entry entry :
        Stream.of(general, access().defaults(owner(), created.schema(), kind))
            .distinct()
            .flatMap(each -> each.grants().stream())
            .toList()) {
      if (entry.grantee().equals(AccessControl.PUBLIC)
          && entry.privilege() == object.publicPrivilege()) {
        restricted = false;
      } else if (object.kind().privileges().contains(entry.privilege())) {
        all.add(
            new CatalogChange.GrantPrivilege(
                new PrivilegeGrant(
                    entry.grantee(), entry.privilege(), object, entry.grantable(), owner())));
      }
    }
    if (restricted && change instanceof CatalogChange.PutFunction(FunctionDefinition function)) {
      // A function itself keeps whether PUBLIC may call it.
      all.set(
          all.lastIndexOf(change),
          new CatalogChange.PutFunction(
              function.with(function.strict(), function.traits().restricted(true))));
    } else if (restricted) {
      all.add(
          new CatalogChange.RevokePrivilege(
              new PrivilegeGrant(
                  AccessControl.PUBLIC,
                  requireNonNull(object.publicPrivilege()),
                  object,
                  false,
                  owner())));
    }
  }

  /** What a change creates under an owner; what it replaces keeps the owner that it has. */
  private @Nullable Created created(CatalogChange change) {
    Catalog catalog = context.catalog();
    return switch (change) {
      case CatalogChange.CreateSchema create ->
          new Created(SecuredObject.schema(create.name()), "");
      case CatalogChange.CreateTable create -> member(Kind.TABLE, create.table());
      case CatalogChange.CreateView create when replaced(create.view(), catalog) == null ->
          member(Kind.VIEW, create.view());
      case CatalogChange.CreateSequence create -> member(Kind.SEQUENCE, create.sequence());
      case CatalogChange.PutFunction put when catalog.function(put.function().id()) == null ->
          member(Kind.FUNCTION, put.function());
      case CatalogChange.CreateGraph create
          when DependencyGraph.replacedBy(create, catalog) == null ->
          member(Kind.GRAPH, create.graph());
      case CatalogChange.PutType put when catalog.type(put.type().id()) == null ->
          new Created(put.type().secured(), put.type().name().schema());
      case CatalogChange.Replicate(ReplicationChange.PutPublication(var publication))
          when catalog.replication().publication(publication.id()) == null ->
          new Created(publication.secured(), "");
      case CatalogChange.CreateCollation create ->
          new Created(create.collation().secured(), create.collation().name().schema());
      default -> null;
    };
  }

  private static Created member(Kind kind, SchemaMember member) {
    return new Created(SecuredObject.of(kind, member.id()), member.name().schema());
  }

  /** The view that a new definition replaces or renames; null for a new view. */
  static @Nullable ViewDefinition replaced(ViewDefinition view, Catalog catalog) {
    return catalog.view(view.id()) instanceof ViewDefinition renamed
        ? renamed
        : catalog.view(view.name());
  }
}
