package io.phenixdb.storage.catalog;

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
      case CatalogChange.Bind _ -> true;
      case CatalogChange.SetOwner set -> !set.owner().object().kind().hasOwnerInOldFormats();
      case CatalogChange.GrantPrivilege grant ->
          !grant.grant().object().kind().hasOwnerInOldFormats();
      case CatalogChange.RevokePrivilege revoke ->
          !revoke.grant().object().kind().hasOwnerInOldFormats();
      case CatalogChange.PutComment put -> !put.comment().kind().isInOldFormats();
      default -> false;
    };
  }
}
