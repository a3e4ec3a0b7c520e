package io.phenixdb.executor.system.postgres;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The roles of a version of the catalog with their OIDs. Immutable. */
final class Principals {
  private static final long FOUNDER_OID = 10;

  private final AccessControl access;
  private final String founder;
  private final Map<String, Long> oids;
  private final Map<Long, RoleDefinition> roles;

  /**
   * The roles of a version. Their OIDs are shared with another version that has the same roles.
   *
   * @param founder the name of the bootstrap superuser
   */
  Principals(AccessControl access, String founder, @Nullable Principals other) {
    this.access = access;
    this.founder = founder;
    if (other != null
        && other.founder.equals(founder)
        && other.access.roles().equals(access.roles())) {
      this.oids = other.oids;
      this.roles = other.roles;
      return;
    }
    this.oids = new HashMap<>();
    this.roles = new LinkedHashMap<>();
    oids.put(AccessControl.NO_USER, FOUNDER_OID);
    oids.put(AccessControl.FOUNDER, FOUNDER_OID);
    if (access.role(founder) == null) {
      add(FOUNDER_OID, RoleDefinition.founder(founder));
    }
    for (PredefinedRole role : PredefinedRole.values()) {
      if (access.predefined(role.roleName()) != null) {
        add(role.oid(), Objects.requireNonNull(access.role(role.roleName())));
      }
    }
    NamedIds ids = new NamedIds();
    List<RoleDefinition> sorted = new ArrayList<>(access.roles());
    sorted.sort(Comparator.comparing(RoleDefinition::name));
    for (RoleDefinition role : sorted) {
      add(role.name().equals(founder) ? FOUNDER_OID : ids.of(0, role.name()), role);
    }
  }

  private void add(long oid, RoleDefinition role) {
    oids.put(role.name(), oid);
    roles.put(oid, role);
  }

  /** The name of the bootstrap superuser. */
  String founder() {
    return founder;
  }

  /** The roles as a session sees them that has a name for the bootstrap superuser. */
  Principals withFounder(String name) {
    return name.equals(founder) ? this : new Principals(access, name, null);
  }

  /** All roles by OID. */
  Map<Long, RoleDefinition> roles() {
    return roles;
  }

  /** The OID of a role; null for an unknown one, 0 for PUBLIC. */
  @Nullable Long oid(String role) {
    return role.equals(AccessControl.PUBLIC) ? Long.valueOf(0) : oids.get(role);
  }

  /** The owner of an object. */
  String owner(@Nullable SecuredObject object) {
    String owner = object == null ? AccessControl.NO_USER : access.owner(object);
    return owner.equals(AccessControl.NO_USER) ? founder : owner;
  }

  /** The OID of the owner of an object. */
  long ownerOid(@Nullable SecuredObject object) {
    return oids.getOrDefault(owner(object), FOUNDER_OID);
  }
}
