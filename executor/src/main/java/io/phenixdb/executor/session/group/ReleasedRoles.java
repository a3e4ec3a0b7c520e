package io.phenixdb.executor.session.group;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleDefinition.Membership;
import io.phenixdb.storage.catalog.access.RoleOptions;
import io.phenixdb.storage.engine.StorageEngine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the copies of the roles that each database of release 0.5.0 kept. Where two copies of a
 * role disagree, the narrower one holds. A copy that lacks a role altogether was closed when that
 * was created, and has no say about it. Stateless.
 */
final class ReleasedRoles {
  /** The first migration that no catalog of release 0.5.0 has. */
  private static final int FIRST_MIGRATION_WITH_ONE_HOME = 2;

  private static final Logger LOGGER = LoggerFactory.getLogger(ReleasedRoles.class);

  private ReleasedRoles() {}

  /** Whether the other databases of a main one still have copies that count. */
  static boolean areCopiedBeside(StorageEngine main) {
    return main.storedCatalog().migration() < FIRST_MIGRATION_WITH_ONE_HOME;
  }

  /** The roles of a server, narrowed by the copies of one database. */
  static AccessControl narrowed(AccessControl server, String database, AccessControl copies) {
    List<RoleDefinition> roles = new ArrayList<>();
    for (RoleDefinition role : server.roles()) {
      RoleDefinition narrower = role;
      if (copies.role(role.name()) instanceof RoleDefinition copy) {
        narrower = narrower(role, copy, copies);
        if (!narrower.equals(role) || !narrower(copy, role, server).equals(copy)) {
          LOGGER.warn(
              "the copies of {} disagree; the narrower one holds: database {} had {}, the server had {}, and it now has {}",
              role,
              database,
              describe(copy),
              describe(role),
              describe(narrower));
        }
      }
      roles.add(narrower);
    }
    return AccessControl.of(roles);
  }

  private static RoleDefinition narrower(
      RoleDefinition role, RoleDefinition copy, AccessControl copies) {
    return new RoleDefinition(
        role.name(),
        role.login() && copy.login(),
        role.superuser() && copy.superuser(),
        role.createRole() && copy.createRole(),
        copy.password() == null ? null : role.password(),
        role.memberOf().stream()
            .flatMap(
                each -> copies.role(each.role()) == null ? Stream.of(each) : common(each, copy))
            .toList(),
        narrower(role.traits(), copy.traits()),
        role.keepsOpen());
  }

  private static Stream<Membership> common(Membership own, RoleDefinition copy) {
    return copy.memberOf().stream()
        .filter(other -> other.role().equals(own.role()))
        .map(other ->
            new Membership(
                own.role(),
                own.admin() && other.admin(),
                own.noInherit() || other.noInherit(),
                own.noSet() || other.noSet()));
  }

  private static RoleOptions narrower(RoleOptions own, RoleOptions copy) {
    return new RoleOptions(
        own.createDb() && copy.createDb(),
        own.noInherit() || copy.noInherit(),
        own.replication() && copy.replication(),
        own.bypassRls() && copy.bypassRls(),
        Stream.of(own.connectionLimit(), copy.connectionLimit())
            .filter(limit -> limit >= 0)
            .min(Comparator.naturalOrder())
            .orElse(-1),
        Stream.concat(Stream.ofNullable(own.validUntil()), Stream.ofNullable(copy.validUntil()))
            .min(Comparator.comparingLong(RoleOptions.Moment::micros))
            .orElse(null),
        own.settings(),
        own.createsSchemasIn().stream().filter(copy.createsSchemasIn()::contains).toList(),
        own.founder());
  }

  /** What a role may do, without its secrets. */
  private static List<String> describe(RoleDefinition role) {
    RoleOptions options = role.traits();
    return Stream.of(
            Stream.of(
                role.login() ? "LOGIN" : "NOLOGIN",
                role.superuser() ? "SUPERUSER" : "",
                role.createRole() ? "CREATEROLE" : "",
                role.password() == null ? "" : "PASSWORD",
                options.createDb() ? "CREATEDB" : "",
                options.noInherit() ? "NOINHERIT" : "",
                options.replication() ? "REPLICATION" : "",
                options.bypassRls() ? "BYPASSRLS" : "",
                options.connectionLimit() < 0
                    ? ""
                    : "CONNECTION LIMIT " + options.connectionLimit(),
                options.validUntil() == null ? "" : "VALID UNTIL"),
            role.memberOf().stream()
                .map(each -> (each.admin() ? "ADMIN OF " : "IN ROLE ") + each.role()),
            options.createsSchemasIn().stream().map("CREATE ON "::concat))
        .flatMap(words -> words)
        .filter(word -> !word.isEmpty())
        .toList();
  }
}
