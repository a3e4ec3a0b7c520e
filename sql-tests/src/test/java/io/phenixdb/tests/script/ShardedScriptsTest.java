package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Databases.Way;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("long")
@Tag("required")
class ShardedScriptsTest {
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResultsOnFourShards() throws Exception {
    return Scripts.tests(Way.SHARDED);
  }
}
