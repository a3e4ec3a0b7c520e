package io.phenixdb.executor.file.mirror;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a mirror, as stored in STATE.json: renaming a component changes the format.
 *
 * @param formatVersion 1
 * @param current what others see
 * @param next what they will see once all of its files are stored, or null
 * @param replaced objects that {@code current} no longer names
 */
record MirrorState(
    long formatVersion,
    MirrorPlace place,
    MirrorVersion current,
    @Nullable MirrorVersion next,
    List<Replaced> replaced) {
  static final long FORMAT = 1;

  /** How long a snapshot stays readable after it is replaced. */
  static final Duration GRACE = Duration.ofHours(1);

  /**
   * An object that is deleted once it can have no more readers.
   *
   * @param name in the folder of the mirror
   * @param atMillis when it was replaced
   */
  record Replaced(String name, long atMillis) {}

  MirrorState {
    replaced = List.copyOf(replaced);
  }

  /** A mirror that nothing was stored of. */
  static MirrorState begin(MirrorPlace place) {
    return new MirrorState(FORMAT, place, MirrorVersion.NONE, null, List.of());
  }

  /** The same with another version to come. */
  MirrorState planning(@Nullable MirrorVersion planned) {
    return new MirrorState(formatVersion, place, current, planned, replaced);
  }

  /** The same once its first metadata are there. */
  MirrorState claimed(MirrorVersion first) {
    return new MirrorState(formatVersion, place, first, null, replaced);
  }

  /** The same with other replaced objects. */
  MirrorState leaving(List<Replaced> others) {
    return new MirrorState(formatVersion, place, current, next, others);
  }

  /** When the next of the replaced objects can go, in milliseconds since 1970. */
  long nextDeletionMillis() {
    return replaced.stream()
        .mapToLong(object -> object.atMillis() + GRACE.toMillis())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** What it is from a moment on, when a version is stored whole. */
  MirrorState showing(MirrorVersion version, long nowMillis) {
    List<Replaced> old = new ArrayList<>(replaced);
    List<String> needed = version.objects();
    for (String name : current.objects()) {
      // Metadata stay: an Iceberg reader finds the newest by counting on from the one it holds.
      if (!needed.contains(name) && !name.equals(current.metadataPath())) {
        old.add(new Replaced(name, nowMillis));
      }
    }
    return new MirrorState(formatVersion, place, version, null, old);
  }
}
