package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.system.postgres.CatalogObjects;
import io.phenixdb.executor.system.postgres.InformationSchemaTexts;
import io.phenixdb.executor.system.postgres.TableTrigger;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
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
      boolean noResult = reading.filtered() && function.traits().procedure();
      sink.row(
              reading.database(),
              schema,
              specificName(function, reading),
              reading.database(),
              schema,
              function.name().name(),
              function.traits().procedure() ? "PROCEDURE" : "FUNCTION",
              function.traits().procedure() ? null : type.name(),
              function.language() == FunctionDefinition.Language.SQL ? "SQL" : "EXTERNAL",
              function.body(),
              function.language().name(),
              noResult ? null : function.strict() ? "YES" : "NO")
          .set("type_udt_catalog", noResult ? null : reading.database())
          .set("type_udt_schema", noResult ? null : type.udtSchema())
          .set("type_udt_name", noResult ? null : type.udtName())
          .set("dtd_identifier", noResult ? null : "0")
          .set("parameter_style", "GENERAL")
          .set(
              "is_deterministic",
              function.traits().volatility() == FunctionDefinition.Volatility.IMMUTABLE
                  ? "YES"
                  : "NO")
          .set("sql_data_access", "MODIFIES")
          .set("schema_level_routine", "YES")
          .set("max_dynamic_result_sets", 0)
          .set("as_locator", "NO")
          .set("is_udt_dependent", "NO")
          .set("security_type", function.traits().definer() ? "DEFINER" : "INVOKER")
          .add();
    }
  }

  /** PostgreSQL's clients join it with the OID in pg_proc. */
  static String specificName(FunctionDefinition function, Reading reading) {
    return function.name().name() + "_" + ObjectIds.of(function.id());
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
                specificName(function, reading),
                position,
                mode,
                "NO",
                "NO",
                parameter.name().isEmpty() ? null : parameter.name());
        TypeWords.ofSignature(parameter.type(), reading)
            .describe(row, "udt", reading)
            .set("dtd_identifier", Integer.toString(position))
            .set("character_octet_length", null)
            .set("parameter_default", parameter.defaultSql())
            .add();
      }
    }
  }

  static void triggers(Reading reading, RowSink sink) {
    Stream.<SchemaMember>concat(
            reading.tables("event_object_schema", "event_object_table").stream(),
            reading
                .wanted(reading.catalog().views(), "event_object_schema", "event_object_table")
                .stream()
                .filter(view -> !CatalogObjects.isTable(view, reading.catalog())))
        .sorted(Comparator.comparing(SchemaMember::name))
        .forEach(relation -> triggers(relation, reading, sink));
  }

  /** PostgreSQL numbers the triggers of each event, level and timing by themselves. */
  private static void triggers(SchemaMember relation, Reading reading, RowSink sink) {

    String schema = reading.schema(relation.name().schema());
    Map<List<Object>, Integer> orders = new HashMap<>();

    for (TableTrigger listed : reading.shown().get().triggersOf(relation.id())) {
      TriggerDefinition trigger = listed.definition();

      for (TriggerDefinition.Event event : trigger.events()) {
        sink.row(
                reading.database(),
                schema,
                trigger.name(),
                event.name(),
                reading.database(),
                schema,
                relation.name().name(),
                orders.merge(List.of(event, trigger.eachRow(), trigger.before()), 1, Integer::sum),
                trigger.condition() instanceof String sql
                    ? InformationSchemaTexts.expression(sql)
                    : trigger.condition(),
                "EXECUTE FUNCTION "
                    + TriggerFunctions.of(trigger, reading.catalog()).name().name()
                    + trigger.arguments().stream()
                        .map(ObjectText::literal)
                        .collect(Collectors.joining(", ", "(", ")")),
                trigger.eachRow() ? "ROW" : "STATEMENT",
                reading.catalog().timingOf(trigger))
            .set("action_reference_old_table", trigger.traits().oldTable())
            .set("action_reference_new_table", trigger.traits().newTable())
            .add();
      }
    }
  }

  static void enabledRoles(Reading reading, RowSink sink) {
    AccessControl access = reading.catalog().access();
    if (reading.filtered() && access.isSuperuser(reading.user())) {
      reading.shown().get().roleNames().forEach(sink::add);
    } else {
      access.withInherited(reading.execution().user()).forEach(sink::add);
    }
  }

  static void applicableRoles(Reading reading, RowSink sink, boolean administrable) {
    AccessControl access = reading.catalog().access();
    String user = reading.execution().user();
    Iterable<String> members =
        access.isSuperuser(user)
            ? access.roles().stream().map(RoleDefinition::name).toList()
            : access.withMemberships(user);
    for (String name : members) {
      RoleDefinition role = Objects.requireNonNull(access.role(name));
      for (RoleDefinition.Membership membership : role.memberOf()) {
        if (membership.admin() || !administrable) {
          sink.add(name, membership.role(), membership.admin() ? "YES" : "NO");
        }
      }
    }
  }
}
