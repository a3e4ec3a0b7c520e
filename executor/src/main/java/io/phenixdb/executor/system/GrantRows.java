package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Rows of information_schema about grants on tables, columns, routines, sequences and graphs. */
final class GrantRows {
  private static final Set<String> OF_COLUMNS = Set.of("SELECT", "INSERT", "UPDATE", "REFERENCES");

  /** What the owner of a relation may do, in PostgreSQL's order. */
  private static final List<String> OF_OWNERS =
      List.of("INSERT", "SELECT", "UPDATE", "DELETE", "TRUNCATE", "REFERENCES", "TRIGGER");

  private record Grant(String grantor, String grantee, String privilege, boolean grantable) {}

  private GrantRows() {}

  static void tables(Reading reading, RowSink sink) {
    Stream.<SchemaMember>concat(reading.tables().stream(), reading.views().stream())
        .sorted(Comparator.comparingLong(SchemaMember::id))
        .forEach(relation -> {
          for (Grant grant : grants(reading.secured(relation), reading)) {
            row(
                    sink,
                    grant,
                    reading.database(),
                    reading.schema(relation.name().schema()),
                    relation.name().name())
                .set(
                    "with_hierarchy",
                    reading.filtered() && grant.privilege().equals("SELECT") ? "YES" : "NO")
                .add();
          }
        });
  }

  /** A grant on a table or a view covers each of its columns. */
  static void columns(Reading reading, RowSink sink, KeptViewColumns viewColumns) {
    for (TableDefinition table : reading.tables()) {
      columns(
          table,
          table.visibleColumns().stream().map(ColumnDefinition::name).toList(),
          reading,
          sink);
    }
    for (ViewDefinition view : reading.views()) {
      columns(
          view,
          viewColumns.of(view, reading.execution()).stream().map(ResultColumn::label).toList(),
          reading,
          sink);
    }
  }

  private static void columns(
      SchemaMember relation, List<String> columns, Reading reading, RowSink sink) {
    for (Grant grant : grants(reading.secured(relation), reading)) {
      if (OF_COLUMNS.contains(grant.privilege())) {
        columns.forEach(column ->
            add(
                sink,
                grant,
                reading.database(),
                reading.schema(relation.name().schema()),
                relation.name().name(),
                column));
      }
    }
  }

  static void routines(Reading reading, RowSink sink) {
    for (FunctionDefinition function : reading.catalog().functions()) {
      for (Grant grant :
          grants(SecuredObject.of(SecuredObject.Kind.FUNCTION, function.id()), reading)) {
        add(
            sink,
            grant,
            reading.database(),
            reading.schema(function.name().schema()),
            RoutineRows.specificName(function, reading),
            reading.database(),
            reading.schema(function.name().schema()),
            function.name().name());
      }
    }
  }

  /** The grants on composite types. Everybody may use the row type of a table or a view. */
  static void types(Reading reading, RowSink sink) {
    BiConsumer<SchemaMember, Grant> add =
        (type, grant) ->
            add(
                sink,
                new Grant(grant.grantor(), grant.grantee(), "TYPE USAGE", grant.grantable()),
                reading.database(),
                reading.schema(type.name().schema()),
                type.name().name());
    for (TypeDefinition type : DataTypeRows.composites(reading)) {
      grants(type.secured(), reading).forEach(grant -> add.accept(type, grant));
    }
    Stream.<SchemaMember>concat(
            reading.catalog().tables().values().stream(),
            reading.catalog().views().values().stream())
        .forEach(relation -> {
          SecuredObject object = reading.secured(relation);
          String owner = reading.owner(object);
          if (reading.owns(object)) {
            add.accept(relation, new Grant(owner, owner, "USAGE", true));
          }
          add.accept(relation, new Grant(owner, AccessControl.PUBLIC, "USAGE", false));
        });
  }

  /** The grants of USAGE on sequences, domains and collations. */
  static void usage(Reading reading, RowSink sink) {
    sequences(reading, sink);
    if (!reading.filtered()) {
      return;
    }
    for (TypeDefinition type : reading.catalog().types().values()) {
      if (type.isDomain()) {
        grants(type.secured(), reading)
            .forEach(grant ->
                add(
                    sink,
                    grant,
                    reading.database(),
                    reading.schema(type.name().schema()),
                    type.name().name(),
                    "DOMAIN"));
      }
    }
    for (Collation collation : reading.catalog().collations().values()) {
      add(
          sink,
          new Grant(reading.owner(collation.secured()), AccessControl.PUBLIC, "USAGE", false),
          reading.database(),
          reading.schema(collation.name().schema()),
          collation.name().name(),
          "COLLATION");
    }
  }

  private static void sequences(Reading reading, RowSink sink) {
    for (SequenceDefinition sequence :
        reading.wanted(reading.catalog().sequences(), "object_schema", "object_name")) {
      for (Grant grant :
          grants(SecuredObject.of(SecuredObject.Kind.SEQUENCE, sequence.id()), reading)) {
        if (grant.privilege().equals("USAGE")) {
          add(
              sink,
              grant,
              reading.database(),
              reading.schema(sequence.name().schema()),
              sequence.name().name(),
              "SEQUENCE");
        }
      }
    }
  }

  /** The owner of a graph is listed too, as in PostgreSQL. */
  static void graphs(Reading reading, RowSink sink) {
    for (PropertyGraphDefinition graph : reading.catalog().graphs().values()) {
      SecuredObject object = SecuredObject.of(SecuredObject.Kind.GRAPH, graph.id());
      String owner = reading.catalog().access().owner(object);
      List<Grant> grants = granted(object, reading);
      if (!owner.isEmpty()) {
        grants.removeIf(grant -> grant.grantee().equals(owner));
        grants.addFirst(new Grant(owner, owner, "SELECT", true));
      }
      grants.forEach(grant ->
          add(
              sink,
              grant,
              reading.database(),
              reading.schema(graph.name().schema()),
              graph.name().name()));
    }
  }

  /**
   * In information_schema the owner is listed too, and a user sees the grants by and to its roles.
   */
  private static List<Grant> grants(SecuredObject object, Reading reading) {
    List<Grant> grants = granted(object, reading);
    if (!reading.filtered()) {
      return grants;
    }
    AccessControl access = reading.catalog().access();
    String owner = reading.owner(object);
    grants.removeIf(grant -> grant.grantee().equals(owner));
    grants.replaceAll(grant ->
        access.owns(grant.grantor(), object)
            ? new Grant(owner, grant.grantee(), grant.privilege(), grant.grantable())
            : grant);
    List<String> all =
        object.kind() == SecuredObject.Kind.TABLE || object.kind() == SecuredObject.Kind.VIEW
            ? OF_OWNERS
            : object.kind().privileges().stream().map(Privilege::name).toList();
    grants.addAll(
        0,
        all.stream()
            .filter(privilege ->
                access.on(object).revoked().stream()
                    .noneMatch(each -> each.name().equals(privilege)))
            .map(privilege -> new Grant(owner, owner, privilege, true))
            .toList());
    if (!access.isSuperuser(reading.user())) {
      Set<String> roles = access.withInherited(reading.user());
      grants.removeIf(grant ->
          !roles.contains(grant.grantor())
              && !roles.contains(grant.grantee())
              && !grant.grantee().equals(AccessControl.PUBLIC));
    }
    return grants;
  }

  /** The grants on an object, with the one that PUBLIC has by default. */
  private static List<Grant> granted(SecuredObject object, Reading reading) {
    AccessList list = reading.catalog().access().on(object);
    List<Grant> grants = new ArrayList<>();
    list.grants()
        .forEach(grant ->
            grants.add(
                new Grant(
                    grant.grantor(),
                    grant.grantee(),
                    grant.privilege().name(),
                    grant.grantable())));
    if (object.publicPrivilege() instanceof Privilege open && !list.restricted()) {
      grants.add(new Grant(list.owner(), AccessControl.PUBLIC, open.name(), false));
    }
    return grants;
  }

  private static void add(RowSink sink, Grant grant, String... object) {
    row(sink, grant, object).add();
  }

  private static RowSink.Row row(RowSink sink, Grant grant, String... object) {
    String grantee = grant.grantee().equals(AccessControl.PUBLIC) ? "PUBLIC" : grant.grantee();
    return sink.row(Stream.concat(Stream.of(grant.grantor(), grantee), Stream.of(object)).toArray())
        .set("privilege_type", grant.privilege())
        .set("is_grantable", grant.grantable() ? "YES" : "NO");
  }
}
