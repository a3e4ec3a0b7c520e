package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Databases.Way;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Each script needs a new cluster, so all of them run only with {@code -Dphenix.test.scale}. */
class ClusterScriptsTest {
  private static final Set<String> SOME =
      Set.of(
          "constraint-kinds",
          "error-fields",
          "ordered-indexes",
          "row-security-search",
          "text-variants",
          "valid-time",
          "vector-filters");

  @TestFactory
  Stream<DynamicTest> oneScriptHasItsResults() throws Exception {
    return Scripts.tests(Way.CLUSTER)
        .filter(test -> test.getDisplayName().equals("referential-actions.sqltest"));
  }

  @Tag("long")
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsOnTheShardsOfACluster() throws Exception {
    boolean all =
        Integer.getInteger("phenix.test.scale", 1) > 1
            || System.getProperty("phenix.script") != null;
    return Scripts.tests(Way.CLUSTER)
        .filter(test -> all || SOME.contains(test.getDisplayName().replace(".sqltest", "")));
  }
}
