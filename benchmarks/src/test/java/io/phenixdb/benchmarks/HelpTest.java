package io.phenixdb.benchmarks;

import io.phenixdb.sqltests.help.HelpPages;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class HelpTest {
  @Test
  void thePageOfTheCommandIsItsHelp() throws IOException {
    HelpPages.requireCurrent(
        "bench", new CommandLine(new BenchCommand()).getUsageMessage(CommandLine.Help.Ansi.OFF));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adaptive",
        "branch",
        "catalog",
        "embeddings",
        "features",
        "forecast",
        "live",
        "recall",
        "regress",
        "series",
        "slt",
        "text",
        "time"
      })
  void thePageOfASuiteIsItsHelp(String suite) throws IOException {
    HelpPages.requireCurrent(
        "bench-" + suite,
        new CommandLine(Main.subcommand(suite)).getUsageMessage(CommandLine.Help.Ansi.OFF));
  }
}
