package io.phenixdb.storage.catalog;

import io.phenixdb.storage.protocol.WireName;
import org.jspecify.annotations.Nullable;

/**
 * A catalog change in the commit log and in messages between nodes. Earlier releases skip unknown
 * members but refuse unknown kinds of changes, so bindings travel beside a change without effect.
 */
@WireName("StorageProtocol.Change")
public record ChangeRecord(CatalogChange change, CatalogChange.@Nullable Bind bind) {
  private static final CatalogChange NO_EFFECT =
      new CatalogChange.PutComment(new Comment(Comment.Kind.SCHEMA, 0, "", ""));

  /** The record of a change. */
  public static ChangeRecord of(CatalogChange change) {
    return change instanceof CatalogChange.Bind bind
        ? new ChangeRecord(NO_EFFECT, bind)
        : new ChangeRecord(change, null);
  }

  /** The change that it stands for. */
  public CatalogChange content() {
    return bind == null ? change : bind;
  }
}
