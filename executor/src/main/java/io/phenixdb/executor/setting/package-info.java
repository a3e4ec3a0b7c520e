/**
 * Settings: what SET, ALTER SYSTEM and SHOW know. {@link
 * io.phenixdb.executor.setting.SettingDefinition} is one of a session, {@link
 * io.phenixdb.executor.setting.SystemSetting} one that holds for all of them.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.setting;

import org.jspecify.annotations.NullMarked;
