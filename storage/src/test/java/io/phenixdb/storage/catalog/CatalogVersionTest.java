package io.phenixdb.storage.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.lang.ref.Reference;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A commit takes over the versions that its transaction has computed. */
class CatalogVersionTest {
  private final CatalogVersion base = CatalogVersion.empty();
  private final CatalogChange first = new CatalogChange.CreateSchema("a");
  private final CatalogChange second = new CatalogChange.CreateSchema("b");

  @Test
  void repeatedChangesShareTheirResultUnderANewNumber() {
    CatalogVersion between = base.apply(first, -1);
    CatalogVersion uncommitted = between.apply(second, -2);
    CatalogVersion committed = base.apply(first, 1).apply(second, 1);
    assertSame(uncommitted.schemas, committed.schemas);
    assertEquals(1, committed.version());
    Reference.reachabilityFence(between);
  }

  @Test
  void anotherChangeIsComputed() {
    CatalogVersion undone = base.apply(first, -1);
    assertEquals(Set.of(Catalog.DEFAULT_SCHEMA, "b"), base.apply(second, 1).schemas());
    Reference.reachabilityFence(undone);
  }

  @Test
  void aChangeOfAnotherVersionIsComputed() {
    CatalogVersion uncommitted = base.apply(first, -1);
    assertEquals(
        Set.of(Catalog.DEFAULT_SCHEMA, "a", "b"), base.apply(second, 1).apply(first, 2).schemas());
    Reference.reachabilityFence(uncommitted);
  }
}
