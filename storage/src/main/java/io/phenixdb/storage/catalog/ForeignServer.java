package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.access.AccessControl;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Another database that is reached through JDBC. Its options and mappings hold credentials:
 * whatever shows a server must use {@link #withoutSecrets}.
 *
 * @param id unique among all catalog objects, never used again
 * @param options always with {@value #URL}
 */
public record ForeignServer(
    long id, String name, Map<String, String> options, List<UserMapping> mappings) {
  /** The only foreign-data wrapper. */
  public static final String WRAPPER = "jdbc";

  /** The option that holds the JDBC URL. */
  public static final String URL = "url";

  public ForeignServer {
    options = Collections.unmodifiableMap(new TreeMap<>(options));
    mappings = mappings.stream().sorted(Comparator.comparing(UserMapping::role)).toList();
  }

  /**
   * How a role logs in to a server.
   *
   * @param id unique among all catalog objects, never used again
   * @param role its name, or {@link AccessControl#PUBLIC}
   */
  public record UserMapping(long id, String role, Map<String, String> options) {
    /** The option that holds the name of the remote user. */
    public static final String USER = "user";

    /** The option that holds the password. */
    public static final String PASSWORD = "password";

    public UserMapping {
      options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    private UserMapping withoutPassword() {
      Map<String, String> shown = new TreeMap<>(options);
      shown.remove(PASSWORD);
      return new UserMapping(id, role, shown);
    }

    @Override
    public String toString() {
      return "user mapping for " + role;
    }
  }

  /** The JDBC URL, with any credentials that it has. */
  public String url() {
    return requireNonNull(options.get(URL));
  }

  /** The mapping that was created for exactly this role, or null. */
  public @Nullable UserMapping mapping(String role) {
    return mappings.stream().filter(each -> each.role().equals(role)).findAny().orElse(null);
  }

  /** The mapping that a user connects with: the user's own, else that of PUBLIC, else null. */
  public @Nullable UserMapping mappingFor(String user) {
    UserMapping own = mapping(user);
    return own != null ? own : mapping(AccessControl.PUBLIC);
  }

  /** The same with another mapping of a role, or with none for null. */
  public ForeignServer withMapping(String role, @Nullable UserMapping mapping) {
    List<UserMapping> changed = new ArrayList<>(mappings);
    changed.removeIf(each -> each.role().equals(role));
    if (mapping != null) {
      changed.add(mapping);
    }
    return new ForeignServer(id, name, options, changed);
  }

  /** The same without passwords, in its mappings and in its URL. */
  public ForeignServer withoutSecrets() {
    Map<String, String> shown = new TreeMap<>(options);
    shown.put(URL, UrlSecrets.of(url()).publicUrl());
    return new ForeignServer(
        id, name, shown, mappings.stream().map(UserMapping::withoutPassword).toList());
  }

  @Override
  public String toString() {
    return "server " + name;
  }
}
