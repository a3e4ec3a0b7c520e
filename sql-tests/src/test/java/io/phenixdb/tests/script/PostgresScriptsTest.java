package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Databases.Way;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

class PostgresScriptsTest {
  private static final Set<String> QUICK =
      Set.of(
          "constraint-kinds.sqltest",
          "disabled-triggers.sqltest",
          "schema-usage.sqltest",
          "vector-filters.sqltest");

  @TestFactory
  Stream<DynamicTest> someScriptsHaveTheirResults() throws Exception {
    return Scripts.tests(Way.POSTGRES).filter(test -> QUICK.contains(test.getDisplayName()));
  }

  @Tag("long")
  @Tag("required")
  @TestFactory
  Stream<DynamicTest> allScriptsHaveTheirResults() throws Exception {
    return Scripts.tests(Way.POSTGRES);
  }
}
