package io.phenixdb.sqltests.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Makes the archive, unpacks it elsewhere and uses it. */
@Tag("long")
@Timeout(Artifacts.BUILD_SECONDS)
class DistributionTest {
  @Test
  void theArchiveWorksWhereItIsUnpacked() throws Exception {
    Artifacts.build();
    String archive = Artifacts.run("./phenix", "dist", "--no-build").strip();
    assertTrue(Artifacts.run("packaging/verify-dist", archive).contains("works"));

    List<String> files = Artifacts.run("tar", "tzf", archive).lines().toList();
    assertEquals(List.of(), files.stream().filter(file -> file.contains("calcite-core")).toList());
  }
}
