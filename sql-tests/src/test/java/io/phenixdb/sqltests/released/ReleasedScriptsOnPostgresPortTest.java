package io.phenixdb.sqltests.released;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

@Tag("long")
@Tag("required")
class ReleasedScriptsOnPostgresPortTest {
  @TestFactory
  List<DynamicTest> releasedScriptsDifferOnlyWhereListed() throws Exception {
    return ReleasedScripts.tests(KnownDifference.Port.POSTGRES);
  }
}
