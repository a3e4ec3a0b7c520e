package io.phenixdb.torture.sql;

import io.phenixdb.sqltests.judge.Report;
import io.phenixdb.sqltests.judge.Search;
import io.phenixdb.sqltests.judge.Setup;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Path;

/** Generated statements over one random schema, compared with the reference evaluator. */
final class RandomQueriesCampaign implements Campaign {
  @Override
  public String name() {
    return "random-queries";
  }

  @Override
  public void run(long seed, Path work, Tally tally) {
    Report report = new Report();
    new Search(report, Search.USUAL_REPLAYS).run(Setup.of(seed, null), seed);
    tally.count("queries", report.count(Report.STATEMENTS, Report.QUERIES));
    tally.count("compared", report.count(Report.VERDICTS, Report.RIGHT));
    report.findings().forEach(finding -> tally.fail("WRONG", finding));
  }
}
