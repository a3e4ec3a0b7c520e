package io.phenixdb.torture;

import io.phenixdb.sqltests.help.HelpPages;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class HelpTest {
  @Test
  void thePageOfTheCommandIsItsHelp() throws IOException {
    HelpPages.requireCurrent(
        "torture",
        new CommandLine(new TortureCommand()).getUsageMessage(CommandLine.Help.Ansi.OFF));
  }
}
