package io.phenixdb.sqltests.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RandomQueryCampaignTest {

  @Test
  void randomQueriesHaveTheAnswersOfTheOracles() throws Exception {
    check(new RandomQueryCampaign(20_260_101).run(200));
  }

  @Test
  @Tag("long")
  void manyRandomQueriesHaveTheAnswersOfTheOracles() throws Exception {
    check(
        new RandomQueryCampaign(20_260_101)
            .run(2_000 * Integer.getInteger("phenix.test.scale", 1)));
  }

  private static void check(RandomQueryCampaign.Outcome outcome) {
    assertEquals(List.of(), outcome.findings());
    assertTrue(
        outcome.refused() < outcome.queries() / 5,
        () -> outcome.refused() + " of " + outcome.queries() + " queries were not compared");
  }

  @Test
  @Tag("long")
  void theSameSeedRunsTheSameQueries() throws Exception {
    RandomQueryCampaign.Outcome first = new RandomQueryCampaign(3).run(100);
    assertEquals(first, new RandomQueryCampaign(3).run(100));
    assertEquals(100, first.queries());
  }
}
