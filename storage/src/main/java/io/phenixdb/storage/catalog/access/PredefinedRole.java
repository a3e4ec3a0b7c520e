package io.phenixdb.storage.catalog.access;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The roles that every database has, with PostgreSQL's names and OIDs. They are not stored. */
public enum PredefinedRole {
  /** Its only member is the owner of the default schema. */
  DATABASE_OWNER(6171),
  READ_ALL_DATA(6181),
  WRITE_ALL_DATA(6182),
  MONITOR(3373),
  READ_ALL_SETTINGS(3374),
  READ_ALL_STATS(3375),
  STAT_SCAN_TABLES(3377),
  READ_SERVER_FILES(4569),
  WRITE_SERVER_FILES(4570),
  EXECUTE_SERVER_PROGRAM(4571),
  SIGNAL_BACKEND(4200),
  CHECKPOINT(4544);

  private static final Map<String, PredefinedRole> BY_NAME =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(PredefinedRole::roleName, role -> role));

  private final long oid;
  private final String roleName = "pg_" + name().toLowerCase(Locale.ROOT);

  PredefinedRole(long oid) {
    this.oid = oid;
  }

  /** The role of a name, or null. */
  public static @Nullable PredefinedRole named(String name) {
    return BY_NAME.get(name);
  }

  /** Its name in SQL. */
  public String roleName() {
    return roleName;
  }

  /** Its OID in pg_catalog. */
  public long oid() {
    return oid;
  }

  RoleDefinition definition() {
    List<PredefinedRole> groups =
        this == MONITOR ? List.of(READ_ALL_SETTINGS, READ_ALL_STATS, STAT_SCAN_TABLES) : List.of();
    return RoleDefinition.plain(roleName)
        .withMemberships(
            groups.stream()
                .map(group -> new RoleDefinition.Membership(group.roleName, false))
                .toList());
  }

  /** Whether its members have a privilege without a grant. Temporary schemas stay private. */
  boolean implies(Privilege privilege, SecuredObject object) {
    if (object.kind() == SecuredObject.Kind.SCHEMA) {
      return (this == READ_ALL_DATA || this == WRITE_ALL_DATA)
          && privilege == Privilege.USAGE
          && !object.isTemporarySchema();
    }
    return switch (privilege) {
      case SELECT -> this == READ_ALL_DATA;
      case INSERT, UPDATE, DELETE -> this == WRITE_ALL_DATA;
      default -> false;
    };
  }
}
