package io.phenixdb.executor.system;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleDefinition.Membership;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.catalog.access.TokenDefinition;
import io.phenixdb.storage.catalog.access.TokenLimits;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rows about roles and privileges; no password verifier is among them. Stateless. */
final class RoleRows {
  private RoleRows() {}

  static void roles(SystemRows.Reading reading, RowSink sink) {
    for (RoleDefinition role : reading.catalog().access().roles()) {
      sink.add(
          role.name(),
          role.login(),
          role.superuser(),
          role.createRole(),
          role.password() != null,
          role.memberOf().stream().map(Membership::role).sorted().collect(Collectors.joining(",")));
    }
  }

  static void tokens(SystemRows.Reading reading, RowSink sink) {
    for (TokenDefinition token : reading.catalog().access().tokens()) {
      TokenLimits limits = token.limits();
      sink.add(
          token.name(),
          token.role(),
          token.parent().isEmpty() ? null : token.parent(),
          Instant.ofEpochMilli(token.expiresMillis()).toString(),
          listed(limits.tables()),
          listed(limits.actions()),
          listed(new TreeMap<>(limits.settings()).entrySet()),
          limits.rate() == 0 ? null : Integer.valueOf(limits.rate()));
    }
  }

  private static @Nullable String listed(Collection<?> items) {
    return items.isEmpty()
        ? null
        : items.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  static void privileges(SystemRows.Reading reading, RowSink sink) {
    Catalog catalog = reading.catalog();
    for (PrivilegeGrant grant : catalog.access().grants()) {
      QualifiedName name = new SecuredObjects(catalog).name(grant.object());
      sink.add(
          grant.grantor(),
          grant.grantee(),
          grant.object().kind().words().toUpperCase(java.util.Locale.ROOT),
          name.schema(),
          name.name(),
          grant.privilege().name(),
          grant.grantable());
    }
  }

  static void policies(SystemRows.Reading reading, RowSink sink) {
    Catalog catalog = reading.catalog();
    for (RowPolicy policy : catalog.rowPolicies().policies()) {
      QualifiedName table = Objects.requireNonNull(catalog.table(policy.tableId())).name();
      sink.add(
          table.schema(),
          table.name(),
          policy.name(),
          policy.permissive(),
          policy.command().name(),
          String.join(",", policy.roles()),
          policy.using(),
          policy.check());
    }
  }

  static void rowSecurity(SystemRows.Reading reading, RowSink sink) {
    Catalog catalog = reading.catalog();
    for (RowSecurity security : catalog.rowPolicies().tables()) {
      QualifiedName table = Objects.requireNonNull(catalog.table(security.tableId())).name();
      sink.add(table.schema(), table.name(), security.enabled(), security.forced());
    }
  }
}
