package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.WireName;
import org.jspecify.annotations.Nullable;

/**
 * A catalog change in the commit log and in messages between nodes.
 *
 * @param newer never written; in the logs and messages of 0.5.0 it holds the real change, and
 *     {@code change} a substitute
 */
@WireName("StorageProtocol.Change")
public record ChangeRecord(CatalogChange change, @Nullable CatalogChange newer) {
  /** The record of a change. */
  public static ChangeRecord of(CatalogChange change) {
    return new ChangeRecord(change, null);
  }

  /** The change that it stands for. */
  public CatalogChange content() {
    return newer == null ? change : newer;
  }
}
