package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.EventJournal.AuditEvent;
import io.phenixdb.storage.engine.ServerAudit.Source;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Sha256;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * The audit trail: who did what and when, each entry with the SHA-256 of the one before, so that
 * one that is changed or taken out in the middle is noticed. Thread-safe.
 *
 * <p>An entry: 32 bytes hash of the entry before (zeros for the first), u64 number, u64
 * milliseconds since 1970, u64 log index or 0, three strings: kind, actor, detail. An event of
 * another database of the server has two more: its name and its id.
 */
public final class AuditTrail extends Journal {
  private static final int HASH_BYTES = 32;

  /** The maximum bytes of a detail. A longer one is truncated and marked. */
  private static final int MAX_DETAIL_BYTES = 64 << 10;

  private byte[] lastHash;
  private long lastNumber;
  private final Map<Source, LastCommit> lastCommits;

  private record Entry(
      byte[] before, byte[] hash, Source source, long logIndex, AuditEvent event) {}

  /** The last commit of a database that has events in the trail, and how many it has. */
  private record LastCommit(long logIndex, int events) {
    static final LastCommit NONE = new LastCommit(0, 0);

    static void count(Map<Source, LastCommit> all, Source source, long logIndex) {
      LastCommit last = all.getOrDefault(source, NONE);
      if (logIndex > 0 && logIndex >= last.logIndex) {
        all.put(source, new LastCommit(logIndex, logIndex == last.logIndex ? last.events + 1 : 1));
      }
    }
  }

  private AuditTrail(JournalQueue queue, Ends ends) {
    super(queue);
    this.lastHash = ends.hash;
    this.lastNumber = ends.number;
    this.lastCommits = ends.commits;
  }

  /** What is learned while everything is read at opening. */
  private static final class Ends {
    byte[] hash = new byte[HASH_BYTES];
    long number;
    final Map<Source, LastCommit> commits = new HashMap<>();
    boolean unordered;

    boolean see(Entry entry) {
      unordered |= entry.event().number() <= number;
      // The longest chain goes on: a clock that was wrong has once made it branch.
      if (entry.event().number() > number) {
        hash = entry.hash();
        number = entry.event().number();
      }
      LastCommit.count(commits, entry.source(), entry.logIndex());
      return true;
    }
  }

  /** Opens or creates the trail of a folder. */
  public static AuditTrail open(Encryption files, Path folder, Clock clock) throws IOException {
    Ends ends = new Ends();
    JournalQueue queue =
        JournalQueue.open(files, folder, clock, (number, in) -> ends.see(read(in)), last -> last);
    if (ends.unordered) {
      queue.sealAgain();
    }
    return new AuditTrail(queue, ends);
  }

  /**
   * Appends the definitions of a commit, except those that the trail has: a crash or a full disk
   * may have come between two of them.
   */
  public synchronized void appendDefinitions(
      Source source, long atMillis, long logIndex, List<String> details) {
    LastCommit last = lastCommits.getOrDefault(source, LastCommit.NONE);
    if (logIndex >= last.logIndex()) {
      details.stream()
          .skip(logIndex == last.logIndex() ? last.events() : 0)
          .forEach(detail -> append(source, atMillis, logIndex, "DEFINITION", "", detail));
    }
  }

  /**
   * Appends an entry.
   *
   * @param logIndex of the commit that it tells of, or 0
   */
  public synchronized void append(
      Source source, long atMillis, long logIndex, String kind, String actor, String detail) {
    ByteWriter out = new ByteWriter(256);
    out.putBytes(lastHash, 0, HASH_BYTES);
    out.putLong(lastNumber + 1);
    out.putLong(atMillis);
    out.putLong(logIndex);
    out.putString(kind);
    out.putString(actor);
    out.putString(bounded(detail));
    if (!source.equals(Source.OWN)) {
      out.putString(source.database());
      out.putString(source.id());
    }
    byte[] content = out.toByteArray();
    queue.append(content);
    lastHash = hash(content);
    lastNumber++;
    LastCommit.count(lastCommits, source, logIndex);
  }

  private static String bounded(String detail) {
    byte[] bytes = detail.getBytes(StandardCharsets.UTF_8);
    return bytes.length <= MAX_DETAIL_BYTES
        ? detail
        : new String(bytes, 0, MAX_DETAIL_BYTES, StandardCharsets.UTF_8)
            + "... ("
            + bytes.length
            + " bytes)";
  }

  private static byte[] hash(byte[] content) {
    return Sha256.digest().digest(content);
  }

  private static Entry read(ByteReader in) {
    byte[] content = in.getBytes(in.remaining());
    ByteReader fields = new ByteReader(content, "an entry of the audit trail");
    byte[] before = fields.getBytes(HASH_BYTES);
    long number = fields.getLong();
    long atMillis = fields.getLong();
    long logIndex = fields.getLong();
    String kind = fields.getString();
    String actor = fields.getString();
    String detail = fields.getString();
    Source source =
        fields.remaining() == 0 ? Source.OWN : new Source(fields.getString(), fields.getString());
    byte[] hash = hash(content);
    return new Entry(
        before,
        hash,
        source,
        logIndex,
        new AuditEvent(
            number,
            atMillis,
            kind,
            actor,
            detail,
            HexFormat.of().formatHex(hash),
            source.database()));
  }

  /** All entries that are kept, oldest first. */
  public List<AuditEvent> events() {
    return entries().stream().map(Entry::event).toList();
  }

  private List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    queue.read((number, in) -> entries.add(read(in)));
    // Releases that began a file by the calendar mixed them up when the clock had been wrong.
    entries.sort(Comparator.comparingLong(entry -> entry.event().number()));
    return entries;
  }

  /**
   * Verifies the chain: each entry but the oldest continues one that is there. A sentence for what
   * is wrong with it, or none.
   */
  public List<String> verify() {
    List<String> problems = new ArrayList<>(queue.verifySealed());
    List<Entry> entries = new ArrayList<>();
    try {
      entries.addAll(entries());
    } catch (DatabaseException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
    Map<ByteBuffer, Long> numbers = new HashMap<>();
    for (Entry entry : entries) {
      long number = entry.event().number();
      Long before = numbers.get(ByteBuffer.wrap(entry.before()));
      if (!numbers.isEmpty() && (before == null || before != number - 1)) {
        problems.add(
            "the audit trail is broken: entry " + number + " does not continue one before it");
      }
      numbers.put(ByteBuffer.wrap(entry.hash()), number);
    }
    return problems;
  }
}
