package io.phenixdb.storage.engine;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A log that several machines agree upon: each is given the same entries in the same order. One of
 * them leads at a time, which alone appends; its time in office is a term, and terms have ascending
 * numbers. Thread-safe.
 */
public interface SharedLog extends AutoCloseable {

  /** What an empty entry claims as its term to have all machines discard the entries before it. */
  long DISCARDING_TERM = -1;

  /** Tells this log from all others, also from later ones of the same database. */
  long id();

  /** Whether this machine begins the log, so that no other has the database yet. */
  boolean isNew();

  /** The most bytes that an entry may have. */
  int maxEntryBytes();

  /**
   * Begins to give entries to a reader; called once. After an opening those come again that {@link
   * Reader#keep} had not yet told of.
   */
  void start(Reader reader);

  /**
   * Appends an entry while this machine leads; called by one thread, which need not wait for the
   * earlier entries. If one of those is lost, so is this.
   *
   * @return completes once the entry was delivered to the local reader; fails if its outcome is
   *     unknown, after which nothing may be appended in this term
   */
  CompletableFuture<?> append(ByteBuffer entry);

  /**
   * Completes once this node has received every entry that the log had at the call; fails if the
   * end of the log cannot be determined.
   */
  CompletableFuture<?> catchUp();

  /**
   * Has all machines delete the entries so far, if this one leads and all of them have those.
   *
   * @param check throws when the caller is cancelled
   * @return whether this machine has deleted them
   */
  default boolean erase(Runnable check) {
    return false;
  }

  /** Called by the reader: no machine needs the entries before an index any more. */
  default void discardBefore(long index) {}

  /** The automatic recovery of this node; null if it must be reopened manually. */
  @Nullable NodeRecovery recovery();

  /** What keeps the other shards of this log's database; null if it cannot have any. */
  default @Nullable ShardHosting hosting() {
    return null;
  }

  /**
   * Whether all nodes are known to speak a {@link io.phenixdb.storage.runtime.protocol.Since
   * revision} of the protocol. It may ask them.
   */
  boolean allNodesHave(int revision);

  /** The leader's name for users, or an empty text if there is no known leader. */
  String leader();

  /** Opens a channel to the leader; null while no other machine is known to lead. */
  @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver);

  /** Names who answers the channels that other machines open. */
  void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer);

  /** How far each of the others is; none where another one leads. */
  List<Progress> progress();

  /**
   * What the leader knows of another machine.
   *
   * @param storedIndex the last entry that is on its disk
   * @param appliedIndex the last entry that it was told to apply
   * @param lagEntries how many that most have agreed upon it has not stored
   * @param lagMillis for how long there have been entries that it has not stored
   * @param silentMillis since when it has not answered
   */
  record Progress(
      String id,
      long storedIndex,
      long appliedIndex,
      long lagEntries,
      long lagMillis,
      long silentMillis) {
    private static final long SILENCE_MILLIS = 5_000;

    /** Whether it answers, and takes what it is sent. */
    public boolean isStreaming() {
      return silentMillis < SILENCE_MILLIS;
    }
  }

  /** Whether the others count on this machine; one that has left is given nothing any more. */
  boolean isMember();

  /** All machines, as far as this one knows them, and this one. */
  List<Member> members();

  /**
   * Changes the list of machines; called where one leads. Returns when most machines of the new
   * list have agreed to it, and one that comes has everything.
   *
   * @param alive called now and then while nothing has been changed yet; what it throws ends that
   * @throws io.phenixdb.storage.error.DatabaseException 42704, 42710, 55000 or 55006 when nothing
   *     was changed, 08007 when that is open
   */
  void change(NodeChange change, Runnable alive);

  /** The term and the index of an entry. */
  record EntryId(long term, long index) {}

  /** What a machine does for the log. */
  enum MemberRole {
    /** It appends; all others follow it. */
    LEADER,
    /** It counts when the machines agree, and may lead. */
    FOLLOWER,
    /** It reads along, but neither counts nor leads. */
    REPLICA,
    /** It is no part of the list yet, or any more. */
    OUTSIDE;

    /** As users read it. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A machine that reads the log.
   *
   * @param self whether it is this one
   * @param lastIndex the last entry that it is known to have; -1 when only the leader knows
   */
  record Member(String id, String address, boolean self, MemberRole role, long lastIndex) {}

  /** Gives nothing to the reader any more, and lets another machine lead. */
  @Override
  void close();

  /**
   * What a machine does with the entries. One thread at a time calls {@link #accept}, {@link
   * #begin}, {@link #lead} and {@link #keep}.
   */
  interface Reader {
    /**
     * Takes an entry.
     *
     * @param term in which it got into the log
     * @param index its place in the log
     * @param entry not valid after the call
     * @throws RuntimeException when it could not be taken: then no further one may be given
     */
    void accept(long term, long index, ByteBuffer entry);

    /**
     * A term has begun whose first entries hold nothing for the reader: all entries of earlier
     * terms have been given.
     */
    void begin(long term);

    /** This machine leads from now on; all entries of earlier terms have been given. */
    void lead(long term);

    /** This machine does not lead any more. */
    void follow();

    /**
     * An entry that holds no commit, wherever it stands in the log.
     *
     * @param claimedTerm 0 or {@link #DISCARDING_TERM}, which no leader has
     */
    ByteBuffer emptyEntry(long claimedTerm, int paddingBytes);

    /** The index of the last entry that the database has applied; -1 for none. */
    long appliedIndex();

    /**
     * Makes safe what was given.
     *
     * @return whether it need not be given again; otherwise a later call may say so
     */
    boolean keep();

    /**
     * After {@link #keep} has refused, makes safe what precedes the undecided commits across
     * shards.
     *
     * @return the last entry that need not be given again; null unless it is after an index
     */
    @Nullable EntryId keepDecided(long afterIndex);

    /**
     * Writes a backup of the database into a new folder, from which another machine can begin.
     *
     * @return the keys that it needs besides the master key, sealed; nothing of a plain one
     */
    byte[] copyTo(Path folder);

    /** A file with a content that another machine has lost; null when there is none here. */
    @Nullable InputStream file(String content);
  }
}
