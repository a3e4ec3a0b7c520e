package io.phenixdb.sqltests.help;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The pages in {@code docs/help}, from which the launcher answers {@code --help} without building.
 * Each module's tests compare them with what its commands print. Stateless.
 */
public final class HelpPages {
  private HelpPages() {}

  /**
   * Compares a page with the command's own help.
   *
   * @throws AssertionError when they differ; the message names a file with the right text
   */
  public static void requireCurrent(String page, String help) throws IOException {
    Path file = Path.of("..", "docs", "help", page + ".txt");
    String text = help.replace(System.lineSeparator(), "\n");
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Path folder = Files.createDirectories(Path.of("target", "help"));
      Path right = Files.writeString(folder.resolve(page + ".txt"), text);
      throw new AssertionError(
          "docs/help/" + page + ".txt is out of date: replace it with " + right.toAbsolutePath());
    }
  }
}
