package io.phenixdb.benchmarks.startup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loading classes and linking lambdas is most of the time before a first row. */
@Tag("long")
class LoadedClassesTest {
  private static final int MAX_CLASSES = 8_000;

  @Test
  void aSmallSchemaLoadsABoundedNumberOfClasses() throws IOException {
    int classes =
        PlainStartBenchmark.start(System.getProperty("java.class.path"), "jdbc:phenix:mem:shop")
            .classes();
    assertTrue(
        classes <= MAX_CLASSES, classes + " classes; find the new ones with -Xlog:class+load");
  }
}
