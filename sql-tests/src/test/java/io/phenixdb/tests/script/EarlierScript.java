package io.phenixdb.tests.script;

import io.phenixdb.tests.script.Databases.Way;
import io.phenixdb.tests.script.SqlScript.Block;
import io.phenixdb.tests.script.SqlScript.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A SQL script as an earlier release had it, with the expectations for one port. Immutable. */
public final class EarlierScript {
  /** How the outcome of a block differs from the expected one. */
  public enum Change {
    /** It expected an error, and succeeds. */
    ACCEPTED,
    /** It expected no error, and fails. */
    REFUSED,
    /** It has another result or another error. */
    CHANGED
  }

  /** A block that does not do what it expects. */
  public record Difference(int line, Change change, String details) {}

  private final String name;
  private final boolean postgres;
  private final List<Block> blocks;

  private EarlierScript(String name, boolean postgres, List<Block> blocks) {
    this.name = name;
    this.postgres = postgres;
    this.blocks = blocks;
  }

  /** Parses a script for the PostgreSQL port or for the port of our driver. */
  public static EarlierScript parse(String name, String text, boolean postgres) {
    return new EarlierScript(name, postgres, SqlScript.parse(name, text).blocks());
  }

  /** The script with the results on the PostgreSQL port that a later version gives its blocks. */
  public EarlierScript withVariantsOf(String laterText) {
    List<Block> later = new ArrayList<>(SqlScript.parse(name, laterText).blocks());
    List<Block> merged = new ArrayList<>();
    for (Block block : blocks) {
      int match = later.stream().map(each -> plain(each, 0)).toList().indexOf(plain(block, 0));
      Block variant = match < 0 ? null : later.remove(match).postgres();
      merged.add(postgres && variant != null ? plain(variant, block.line()) : block);
    }
    return new EarlierScript(name, postgres, merged);
  }

  /** Whether today's script of this name begins with the same blocks, so that it tests them. */
  public boolean isPartOfCurrentScript() throws IOException {
    try (InputStream in = EarlierScript.class.getResourceAsStream("/scripts/" + name)) {
      if (in == null) {
        return false;
      }
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      List<Block> current = parse(name, text, postgres).expectations();
      return current.size() >= blocks.size()
          && current.subList(0, blocks.size()).equals(expectations());
    }
  }

  /** Runs the script on a new database. A plan may have any text, since plans are not promised. */
  public List<Difference> run() throws Exception {
    SqlScript script = new SqlScript(name, blocks, Set.of(), Set.of());
    List<Difference> differences = new ArrayList<>();
    for (Scripts.Difference found : Scripts.run(script, postgres ? Way.POSTGRES : Way.REMOTE)) {
      Kind expected = found.block().kind();
      boolean fails = !found.outcome().state().isEmpty();
      if (expected != Kind.PLAN || fails) {
        Change change =
            fails == (expected == Kind.ERROR)
                ? Change.CHANGED
                : fails ? Change.REFUSED : Change.ACCEPTED;
        differences.add(
            new Difference(
                found.block().line(), change, String.valueOf(found.failure().getMessage())));
      }
    }
    return differences;
  }

  private List<Block> expectations() {
    return blocks.stream()
        .map(block -> postgres ? Objects.requireNonNullElse(block.postgres(), block) : block)
        .map(block -> plain(block, 0))
        .toList();
  }

  private static Block plain(Block block, int line) {
    return new Block(line, block.kind(), block.argument(), block.sql(), block.rows(), null);
  }
}
