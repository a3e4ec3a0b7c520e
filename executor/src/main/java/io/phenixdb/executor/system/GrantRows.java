package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Rows of information_schema about grants on columns, routines, sequences and graphs. */
final class GrantRows {
  private static final Set<Privilege> OF_COLUMNS =
      Set.of(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE, Privilege.REFERENCES);

  private GrantRows() {}

  /** A grant on a table covers each of its columns. */
  static void columns(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.wanted(reading.catalog().tables())) {
      for (PrivilegeGrant grant : grants(SecuredObject.Kind.TABLE, table.id(), reading)) {
        if (OF_COLUMNS.contains(grant.privilege())) {
          table
              .visibleColumns()
              .forEach(column ->
                  add(
                      sink,
                      grant,
                      reading.database(),
                      reading.schema(table.name().schema()),
                      table.name().name(),
                      column.name()));
        }
      }
    }
  }

  static void routines(Reading reading, RowSink sink) {
    for (FunctionDefinition function : reading.catalog().functions()) {
      for (PrivilegeGrant grant : grants(SecuredObject.Kind.FUNCTION, function.id(), reading)) {
        add(
            sink,
            grant,
            reading.database(),
            reading.schema(function.name().schema()),
            RoutineRows.specificName(function),
            reading.database(),
            reading.schema(function.name().schema()),
            function.name().name());
      }
    }
  }

  static void sequences(Reading reading, RowSink sink) {
    for (SequenceDefinition sequence :
        reading.wanted(reading.catalog().sequences(), "object_schema", "object_name")) {
      for (PrivilegeGrant grant : grants(SecuredObject.Kind.SEQUENCE, sequence.id(), reading)) {
        if (grant.privilege() == Privilege.USAGE) {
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
      List<PrivilegeGrant> grants =
          new ArrayList<>(grants(SecuredObject.Kind.GRAPH, graph.id(), reading));
      if (!owner.isEmpty()) {
        grants.removeIf(grant -> grant.grantee().equals(owner));
        grants.addFirst(new PrivilegeGrant(owner, Privilege.SELECT, object, true, owner));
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

  /** The grants on an object, with the one that PUBLIC has by default. */
  private static List<PrivilegeGrant> grants(SecuredObject.Kind kind, long id, Reading reading) {
    SecuredObject object = SecuredObject.of(kind, id);
    AccessControl access = reading.catalog().access();
    List<PrivilegeGrant> grants = new ArrayList<>(access.on(object).grants());
    if (object.publicPrivilege() instanceof Privilege open && !access.on(object).restricted()) {
      grants.add(
          new PrivilegeGrant(AccessControl.PUBLIC, open, object, false, access.owner(object)));
    }
    return grants;
  }

  private static void add(RowSink sink, PrivilegeGrant grant, String... object) {
    String grantee = grant.grantee().equals(AccessControl.PUBLIC) ? "PUBLIC" : grant.grantee();
    sink.row(Stream.concat(Stream.of(grant.grantor(), grantee), Stream.of(object)).toArray())
        .set("privilege_type", grant.privilege().name())
        .set("is_grantable", grant.grantable() ? "YES" : "NO")
        .add();
  }
}
