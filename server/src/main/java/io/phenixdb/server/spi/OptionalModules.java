package io.phenixdb.server.spi;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ServiceLoader;

/** Finds the optional modules on the class path. Stateless. */
public final class OptionalModules {
  private OptionalModules() {}

  /**
   * A new instance of a service.
   *
   * @param feature what needs the service, for the error message
   * @param module the artifact that implements the service
   * @throws DatabaseException 0A000 if the module is absent
   */
  public static <T> T load(Class<T> service, String feature, String module) {
    return ServiceLoader.load(service, service.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new DatabaseException(
                SqlState.FEATURE_NOT_SUPPORTED,
                feature
                    + " needs the module "
                    + module
                    + ", which is not on the class path; ./phenix server includes it"));
  }
}
