package io.phenixdb.server.postgres.session;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The portals of a session by their names, cursors of SQL among them. Confined to the session. */
final class Portals {
  private static final int MOST = 10_000;

  private final Map<String, Portal> portals = new HashMap<>();

  private final Map<String, CursorPosition> positions = new HashMap<>();

  /**
   * Adds the portal of a cursor.
   *
   * @param scroll true for SCROLL, false for NO SCROLL, null for neither
   */
  void declare(String name, Portal portal, @Nullable Boolean scroll) {
    add(name, portal);
    positions.put(name, new CursorPosition(portal, scroll, this::keptBytes));
  }

  /** The position of a cursor. A portal of the protocol goes forward alone. */
  CursorPosition position(String name) {
    return positions.computeIfAbsent(
        name, _ -> new CursorPosition(get(name), false, this::keptBytes));
  }

  private long keptBytes() {
    return positions.values().stream().mapToLong(CursorPosition::keptBytes).sum();
  }

  /** Adds a portal; 42P03 when the name is taken, but for none, which the next one takes over. */
  void add(String name, Portal portal) {
    if (!name.isEmpty() && portals.containsKey(name)) {
      throw new DatabaseException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + name + "\" already exists");
    }
    close(name);
    if (portals.size() >= MOST) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "the connection has " + MOST + " cursors open; close those that are done");
    }
    portals.put(name, portal);
  }

  /** The portal of a name; 34000 when there is none. */
  Portal get(String name) {
    Portal portal = portals.get(name);
    if (portal == null) {
      throw new DatabaseException(
          SqlState.INVALID_CURSOR_NAME, "cursor \"" + name + "\" does not exist");
    }
    return portal;
  }

  /** Closes a portal; one that is not there is no error. */
  void close(String name) {
    positions.remove(name);
    Portal old = portals.remove(name);
    if (old != null) {
      old.close();
    }
  }

  /** Closes all of them. */
  void closeAll() {
    List.copyOf(portals.keySet()).forEach(this::close);
  }

  /** Closes those that end with a transaction, but for the one that ends it. */
  void endTransaction(@Nullable Portal last) {
    for (Map.Entry<String, Portal> entry : List.copyOf(portals.entrySet())) {
      if (entry.getValue() != last && !entry.getValue().isHeld()) {
        close(entry.getKey());
      }
    }
  }
}
