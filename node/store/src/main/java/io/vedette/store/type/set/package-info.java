/**
 * The set type: its encodings, RDB formats and commands. Start with {@link
 * io.vedette.store.type.set.SetValue} and {@code SetCommands}.
 */
package io.vedette.store.type.set;
