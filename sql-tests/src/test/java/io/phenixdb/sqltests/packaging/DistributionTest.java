package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Makes the archive of what this build has built, unpacks it elsewhere and uses it. */
@Tag("long")
class DistributionTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final int MOST_MINUTES = 5;

  private static String run(String... command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).directory(ROOT.toFile());
    builder.redirectErrorStream(true);
    builder.environment().put("PHENIX_AOT", "off"); // recording classes takes longer than the rest
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(MOST_MINUTES, TimeUnit.MINUTES), output);
    assertEquals(0, process.exitValue(), output);
    return output;
  }

  @Test
  void theArchiveWorksWhereItIsUnpacked() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")), "there is no POSIX shell");
    assumeTrue(
        Files.exists(ROOT.resolve("server/target/licenses/THIRD-PARTY.txt")),
        "the server is not packaged: run mvn verify without -Dquick");
    String archive = run("./phenix", "dist", "--no-build").strip();
    assertTrue(run("packaging/verify-dist", archive).contains("works"));
  }
}
