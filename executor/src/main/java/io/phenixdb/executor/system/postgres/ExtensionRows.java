package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.InstalledExtension;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rows about extensions. Clients look for pgvector before they use it, so it is always listed.
 * pg_dump creates those with the OIDs of users' objects, so it has another one while it is unused.
 */
record ExtensionRows(CatalogObjects objects, SchemaNames schemas) {
  private static final long PLPGSQL_OID = 13_501;
  private static final String PLPGSQL_VERSION = "1.0";
  private static final String PLPGSQL_COMMENT = "PL/pgSQL procedural language";
  private static final long BUILT_IN_VECTOR_OID = 16_000;

  boolean isInstalled(Extension extension) {
    return extension == Extension.VECTOR || objects.extensions().used().contains(extension);
  }

  private long oid(Extension extension) {
    return extension == Extension.VECTOR
            && !(schemas.forDump() && objects.extensions().used().contains(extension))
        ? BUILT_IN_VECTOR_OID
        : ownOid(extension);
  }

  private static long ownOid(Extension extension) {
    return ObjectIds.named(0, "extension " + extension.title(), 0);
  }

  /** The name of the installed one with an OID, or null. */
  @Nullable String name(long oid) {
    return Stream.of(Extension.values())
        .filter(each -> oid(each) == oid && isInstalled(each))
        .map(Extension::title)
        .findAny()
        .orElse(oid == PLPGSQL_OID ? "plpgsql" : null);
  }

  /** The comments of the installed ones, by OID. */
  Map<Long, String> comments() {
    Map<Long, String> comments = new TreeMap<>(Map.of(PLPGSQL_OID, PLPGSQL_COMMENT));
    for (Extension each : Extension.values()) {
      InstalledExtension created = objects.catalog().extensions().get(each.title());
      String comment =
          created == null || created.comment() == null ? each.comment() : created.comment();
      if (isInstalled(each) && !comment.isEmpty()) {
        comments.put(oid(each), comment);
      }
    }
    return comments;
  }

  /** Their rows of pg_description. */
  void descriptions(CatalogRows rows) {
    comments()
        .forEach((oid, text) ->
            rows.add(
                "objoid",
                oid,
                "classoid",
                RelationRows.tableOid("pg_extension"),
                "description",
                text));
  }

  /** Whether any extension may have one of some OIDs. It reads no definitions. */
  boolean mayHave(Set<Long> oids) {
    return oids.contains(PLPGSQL_OID)
        || oids.contains(BUILT_IN_VECTOR_OID)
        || Stream.of(Extension.values()).map(ExtensionRows::ownOid).anyMatch(oids::contains);
  }

  void installed(CatalogRows rows) {
    rows.add(
        "oid",
        PLPGSQL_OID,
        "extname",
        "plpgsql",
        "extowner",
        10,
        "extnamespace",
        11,
        "extversion",
        PLPGSQL_VERSION);
    Stream.of(Extension.values())
        .filter(this::isInstalled)
        .forEach(each ->
            rows.add(
                "oid",
                oid(each),
                "extname",
                each.title(),
                "extowner",
                10,
                "extnamespace",
                objects.schemaOid(Catalog.DEFAULT_SCHEMA),
                "extrelocatable",
                true,
                "extversion",
                each.version()));
  }

  void available(CatalogRows rows) {
    rows.add(
        "name",
        "plpgsql",
        "default_version",
        PLPGSQL_VERSION,
        "installed_version",
        PLPGSQL_VERSION,
        "comment",
        PLPGSQL_COMMENT);
    for (Extension each : Extension.values()) {
      rows.add(
          "name",
          each.title(),
          "default_version",
          each.version(),
          "installed_version",
          isInstalled(each) ? each.version() : null,
          "comment",
          each.comment());
    }
  }

  void versions(CatalogRows rows) {
    rows.add(
        "name",
        "plpgsql",
        "version",
        PLPGSQL_VERSION,
        "installed",
        true,
        "superuser",
        true,
        "trusted",
        true,
        "schema",
        "pg_catalog",
        "comment",
        PLPGSQL_COMMENT);
    for (Extension each : Extension.values()) {
      rows.add(
          "name",
          each.title(),
          "version",
          each.version(),
          "installed",
          isInstalled(each),
          "superuser",
          true,
          "trusted",
          true,
          "relocatable",
          true,
          "comment",
          each.comment());
    }
  }

  /**
   * The rows of pg_depend by which dumps and schema tools leave the types of extensions out. Those
   * of an extension that is not listed count as pgvector's.
   */
  void members(CatalogRows rows) {
    for (PostgresType type : PostgresType.values()) {
      if (Extension.of(type) instanceof Extension extension) {
        for (long oid : List.of(type.oid(), type.arrayOid())) {
          rows.addDependency(
              "pg_type",
              oid,
              "pg_extension",
              oid(isInstalled(extension) ? extension : Extension.VECTOR),
              0,
              'e');
        }
      }
    }
  }
}
