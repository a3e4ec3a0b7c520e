package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BranchFolder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.tier.encryption.Encryption;
import io.phenixdb.storage.transaction.ShardGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes one branch of a database in a directory. The result is what a crash of the template would
 * leave, under a new identity:
 *
 * <ol>
 *   <li>For each shard: make a checkpoint, hold its files and the log after it, and link the files.
 *   <li>With no commit in flight: note the ends of all logs, and the encryption keys.
 *   <li>For each shard: copy the log up to its end, and write the manifest. End marks and files of
 *       indexes and keys may know of commits after the checkpoint, and this log has them.
 * </ol>
 *
 * <p>Confined to one thread; the caller closes it.
 */
final class DirectoryBranch implements AutoCloseable {
  private final ShardGroup group;
  private final List<StorageDatabase> engines;
  private final Path root;
  private final Runnable check;
  private final List<Part> parts = new ArrayList<>();

  /** The checkpoint of one shard, with the branch's identity, and what keeps it on the disk. */
  private record Part(
      StorageDatabase engine,
      Manifest manifest,
      BranchFolder folder,
      ListedFiles.Hold files,
      LogRetention.Hold log) {}

  /** Where the log of a shard ends, and where its sequences stand there. */
  private record End(long index, List<SequenceAdvance> sequences) {}

  /** The state of the template that the branch gets. */
  private record Moment(List<End> ends, Consumer<Path> encryptionKeys) {}

  DirectoryBranch(ShardGroup group, List<StorageDatabase> engines, Path root, Runnable check) {
    this.group = group;
    this.engines = engines;
    this.root = root;
    this.check =
        () -> {
          engines.getFirst().checkWritable();
          check.run();
        };
  }

  void write() throws IOException {
    requireNoTiers();
    Encryption encryption = engines.getFirst().parts().encryption();
    // Asked first: a file that is linked while it is plain stays plain in the branch.
    boolean encrypted = encryption.isComplete();
    for (StorageDatabase engine : engines) {
      check.run();
      parts.add(checkpoint(engine));
      link(parts.getLast());
    }
    Moment moment =
        group.quiesced(_ -> {
          requireNoTiers();
          return new Moment(
              engines.stream().map(DirectoryBranch::end).toList(),
              encryption.keysForBranch(encrypted));
        });
    engines.forEach(StorageDatabase::sync);
    moment.encryptionKeys().accept(root);
    // The manifest of shard 0 makes the folder a database.
    for (int shard = parts.size() - 1; shard >= 0; shard--) {
      finish(parts.get(shard), moment.ends().get(shard));
    }
  }

  private void requireNoTiers() {
    if (!engines.getFirst().catalog().tiers().isEmpty()) {
      throw tiersRefused();
    }
  }

  private static DatabaseException tiersRefused() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "a database with tiers of its own cannot be a template: its copy would use the same storage");
  }

  private Part checkpoint(StorageDatabase engine) {
    StorageDatabase.Parts source = engine.parts();
    DatabaseDirectory directory = requireNonNull(source.directory());
    Checkpointer checkpointer = source.checkpointer();
    synchronized (checkpointer) {
      checkpointer.checkpoint();
      Manifest manifest = checkpointer.manifest().withDatabaseId(DatabaseFiles.newDatabaseId());
      Path folder = Sharding.folder(root, source.shard().number());
      return new Part(
          engine,
          manifest,
          new BranchFolder(source.encryption(), directory.path(), folder, check),
          checkpointer.files().hold(),
          checkpointer.holdLog());
    }
  }

  private static void link(Part part) throws IOException {
    StorageDatabase.Parts source = part.engine().parts();
    if (!CatalogVersion.of(part.manifest().catalog()).tiers().isEmpty()) {
      throw tiersRefused();
    }
    part.folder()
        .linkFiles(
            part.manifest(),
            EngineRecovery.coldFolder(source.options(), requireNonNull(source.directory())));
    requireNonNull(source.keyFiles())
        .share(
            source.state().tables(),
            source.log()::sync,
            part.folder(),
            requireNonNull(part.manifest().databaseId()));
  }

  private static End end(StorageDatabase engine) {
    return new End(engine.parts().log().last().index(), engine.state().sequencePositions());
  }

  private static void finish(Part part, End end) throws IOException {
    Manifest manifest = part.manifest();
    part.folder().copyLog(manifest.applied().index(), end.index());
    // Without a log to replay, the sequences can continue without a gap.
    part.folder()
        .finish(
            end.index() == manifest.applied().index()
                ? manifest.withSequences(end.sequences())
                : manifest);
  }

  @Override
  public void close() {
    for (Part part : parts) {
      part.log().close();
      part.files().close();
    }
  }
}
