package io.phenixdb.storage.key;

/** Whether rows still count, for an index that drops those which nobody can see. */
public interface RowLiveness {
  /** Rows that do not end. */
  RowLiveness ENDLESS =
      new RowLiveness() {
        @Override
        public boolean ended(long rowId) {
          return false;
        }

        @Override
        public boolean dead(long rowId) {
          return false;
        }
      };

  /** Whether a row was deleted or replaced; old snapshots may see it still. */
  boolean ended(long rowId);

  /** Whether no snapshot can see a row, now or later. */
  boolean dead(long rowId);
}
