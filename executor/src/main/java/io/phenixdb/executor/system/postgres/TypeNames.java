package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.PseudoType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TypeDefinition;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds types by their names and OIDs, as one session does. Immutable. */
final class TypeNames {
  private static final Pattern PARAMETERS = Pattern.compile("\\s*\\([^)]*\\)");

  private static final Pattern ARRAY = Pattern.compile("(?i)(.+?)(?:\\[]| array)");

  private static final Map<Long, PostgresType> BY_ARRAY =
      Arrays.stream(PostgresType.values())
          .filter(type -> type.arrayOid() != 0)
          .collect(Collectors.toMap(PostgresType::arrayOid, Function.identity()));

  private static final Map<String, PostgresType> BY_SQL_NAME = sqlNames();

  private final CatalogObjects objects;
  private final SchemaNames schemas;

  TypeNames(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.schemas = schemas;
  }

  private static Map<String, PostgresType> sqlNames() {
    Map<String, PostgresType> names = new HashMap<>();
    for (PostgresType type : PostgresType.values()) {
      if (type != PostgresType.CHAR) {
        names.put(type.typeName(), type);
      }
      names.put(type.sqlName(), type);
    }
    names.put("int", PostgresType.INT4);
    names.put("decimal", PostgresType.NUMERIC);
    names.put("float", PostgresType.FLOAT8);
    names.put("double", PostgresType.FLOAT8);
    names.put("tinyint", PostgresType.INT2);
    names.put("varbinary", PostgresType.BYTEA);
    names.put("char", PostgresType.BPCHAR);
    names.put("time", PostgresType.TIME);
    names.put("timestamp", PostgresType.TIMESTAMP);
    return names;
  }

  /** The type in SQL with the parameters of a modifier; null for an unknown OID. */
  @Nullable String text(long oid, int modifier) {
    PostgresType known = PostgresType.of(oid);
    if (known != null) {
      return schemas.prefix(Extension.of(known)) + known.text(modifier);
    }
    if (PseudoType.of(oid) instanceof PseudoType pseudo) {
      return pseudo.sqlName();
    }
    if (oid == TypeFunctions.CSTRING_ARRAY) {
      return PseudoType.CSTRING.sqlName() + "[]";
    }
    PostgresType element = BY_ARRAY.get(oid);
    if (element != null) {
      return text(element.oid(), modifier) + "[]";
    }
    TypeDefinition type = objects.type(oid);
    if (type != null) {
      return schemas.text(type.name(), this::exists);
    }
    Relation relation = objects.relation(oid);
    if (relation != null && relation.hasRows()) {
      return schemas.text(relation.name(), name -> objects.relation(name) != null);
    }
    long own = ObjectIds.elementOf(oid);
    String ownText = own == 0 ? null : text(own, modifier);
    return ownText == null ? null : ownText + "[]";
  }

  private boolean exists(QualifiedName name) {
    return name.schema().equals(SystemTableDefinitions.PG_CATALOG)
        ? PostgresType.named(name.name()) instanceof PostgresType type && !type.isOfExtension()
        : objects.catalog().type(name) != null;
  }

  /** Whether a name without a schema means a type; null if there is no such type. */
  @Nullable Boolean isVisible(long oid) {
    if (objects.type(oid) instanceof TypeDefinition type) {
      return schemas.isVisible(type.name(), this::exists);
    }
    boolean ofRelation = objects.relation(oid % ObjectIds.arrayOf(0)) != null;
    return ofRelation || text(oid, PostgresType.NO_MODIFIER) != null ? true : null;
  }

  /** The OID of a type that a text names as SQL does, perhaps with parameters; null for none. */
  @Nullable Long find(String text) {
    String name = PARAMETERS.matcher(text.strip()).replaceAll("");
    Matcher array = ARRAY.matcher(name);
    if (array.matches()) {
      Long element = find(array.group(1));
      return element == null || PseudoType.of(element) != null ? null : arrayOf(element);
    }
    List<String> parts = ObjectNames.parts(name);
    QualifiedName found = ObjectNames.find(parts, schemas, each -> exists(each) ? each : null);
    if (found != null && objects.catalog().type(found) instanceof TypeDefinition type) {
      return ObjectIds.of(type.id());
    }
    String last = parts.getLast();
    PostgresType known =
        name.endsWith("\"")
            ? PostgresType.named(last)
            : BY_SQL_NAME.get(
                parts.size() > 1 ? last : name.toLowerCase(Locale.ROOT).replaceAll("\\s+", " "));
    if (known != null) {
      return known.oid();
    }
    if (ObjectNames.find(parts, schemas, objects::relation) instanceof Relation relation
        && relation.hasRows()) {
      return relation.typeOid();
    }
    if (PseudoType.named(last) instanceof PseudoType pseudo) {
      return pseudo.oid();
    }
    return last.startsWith("_") ? find(last.substring(1) + "[]") : null;
  }

  private static long arrayOf(long element) {
    PostgresType known = PostgresType.of(element);
    return known == null ? ObjectIds.arrayOf(element) : known.arrayOid();
  }

  /** The built-in type that arrays of an OID have elements of, or null. */
  static @Nullable PostgresType elementOfArray(long oid) {
    return BY_ARRAY.get(oid);
  }
}
