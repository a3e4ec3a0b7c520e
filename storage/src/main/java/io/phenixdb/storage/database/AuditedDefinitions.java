package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the catalog changes of a commit for the audit trail, without secrets. Stateless. */
final class AuditedDefinitions {
  private AuditedDefinitions() {}

  /** The roles that a database takes from its server were audited where they were changed. */
  static List<String> of(List<CatalogChange> changes) {
    return changes.stream()
        .filter(each -> !(each instanceof CatalogChange.SetRoles))
        .filter(each -> !(each instanceof CatalogChange.AddMissingRoles))
        .filter(each -> !(each instanceof CatalogChange.CreatePreparedTable))
        .filter(AuditedDefinitions::isDefinition)
        .map(AuditedDefinitions::text)
        .toList();
  }

  /** The progress of a replication slot is no definition, and neither is a truncation. */
  private static boolean isDefinition(CatalogChange change) {
    return switch (change) {
      case CatalogChange.Replicate(ReplicationChange.PutSlot(var slot)) ->
          slot.position() == slot.start();
      case CatalogChange.Replicate(ReplicationChange.Truncated _) -> false;
      default -> true;
    };
  }

  private static String text(CatalogChange change) {
    CatalogChange shown =
        switch (change) {
          case CatalogChange.PutRole put -> new CatalogChange.PutRole(put.role().withoutPassword());
          case CatalogChange.PutToken put ->
              new CatalogChange.PutToken(put.token().withoutVerifiers());
          case CatalogChange.PutServer put ->
              new CatalogChange.PutServer(put.server().withoutSecrets());
          default -> change;
        };
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(shown.getClass().getSimpleName(), RecordJson.toJson((Record) shown));
    return JsonText.write(json).replaceAll("\\s*\\n\\s*", " ").strip();
  }
}
