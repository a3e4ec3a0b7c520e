package io.phenixdb.storage.catalog.access;

import io.phenixdb.storage.runtime.protocol.NotSent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The role that owns an object. An object without one belongs to the superusers.
 *
 * @param revoked the privileges that were revoked from the owner; null for none
 */
public record ObjectOwner(
    SecuredObject object, String owner, @NotSent @Nullable List<Privilege> revoked) {
  public ObjectOwner {
    revoked =
        revoked == null || revoked.isEmpty() ? null : revoked.stream().distinct().sorted().toList();
  }

  /** An owner with all privileges. */
  public ObjectOwner(SecuredObject object, String owner) {
    this(object, owner, null);
  }
}
