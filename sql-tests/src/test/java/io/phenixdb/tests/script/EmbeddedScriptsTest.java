package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Databases.Way;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

class EmbeddedScriptsTest {
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheirResults() throws Exception {
    return Scripts.tests(Way.EMBEDDED);
  }
}
