package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.context.DatabaseNames;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between OIDs and object names for {@code regclass} and the related types, as one session
 * spells them. Immutable.
 */
final class ObjectNames {
  private static final Pattern PART = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^.\"]+");
  private static final Pattern MODIFIER = Pattern.compile("\\([\\d\\s,]+\\)");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

  /** What stands for no object. */
  private static final String NONE = "-";

  private final CatalogObjects objects;
  private final SchemaNames schemas;
  private final TypeNames types;

  ObjectNames(CatalogObjects objects, SchemaNames schemas, TypeNames types) {
    this.objects = objects;
    this.schemas = schemas;
    this.types = types;
  }

  /** The parts of a name as SQL writes it; those without quotes in lower case. */
  static List<String> parts(String text) {
    List<String> parts = new ArrayList<>();
    Matcher part = PART.matcher(text.strip());
    while (part.find()) {
      String quoted = part.group(1);
      parts.add(
          quoted == null
              ? part.group().strip().toLowerCase(Locale.ROOT)
              : quoted.replace("\"\"", "\""));
    }
    return parts.isEmpty() ? List.of("") : parts;
  }

  /** What a lookup finds under a name: in its schema, or in the first one where it is. */
  static <T> @Nullable T find(
      List<String> parts, SchemaNames schemas, Function<QualifiedName, @Nullable T> lookup) {
    String name = parts.getLast();
    DatabaseNames.require(parts, schemas.database()::equalsIgnoreCase);
    if (parts.size() > 1) {
      String schema = schemas.stored(parts.get(parts.size() - 2));
      T found = lookup.apply(new QualifiedName(schema, name));
      return found == null && schema.equals(PlanningContext.POSTGRES_DEFAULT_SCHEMA)
          ? lookup.apply(new QualifiedName(Catalog.DEFAULT_SCHEMA, name))
          : found;
    }
    for (String schema : schemas.searchPath()) {
      T found = lookup.apply(new QualifiedName(schema, name));
      if (found != null) {
        return found;
      }
    }
    // An empty path leaves names without a schema alone: they still mean the default one.
    return schemas.searchPath().equals(List.of(SystemTableDefinitions.PG_CATALOG))
        ? lookup.apply(new QualifiedName(Catalog.DEFAULT_SCHEMA, name))
        : null;
  }

  /** The table, view, index, sequence or graph of a name, or null. */
  @Nullable Relation relation(String text) {
    return find(parts(text), schemas, objects::relation);
  }

  /** The OID that a text names or is; null where there is no such object. */
  @Nullable Long find(PostgresType reference, String text) {
    if (reference == PostgresType.TID) {
      return TupleIds.parse(text);
    }
    if (text.equals(NONE)) {
      return 0L;
    }
    if (NUMBER.matcher(text).matches()) {
      return Long.valueOf(text);
    }
    return switch (reference) {
      case REGCLASS -> {
        Relation relation = relation(text);
        yield relation == null ? null : Long.valueOf(relation.oid());
      }
      case REGTYPE -> types.find(text);
      case REGNAMESPACE -> schema(parts(text).getLast());
      case REGROLE -> objects.principals().oid(parts(text).getLast());
      case REGPROC, REGPROCEDURE -> signature(text);
      default -> throw new IllegalArgumentException(reference + " names no objects");
    };
  }

  /** The OID of a schema as the session calls it, or null. */
  @Nullable Long schema(String shown) {
    for (String name : List.of(shown, schemas.stored(shown))) {
      if (schemas.shown(name).equals(shown) && objects.schemaOid(name) != 0) {
        return objects.schemaOid(name);
      }
    }
    return shown.equals(PlanningContext.POSTGRES_DEFAULT_SCHEMA)
        ? Long.valueOf(objects.schemaOid(Catalog.DEFAULT_SCHEMA))
        : null;
  }

  /** The OID of a function, by its name and, among overloads, the types in parentheses; or null. */
  @Nullable Long signature(String text) {
    List<String> pieces =
        List.of(MODIFIER.matcher(text.strip()).replaceAll("").split("\\s*[(,)]\\s*", -1));
    List<String> parts = parts(pieces.getFirst());
    FunctionDefinition first =
        find(
            parts,
            schemas,
            name -> objects.catalog().overloads(name).stream().findFirst().orElse(null));
    List<@Nullable Long> wanted = typeOids(pieces.stream().skip(1).filter(type -> !type.isEmpty()));
    if (first == null) {
      if (TypeFunctions.oid(parts.getLast()) instanceof Long oid) {
        return oid;
      }
      return parts.size() == 1 || parts.getFirst().equals(SystemTableDefinitions.PG_CATALOG)
          ? BuiltInFunctions.find(parts.getLast(), pieces.size() == 1 ? null : wanted)
          : null;
    }
    return objects.catalog().overloads(first.name()).stream()
        .filter(each ->
            pieces.size() == 1
                || wanted.equals(
                    typeOids(each.inputs().stream().map(FunctionDefinition.Parameter::type))))
        .findFirst()
        .map(each -> ObjectIds.of(each.id()))
        .orElse(null);
  }

  private List<@Nullable Long> typeOids(Stream<String> names) {
    List<@Nullable Long> oids = new ArrayList<>();
    names.forEach(name -> oids.add(types.find(name)));
    return oids;
  }

  /** The error that a name means nothing. */
  static DatabaseException undefined(PostgresType reference, String text) {
    if (reference == PostgresType.TID) {
      return new DatabaseException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type tid: \"" + text + "\"");
    }
    SqlState state =
        switch (reference) {
          case REGCLASS -> SqlState.UNDEFINED_TABLE;
          case REGNAMESPACE -> SqlState.INVALID_SCHEMA_NAME;
          case REGPROC, REGPROCEDURE -> SqlState.UNDEFINED_FUNCTION;
          default -> SqlState.UNDEFINED_OBJECT;
        };
    String what =
        switch (reference) {
          case REGCLASS -> "relation";
          case REGNAMESPACE -> "schema";
          case REGPROC, REGPROCEDURE -> "function";
          case REGROLE -> "role";
          default -> "type";
        };
    return new DatabaseException(state, what + " \"" + text + "\" does not exist");
  }

  /** The name of an object; the number of one that does not exist. */
  String text(PostgresType reference, long oid) {
    if (reference == PostgresType.TID) {
      return TupleIds.text(oid);
    }
    if (oid == 0) {
      return NONE;
    }
    String name =
        switch (reference) {
          case REGCLASS -> relationText(objects.relation(oid));
          case REGTYPE -> types.text(oid, PostgresType.NO_MODIFIER);
          case REGNAMESPACE -> schemaText(oid);
          case REGROLE -> role(oid);
          case REGPROC, REGPROCEDURE -> functionText(oid, reference == PostgresType.REGPROCEDURE);
          default -> throw new IllegalArgumentException(reference + " names no objects");
        };
    return name == null ? Long.toString(oid) : name;
  }

  private @Nullable String relationText(@Nullable Relation relation) {
    return relation == null ? null : text(relation.name());
  }

  /** The name of a relation in SQL, with its schema where the session needs it. */
  String text(QualifiedName relation) {
    return schemas.text(relation, name -> objects.relation(name) != null);
  }

  private @Nullable String schemaText(long oid) {
    return objects.schema(oid) instanceof String name
        ? SchemaNames.quoted(schemas.shown(name))
        : null;
  }

  private @Nullable String role(long oid) {
    RoleDefinition role = objects.principals().roles().get(oid);
    return role == null ? null : SchemaNames.quoted(role.name());
  }

  private @Nullable String functionText(long oid, boolean withArguments) {
    FunctionDefinition function = objects.function(oid);
    if (function == null) {
      if (TypeFunctions.name(oid) instanceof String name) {
        return name;
      }
      return oid != 0 && BuiltInFunctions.of(oid) instanceof BuiltInFunctions.Signature builtIn
          ? SchemaNames.quoted(builtIn.name())
              + (withArguments ? "(" + builtIn.argumentsText(types).replace(", ", ",") + ")" : "")
          : UserAggregateRows.builtInName(objects, oid);
    }

    String name = schemas.text(function.name(), objects.catalog()::hasFunction);
    return withArguments
        ? name
            + "("
            + new FunctionTexts(objects, schemas, types).argumentTypes(function).replace(", ", ",")
            + ")"
        : name;
  }

  /** A relation that an argument names by OID, number or name. */
  @Nullable Relation relation(Object argument) {
    if (argument instanceof Long oid) {
      return objects.relation(oid);
    }
    Long oid = find(PostgresType.REGCLASS, (String) argument);
    if (oid == null) {
      throw undefined(PostgresType.REGCLASS, (String) Objects.requireNonNull(argument));
    }
    return objects.relation(oid);
  }

  /** The OID of a type, or null. */
  @Nullable Long type(String name) {
    return types.find(name);
  }
}
