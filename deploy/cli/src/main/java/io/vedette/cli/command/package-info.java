/**
 * The subcommands of {@code vedette}. Each parses its arguments, prints text or JSON, and returns
 * an exit status. Start with {@link io.vedette.cli.command.VedetteCommand}, which lists them.
 */
package io.vedette.cli.command;
