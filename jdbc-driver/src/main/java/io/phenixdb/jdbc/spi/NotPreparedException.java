package io.phenixdb.jdbc.spi;

import java.sql.SQLException;

/**
 * Says that a statement with an {@link Prepared#assumed assumed} description has not run, and must
 * be {@link DatabaseMeta#describe described} first. Applications never see it.
 */
public final class NotPreparedException extends SQLException {
  private static final long serialVersionUID = 1L;

  public NotPreparedException() {
    super("the statement has to be prepared again", "26000");
  }
}
