package io.phenixdb.torture.sql;

import io.phenixdb.torture.branch.BranchCampaign;
import io.phenixdb.torture.branch.DatabasesCampaign;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.schema.SchemaChangeCampaign;
import io.phenixdb.torture.tenants.TenantIsolationCampaign;
import java.util.List;

/** The campaigns of {@code ./phenix torture sql}, in the order in which they take turns. */
public final class SqlCampaigns {
  private SqlCampaigns() {}

  /** All of them. */
  public static List<Campaign> all() {
    return List.of(
        new RandomQueriesCampaign(),
        new DyingClientsCampaign(),
        new AggregatesCampaign(),
        new ShardsCampaign(),
        new SchemaChangeCampaign(),
        new BranchCampaign(),
        new DatabasesCampaign(),
        new TenantIsolationCampaign());
  }
}
