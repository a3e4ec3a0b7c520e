package io.phenixdb.storage.transaction;

import io.phenixdb.storage.log.effects.CommitEffects;

/** What one phase of a two-phase commit does under the lock of the {@link CommitSequencer}. */
interface CommitSteps {
  /** Takes the place of the usual validation. */
  void validate(CommitValidator validator);

  /** Called when nothing but the log can fail any more. It must not fail. */
  default void staged(CommitEffects effects) {}
}
