package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the object at an address as {@code pg_depend} has it: the OID of a system table, the
 * OID of a row in it, and the number of a column or 0.
 */
record ObjectAddresses(CatalogObjects objects, SchemaNames schemas) {
  /** Null if there is no such object; 0A000 for a system table whose rows have no description. */
  @Nullable ObjectIdentity of(long tableOid, long oid, long column) {
    if (tableOid == 0 && oid == 0) {
      return null;
    }
    String table = objects.relation(tableOid) instanceof Relation found ? found.name().name() : "";
    return switch (table) {
      case "pg_class" -> objects.relation(oid) instanceof Relation found ? of(found, column) : null;
      case "pg_type" -> type(oid);
      case "pg_proc" ->
          objects.function(oid) instanceof FunctionDefinition found ? of(found) : null;
      case "pg_namespace" ->
          objects.schema(oid) instanceof String name ? global("schema", schemas.shown(name)) : null;
      case "pg_extension" ->
          new ExtensionRows(objects, schemas).name(oid) instanceof String name
              ? global("extension", name)
              : null;
      case "pg_constraint" ->
          objects.constraint(oid) instanceof TableConstraint found ? of(found) : null;
      case "pg_rewrite" -> member("rule", "_RETURN", ObjectIds.viewOf(oid));
      case "pg_trigger" ->
          objects.trigger(oid) instanceof TableTrigger(_, _, TriggerDefinition trigger, _, _)
              ? member("trigger", trigger.name(), ObjectIds.of(trigger.relationId()))
              : null;
      case "pg_policy" -> policy(oid);
      case "pg_attrdef" -> defaultValue(oid);
      default -> graphPart(table, tableOid, oid);
    };
  }

  private ObjectNames sessionNames() {
    return new ObjectNames(objects, schemas, new TypeNames(objects, schemas));
  }

  /** A type with its schema, unless the grammar has words for it; null for an unknown OID. */
  private @Nullable String qualifiedType(long oid) {
    String text =
        new TypeNames(objects, schemas.withoutSearchPath()).text(oid, PostgresType.NO_MODIFIER);
    PostgresType builtIn =
        TypeNames.elementOfArray(oid) instanceof PostgresType element
            ? element
            : PostgresType.of(oid);
    boolean bare =
        builtIn != null
            && builtIn.sqlName().equals(builtIn.typeName())
            && !Set.of("bit", "interval", "json", "numeric").contains(builtIn.typeName());
    return bare ? SystemTableDefinitions.PG_CATALOG + "." + text : text;
  }

  private static ObjectIdentity global(String type, String name) {
    String sql = SchemaNames.quoted(name);
    return new ObjectIdentity(type, null, sql, sql, type + " " + name, List.of(name), List.of());
  }

  private String schema(QualifiedName name) {
    return SchemaNames.quoted(schemas.shown(name.schema()));
  }

  private List<String> parts(QualifiedName name) {
    return List.of(schemas.shown(name.schema()), name.name());
  }

  private static List<String> with(List<String> names, List<String> more) {
    return Stream.concat(names.stream(), more.stream()).toList();
  }

  private ObjectIdentity of(Relation relation) {
    String type =
        switch (relation.kind()) {
          case Relation.VIEW -> "view";
          case Relation.MATERIALIZED_VIEW -> "materialized view";
          case Relation.INDEX, Relation.PARTITIONED_INDEX -> "index";
          case Relation.SEQUENCE -> "sequence";
          case Relation.GRAPH -> "property graph";
          case Relation.COMPOSITE -> "composite type";
          case Relation.FOREIGN_TABLE -> "foreign table";
          default -> "table";
        };
    QualifiedName name = relation.name();
    return new ObjectIdentity(
        type,
        schema(name),
        SchemaNames.quoted(name.name()),
        schemas.full(name),
        type + " " + sessionNames().text(name),
        parts(name),
        List.of());
  }

  private @Nullable ObjectIdentity of(Relation relation, long column) {
    ObjectIdentity whole = of(relation);
    if (column == 0) {
      return whole;
    }
    return relation.columns().stream()
        .filter(each -> each.number() == column)
        .map(each ->
            new ObjectIdentity(
                whole.type() + " column",
                whole.schema(),
                whole.name(),
                whole.identity() + "." + SchemaNames.quoted(each.name()),
                "column " + each.name() + " of " + whole.description(),
                with(whole.names(), List.of(each.name())),
                List.of()))
        .findFirst()
        .orElse(null);
  }

  private @Nullable ObjectIdentity type(long oid) {
    if (!(qualifiedType(oid) instanceof String identity)) {
      return null;
    }
    QualifiedName name = typeName(oid);
    return new ObjectIdentity(
        "type",
        schema(name),
        SchemaNames.quoted(name.name()),
        identity,
        "type " + sessionNames().text(PostgresType.REGTYPE, oid),
        List.of(identity),
        List.of());
  }

  private QualifiedName typeName(long oid) {
    long element =
        TypeNames.elementOfArray(oid) instanceof PostgresType builtIn
            ? builtIn.oid()
            : ObjectIds.elementOf(oid);
    if (element != 0) {
      QualifiedName name = typeName(element);
      return new QualifiedName(name.schema(), "_" + name.name());
    }
    if (PostgresType.of(oid) instanceof PostgresType builtIn) {
      return new QualifiedName(SystemTableDefinitions.PG_CATALOG, builtIn.typeName());
    }
    return objects.type(oid) instanceof TypeDefinition type
        ? type.name()
        : Objects.requireNonNull(objects.relation(oid)).name();
  }

  private ObjectIdentity of(FunctionDefinition function) {
    TypeNames types = new TypeNames(objects, schemas);
    List<String> arguments = new ArrayList<>();
    for (FunctionDefinition.Parameter parameter : function.inputs()) {
      long type = Objects.requireNonNullElse(types.find(parameter.type()), 0L);
      arguments.add(Objects.requireNonNullElse(qualifiedType(type), parameter.type()));
    }
    return new ObjectIdentity(
        function.traits().procedure()
            ? "procedure"
            : function.traits().aggregate() == null ? "function" : "aggregate",
        schema(function.name()),
        null,
        schemas.full(function.name()) + "(" + String.join(",", arguments) + ")",
        "function " + sessionNames().text(PostgresType.REGPROCEDURE, ObjectIds.of(function.id())),
        parts(function.name()),
        arguments);
  }

  private @Nullable ObjectIdentity of(TableConstraint constraint) {
    String name = constraint.name();
    String schema = SchemaNames.quoted(schemas.shown(constraint.schema()));
    if (constraint.table() instanceof TableDefinition table) {
      ObjectIdentity owner = of(Objects.requireNonNull(objects.relation(table.name())));
      return new ObjectIdentity(
          "table constraint",
          schema,
          null,
          SchemaNames.quoted(name) + " on " + owner.identity(),
          "constraint " + name + " on " + owner.description(),
          with(owner.names(), List.of(name)),
          List.of());
    }
    return type(constraint.domainOid()) instanceof ObjectIdentity domain
        ? new ObjectIdentity(
            "domain constraint",
            schema,
            null,
            SchemaNames.quoted(name) + " on " + domain.identity(),
            "constraint " + name,
            domain.names(),
            List.of(name))
        : null;
  }

  /** A rule, a trigger or a policy. */
  private @Nullable ObjectIdentity member(String type, String name, long relationOid) {
    if (!(objects.relation(relationOid) instanceof Relation relation)) {
      return null;
    }
    ObjectIdentity owner = of(relation);
    return new ObjectIdentity(
        type,
        null,
        null,
        SchemaNames.quoted(name) + " on " + owner.identity(),
        type + " " + name + " on " + owner.description(),
        with(owner.names(), List.of(name)),
        List.of());
  }

  private @Nullable ObjectIdentity policy(long oid) {
    for (SchemaMember table : objects.directory().withOid(oid).toList()) {
      for (RowPolicy policy : objects.catalog().rowPolicies().of(table.id())) {
        if (objects.policyOid(table.id(), policy.name()) == oid) {
          return member("policy", policy.name(), ObjectIds.of(table.id()));
        }
      }
    }
    return null;
  }

  private @Nullable ObjectIdentity defaultValue(long oid) {
    for (Relation relation : new Listing(objects, new Coverage.All()).relations()) {
      for (Attribute attribute : relation.columns()) {
        if (attribute.expression() != null
            && RelationRows.defaultOid(relation, attribute) == oid
            && of(relation, attribute.number()) instanceof ObjectIdentity column) {
          return new ObjectIdentity(
              "default value",
              null,
              null,
              "for " + column.identity(),
              "default value for " + column.description(),
              column.names(),
              List.of());
        }
      }
    }
    return null;
  }

  private @Nullable ObjectIdentity graphPart(String table, long tableOid, long oid) {
    if (Stream.of(GraphPart.Kind.values()).noneMatch(kind -> kind.table().equals(table))) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "objects of the system table with the OID " + tableOid + " cannot be identified");
    }
    return objects.catalog().graphs().values().stream()
        .flatMap(graph -> GraphPart.of(graph).stream())
        .filter(part -> part.kind().table().equals(table) && part.oid() == oid)
        .map(this::of)
        .findFirst()
        .orElse(null);
  }

  private ObjectIdentity of(GraphPart part) {
    ObjectIdentity graph = of(Objects.requireNonNull(objects.relation(part.graph().name())));
    StringBuilder identity = new StringBuilder();
    StringBuilder description = new StringBuilder();
    for (int i = part.names().size() - 1; i >= 0; i--) {
      String word = part.kind().word(i);
      String name = part.names().get(i);
      identity
          .append(identity.isEmpty() ? "" : word + " ")
          .append(SchemaNames.quoted(name))
          .append(" of ");
      if (word.equals("element")) {
        word = part.table() instanceof EdgeTable ? "edge" : "vertex";
      }
      description.append(word).append(' ').append(name).append(" of ");
    }
    return new ObjectIdentity(
        "property graph " + part.kind().title(),
        null,
        null,
        identity + "property graph " + graph.identity(),
        description + graph.description(),
        with(graph.names(), part.names()),
        List.of());
  }
}
