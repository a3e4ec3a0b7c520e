package io.phenixdb.sqltests.commands;

import io.phenixdb.sqltests.commands.Sessions.Finding;
import io.phenixdb.sqltests.generator.Draw;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.postgresql.core.TransactionState;

/**
 * The statements of one seed, on a new database of the engine and of PostgreSQL. Used once.
 *
 * <p>A sequence is a series of moves from three topics. The finale of the first then runs its rare
 * forms on new objects, where they succeed. A move has statements that {@code ;;} separates, and
 * then the probes of its topic compare the effects. {@code own ==> plain} gives PostgreSQL an
 * equivalent. If that is empty, the statement must succeed and change nothing that probes see.
 * Without {@code own}, only PostgreSQL runs it. A word with {@code @} is an action of {@link #act}.
 */
final class Sequence implements AutoCloseable {
  /** How often each move of the first topic is dealt. */
  private static final int ROUNDS = 2;

  private static final int MIN_MOVES = 30;
  private static final int KEY_BYTES = 32;

  private final Campaign campaign;
  private final Rules rules;
  private final long seed;
  private final Draw draw;
  private final Path folder;
  private final String postgresUrl;
  private final List<String> topics = new ArrayList<>();
  private final Map<String, String> constants = new HashMap<>();
  private final Expansion expansion;

  /** What has run, for the report of a finding. */
  private final List<String> script = new ArrayList<>();

  private Engine engine;
  private Sessions first;
  private Sessions second;

  /** The values that {@code @keep} took from the engine and from PostgreSQL. */
  private String keptOwn = "";

  private String keptPlain = "";

  /** The seeds take the topics in turn as their first. Every fourth has an encrypted database. */
  Sequence(Campaign campaign, long seed, Path folder, String postgresUrl)
      throws IOException, SQLException {
    this.campaign = campaign;
    this.rules = campaign.rules;
    this.draw = new Draw(new SplittableRandom(seed).nextLong());
    this.seed = seed;
    this.folder = folder;
    this.postgresUrl = postgresUrl;
    this.expansion = new Expansion(rules, draw, constants, this::operands);
    List<String> others = new ArrayList<>(rules.topics());
    topics.add(others.remove(Math.floorMod(seed, others.size())));
    topics.addAll(draw.some(others, 2, 2));
    constants.put("folder", folder.toString());
    constants.put("oracle_url", postgresUrl);
    Path directory = Files.createDirectory(folder.resolve("memory"));
    String settings = "change_feed = on\n";
    if (seed % 4 == 2) {
      settings += "encryption_key = " + addKey().toString().replace("\\", "/") + "\n";
      constants.put("encrypted", "");
    }
    Files.writeString(directory.resolve("settings.properties"), settings);
    open();
  }

  private Path addKey() throws IOException {
    byte[] key = new byte[KEY_BYTES];
    new SplittableRandom(draw.number(0, 1 << 30)).nextBytes(key);
    Path file = folder.resolve("key");
    Files.writeString(
        file,
        Base64.getEncoder().encodeToString(key) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private void open() throws SQLException {
    engine = new Engine(folder.resolve("memory"));
    first = Sessions.open(engine.url() + engine.name(), postgresUrl);
    second = Sessions.open(engine.url() + engine.name(), postgresUrl);
  }

  /** Runs until the two databases differ. */
  void run() throws IOException, SQLException {
    try {
      runMoves();
    } catch (Finding finding) {
      campaign.found(seed, script, finding);
    }
  }

  private void runMoves() throws IOException, SQLException {
    List<String> all = new ArrayList<>(List.of(Rules.BASE));
    all.addAll(topics);
    for (String topic : all) {
      for (String template : rules.of(topic, "setup")) {
        var _ = move(template);
      }
    }
    int left = Math.max(MIN_MOVES, ROUNDS * rules.of(topics.getFirst(), "move").size());
    for (int i = 0; left > 0; i++) {
      String topic = draw.chance(60) ? topics.getFirst() : draw.of(all);
      left -= topic.equals(topics.getFirst()) ? 1 : 0;
      constants.put("serial", Integer.toString(i));
      String template = expansion.deal(topic + " move", rules.of(topic, "move"));
      if (template.startsWith("$idle") && first.state() == TransactionState.OPEN && move("<end>")) {
        probe(first, all);
      }
      if (move(template)) {
        probe(first, List.of(Rules.BASE, topic));
      }
      if (first.state() == TransactionState.OPEN && draw.chance(20) && move("<end>")) {
        probe(first, all);
      }
    }
    var _ = move("COMMIT ;; @restart");
    for (String template : rules.of(topics.getFirst(), "finale")) {
      constants.put("serial", Integer.toString(script.size() + 1000));
      if (move(template)) {
        probe(first, List.of(topics.getFirst()));
      }
    }
    probe(first, rules.topics());
    var _ = move("<check_database>");
  }

  /** Returns whether the move may have changed something. */
  private boolean move(String template) throws IOException, SQLException {
    // These two have no alternatives, so a move that names the wrong one is left out.
    boolean idle = first.state() == TransactionState.IDLE;
    constants.remove(idle ? "open" : "idle");
    constants.put(idle ? "idle" : "open", "");
    Optional<String> move = expansion.of(template);
    boolean changes = false;
    for (String statement : move.map(text -> text.split(";;", -1)).orElse(new String[0])) {
      script.add(statement.strip());
      act(statement.strip());
      changes |= !statement.strip().startsWith("SELECT");
    }
    while (first.state() == TransactionState.FAILED) {
      script.add(expansion.of("<recovery>").orElseThrow());
      act(script.getLast());
    }
    return changes;
  }

  private void act(String statement) throws IOException, SQLException {
    String[] words = statement.split(" ", 2);
    switch (words[0]) {
      case "@second" -> judge(second, words[1]);
      case "@keep" -> keep(words[1]);
      case "@notifications" -> first.judgeNotifications();
      case "@key" -> addKey();
      case "@restart" -> {
        close();
        open();
        probe(first, List.of(Rules.BASE));
      }
      case "@branch" -> probeCopy(engine.url() + words[1]);
      case "@restored" -> {
        try (Engine restored = new Engine(Path.of(words[1]))) {
          probeCopy(restored.url() + restored.name());
        }
      }
      case "@login" -> logIn(words[1].split(" ", 2));
      case "" -> {}
      default -> judge(first, statement);
    }
  }

  private void judge(Sessions sessions, String statement) {
    String[] sides = statement.split("==>", -1);
    String own = sides[0].strip().replace("@kept", keptOwn);
    String plain = sides[sides.length - 1].strip().replace("@kept", keptPlain);
    if (own.isEmpty()) {
      if (Answer.of(sessions.postgres(), plain) instanceof Answer answer && answer.failed()) {
        throw new Finding("PostgreSQL refuses " + plain + "\n--   " + answer.message());
      }
      return;
    }
    Answer actual = Answer.of(sessions.engine(), own);
    if (campaign.isKnownRefusal(actual)) {
      // An open transaction must fail on both sides.
      var _ = Answer.of(sessions.postgres(), "SELECT 1 / 0");
      return;
    }
    try {
      campaign.count(own, sessions.judge(own, actual, plain, campaign.knownErrors));
    } catch (Finding finding) {
      if (!finding.harmless) {
        throw finding;
      }
      campaign.found(seed, script, finding);
    }
  }

  /** Later statements have the first value of this one in the place of {@code @kept}. */
  private void keep(String statement) {
    String[] sides = statement.split("==>", -1);
    Answer own = Answer.of(first.engine(), sides[0].strip());
    Answer plain = Answer.of(first.postgres(), sides[sides.length - 1]);
    if (!own.state().equals(plain.state())) {
      throw new Finding(statement + "\n--   " + own + ", not " + plain);
    }
    keptOwn = own.failed() ? "" : own.rows().getFirst().getFirst();
    keptPlain = plain.failed() ? "" : plain.rows().getFirst().getFirst();
    campaign.count(sides[0].strip(), own);
  }

  /** Runs a statement as a role, whose password is the kept value. */
  private void logIn(String[] roleAndStatement) throws SQLException {
    try (Sessions sessions =
        new Sessions(
            Sessions.connect(engine.url() + engine.name(), roleAndStatement[0], keptOwn),
            Sessions.connect(postgresUrl, roleAndStatement[0], ""))) {
      judge(sessions, roleAndStatement[1]);
    }
  }

  /** A copy of the database must answer as PostgreSQL does for the original. */
  private void probeCopy(String url) throws SQLException {
    try (Sessions sessions = Sessions.open(url, postgresUrl)) {
      probe(sessions, List.of(Rules.BASE, "tables"));
      judge(sessions, expansion.of("<check_database>").orElseThrow());
    }
  }

  private void probe(Sessions sessions, List<String> ofTopics) {
    for (String topic : ofTopics.stream().distinct().toList()) {
      for (String template : rules.of(topic, "probe")) {
        expansion.of(template).ifPresent(query -> probe(sessions, query));
      }
    }
  }

  private void probe(Sessions sessions, String query) {
    Answer expected =
        sessions.judge(query, Answer.of(sessions.engine(), query), query, campaign.knownErrors);
    if (expected.failed()) {
      throw new Finding("A probe fails on both: " + query + "\n--   " + expected.message());
    }
  }

  private List<String> operands(Rules.Source source, String query) {
    Answer answer =
        Answer.of(source == Rules.Source.ENGINE ? first.engine() : first.postgres(), query);
    if (answer.failed()) {
      throw new Finding("A rule's query fails: " + query + "\n--   " + answer.message());
    }
    return answer.firstColumn();
  }

  @Override
  public void close() throws SQLException {
    try {
      first.close();
      second.close();
    } finally {
      engine.close();
    }
  }
}
