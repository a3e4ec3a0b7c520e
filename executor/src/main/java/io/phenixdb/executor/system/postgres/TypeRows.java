package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.system.postgres.TypeFunctions.Use;
import io.phenixdb.executor.value.codec.ArrayText;
import io.phenixdb.planner.catalog.system.BuiltInCollations;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.catalog.system.PseudoType;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import io.phenixdb.storage.column.type.ExtendedKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rows about types and functions. */
final class TypeRows {
  /** The order of texts in a database. */
  static final long DEFAULT_COLLATION = 100;

  private static final long C_COLLATION = 950;
  private static final long SQL_LANGUAGE = 14;
  private static final long PLPGSQL_LANGUAGE = 13_500;

  private final CatalogObjects objects;
  private final TypeNames names;

  TypeRows(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.names = new TypeNames(objects, schemas);
  }

  static boolean byValue(PostgresType type) {
    return type.lengthBytes() > 0 && type.lengthBytes() <= 8;
  }

  static char alignment(PostgresType type) {
    return switch (type.lengthBytes()) {
      case 1, 64 -> 'c';
      case 2 -> 's';
      case 8 -> 'd';
      case 16 -> type == PostgresType.UUID ? 'c' : 'd';
      default -> 'i';
    };
  }

  static char storage(PostgresType type) {
    return type.lengthBytes() > 0 ? 'p' : type == PostgresType.NUMERIC ? 'm' : 'x';
  }

  static long collation(PostgresType type) {
    return switch (type) {
      case TEXT, VARCHAR, BPCHAR -> DEFAULT_COLLATION;
      case NAME -> C_COLLATION;
      default -> 0;
    };
  }

  private void builtInTypes(CatalogRows rows) {
    for (PostgresType type : PostgresType.values()) {
      if (Extension.of(type) == null) {
        builtIn(rows, type, SystemTableDefinitions.PG_CATALOG);
      }
    }
    for (PseudoType type : PseudoType.values()) {
      pseudo(rows, type);
    }
    array(rows, TypeFunctions.CSTRING_ARRAY, "_cstring", 11, PseudoType.CSTRING.oid());
  }

  /**
   * Clients look for the types of an extension where its installation puts them. Until then they
   * are built in like the others.
   */
  void ofExtensions(CatalogRows rows, Predicate<Extension> installed) {
    for (PostgresType type : PostgresType.values()) {
      if (Extension.of(type) instanceof Extension extension) {
        builtIn(
            rows,
            type,
            installed.test(extension) ? Catalog.DEFAULT_SCHEMA : SystemTableDefinitions.PG_CATALOG);
      }
    }
  }

  /** Adds a row of pg_type with its input and output functions, and the usual other values. */
  private static void addType(
      CatalogRows rows, ToLongFunction<Use> functions, @Nullable Object... namesAndValues) {
    List<@Nullable Object> all =
        new ArrayList<>(List.of("typisdefined", true, "typdelim", ',', "typtypmod", -1));
    for (Use use : Use.values()) {
      Collections.addAll(
          all, "typ" + use.name().toLowerCase(Locale.ROOT), functions.applyAsLong(use));
    }
    Collections.addAll(all, namesAndValues);
    rows.add(all.toArray());
  }

  private static void pseudo(CatalogRows rows, PseudoType type) {
    int length = type.lengthBytes();
    addType(
        rows,
        use -> TypeFunctions.of(type, use),
        "oid",
        type.oid(),
        "typname",
        type.typeName(),
        "typarray",
        type == PseudoType.CSTRING ? TypeFunctions.CSTRING_ARRAY : 0,
        "typnamespace",
        11,
        "typowner",
        10,
        "typlen",
        length,
        "typbyval",
        length > 0,
        "typtype",
        'p',
        "typcategory",
        'P',
        "typalign",
        length == 4 ? 'i' : length == -2 ? 'c' : 'd',
        "typstorage",
        length == -1 ? 'x' : 'p');
  }

  void types(CatalogRows rows) {
    if (rows.wanted().hasBuiltIns()) {
      builtInTypes(rows);
    }
    rows.wanted()
        .types()
        .forEach((oid, type) -> {
          if (type.isDomain()) {
            domain(rows, oid, type);
            array(rows, oid, type.name());
          } else if (type.type().row() != null) {
            array(rows, oid, type.name());
          } else {
            enumeration(rows, oid, type);
          }
        });
    for (Relation relation : rows.wanted().relations()) {
      if (relation.hasRows()) {
        array(rows, relation.oid(), relation.name());
      }
      if (relation.typeOid() != 0) {
        addType(
            rows,
            use -> TypeFunctions.of(PostgresType.RECORD, use),
            "oid",
            relation.typeOid(),
            "typarray",
            ObjectIds.arrayOf(relation.oid()),
            "typname",
            relation.name().name(),
            "typnamespace",
            objects.schemaOid(relation.name().schema()),
            "typowner",
            objects.principals().ownerOid(relation.secured()),
            "typacl",
            relation.hasRows() ? null : AccessLists.of(objects, relation.secured()),
            "typlen",
            -1,
            "typtype",
            'c',
            "typcategory",
            'C',
            "typrelid",
            relation.oid(),
            "typalign",
            'd',
            "typstorage",
            'x');
      }
    }
  }

  private void builtIn(CatalogRows rows, PostgresType type, String schema) {
    PostgresType element =
        switch (type) {
          case INT2VECTOR -> PostgresType.INT2;
          case OIDVECTOR -> PostgresType.OID;
          case NAME -> PostgresType.CHAR;
          default -> null;
        };
    boolean pseudo =
        switch (type) {
          case RECORD, VOID, TRIGGER, UNKNOWN -> true;
          default -> false;
        };
    addType(
        rows,
        use -> TypeFunctions.of(type, use),
        "oid",
        type.oid(),
        "typname",
        type.typeName(),
        "typnamespace",
        objects.schemaOid(schema),
        "typowner",
        10,
        "typlen",
        type.lengthBytes(),
        "typbyval",
        byValue(type),
        "typtype",
        pseudo
            ? 'p'
            : type.category() != 'R' ? 'b' : type.typeName().endsWith("multirange") ? 'm' : 'r',
        "typcategory",
        type.category(),
        "typispreferred",
        isPreferred(type),
        "typdelim",
        ArrayText.delimiter(type.columnType()),
        "typelem",
        element == null ? 0 : element.oid(),
        "typmodin",
        TypeFunctions.ofModifier(type.oid(), Use.INPUT),
        "typmodout",
        TypeFunctions.ofModifier(type.oid(), Use.OUTPUT),
        "typarray",
        type.arrayOid(),
        "typalign",
        alignment(type),
        "typstorage",
        storage(type),
        "typcollation",
        collation(type));
    if (type.arrayOid() != 0) {
      array(rows, type.arrayOid(), "_" + type.typeName(), objects.schemaOid(schema), type.oid());
    }
  }

  private static boolean isPreferred(PostgresType type) {
    return switch (type) {
      case BOOL, TEXT, OID, FLOAT8, TIMESTAMPTZ, INTERVAL, INET, VARBIT -> true;
      default -> false;
    };
  }

  private void array(CatalogRows rows, long elementOid, QualifiedName element) {
    array(
        rows,
        ObjectIds.arrayOf(elementOid),
        arrayName(element),
        objects.schemaOid(element.schema()),
        elementOid);
  }

  /** The element's name after as many underscores as make it unique. Shorter names choose first. */
  private String arrayName(QualifiedName element) {
    String shorter = element.name();
    do {
      shorter = shorter.startsWith("_") ? shorter.substring(1) : "";
    } while (!shorter.isEmpty() && !isType(element.schema(), shorter));
    String taken = shorter.isEmpty() ? "" : arrayName(new QualifiedName(element.schema(), shorter));
    String name = "_" + element.name();
    while (name.length() <= taken.length() || isType(element.schema(), name)) {
      name = "_" + name;
    }
    return name;
  }

  private boolean isType(String schema, String name) {
    QualifiedName full = new QualifiedName(schema, name);
    return objects.catalog().type(full) != null
        || SchemaMember.relation(objects.catalog(), full) != null;
  }

  private void array(CatalogRows rows, long oid, String name, long schema, long element) {
    addType(
        rows,
        TypeFunctions::ofArrays,
        "oid",
        oid,
        "typname",
        name,
        "typnamespace",
        schema,
        "typowner",
        objects
            .principals()
            .ownerOid(
                objects.type(element) instanceof TypeDefinition own
                    ? own.secured()
                    : objects.relation(element) instanceof Relation relation
                        ? relation.secured()
                        : null),
        "typlen",
        -1,
        "typtype",
        'b',
        "typcategory",
        'A',
        "typdelim",
        element == PostgresType.BOX.oid() ? ArrayText.delimiter(DataType.BOX) : ',',
        "typmodin",
        TypeFunctions.ofModifier(element, Use.INPUT),
        "typmodout",
        TypeFunctions.ofModifier(element, Use.OUTPUT),
        "typelem",
        element,
        "typalign",
        'i',
        "typstorage",
        'x');
  }

  private void enumeration(CatalogRows rows, long oid, TypeDefinition type) {
    long schema = objects.schemaOid(type.name().schema());
    addType(
        rows,
        TypeFunctions::ofEnumerations,
        "oid",
        oid,
        "typname",
        type.name().name(),
        "typnamespace",
        schema,
        "typowner",
        objects.principals().ownerOid(type.secured()),
        "typacl",
        AccessLists.of(objects, type.secured()),
        "typlen",
        4,
        "typbyval",
        true,
        "typtype",
        'e',
        "typcategory",
        'E',
        "typarray",
        ObjectIds.arrayOf(oid),
        "typalign",
        'i',
        "typstorage",
        'p');
    array(rows, oid, type.name());
  }

  private void domain(CatalogRows rows, long oid, TypeDefinition type) {
    DataType base = type.type();
    PostgresType known = PostgresType.of(base);
    addType(
        rows,
        use ->
            use == Use.INPUT || use == Use.RECEIVE
                ? TypeFunctions.ofDomains(use)
                : known == null ? 0 : TypeFunctions.of(known, use),
        "oid",
        oid,
        "typname",
        type.name().name(),
        "typnamespace",
        objects.schemaOid(type.name().schema()),
        "typowner",
        objects.principals().ownerOid(type.secured()),
        "typacl",
        AccessLists.of(objects, type.secured()),
        "typlen",
        known == null ? -1 : known.lengthBytes(),
        "typbyval",
        known != null && byValue(known),
        "typtype",
        'd',
        "typcategory",
        known == null ? 'U' : known.category(),
        "typalign",
        known == null ? 'i' : alignment(known),
        "typstorage",
        known == null ? 'x' : storage(known),
        "typnotnull",
        !type.nullable(),
        "typarray",
        ObjectIds.arrayOf(oid),
        "typbasetype",
        Attribute.typeOid(base, type.baseId(), objects.catalog()),
        "typtypmod",
        type.baseId() == 0 ? PostgresType.modifier(base) : PostgresType.NO_MODIFIER,
        "typndims",
        base.component() == null ? 0 : 1,
        "typcollation",
        known == null ? 0 : collation(known),
        "typdefaultbin",
        type.defaultSql(),
        "typdefault",
        type.defaultSql());
  }

  static void ranges(CatalogRows rows) {
    for (ExtendedKind kind : ExtendedKind.values()) {
      DataType bound = kind.boundType();
      if (bound != null) {
        rows.add(
            "rngtypid",
            PostgresType.oid(DataType.of(kind)),
            "rngsubtype",
            PostgresType.oid(bound),
            "rngmultitypid",
            PostgresType.oid(Objects.requireNonNull(kind.multirangeType())));
      }
    }
  }

  void labels(CatalogRows rows) {
    NamedIds ids = new NamedIds();
    rows.wanted()
        .types()
        .forEach((oid, type) -> {
          EnumType enumeration = type.type().enumeration();
          if (enumeration != null && !type.isDomain()) {
            List<EnumType.Label> labels = enumeration.labels();
            // Some clients order labels by their OIDs.
            long[] oids =
                labels.stream()
                    .mapToLong(label -> ids.of(oid, Long.toString(label.code())))
                    .sorted()
                    .toArray();
            for (int i = 0; i < oids.length; i++) {
              rows.add(
                  "oid",
                  oids[i],
                  "enumtypid",
                  oid,
                  "enumsortorder",
                  i + 1,
                  "enumlabel",
                  labels.get(i).text());
            }
          }
        });
  }

  void collations(CatalogRows rows) {
    Set<Collation> all = new LinkedHashSet<>(BuiltInCollations.listed());
    all.addAll(objects.catalog().collations().values());
    objects.directory().columnCollations().forEach(all::add);
    for (Collation collation : all) {
      boolean icu = collation.isLinguistic();
      rows.add(
          "oid",
          BuiltInCollations.oid(collation),
          "collname",
          collation.name().name(),
          "collnamespace",
          objects.schemaOid(collation.name().schema()),
          "collowner",
          objects.principals().ownerOid(collation.secured()),
          "collprovider",
          icu ? 'i' : collation.equals(BuiltInCollations.DEFAULT) ? 'd' : 'c',
          "collisdeterministic",
          collation.deterministic(),
          "collencoding",
          -1,
          "collcollate",
          icu ? null : "C",
          "collctype",
          icu ? null : "C",
          "colliculocale",
          icu ? collation.locale() : null);
    }
  }

  static void languages(CatalogRows rows) {
    rows.add("oid", 12, "lanname", "internal", "lanowner", 10);
    rows.add("oid", SQL_LANGUAGE, "lanname", "sql", "lanowner", 10, "lanpltrusted", true);
    rows.add(
        "oid",
        PLPGSQL_LANGUAGE,
        "lanname",
        "plpgsql",
        "lanowner",
        10,
        "lanispl",
        true,
        "lanpltrusted",
        true);
  }

  /** The functions of users, and those that read and write values. */
  void functions(CatalogRows rows) {
    rows.wanted().functions().forEach((oid, function) -> function(rows, oid, function));
    if (rows.wanted().hasBuiltIns()) {
      TypeFunctions.addTo(rows);
    }
  }

  void aggregates(CatalogRows rows) {
    UserAggregateRows.add(objects, names, rows);
  }

  private void function(CatalogRows rows, long oid, FunctionDefinition function) {
    List<Long> types = new ArrayList<>();
    List<String> parameters = new ArrayList<>();
    function.inputs().forEach(input -> types.add(typeOid(input)));
    List<Long> allTypes = new ArrayList<>();
    List<String> modes = new ArrayList<>();
    for (FunctionDefinition.Parameter parameter :
        Stream.concat(function.parameters().stream(), function.columns().stream()).toList()) {
      modes.add(
          modes.size() >= function.parameters().size()
              ? "t"
              : switch (parameter.mode()) {
                case OUT -> "o";
                case INOUT -> "b";
                case VARIADIC -> "v";
                case null -> "i";
              });
      allTypes.add(typeOid(parameter));
      parameters.add(parameter.name());
    }
    List<String> defaults =
        function.parameters().stream()
            .flatMap(each -> Stream.ofNullable(each.defaultSql()))
            .toList();
    boolean plain = modes.stream().allMatch("i"::equals);
    FunctionDefinition.Options options = function.traits();
    boolean named = parameters.stream().anyMatch(name -> !name.isEmpty());
    rows.add(
        "oid",
        oid,
        "proname",
        function.name().name(),
        "pronamespace",
        objects.schemaOid(function.name().schema()),
        "proowner",
        objects.principals().ownerOid(SecuredObject.of(SecuredObject.Kind.FUNCTION, function.id())),
        "proacl",
        AccessLists.of(objects, SecuredObject.of(SecuredObject.Kind.FUNCTION, function.id())),
        "prosecdef",
        options.definer(),
        "proallargtypes",
        plain ? null : allTypes,
        "proargmodes",
        plain ? null : modes,
        "proconfig",
        options.settings().isEmpty()
            ? null
            : options.settings().entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .toList(),
        "prolang",
        switch (function.language()) {
          case SQL -> SQL_LANGUAGE;
          case PLPGSQL -> PLPGSQL_LANGUAGE;
        },
        "procost",
        100,
        "prorows",
        function.rows() ? 1000 : 0,
        "prokind",
        options.procedure() ? 'p' : options.aggregate() == null ? 'f' : 'a',
        "proisstrict",
        function.strict(),
        "proretset",
        function.rows(),
        "provolatile",
        options.aggregate() != null
            ? 'i'
            : function.isVolatile()
                ? 'v'
                : options.volatility() == FunctionDefinition.Volatility.STABLE ? 's' : 'i',
        "proparallel",
        'u',
        "pronargs",
        types.size(),
        "pronargdefaults",
        defaults.size(),
        "prorettype",
        function.traits().procedure() && !function.outputs().isEmpty()
            ? PostgresType.RECORD.oid()
            : result(function),
        "proargdefaults",
        defaults.isEmpty() ? null : String.join(", ", defaults),
        "provariadic",
        function.parameters().stream()
            .filter(each -> each.mode() == FunctionDefinition.Mode.VARIADIC)
            .mapToLong(each -> elementOid(typeOid(each)))
            .findAny()
            .orElse(0),
        "proargtypes",
        types,
        "proargnames",
        named ? parameters : null,
        "prosrc",
        function.body());
  }

  private long result(FunctionDefinition function) {
    @Nullable String type =
        function.outputs().size() == 1 ? function.outputs().getFirst().type() : function.result();
    if (type == null) {
      return function.isOfTriggers() ? PostgresType.TRIGGER.oid() : PostgresType.RECORD.oid();
    }
    return type.toLowerCase(Locale.ROOT).equals("void")
        ? PostgresType.VOID.oid()
        : Objects.requireNonNullElse(names.find(type), 0L);
  }

  private static long elementOid(long array) {
    return PostgresType.elementOf(array) instanceof PostgresType element
        ? element.oid()
        : ObjectIds.elementOf(array);
  }

  private long typeOid(FunctionDefinition.Parameter parameter) {
    return Objects.requireNonNullElse(names.find(parameter.type()), 0L);
  }
}
