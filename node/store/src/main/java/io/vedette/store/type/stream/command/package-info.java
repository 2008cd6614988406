/** The stream commands. {@code StreamCommands} registers them. */
package io.vedette.store.type.stream.command;
