package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.runtime.protocol.WireName;
import org.jspecify.annotations.Nullable;

/**
 * A catalog change in the commit log and in messages between nodes. Earlier releases skip unknown
 * members but refuse unknown kinds of changes, so those travel beside a change without effect.
 */
@WireName("StorageProtocol.Change")
public record ChangeRecord(CatalogChange change, @Nullable CatalogChange newer) {
  private static final CatalogChange NO_EFFECT =
      new CatalogChange.PutComment(new Comment(Comment.Kind.SCHEMA, 0, "", ""));

  /** The record of a change. */
  public static ChangeRecord of(CatalogChange change) {
    if (change instanceof CatalogChange.PutRole(RoleDefinition role)
        && role.memberOf().stream().anyMatch(each -> isPredefined(each.role()))) {
      // The rest of the role, such as a new password, must reach all nodes.
      return new ChangeRecord(
          new CatalogChange.PutRole(
              role.withMemberships(
                  role.memberOf().stream().filter(each -> !isPredefined(each.role())).toList())),
          change);
    }
    return isUnknownToEarlierReleases(change)
        ? new ChangeRecord(NO_EFFECT, change)
        : new ChangeRecord(change, null);
  }

  /** The change that it stands for. */
  public CatalogChange content() {
    return newer == null ? change : newer;
  }

  private static boolean isUnknownToEarlierReleases(CatalogChange change) {
    return switch (change) {
      case CatalogChange.Bind _,
          CatalogChange.PutDefaultPrivileges _,
          CatalogChange.PutExtension _,
          CatalogChange.DropExtension _ ->
          true;
      case CatalogChange.SetOwner set ->
          !set.owner().object().kind().hasOwnerInOldFormats()
              || isPredefined(set.owner().owner())
              || set.owner().owner().equals(AccessControl.NO_USER);
      case CatalogChange.GrantPrivilege grant ->
          !grant.grant().object().kind().hasOwnerInOldFormats()
              || isPredefined(grant.grant().grantee());
      case CatalogChange.RevokePrivilege revoke ->
          !revoke.grant().object().kind().hasOwnerInOldFormats();
      case CatalogChange.PutComment put -> !put.comment().kind().isInOldFormats();
      default -> false;
    };
  }

  private static boolean isPredefined(String role) {
    return PredefinedRole.named(role) != null;
  }
}
