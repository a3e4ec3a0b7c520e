package io.phenixdb.torture.races;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.jetbrains.lincheck.util.LoggingLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The concurrent cores give answers that some order of the calls explains: Lincheck runs random
 * scenarios of three threads through their interleavings.
 */
@Tag("long")
class LinearizabilityTest {
  /** Loops that turn more often are taken to hang; the rows of a block alone take 64 words. */
  private static final int LOOP_BOUND = 1000;

  @ParameterizedTest
  @ValueSource(
      classes = {
        LongHashTableRace.class,
        KeyIndexRace.class,
        VersionsRace.class,
        SequenceRace.class,
        SnapshotRace.class
      })
  void someOrderExplainsTheAnswers(Class<?> race) {
    check(race, 1, 20);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        LongHashTableRace.class,
        KeyIndexRace.class,
        VersionsRace.class,
        SequenceRace.class,
        SnapshotRace.class
      })
  void someOrderExplainsTheAnswersOfManyScenarios(Class<?> race) {
    check(race, 3 * Integer.getInteger("phenix.test.scale", 1), 60);
  }

  private static void check(Class<?> race, int scenarios, int interleavings) {
    new ModelCheckingOptions()
        .iterations(scenarios)
        .invocationsPerIteration(interleavings)
        .threads(3)
        .actorsPerThread(3)
        .loopBound(LOOP_BOUND)
        .logLevel(LoggingLevel.ERROR)
        .check(race);
    new StressOptions()
        .iterations(scenarios)
        .invocationsPerIteration(interleavings)
        .threads(3)
        .actorsPerThread(4)
        .logLevel(LoggingLevel.ERROR)
        .check(race);
  }
}
