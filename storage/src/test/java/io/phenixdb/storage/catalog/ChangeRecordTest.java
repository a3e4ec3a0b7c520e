package io.phenixdb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node of an earlier release reads during a rolling upgrade. */
class ChangeRecordTest {
  private static final SecuredObject TYPE = SecuredObject.of(SecuredObject.Kind.TYPE, 7);

  /** The members that release 7e9813f1 knows. */
  record Released(CatalogChange change) {}

  private static <T extends Record> T read(CatalogChange change, Class<T> as) {
    String text = JsonText.write(RecordJson.toJson(ChangeRecord.of(change)));
    return RecordJson.fromJson(JsonText.read(text, "test"), as, "test");
  }

  @Test
  void itSkipsTheKindsOfObjectsThatItLacks() {
    CatalogVersion empty = CatalogVersion.empty();
    for (CatalogChange change :
        List.of(
            new CatalogChange.SetOwner(new ObjectOwner(TYPE, "ann")),
            new CatalogChange.SetOwner(
                new ObjectOwner(SecuredObject.collation("main", "c"), "ann")),
            new CatalogChange.PutComment(
                Comment.on(SecuredObject.of(SecuredObject.Kind.GRAPH, 8), "text")))) {
      CatalogChange seen = read(change, Released.class).change();
      assertNotEquals(change, seen);
      assertEquals(empty.contents(), empty.apply(seen, 0).contents());
      assertEquals(change, read(change, ChangeRecord.class).content());
    }
  }

  @Test
  void itReadsTheOthers() {
    CatalogChange change =
        new CatalogChange.SetOwner(new ObjectOwner(SecuredObject.schema("main"), "ann"));
    assertEquals(change, read(change, Released.class).change());
  }
}
