package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Rows of information_schema about functions, triggers, roles and what they may do. */
final class RoutineRows {
  private RoutineRows() {}

  static void routines(Reading reading, RowSink sink) {
    for (FunctionDefinition function : reading.catalog().functions()) {
      String schema = reading.schema(function.name().schema());
      String result =
          function.isOfTriggers()
              ? "trigger"
              : Objects.requireNonNullElse(function.result(), "record");
      TypeWords type = TypeWords.ofSignature(result, reading);
      sink.row(
              reading.database(),
              schema,
              specificName(function),
              reading.database(),
              schema,
              function.name().name(),
              function.traits().procedure() ? "PROCEDURE" : "FUNCTION",
              reading.execution().dialect().isPostgres() ? type.name() : result,
              function.language() == FunctionDefinition.Language.SQL ? "SQL" : "EXTERNAL",
              function.body(),
              function.language().name(),
              function.strict() ? "YES" : "NO")
          .set("type_udt_catalog", reading.database())
          .set("type_udt_schema", type.udtSchema())
          .set("type_udt_name", type.udtName())
          .set("dtd_identifier", "0")
          .set("parameter_style", "GENERAL")
          .set(
              "is_deterministic",
              function.traits().volatility() == FunctionDefinition.Volatility.IMMUTABLE
                  ? "YES"
                  : "NO")
          .set("sql_data_access", "MODIFIES")
          .set("schema_level_routine", "YES")
          .set("security_type", function.traits().definer() ? "DEFINER" : "INVOKER")
          .add();
    }
  }

  static String specificName(FunctionDefinition function) {
    return function.name().name() + "_" + function.id();
  }

  static void parameters(Reading reading, RowSink sink) {
    for (FunctionDefinition function : reading.catalog().functions()) {
      int position = 0;
      for (FunctionDefinition.Parameter parameter :
          Stream.concat(function.parameters().stream(), function.columns().stream()).toList()) {
        String mode =
            ++position > function.parameters().size()
                ? "OUT"
                : parameter.isOutput() ? String.valueOf(parameter.mode()) : "IN";
        RowSink.Row row =
            sink.row(
                reading.database(),
                reading.schema(function.name().schema()),
                specificName(function),
                position,
                mode,
                "NO",
                "NO",
                parameter.name().isEmpty() ? null : parameter.name());
        TypeWords.ofSignature(parameter.type(), reading)
            .describe(row, "udt", reading)
            .set("dtd_identifier", Integer.toString(position))
            .set("parameter_default", parameter.defaultSql())
            .add();
      }
    }
  }

  static void triggers(Reading reading, RowSink sink) {
    Map<QualifiedName, Long> relations = new TreeMap<>();
    reading
        .wanted(reading.catalog().tables(), "event_object_schema", "event_object_table")
        .forEach(table -> relations.put(table.name(), table.id()));
    reading
        .wanted(reading.catalog().views(), "event_object_schema", "event_object_table")
        .forEach(view -> relations.put(view.name(), view.id()));
    for (Map.Entry<QualifiedName, Long> relation : relations.entrySet()) {
      QualifiedName name = relation.getKey();
      int order = 1;
      for (TriggerDefinition trigger : reading.catalog().triggersOf(relation.getValue())) {
        for (TriggerDefinition.Event event : trigger.events()) {
          sink.row(
                  reading.database(),
                  reading.schema(name.schema()),
                  trigger.name(),
                  event.name(),
                  reading.database(),
                  reading.schema(name.schema()),
                  name.name(),
                  order,
                  trigger.condition(),
                  "EXECUTE FUNCTION "
                      + TriggerFunctions.of(trigger, reading.catalog()).name().name()
                      + "()",
                  trigger.eachRow() ? "ROW" : "STATEMENT",
                  reading.catalog().timingOf(trigger))
              .set("action_reference_old_table", trigger.traits().oldTable())
              .set("action_reference_new_table", trigger.traits().newTable())
              .add();
        }
        order++;
      }
    }
  }

  /** What was granted on tables and views; their owners may do everything. */
  static void tablePrivileges(Reading reading, RowSink sink) {
    Catalog catalog = reading.catalog();
    List<PrivilegeGrant> grants =
        Stream.concat(
                reading.wanted(catalog.tables()).stream()
                    .map(table -> SecuredObject.of(SecuredObject.Kind.TABLE, table.id())),
                reading.wanted(catalog.views()).stream()
                    .map(view -> SecuredObject.of(SecuredObject.Kind.VIEW, view.id())))
            .sorted()
            .flatMap(object -> catalog.access().on(object).grants().stream())
            .toList();
    for (PrivilegeGrant grant : grants) {
      QualifiedName name = new SecuredObjects(catalog).name(grant.object());
      if (name != null) {
        boolean everybody = grant.grantee().equals(AccessControl.PUBLIC);
        sink.add(
            grant.grantor(),
            everybody ? "PUBLIC" : grant.grantee(),
            reading.database(),
            reading.schema(name.schema()),
            name.name(),
            grant.privilege().name(),
            grant.grantable() ? "YES" : "NO",
            "NO");
      }
    }
  }

  static void enabledRoles(Reading reading, RowSink sink) {
    AccessControl access = reading.catalog().access();
    access.withMemberships(reading.execution().user()).forEach(sink::add);
  }

  static void applicableRoles(Reading reading, RowSink sink) {
    AccessControl access = reading.catalog().access();
    for (String name : access.withMemberships(reading.execution().user())) {
      RoleDefinition role = Objects.requireNonNull(access.role(name));
      for (RoleDefinition.Membership membership : role.memberOf()) {
        sink.add(name, membership.role(), membership.admin() ? "YES" : "NO");
      }
    }
  }
}
