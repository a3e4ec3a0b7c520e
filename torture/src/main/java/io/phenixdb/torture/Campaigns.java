package io.phenixdb.torture;

import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.cluster.NodeFaultsCampaign;
import io.phenixdb.torture.cluster.NodeListCampaign;
import io.phenixdb.torture.cluster.RollingUpgradeCampaign;
import io.phenixdb.torture.isolation.ListAppendCampaign;
import io.phenixdb.torture.sql.SqlCampaigns;
import io.phenixdb.torture.storage.StorageCampaigns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The campaigns by part. Stateless. */
final class Campaigns {
  private Campaigns() {}

  /**
   * The campaigns of a part; all of them but those of clusters, whose cases take minutes.
   *
   * @param isLate whether such a case is to end with the faults that it has had
   * @param release the folder of an earlier release to upgrade clusters from, or null
   */
  static List<Campaign> of(Part part, BooleanSupplier isLate, @Nullable Path release) {
    if (part == Part.CLUSTER && release != null) {
      return List.of(new RollingUpgradeCampaign(release));
    } else if (part == Part.CLUSTER) {
      return List.of(
          new NodeFaultsCampaign(isLate),
          new NodeListCampaign(isLate),
          NodeFaultsCampaign.withForwardedWrites(isLate));
    }
    List<Campaign> campaigns = new ArrayList<>();
    if (part != Part.SQL) {
      campaigns.addAll(StorageCampaigns.all());
      campaigns.add(new ListAppendCampaign(0));
      campaigns.add(new ListAppendCampaign(3));
    }
    if (part != Part.STORAGE) {
      campaigns.addAll(SqlCampaigns.all());
    }
    return campaigns;
  }

  /** What can be asked for. */
  enum Part {
    ALL,
    STORAGE,
    SQL,
    CLUSTER
  }
}
