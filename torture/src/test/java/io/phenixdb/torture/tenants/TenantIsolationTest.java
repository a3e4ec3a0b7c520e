package io.phenixdb.torture.tenants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.tenants.TenantSchema.Form;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TenantIsolationTest {
  @Test
  void tenantsThatDifferByASettingSeeOnlyTheirRows() {
    run(new TenantSchema(false, Form.DIRECT, "RPI", true, true, false));
  }

  @Test
  void tenantsThatAreRolesSeeOnlyTheirRows() {
    run(new TenantSchema(true, Form.FUNCTION_WITH_TABLE, "HNSW", true, false, true));
  }

  @Test
  void tenantsSeeOnlyTheirRowsThroughFlightSqlAndGraphQl() throws Exception {
    TenantSchema schema = new TenantSchema(false, Form.FUNCTION, "RPI", true, true, false);
    Tally tally = new Tally();
    try (PortProbe ports = new PortProbe(schema)) {
      new TenantIsolationCampaign()
          .run(schema, new Random(Long.getLong("phenix.seed", 1)), 40, tally, ports);
      assertTrue(ports.checks() >= 8);
    }
    assertEquals(List.of(), tally.failures());
  }

  @Test
  void tenantsSeeOnlyTheirRowsThroughTokens() {
    run(
        new TenantIsolationCampaign(true),
        new TenantSchema(false, Form.FUNCTION_WITH_TABLE, "RPI", true, true, true));
  }

  private static void run(TenantSchema schema) {
    run(new TenantIsolationCampaign(), schema);
  }

  private static void run(TenantIsolationCampaign campaign, TenantSchema schema) {
    long seed = Long.getLong("phenix.seed", 1);
    Tally tally = new Tally();
    campaign.run(schema, new Random(seed), 80, tally);
    assertEquals(List.of(), tally.failures(), "seed " + seed);
    for (String step :
        List.of("queries", "changes", "disguises", "settings", "refused", "upkeep")) {
      assertTrue(tally.counts().containsKey(step), tally.counts().toString());
    }
  }
}
