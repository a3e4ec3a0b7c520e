package io.phenixdb.jdbc.rollout;

import org.jspecify.annotations.Nullable;

/** Receives the digest of a result after the application has read it. */
interface ResultCheck {
  /** {@code digest} is null if the application did not read the whole result in order. */
  void accept(@Nullable ResultDigest digest);
}
